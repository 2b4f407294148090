//! Checks the manual, the translations and the scripts' copies of Rust's tables against all crates.
#![cfg(not(target_arch = "wasm32"))]

mod catalogs;
mod claims;
mod glossary;
mod manual;
mod panels;
mod sections;
mod sentences;
mod translations;
mod troubleshooting;

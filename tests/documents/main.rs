//! What people write, paste and share: scenarios, output of Ceph, links, and the manual's own examples.
#![cfg(not(target_arch = "wasm32"))]

mod advice;
mod claims;
mod damaged;
mod glossary;
mod lessons;
mod limits;
mod links;
mod loose;
mod manual;
mod mistakes;
mod neutral;
mod pasted;
mod printed;
mod prose;
mod remarks;
mod sections;
mod text;
mod translations;
mod troubleshooting;

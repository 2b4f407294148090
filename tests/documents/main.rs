//! Tests of input documents: scenarios, Ceph output, share links and the manual's examples.
#![cfg(not(target_arch = "wasm32"))]

mod advice;
mod anonymize;
mod catalogs;
mod ceph_output;
mod claims;
mod corrupted;
mod encodings;
mod exported_page;
mod formats;
mod glossary;
mod large_json;
mod lessons;
mod limits;
mod links;
mod loose;
mod manual;
mod mistakes;
mod panels;
mod pasted;
mod remarks;
mod sections;
mod sentences;
mod snippets;
mod spelling;
mod surroundings;
mod text;
mod translations;
mod troubleshooting;

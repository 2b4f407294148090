//! Tests of the course in `www/course`, as the site's build writes it: its lessons, hand-ins and shared runs.
#![cfg(not(target_arch = "wasm32"))]

mod hand_in;
mod lessons;
mod session;
mod share;
mod takeover;

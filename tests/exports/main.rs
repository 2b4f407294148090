//! Tests of exported images and animations, with the page's style sheet and the course.
#![cfg(not(target_arch = "wasm32"))]

mod animation;
mod compared_exports;
mod contrast;
mod image;
mod preview;
mod text_fit;

//! Tests of `monscope_view`: the pictures, text and screen reader announcements of a run.
#![cfg(not(target_arch = "wasm32"))]

mod animation;
mod announcements;
mod answers;
mod articles;
mod code;
mod compared_exports;
mod contrast;
mod hidden;
mod image;
mod inspect;
mod layout;
mod legend;
mod log;
mod menus;
mod narration;
mod outage;
mod overlays;
mod practice;
mod releases;
mod scenes;
mod sites;
mod source;
mod stage;
mod text_fit;
mod timeline;
mod timeline_scale;
mod unknown;
mod what_if;
mod why;

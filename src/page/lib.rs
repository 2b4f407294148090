//! monscope's page: an interactive view of Ceph monitor elections, with one module for each visible area.
//!
//! This crate only renders the models of [`monscope_view`], and forwards user input. Its components require the `web`
//! feature, which Trunk enables. The entry points of the wasm modules are in `bin/` and `worker/`.
//!
//! * `app` is the root component. `state` holds the current run and the UI state.
//! * `stage` draws the cluster, `timeline` draws its history, and `panels` explain events and monitor state.
//! * `controls` inject faults and control playback. `dialogs` share, export and show help.
//! * `figure` is a small alternative to `app`. `element` wraps both as custom elements with a JavaScript API.
//! * `widgets` has shared components, and `browser` wraps the browser APIs that yew does not cover.

pub mod phrase;

cfg_select! {
    feature = "web" => {
        mod app;
        mod browser;
        mod code;
        mod controls;
        mod course;
        mod dialogs;
        mod editor;
        mod element;
        mod experiments;
        mod figure;
        mod navigation;
        mod panels;
        mod phases;
        #[path = "worker/protocol.rs"]
        mod protocol;
        mod sequence;
        mod stage;
        mod state;
        mod story;
        mod timeline;
        mod troubleshoot;
        mod widgets;

        pub use browser::scripts::LoaderServices;
        pub use element::exports::{Mounted, Run, mount, script_params};
        pub use element::figure::MountedFigure;
        pub use element::preview::PreviewPosition;
    }
    _ => {}
}

/// The style sheet that defines the themes. The CLI reads it to color exported images.
pub const THEME_CSS: &str = include_str!("../../www/styles/monscope.css");

/// Runs the manual's Rust example as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../../docs/api.md")]
struct ApiManual;

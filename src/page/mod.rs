//! The web interface, with one module for each visible area.
//!
//! * [`app`] is the root component. [`state`] holds the current run and the UI state.
//! * [`stage`] draws the cluster, [`timeline`] draws its history, and [`panels`] explain events and monitor state.
//! * [`controls`] inject faults and control playback. [`dialogs`] share, export and show help.
//! * [`figure`] is a small alternative to `app`. [`element`] wraps both as custom elements with a JavaScript API.
//! * [`widgets`] has shared components, and [`browser`] wraps the browser APIs that yew does not cover.

mod app;
mod browser;
mod code;
mod controls;
mod dialogs;
mod editor;
mod element;
mod experiments;
mod figure;
mod navigation;
mod panels;
mod phases;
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

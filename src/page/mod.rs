//! The page, sorted by what people see.
//!
//! * [`app`] puts it together; [`state`] is the run that is shown, and what is open, selected or armed.
//! * [`stage`]: the ring of monitors. [`timeline`]: when what happened. [`panels`]: why, and what a monitor knows.
//! * [`controls`] act on the cluster and on time; [`dialogs`] are the windows over the page.
//! * [`figure`]: a small alternative to `app`. [`element`]: the custom elements around both, and the JavaScript API.
//! * [`widgets`]: what several of these are made of. [`browser`]: what yew leaves to us.

mod app;
mod browser;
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

pub use browser::scripts::Kit;
pub use element::exports::{Mounted, Run, mount};
pub use element::figure::MountedFigure;

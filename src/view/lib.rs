//! What monscope shows, as plain data with no browser dependencies. The page draws it, and the CLI prints it.
//!
//! ```text
//! Scene (state) + Layout (geometry) + text ->  StagePicture (changes on events)  ->  Shapes
//!                                          ->  MovingParts (changes every frame) ->  Shapes
//! ```
//!
//! The crate also has the user's session, the models of figures and of the editor, the page's URL, storage and sharing.
//! Its API is unstable. Dependencies between the modules point one way; `docs/architecture.md` lists their order.

pub mod draw;
pub mod editor;
pub mod episodes;
pub mod export;
pub mod figure;
pub mod learn;
pub mod page_url;
pub mod panels;
pub mod phrase;
pub mod playback;
pub mod session;
pub mod share;
pub mod source;
pub mod stage;
pub mod storage;
pub mod timeline;
pub mod wording;

//! View models: the shapes and text for one instant of a run, as plain data with no browser dependencies.
//!
//! ```text
//! Scene (state) + Layout (geometry) + text ->  StagePicture (changes on events)  ->  Shapes
//!                                          ->  MovingParts (changes every frame) ->  Shapes
//! ```

pub mod action_text;
pub mod animation;
pub mod announcements;
pub mod article;
pub mod caption;
pub mod code;
pub mod comparison;
pub mod draw;
pub mod episodes;
pub mod histogram;
pub mod image;
pub mod inspect;
pub mod log;
pub mod manual;
pub mod menu;
pub mod narration;
pub mod note;
pub mod phase_bar;
pub mod practice;
mod real_comparison;
pub mod recording;
pub mod release_caveat;
pub mod sequence;
mod source;
pub mod stage;
pub mod thumbnail;
pub mod timeline;
mod vector;
pub mod verdict;
pub mod why;
pub mod wording;

pub use source::{Direction, EventRow, QuotedLine, SkipUnit, Source};

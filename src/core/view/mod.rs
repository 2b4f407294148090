//! View models: the shapes and text for one instant of a run, as plain data with no browser dependencies.
//!
//! ```text
//! Scene (state) + Layout (geometry) + text ->  StagePicture (changes on events)  ->  Shapes
//!                                          ->  Moving (changes every frame)      ->  Shapes
//! ```

mod action_text;
pub mod announcements;
pub(crate) mod article;
pub(crate) mod caption;
pub mod case;
pub(crate) mod code;
pub mod comparison;
pub mod diagnosis;
pub mod draw;
pub(crate) mod episodes;
pub mod film;
pub mod histogram;
pub mod inspect;
pub mod job;
pub mod log;
pub mod manual;
pub mod menu;
pub(crate) mod narration;
pub mod note;
pub(crate) mod phase_bar;
pub(crate) mod practice;
mod real_comparison;
pub(crate) mod recording;
pub(crate) mod release_caveat;
pub(crate) mod sequence;
mod source;
pub mod stage;
pub mod still;
pub(crate) mod thumbnail;
pub mod timeline;
pub(crate) mod vector;
pub mod verdict;
pub mod why;
pub mod wording;

pub use draw::{Point, Shape};
pub use recording::{Recording, Replay};
pub use source::{Direction, Known, Proof, Provenance, Source, Stride, Told};
pub use stage::display::{Disc, Link, StagePicture};
pub use stage::in_motion::{FlyingMessage, Moving};
pub use stage::layout::{Layout, Rect, Room};
pub use stage::scene::{DeedScene, DownScene, FlightScene, MonScene, Scene, TimerScene};
pub use stage::scene_of_player::gather;
pub use verdict::{Verdict, verdict};

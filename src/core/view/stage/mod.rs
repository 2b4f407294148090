//! The ring of monitors: who stands where, what is shown of each, and what moves.

pub mod display;
pub mod in_motion;
pub mod label;
pub mod layout;
pub mod legend;
pub mod overlay;
mod overlay_drawing;
mod provenance;
pub mod scene;
pub mod scene_of_player;

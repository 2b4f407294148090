//! The cluster view: the ring of monitors with their labels, links and messages in flight.

pub mod annotations;
mod crowd;
pub mod display;
pub mod emphasis;
mod findings;
mod gauge;
pub mod headline;
pub mod in_motion;
pub mod label;
mod label_drawing;
mod label_status;
pub mod layout;
pub(super) mod lease_pulse;
pub(crate) mod legend;
mod links;
pub mod overlay;
mod overlay_drawing;
pub mod partition;
mod partition_layout;
mod provenance;
mod regions;
mod ring_layout;
pub mod scene;
pub mod scene_of_player;
mod sites;
pub mod symbols;

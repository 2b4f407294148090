//! Reconstructs what happened from the monitors' logs.
//!
//! ```text
//! chunks --decode--> lines --header, table, blocks--> events and observations
//! events --times, merge, clocks--> one sequence --> victories --> elections, incidents --> outages, states, episodes
//! ```
//!
//! `parse` implements the first row of the diagram, and `analysis` the second.

mod analysis;
mod is_log;
mod model;
pub(super) mod parse;
mod reader;
mod remarks;
mod replay;
mod run;

pub use analysis::clocks::Clock;
pub use analysis::episodes::Episode;
pub(crate) use analysis::episodes::{ElectionAssessment, EpisodeDetail};
pub use analysis::merge::Mon;
pub use is_log::is_log;
pub use model::{Certainty, Election, File, Kind, Outage, ReadProblem, Reason, State, StatePeriod, TimeBounds};
pub use parse::line_store::Line;
pub use parse::roles::{LoggedRole, logged_roles};
pub(super) use reader::LogReader;
pub use reader::{TimeDefaults, Window};
pub use replay::replay_scenario;
pub use run::Run;

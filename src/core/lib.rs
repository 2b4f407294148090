//! A deterministic simulator of Ceph's monitor election.
//!
//! Parse a [`Scenario`], run it with a [`Player`], inject faults as [`Action`]s and read the result from a
//! [`Snapshot`]. The simulator uses virtual time and a seeded random generator, and does no I/O, so the same scenario
//! always gives the same run. The monitor itself is in the crate `monscope-mon`, and the network in `monscope-sim`.
//!
//! The items documented here are the supported API. A release can add variants and fields to them. Other public items
//! are hidden: they exist for monscope's page, CLI and tests, and can change in any release.
//!
//! # Parse a scenario
//!
//! `docs/scenarios.md` in the repository describes the format. Errors give the line and column.
//!
//! ```
//! use monscope_core::parse_scenario;
//!
//! let scenario = parse_scenario("monitors 3\nat 12s kill 0")?;
//! assert!(scenario.to_text().contains("kill 0"));
//!
//! let error = parse_scenario("monitors 3\nat 12s kil 0").unwrap_err();
//! assert_eq!((error.line, error.column), (2, 8));
//! assert!(error.to_string().contains("did you mean `kill`?"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Run it and read a snapshot
//!
//! ```
//! use monscope_core::{Player, Time, parse_scenario};
//!
//! let mut player = Player::new(parse_scenario("monitors 3")?);
//! player.advance_to(Time::from_ms(10_000));
//!
//! let snapshot = player.snapshot();
//! assert_eq!(snapshot.leader, Some(0));
//! assert_eq!(snapshot.quorum, [0, 1, 2]);
//! assert_eq!(snapshot.monitors[1].name, "b");
//! assert_eq!(snapshot.monitors[1].state, "peon");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Inject a fault
//!
//! ```
//! use monscope_core::{Action, MonId, Player, Span, Time, parse_scenario};
//!
//! let mut player = Player::new(parse_scenario("monitors 3")?);
//! player.advance_to(Time::from_ms(10_000));
//! player.apply(Action::Kill(vec![MonId(0)]))?;
//! assert_eq!(player.snapshot().leader, None);
//!
//! // The peons' lease timeout fires, and they elect mon.b.
//! player.advance_to(player.now() + Span::from_secs(30));
//! assert_eq!(player.snapshot().leader, Some(1));
//! assert_eq!(player.snapshot().quorum, [1, 2]);
//!
//! // The fault is recorded, so you can replay the run or open it in the page.
//! assert!(player.document().to_text().contains("kill 0"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

// Dependencies between these modules point one way. See docs/architecture.md for their order.
#[doc(hidden)]
pub mod experiment;
#[doc(hidden)]
pub mod input;
#[doc(hidden)]
pub mod lesson;
#[doc(hidden)]
pub mod lint;
#[doc(hidden)]
pub mod player;
#[doc(hidden)]
pub mod scenario;
#[doc(hidden)]
pub mod status_import;
#[doc(hidden)]
pub mod text;

// The test support crate depends on this one, so the unit tests include only this file from it.
#[cfg(test)]
extern crate self as monscope_core;
#[cfg(test)]
#[path = "../../tests/support/arbitrary.rs"]
pub mod arbitrary;

#[doc(inline)]
pub use input::read as parse_scenario;
#[doc(inline)]
pub use mon::{ClockOffset, MonId, Span, Time};
#[doc(hidden)]
pub use monscope_mon as mon;
#[doc(hidden)]
pub use monscope_sim as sim;
#[doc(inline)]
pub use player::Player;
#[doc(inline)]
pub use player::api::snapshot::{LinkView, MessageView, MonitorView, Snapshot, TimerView, ViolationView};
#[doc(inline)]
pub use scenario::Scenario;
#[doc(inline)]
pub use scenario::syntax::{DocError, Mistake};
#[doc(inline)]
pub use sim::{Action, BadAction, EventId, HealLink, How};

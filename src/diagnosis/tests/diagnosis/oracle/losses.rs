//! Checks what the verdict says about losing monitors, by killing them in the simulator.

use std::collections::BTreeMap;

use monscope_core::sim::{Trace, World};
use monscope_core::{Action, MonId, Span, Time};
use monscope_diagnosis::report::Report;

use super::faults::monitor_name;
use super::truth::{Truth, members_of, quorum_of};

/// Several times as long as a failover takes.
const MAX_RECOVERY_TIME: Span = Span::from_secs(60);

/// Caches whether the quorum recovers, by time and killed monitors, because a case's reports often make the same claim.
#[derive(Default)]
pub(super) struct SurvivalCache(BTreeMap<(Time, Vec<MonId>), bool>);

impl SurvivalCache {
    fn survives(&mut self, world: &World, lost: &[MonId]) -> bool {
        *self.0.entry((world.now(), lost.to_vec())).or_insert_with(|| {
            let (mut world, mut trace) = (world.clone(), Trace::off());
            let end = world.now() + MAX_RECOVERY_TIME;
            world.set_checked(false);
            world.act(&Action::Kill(lost.to_vec()), 0, &mut trace).expect("a valid action");
            while world.serving().is_none() && world.next_at().is_some_and(|at| at <= end) {
                world.step(&mut trace);
            }
            world.serving().is_some()
        })
    }

    /// Returns the kind of the report's claim, and whether it held.
    pub(super) fn check_claim(&mut self, report: &Report, truth: &Truth) -> Option<(&'static str, bool)> {
        let text = &report.quorum.text;
        let (world, server) = truth.find_quorum(report)?;
        let quorum = quorum_of(server);
        let (kind, fatal) = match text.split_once("cannot tolerate the loss of ") {
            Some((_, claim)) => {
                let named = claim.split(':').next()?;
                let is_named = |it: &MonId| named.contains(&format!("mon.{}", monitor_name(*it)));
                ("cannot tolerate", quorum.iter().copied().filter(is_named).collect())
            }
            None if text.contains("will lose quorum") => {
                ("will lose quorum", vec![quorum[world.hash() as usize % quorum.len()]])
            }
            None => return None,
        };
        let mut kept_out = members_of(server);
        kept_out.retain(|it| text.contains("unless another") && !quorum.contains(it));
        let is_fatal = fatal.iter().all(|it| !self.survives(world, &[&[*it], &kept_out[..]].concat()));
        Some((kind, is_fatal && !fatal.is_empty()))
    }
}

//! Checks what the verdict says about losing monitors, by killing them in the simulator.

use std::collections::BTreeMap;

use monscope_core::sim::{Trace, World};
use monscope_core::{Action, MonId, Span, Time};
use monscope_diagnosis::report::Report;
use monscope_test_support::dice::Dice;

use super::faults::monitor_name;
use super::truth::{Truth, is_eligible_leader, is_faulty, is_running, members_of, quorum_of};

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

    /// Returns the kind of the report's claim, and whether it held. `reported_links` are the broken links in the input.
    pub(super) fn check_claim(
        &mut self,
        report: &Report,
        truth: &Truth,
        reported_links: &[[MonId; 2]],
        dice: &mut Dice,
    ) -> Option<(&'static str, bool)> {
        let text = &report.quorum.text;
        let (world, server) = truth.find_quorum(report)?;
        let quorum = quorum_of(server);
        if let Some((_, claim)) = text.split_once("can tolerate the loss of ") {
            let count = if claim.starts_with("one") { 1 } else { claim[..1].parse().expect("a number") };
            let meets_conditions = |lost: &Vec<MonId>| {
                let survivors = || quorum.iter().copied().filter(|it| !lost.contains(it));
                let peers = || members_of(server).into_iter().filter(|it| !lost.contains(it));
                let is_participating = |it| is_running(world, it) && world.monitor(it).elector.participating();
                // The condition does not excuse a link that the report should have taken into account.
                let is_hidden = |one: MonId, other: MonId| {
                    is_faulty(world, one, other) && !reported_links.contains(&[one.min(other), one.max(other)])
                };
                // A monitor that is cut off from all survivors cannot disturb their election.
                let is_involved =
                    |it: &MonId| is_participating(*it) && survivors().any(|peer| !is_faulty(world, *it, peer));
                let is_connected = survivors()
                    .all(|it| is_participating(it) && !peers().filter(is_involved).any(|peer| is_hidden(it, peer)));
                (is_connected || !claim.contains("can reach each other"))
                    && (survivors().any(|it| is_eligible_leader(server, it)) || !claim.contains("is allowed to lead"))
            };
            let mut sets: Vec<Vec<MonId>> = subsets(&quorum, count).filter(meets_conditions).collect();
            // Trying every set takes too long. Try the one with the most possible leaders, and a random one.
            sets.sort_by_key(|lost| lost.iter().filter(|it| !is_eligible_leader(server, **it)).count());
            let Some(worst) = sets.first() else {
                return Some(("can tolerate, under a condition that is not met", true));
            };
            let random = &sets[dice.below(sets.len() as u64) as usize];
            return Some(("can tolerate", self.survives(world, worst) && self.survives(world, random)));
        }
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
        Some((kind, is_fatal && !fatal.is_empty() && report.restart_plan.is_none()))
    }
}

fn subsets(monitors: &[MonId], size: u32) -> impl Iterator<Item = Vec<MonId>> {
    let masks = (0..1_u32 << monitors.len()).filter(move |mask| mask.count_ones() == size);
    masks.map(move |mask| (0..).zip(monitors).filter(|(bit, _)| mask >> bit & 1 == 1).map(|(_, it)| *it).collect())
}

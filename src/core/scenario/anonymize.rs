//! Anonymizes a scenario for public tickets and mailing lists.
//!
//! Free text can spell a name in any way, so it is dropped. The result is built with `..*original`, which compiles only
//! if all remaining fields are `Copy`. A new field that can hold text therefore has to be handled here.

use super::lesson::Translations;
use super::{Change, Every, Origin, Scenario, Scripted, Then, addr_key};
use crate::mon::MonId;
use crate::sim::{Action, MonSpec, default_name};

const DEFAULT_PORT: u16 = 6789;
const PLACEHOLDER_PREFIX: &str = "MON_";
/// Replaces the fsid of an imported cluster. It is not a UUID, so a report's commands never take it for the real one.
pub const PLACEHOLDER_FSID: &str = "FSID";
const OTHER_FSID_PREFIX: &str = "other";

/// Returns a placeholder name, such as `MON_1`, for the monitor at `index`. The name differs from all `real_names`, so
/// that a command copied from an anonymized report cannot act on the wrong monitor.
pub fn placeholder_name(index: usize, real_names: &[String]) -> String {
    let candidates = (1..).map(|number| format!("{PLACEHOLDER_PREFIX}{number}"));
    candidates
        .filter(|candidate| real_names.iter().all(|name| !name.eq_ignore_ascii_case(candidate)))
        .nth(index)
        .unwrap_or_default()
}

pub fn is_placeholder_name(name: &str) -> bool {
    name.strip_prefix(PLACEHOLDER_PREFIX).is_some_and(|number| number.parse::<u16>().is_ok())
}

#[doc(hidden)]
impl Scenario {
    /// Returns a copy that runs identically, with placeholder names, addresses, sites and fsids. It has no title,
    /// notes, questions or lab recording. The actions of each question's correct answer become part of the script.
    pub fn without_names(&self) -> Self {
        // Use the timeline for the answers' actions, to preserve the order of simultaneous actions. The timeline
        // already contains the repetitions of the `every` lines, so keeping those lines would run them twice.
        let has_answer_actions = self.correct_answer_actions().next().is_some();
        let script = if has_answer_actions { self.timeline() } else { self.script.clone() };
        let every: &[Every] = if has_answer_actions { &[] } else { &self.every };

        // A lab recording is dropped. Its `until` line, the only other change allowed with it, must be dropped too,
        // or it would define a comparison with a second simulation.
        let compare: &[Change] = if self.has_real_run() { &[] } else { &self.compare };

        let sites = &mut Placeholders::new("site");
        Self {
            title: String::new(),
            title_translations: Translations::new(),
            fsid: self.placeholder_fsid(),
            notes: Vec::new(),
            questions: Vec::new(),
            hide: Vec::new(),
            import_remarks: Vec::new(),
            unsolved_comment: None,
            monitors: anonymize_monitors(self, sites),
            script: script
                .iter()
                .map(|entry| Scripted { action: anonymize_action(&entry.action, sites), ..*entry })
                .collect(),
            every: every.iter().map(|every| anonymize_repetition(every, sites)).collect(),
            compare: compare.iter().filter_map(|change| anonymize_change(change, sites)).collect(),
            // These contain only numbers and fixed keywords.
            disallowed: self.disallowed.clone(),
            marked_down: self.marked_down.clone(),
            expects: self.expects.clone(),
            loops: self.loops.clone(),
            origin: self.origin.clone(),
            ..*self
        }
    }

    /// Returns a copy with placeholders for the cluster's fsid and for those of monitors from other clusters.
    pub fn without_fsids(&self) -> Self {
        let mut scenario = Self { fsid: self.placeholder_fsid(), ..self.clone() };
        let mut other_fsids = Placeholders::new(OTHER_FSID_PREFIX);
        for mon in &mut scenario.monitors {
            mon.fsid = mon.fsid.as_deref().map(|fsid| other_fsids.replace(fsid));
        }
        scenario
    }

    /// The report on an imported cluster needs an fsid to compare with those of the monitors. A simulation does not.
    fn placeholder_fsid(&self) -> Option<String> {
        let is_needed = self.fsid.is_some() && self.origin != Origin::Written;
        is_needed.then(|| PLACEHOLDER_FSID.to_owned())
    }

    /// Returns the cluster's fsid, and those of monitors from other clusters.
    pub fn fsids(&self) -> impl Iterator<Item = &String> {
        self.fsid.iter().chain(self.monitors.iter().flat_map(|mon| &mon.fsid))
    }

    /// Whether the names, addresses, sites and fsids of the monitors are placeholders.
    pub fn is_anonymized(&self) -> bool {
        let is_unchanged = |(mon, anonymized): (&MonSpec, &MonSpec)| {
            mon.addr == anonymized.addr
                && mon.public_addr == anonymized.public_addr
                && mon.location == anonymized.location
        };
        let anonymized = self.without_names();
        has_placeholder_names(&self.monitors)
            && self.monitors.iter().zip(&anonymized.monitors).all(is_unchanged)
            && self.fsids().eq(anonymized.fsids())
    }
}

/// Whether the monitors were anonymized. A monitor that logs mention only by its rank keeps that number as its name.
fn has_placeholder_names(monitors: &[MonSpec]) -> bool {
    monitors.iter().any(|mon| is_placeholder_name(&mon.name))
        && monitors.iter().all(|mon| is_placeholder_name(&mon.name) || mon.name.parse::<u8>().is_ok())
}

/// Gives each distinct value a numbered placeholder.
struct Placeholders {
    prefix: &'static str,
    originals: Vec<String>,
}

impl Placeholders {
    const fn new(prefix: &'static str) -> Self {
        Self { prefix, originals: Vec::new() }
    }

    fn replace(&mut self, value: &str) -> String {
        let index = match self.originals.iter().position(|original| original == value) {
            Some(index) => index,
            None => {
                self.originals.push(value.to_owned());
                self.originals.len() - 1
            }
        };
        format!("{}{}", self.prefix, index + 1)
    }
}

fn anonymize_monitors(scenario: &Scenario, sites: &mut Placeholders) -> Vec<MonSpec> {
    let Scenario { monitors, origin, .. } = scenario;
    let hosts = distinct_hosts(monitors);
    let real_names: Vec<String> = monitors.iter().map(|mon| mon.name.clone()).collect();
    let keeps_names = has_placeholder_names(monitors);
    let by_rank = scenario.by_rank();
    let mut fsids = Placeholders::new(OTHER_FSID_PREFIX);

    let mut anonymized = Vec::with_capacity(monitors.len());
    for (index, mon) in monitors.iter().enumerate() {
        let rank = by_rank.iter().position(|id| id.index() == index).unwrap_or(index);
        let name = if keeps_names {
            mon.name.clone()
        } else if *origin == Origin::Written {
            default_name(rank)
        } else {
            // The report on an imported cluster contains commands, and a default name such as `a` could belong to
            // another of its real monitors.
            placeholder_name(rank, &real_names)
        };

        // A monitor may have been added only by an answer whose actions are dropped. The result then never introduces
        // it, so reset its settings, which the parser would reject.
        let is_initial_member = mon.is_member;
        if !is_initial_member && !is_introduced(scenario, MonId(index as u8)) {
            anonymized.push(MonSpec { name, is_member: false, ..MonSpec::nth(index) });
            continue;
        }

        anonymized.push(MonSpec {
            name,
            addr: anonymize_addr(&mon.addr, &hosts),
            public_addr: mon.public_addr.as_deref().map(|addr| anonymize_addr(addr, &hosts)),
            location: mon.location.as_deref().map(|site| sites.replace(site)),
            fsid: mon.fsid.as_deref().map(|fsid| fsids.replace(fsid)),
            own_map: mon.own_map.clone(),
            ..*mon
        });
    }
    anonymized
}

/// Whether a run or a stored monmap introduces this monitor, which is not in the initial monmap.
fn is_introduced(scenario: &Scenario, id: MonId) -> bool {
    let adds =
        |action: &Action| *action == Action::Add(id) || matches!(action, Action::Boot(mons) if mons.contains(&id));
    scenario.timeline().iter().any(|entry| adds(&entry.action))
        || scenario.compare.iter().filter_map(Change::action).any(|(_, action)| adds(action))
        || !scenario.monitors[id.index()].own_map.is_empty()
        || scenario.monitors.iter().any(|mon| mon.own_map.contains(&id))
}

/// The sort key of a host: that of [`addr_key`] without the port.
type HostKey = (bool, u128, String);

fn distinct_hosts(monitors: &[MonSpec]) -> Vec<HostKey> {
    let mut hosts = Vec::new();
    for addr in monitors.iter().flat_map(|mon| mon.public_addr.iter().chain([&mon.addr])) {
        let (host, _) = split_addr(addr);
        if !hosts.contains(&host) {
            hosts.push(host);
        }
    }
    hosts
}

/// Preserves the order of addresses, which determines ranks, and keeps colocated monitors on one host.
fn anonymize_addr(addr: &str, hosts: &[HostKey]) -> String {
    let (host, port) = split_addr(addr);
    let host_number = hosts.iter().filter(|other| **other <= host).count();
    format!("10.0.0.{host_number}:{port}")
}

/// Returns the host and the port. An invalid `public_addr` counts as a host without a port.
fn split_addr(addr: &str) -> (HostKey, u16) {
    let (is_ipv6, ip, port, invalid_text) = addr_key(addr);
    let port = if invalid_text.is_empty() { port } else { DEFAULT_PORT };
    ((is_ipv6, ip, invalid_text), port)
}

fn anonymize_repetition(every: &Every, sites: &mut Placeholders) -> Every {
    Every {
        action: anonymize_action(&every.action, sites),
        then: every.then.iter().map(|then| Then { action: anonymize_action(&then.action, sites), ..*then }).collect(),
        ..*every
    }
}

fn anonymize_change(change: &Change, sites: &mut Placeholders) -> Option<Change> {
    use Change::*;
    match change {
        With(at, action) => Some(With(*at, anonymize_action(action, sites))),
        Without(at, action) => Some(Without(*at, anonymize_action(action, sites))),
        Real(_) => None,
        Edition(_) | Strategy(_) | Monitors(_) | Option(..) | Latency(..) | Loss(_) | Until(_) | RuleOff(..) => {
            Some(change.clone())
        }
    }
}

fn anonymize_action(action: &Action, sites: &mut Placeholders) -> Action {
    use Action::*;
    match action {
        SetLocation { mon, location } => return SetLocation { mon: *mon, location: sites.replace(location) },
        // List the actions without text, so that a new action has to be classified.
        Boot(_) | Kill(_) | Restart(_) | Pause(_) | Resume(_) | Wipe(_) | Terminate(_) | KillHost(_) => {}
        Cut { .. } | Partition { .. } | Filter { .. } | Heal(_) | Latency { .. } | Loss { .. } | Message { .. } => {}
        QuorumExit(_) | QuorumEnter(_) | Commit { .. } | Add(_) | Remove(_) | Clock { .. } => {}
        SetStrategy(_) | Disallow(_) | Allow(_) | SetTiebreaker(_) | DisableStretch => {}
    }
    action.clone()
}

/// Whether the text has the form of a real fsid.
pub fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && text.chars().all(|c| c == '-' || c.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::default_name;
    use crate::arbitrary::scenario;
    use crate::scenario::format::keywords::IMPORT_COMMANDS;
    use crate::scenario::parse;

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Default::default()
        })]

        /// `Debug` quotes the strings of all fields, including any that are added later.
        #[test]
        fn every_remaining_string_is_a_placeholder_or_keyword(original in scenario()) {
            let anonymized = original.without_names();
            for text in format!("{anonymized:?}").split('"').skip(1).step_by(2) {
                let prefixes = ["MON_", "10.0.0.", "site", "FSID", "other", "SAFE-"];
                let is_known = prefixes.iter().any(|it| text.starts_with(it))
                    || (0..original.monitors.len()).any(|rank| text == default_name(rank))
                    || IMPORT_COMMANDS.contains(&text);
                prop_assert!(is_known || text.is_empty(), "{text}");
            }
            prop_assert_eq!(anonymized.by_addr(), original.by_addr());
            prop_assert_eq!(parse(&anonymized.to_text()), Ok(anonymized));
        }
    }
}

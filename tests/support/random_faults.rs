//! Generates, plays and minimizes scenarios with random faults.

use monscope_core::mon::message::Features;
use monscope_core::mon::release::feature::Release;
use monscope_core::mon::{Edition, Kind, MonId, Span, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{By, Scenario, Scripted};
use monscope_core::sim::{Action, EventKind, HealLink, How, MessageOp, MessageRef, MonSpec, Property, Session, Share};
use monscope_core::text::Lang;

use crate::cluster;
use crate::dice::Dice;

/// A class of generated clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flavour {
    pub edition: Edition,
    pub strategy: Strategy,
    /// Enables monmap changes, commits, new monitors, missing features and wiped stores.
    pub changing: bool,
}

/// Returns every edition and strategy, each with fixed and with changing membership.
pub fn flavours() -> Vec<Flavour> {
    let kinds = [
        (Edition::Luminous, Strategy::Classic),
        (Edition::Modern, Strategy::Classic),
        (Edition::Modern, Strategy::Disallow),
        (Edition::Modern, Strategy::Connectivity),
    ];
    kinds
        .into_iter()
        .flat_map(|(edition, strategy)| [false, true].map(|changing| Flavour { edition, strategy, changing }))
        .collect()
}

const ACTIONS_PER_SCENARIO: usize = 60;
/// Limits the queue entries per run, because a message storm adds no coverage.
const ENTRIES_MAX: u64 = 20_000;
/// The number of monitors outside the monmap that can join a changing cluster.
const SPARE_MONITORS: usize = 2;

pub fn scenario(flavour: Flavour, seed: u64) -> Scenario {
    let mut dice = Dice::new(seed);
    let monmap_size = dice.pick(&[2, 3, 3, 4, 5, 5, 6, 7]);
    let mut scenario = cluster::scenario(monmap_size, seed);
    scenario.edition = flavour.edition;
    scenario.strategy = flavour.strategy;
    if flavour.strategy != Strategy::Classic && dice.once_in(2) {
        scenario.disallowed = vec![MonId(dice.below(monmap_size as u64) as u8)];
    }
    if flavour.changing {
        let old = scenario.clone();
        randomize_cluster(&mut scenario, monmap_size, &mut dice);
        // Discard random settings that the parser rejects.
        if monscope_core::input::read(&scenario.to_text()).is_err() {
            scenario = old;
        }
    }
    let has_message_faults = randomize_network(&mut scenario, &mut dice);
    let monitor_count = scenario.monitors.len();
    let (mut at, mut known) = (Time::ZERO, monmap_size);
    for _ in 0..ACTIONS_PER_SCENARIO {
        // Prefer short gaps, so that actions interrupt elections (under 1 s) and lease intervals (3 s).
        at += Span::from_ms(match dice.below(4) {
            0 => dice.below(200),
            1 | 2 => dice.below(4_000),
            _ => dice.below(15_000),
        });
        let mut action = if flavour.changing && dice.once_in(2) {
            random_cluster_change(monitor_count, flavour, &mut dice)
        } else if has_message_faults && dice.once_in(4) {
            random_message_fault(monitor_count, scenario.network.session, &mut dice)
        } else {
            random_fault(monitor_count, &mut dice)
        };
        // The parser requires a monitor outside the monmap to be booted or added before any other use.
        if action.monitors().any(|mon| mon.index() >= known) {
            action = Action::Boot(vec![MonId(known as u8)]);
            known += 1;
        }
        scenario.script.push(Scripted { at, action, by: By::Author });
    }
    scenario
}

/// Chooses the session type and the loss and duplication rates. Returns whether the script should also include message
/// faults, which is the case for half of the scenarios.
fn randomize_network(scenario: &mut Scenario, dice: &mut Dice) -> bool {
    let network = &mut scenario.network;
    network.session = match dice.below(8) {
        0..=4 => Session::Lossless,
        5..=6 => Session::Messenger,
        _ => Session::Lossy,
    };
    if network.session.supports_loss() {
        network.loss = Share(dice.pick(&[0, 0, 5_000, 50_000, 200_000]));
    }
    if network.session == Session::Lossy {
        network.duplicate = Share(dice.pick(&[0, 5_000, 100_000]));
    }
    network.session.supports_loss() || dice.once_in(5)
}

/// Returns a change of the loss rate, or a fault that affects one message.
fn random_message_fault(monitor_count: usize, session: Session, dice: &mut Dice) -> Action {
    if session.supports_loss() && dice.once_in(3) {
        return Action::Loss {
            link: dice.once_in(2).then(|| random_pair(monitor_count, dice)),
            share: Share(dice.pick(&[0, 20_000, 500_000, 1_000_000])),
        };
    }
    let (from, to) = random_pair(monitor_count, dice);
    let op = match dice.below(4) {
        0 => MessageOp::Drop,
        1 => MessageOp::Delay(Span::from_ms(dice.below(9_000))),
        2 => MessageOp::Duplicate,
        _ => MessageOp::Deliver,
    };
    let message = MessageRef {
        kind: dice.pick(&[
            Kind::Propose,
            Kind::Ack,
            Kind::Victory,
            Kind::ProbeReply,
            Kind::Collect,
            Kind::Last,
            Kind::Begin,
            Kind::Accept,
            Kind::Commit,
            Kind::Lease,
        ]),
        from,
        to,
        ordinal: 1 + dice.below(20) as u32,
    };
    Action::Message { message, op }
}

fn round_trips(scenario: &Scenario) -> bool {
    monscope_core::input::read(&scenario.to_text()).as_ref() == Ok(scenario)
}

/// Adds spare monitors, lowers the Paxos limits so that trimming starts early, and varies features and epochs.
fn randomize_cluster(scenario: &mut Scenario, monmap_size: usize, dice: &mut Dice) {
    for index in monmap_size..monmap_size + SPARE_MONITORS {
        scenario.monitors.push(MonSpec { is_member: false, ..MonSpec::nth(index) });
    }
    let options = &mut scenario.options;
    options.paxos_min = 4;
    options.paxos_trim_min = 3;
    options.paxos_trim_max = 5;
    options.paxos_max_join_drift = 2;
    options.mon_sync_max_payload_size = 8_192;
    if dice.once_in(5) {
        scenario.monmap_epoch = 0;
    }
    if scenario.edition == Edition::Modern {
        randomize_modern_settings(scenario, monmap_size, dice);
    }
    for mon in &mut scenario.monitors {
        if dice.once_in(16) {
            mon.capable = false;
        }
        if dice.once_in(16) {
            let all = Features::ALL;
            let (reduced_con, reduced_mon) = (all.con >> 1, all.mon >> 1);
            let reduced = [(reduced_con, all.mon), (all.con, reduced_mon)];
            let (con, bits) = dice.pick(&reduced);
            mon.features = Some(Features { con, mon: bits });
        }
        if dice.once_in(8) {
            mon.required_features = Some(Features { con: 1, mon: 1 });
        }
        if mon.is_member && dice.once_in(8) {
            mon.epoch = Some(dice.below(12) as u32);
        }
    }
}

/// Varies the releases and the stretch mode settings.
fn randomize_modern_settings(scenario: &mut Scenario, monmap_size: usize, dice: &mut Dice) {
    if dice.once_in(3) {
        scenario.min_release = Release::find("octopus");
    }
    for mon in &mut scenario.monitors {
        if dice.once_in(16) {
            mon.release = Release::find(dice.pick(&["octopus", "quincy"]));
        }
    }
    if scenario.strategy == Strategy::Connectivity && dice.once_in(2) {
        let tiebreaker = monmap_size - 1;
        scenario.tiebreaker = Some(MonId(tiebreaker as u8));
        for (index, mon) in scenario.monitors.iter_mut().enumerate() {
            let site = match index {
                _ if index == tiebreaker => "dc3",
                _ if index % 2 == 0 => "dc1",
                _ => "dc2",
            };
            mon.location = (!dice.once_in(12)).then(|| site.to_owned());
        }
        if dice.once_in(4) {
            scenario.marked_down = vec![MonId(dice.below(monmap_size as u64) as u8)];
        }
    }
}

fn random_monitor(monitor_count: usize, dice: &mut Dice) -> MonId {
    MonId(dice.below(monitor_count as u64) as u8)
}

fn random_pair(monitor_count: usize, dice: &mut Dice) -> (MonId, MonId) {
    let first = random_monitor(monitor_count, dice);
    let step = 1 + dice.below(monitor_count as u64 - 1) as u8;
    (first, MonId((first.0 + step) % monitor_count as u8))
}

fn random_fault(monitor_count: usize, dice: &mut Dice) -> Action {
    let target = random_monitor(monitor_count, dice);
    match dice.below(26) {
        0..=3 => Action::Kill(vec![target]),
        4..=8 => Action::Restart(vec![target]),
        9 => Action::Pause(vec![target]),
        10..=11 => Action::Resume(vec![target]),
        12 => Action::QuorumExit(target),
        13..=14 => Action::QuorumEnter(target),
        15..=17 => {
            let ((from, to), both) = (random_pair(monitor_count, dice), dice.once_in(2));
            let how = dice.pick(&[How::Drop, How::Reset]);
            Action::Cut { from, to, both, how }
        }
        18..=19 => {
            let ((from, to), both) = (random_pair(monitor_count, dice), dice.once_in(2));
            Action::Heal(Some(HealLink { from, to, both }))
        }
        20..=21 => Action::Heal(None),
        22 => {
            let sides = 1 + dice.below((1 << monitor_count) - 2);
            let side = |wanted: u64| {
                let ids = (0..monitor_count as u8).filter(move |id| sides >> id & 1 == wanted);
                ids.map(MonId).collect()
            };
            Action::Partition { groups: vec![side(0), side(1)], how: dice.pick(&[How::Drop, How::Reset]) }
        }
        23 => Action::Terminate(vec![target]),
        24 => Action::KillHost(vec![target]),
        _ => {
            let shortest = Span::from_ms(dice.below(50));
            let longest = shortest + Span::from_ms(dice.below(400));
            Action::Latency {
                link: dice.once_in(2).then(|| random_pair(monitor_count, dice)),
                range: (shortest, longest),
            }
        }
    }
}

fn random_cluster_change(monitor_count: usize, flavour: Flavour, dice: &mut Dice) -> Action {
    let target = random_monitor(monitor_count, dice);
    match dice.below(13) {
        0..=4 => Action::Commit { count: 1 + dice.below(4) as u32, mon: dice.once_in(2).then_some(target) },
        5..=6 => Action::Boot(vec![target]),
        7 => Action::Add(target),
        8 => Action::Remove(target),
        9 if dice.once_in(3) => Action::Wipe(vec![target]),
        10 if flavour.edition == Edition::Modern => Action::Disallow(target),
        11 if flavour.edition == Edition::Modern => Action::Allow(target),
        12 if flavour.edition == Edition::Modern => {
            // Usually restore the initial strategy.
            let other = dice.pick(&Strategy::ALL);
            Action::SetStrategy(dice.pick(&[other, flavour.strategy, flavour.strategy]))
        }
        _ => Action::Restart(vec![target]),
    }
}

pub struct Run {
    /// The number of queue entries processed, excluding scripted actions.
    pub entries: u64,
    pub player: Player,
}

pub fn end_time(scenario: &Scenario) -> Time {
    let last = scenario.script.iter().map(|scripted| scripted.at).max();
    last.unwrap_or(Time::ZERO) + Span::from_secs(30)
}

pub fn play(scenario: &Scenario, until: Time) -> Run {
    let mut player = Player::new(scenario.clone());
    let mut entries = 0;
    while entries < ENTRIES_MAX && player.next_at().is_some_and(|at| at <= until) {
        let event_id = player.process_next().flatten();
        let event = event_id.and_then(|event| player.event(event));
        entries += u64::from(event.is_none_or(|event| event.kind != EventKind::User));
    }
    Run { entries, player }
}

impl Run {
    /// Describes the first violated property. With lossless sessions, a failed Ceph assertion also counts.
    pub fn first_violation(&self) -> Option<String> {
        let world = self.player.world();
        let mut violations = world.violations().iter();
        let has_duplicates = may_duplicate(self.player.scenario());
        let (event, property) = violations.find(|(_, property)| !has_duplicates || *property != Property::Committed)?;
        let (id, event) = (property.id(), event.get());
        let description = Lang::En.violation(*property, false);
        Some(format!("{id} at event {event} ({description})"))
    }
}

/// Returns whether a message can arrive twice, in which case SAFE-8 does not apply. Ceph's Paxos relies on sessions to
/// prevent duplicates: HANDLE-ACCEPT-2 counts a repeated ACCEPT for the next value, which is then committed too early.
fn may_duplicate(scenario: &Scenario) -> bool {
    let is_duplication =
        |scripted: &Scripted| matches!(scripted.action, Action::Message { op: MessageOp::Duplicate, .. });
    scenario.network.duplicate > Share::NONE || scenario.script.iter().any(is_duplication)
}

/// Shrinks the scenario for as long as `fails` remains true.
pub fn minimize(scenario: &Scenario, fails: impl Fn(&Scenario) -> bool) -> Scenario {
    let fails = |candidate: &Scenario| round_trips(candidate) && fails(candidate);
    let mut best = scenario.clone();
    loop {
        let before = best.clone();
        shorten(&mut best, &fails);
        simplify(&mut best, &fails);
        if best == before {
            return best;
        }
    }
}

/// Removes chunks of the script, largest first.
fn shorten(best: &mut Scenario, fails: &impl Fn(&Scenario) -> bool) {
    let mut chunk_size = best.script.len();
    while chunk_size > 0 {
        let mut at = 0;
        while at < best.script.len() {
            let mut candidate = best.clone();
            let to = (at + chunk_size).min(candidate.script.len());
            candidate.script.drain(at..to);
            if fails(&candidate) {
                *best = candidate;
            } else {
                at = to;
            }
        }
        chunk_size /= 2;
    }
}

/// Tries to reset each setting and monitor, and to round each action's time down to a whole second.
fn simplify(best: &mut Scenario, fails: &impl Fn(&Scenario) -> bool) {
    let (monitors, actions) = (best.monitors.len(), best.script.len());
    let mut attempt = |edit: &dyn Fn(&mut Scenario)| {
        let mut candidate = best.clone();
        edit(&mut candidate);
        if candidate != *best && fails(&candidate) {
            *best = candidate;
        }
    };
    attempt(&|s| s.options = Scenario::of(1).options);
    attempt(&|s| s.network = Scenario::of(1).network);
    attempt(&|s| s.network.loss = Share::NONE);
    attempt(&|s| s.network.duplicate = Share::NONE);
    attempt(&|s| s.disallowed.clear());
    attempt(&|s| s.monmap_epoch = 1);
    attempt(&|s| s.network.latency = (Span::from_ms(40), Span::from_ms(40)));
    for index in 0..monitors {
        attempt(&|s| {
            let is_member = s.monitors[index].is_member;
            s.monitors[index] = MonSpec { is_member, ..MonSpec::nth(index) };
        });
    }
    for index in 0..actions {
        attempt(&|s| s.script[index].at.0 -= s.script[index].at.0 % 1_000_000);
    }
}

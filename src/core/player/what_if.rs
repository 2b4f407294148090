//! What if a monitor is lost, or two: does a quorum survive, who leads, and for how long are map updates blocked?
//!
//! Answered by runs of the same cluster: it settles, loses them, and is watched until it has settled again. A few runs
//! each, as it matters when in the life of a lease they are lost. The work is done in slices, so that nobody waits.

use super::{Player, Timeline};
use crate::mon::{MonId, RankSet, Span, State, Time};
use crate::scenario::{Action, By, Led, Origin, Scenario, Scripted};
use crate::sim::World;

pub const RUNS: usize = 3;

/// A cluster has settled when its leader has had all that live behind it for so long.
const CALM: Span = Span::from_secs(6);

/// From run to run they are lost so much later after that: leases are renewed every 3 s.
const LATER: Span = Span::from_ms(1_100);

/// A cluster that has not settled by then never does.
const SETTLE_MOST: Span = Span::from_secs(120);

/// Nor does one that has not so long after its loss.
const RECOVER_MOST: Span = Span::from_secs(90);

/// A leader of fewer than all that live, for so long: the others can't join it.
const PARTIAL: Span = Span::from_secs(20);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    pub seed: u64,
    /// When they were lost.
    pub at: Time,
    /// Who leads in the end, and its quorum; `None`: nobody.
    pub leads: Option<(MonId, RankSet)>,
    /// For how long no map could be updated, from the loss on.
    pub outage: Span,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    pub lost: Vec<MonId>,
    pub left: usize,
    /// The runs so far; one that leaves too few for a majority needs none.
    pub runs: Vec<Run>,
    pub done: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The run that stands for all: the one in the middle.
    pub run: Run,
    /// The shortest time in which no map could be updated.
    pub least: Span,
    pub most: Span,
}

impl Case {
    /// The answer, once it is there. `None` also when nobody can lead: there is no run then.
    pub fn answer(&self) -> Option<Answer> {
        let mut runs = self.runs.clone();
        runs.sort_by_cached_key(|run| run.outage.0);
        Some(Answer {
            run: *runs.get(runs.len() / 2).filter(|_| self.done)?,
            least: runs.first()?.outage,
            most: runs.last()?.outage,
        })
    }

    /// Does somebody lead in the end, in every run? `None`: not known yet.
    pub fn survives(&self) -> Option<bool> {
        self.done.then(|| !self.runs.is_empty() && self.runs.iter().all(|run| run.leads.is_some()))
    }
}

#[derive(Clone, Debug)]
struct Base {
    seed: u64,
    world: World,
    timeline: Timeline,
}

#[derive(Clone, Debug)]
pub(super) struct Going {
    pub(super) player: Player,
    what: Doing,
    pub(super) since: Time,
    state: Option<(MonId, RankSet, u32)>,
    /// For how long no map could be updated before the loss.
    before: Span,
    from: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Doing {
    Settles(usize),
    /// It has lost who is lost in this case.
    Recovers(usize),
}

#[derive(Clone, Debug, Default)]
pub struct WhatIf {
    scenario: Scenario,
    /// The state that every run continues from. `None`: each run starts at 0 s with its own seed.
    start: Option<Base>,
    /// The members of the settled quorum.
    alive: Vec<MonId>,
    bases: Vec<Base>,
    cases: Vec<Case>,
    going: Option<Box<Going>>,
    hopeless: bool,
}

impl WhatIf {
    /// The questions of this cluster as it begins; what is done in it is left out.
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            scenario: Scenario {
                script: Vec::new(),
                every: Vec::new(),
                notes: Vec::new(),
                expects: Vec::new(),
                asks: Vec::new(),
                ..scenario.clone()
            },
            ..Self::default()
        }
    }

    /// The questions about a run at its current moment. Past actions count; later scripted ones do not.
    pub fn at(player: &Player) -> Self {
        let mut timeline = player.timeline.clone();
        // Actions at 0 s set the cluster up, even if the run has not been played yet.
        let setup = timeline.entries.partition_point(|entry| entry.at == Time::ZERO);
        timeline.entries.truncate(timeline.done.max(setup));
        let mut what_if = Self::new(&player.scenario);
        what_if.scenario.script.clone_from(&timeline.entries);
        what_if.start = Some(Base { seed: player.scenario.seed, world: player.world.clone(), timeline });
        what_if
    }

    /// Changes when the answers of [`Self::at`] go out of date as a run plays: with each action and each victory.
    pub const fn revision(player: &Player) -> (usize, u32) {
        (player.timeline.done, player.world.victories())
    }

    /// Is it about this cluster, whatever is done in it and with whichever seed?
    pub fn is_about(&self, scenario: &Scenario) -> bool {
        let own = &self.scenario;
        own.origin == scenario.origin
            && own.monitors == scenario.monitors
            && own.edition == scenario.edition
            && own.strategy == scenario.strategy
            && own.network == scenario.network
            && own.options == scenario.options
            && own.fsid == scenario.fsid
    }

    /// The cases: each monitor, then each pair, in the order of the document. Empty until the cluster has settled.
    pub fn cases(&self) -> &[Case] {
        &self.cases
    }

    pub const fn is_hopeless(&self) -> bool {
        self.hopeless
    }

    pub fn alive(&self) -> usize {
        self.alive.len()
    }

    pub fn leader(&self) -> Option<MonId> {
        self.bases.first()?.world.leader()
    }

    pub fn needed(&self) -> usize {
        self.monmap_size() / 2 + 1
    }

    pub fn monmap_size(&self) -> usize {
        let monmap = self.bases.first().and_then(|base| base.world.newest_map());
        monmap.map_or(self.scenario.seats(), |monmap| monmap.len())
    }

    /// How many more monitors can be lost. With broken links, the runs may show fewer than a count of the quorum does.
    pub fn spare(&self) -> usize {
        let fatal = self.cases.iter().filter(|case| case.survives() == Some(false));
        fatal.map(|case| case.lost.len() - 1).fold(self.alive().saturating_sub(self.needed()), usize::min)
    }

    pub fn answered(&self) -> usize {
        self.cases.iter().filter(|case| case.done).count()
    }

    /// A run in which nobody leads in the end, for a case that needs none to know it; `None`: the cluster has not
    /// settled.
    pub fn bare_run(&self) -> Option<Run> {
        self.bases.first().map(|base| Run { seed: base.seed, at: base.world.now(), leads: None, outage: Span::ZERO })
    }

    /// The run of a case as a document of its own, which begins as the cluster does.
    pub fn document(&self, case: &Case, run: &Run) -> Scenario {
        let mut document = Scenario { seed: run.seed, ..self.scenario.clone() };
        document.script.push(Scripted { at: run.at, action: Action::Kill(case.lost.clone()), by: By::Author });
        document
    }

    /// Works on, for about so many events. False: everything is answered.
    pub fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if self.going.is_none() && !self.begin() {
                return false;
            }
            let Some(mut going) = self.going.take() else {
                return false;
            };
            match going.step() {
                None => self.going = Some(going),
                Some(settled) => self.end(*going, settled),
            }
        }
        true
    }

    fn begin(&mut self) -> bool {
        if self.hopeless {
            return false;
        }
        if self.bases.len() < RUNS {
            let number = self.bases.len();
            let mut scenario = self.scenario.clone();
            let (world, timeline) = if let Some(start) = &self.start {
                (start.world.clone(), start.timeline.clone())
            } else {
                scenario.seed = scenario.seed.wrapping_add(number as u64);
                (World::new(&scenario.cluster()), Timeline::new(&scenario))
            };
            self.going = Some(Box::new(Going::new(Player::bare(scenario, world, timeline), Doing::Settles(number))));
            return true;
        }
        let Some(place) = self.cases.iter().position(|case| !case.done) else {
            return false;
        };
        let case = &self.cases[place];
        let base = &self.bases[case.runs.len()];
        let mut player = Player::bare(self.scenario.clone(), base.world.clone(), base.timeline.clone());
        let before = player.world().unwritable();
        // They are monitors of this very cluster: nothing there is to be refused.
        if player.apply(Action::Kill(case.lost.clone())).is_err() {
            self.cases[place].done = true;
            return true;
        }
        let going = Going { before, ..Going::new(player, Doing::Recovers(place)) };
        self.going = Some(Box::new(going));
        true
    }

    fn end(&mut self, going: Going, settled: bool) {
        match going.what {
            Doing::Settles(number) => self.settled(going, number, settled),
            Doing::Recovers(place) => {
                let base = &self.bases[self.cases[place].runs.len()];
                let leads = going.state.filter(|_| settled);
                let run = Run {
                    seed: base.seed,
                    at: base.world.now(),
                    leads: leads.map(|(leader, quorum, _)| (leader, quorum)),
                    outage: going.player.world().unwritable() - going.before,
                };
                let case = &mut self.cases[place];
                case.runs.push(run);
                case.done = case.runs.len() == RUNS;
            }
        }
    }

    fn settled(&mut self, going: Going, number: usize, settled: bool) {
        if !settled {
            self.hopeless = true;
            return;
        }
        let mut player = going.player;
        player.advance_to(player.now() + Span(LATER.0 * number as u64));
        if let (0, Some((_, quorum, _))) = (number, going.state) {
            self.alive = living(&player.world);
            self.alive.retain(|mon| player.world.seat_of(*mon).is_some_and(|rank| quorum.contains(rank)));
        }
        self.bases.push(Base { seed: player.scenario.seed, world: player.world, timeline: player.timeline });
        if self.bases.len() == RUNS {
            self.ask();
        }
    }

    fn ask(&mut self) {
        let (alive, needed) = (&self.alive, self.needed());
        let pairs = alive.iter().enumerate().flat_map(|(i, a)| alive[i + 1..].iter().map(|b| vec![*a, *b]));
        // A running monitor outside the quorum may join the next one.
        let running = living(&self.bases[0].world).len();
        let case = |lost: Vec<MonId>| {
            let left = alive.len() - lost.len();
            // Too few for a majority: nobody needs to run that.
            Case { done: running - lost.len() < needed, lost, left, runs: Vec::new() }
        };
        self.cases = alive.iter().map(|mon| vec![*mon]).chain(pairs).map(case).collect();
    }
}

/// When a cluster that Ceph printed is as it was then, and who leads it: it has to elect first. So that this ends in
/// the epoch that was printed, it begins in an earlier one. `None`: it had no quorum, or finds none; or it is no such
/// cluster. A run that was saved has been through this.
pub fn as_printed(scenario: &mut Scenario) -> Option<(Time, MonId)> {
    if scenario.engine.is_some() {
        return None;
    }
    match scenario.origin {
        Origin::Written | Origin::Ceph { led: Led::Nobody, .. } => return None,
        Origin::Ceph { .. } => {}
    }
    let (world, timeline) = (World::new(&scenario.cluster()), Timeline::new(scenario));
    let player = Player::bare(scenario.clone(), world, timeline);
    let mut going = Going::new(player, Doing::Settles(0));
    let settled = loop {
        if let Some(settled) = going.step() {
            break settled;
        }
    };
    let (leader, _, epoch) = going.state.filter(|_| settled)?;
    for mon in &mut scenario.monitors {
        // An epoch below 2 would begin otherwise.
        let stored = mon.epoch.map(|printed| (2 * printed).saturating_sub(epoch));
        mon.epoch = stored.filter(|stored| *stored >= 2).or(mon.epoch);
    }
    Some((going.player.now(), leader))
}

fn living(world: &World) -> Vec<MonId> {
    world.monitors().iter().filter(|m| m.state != State::Down).map(|m| m.id).collect()
}

/// The leader, quorum and epoch, unless a fault has broken that quorum, even one that no monitor has noticed yet.
fn serving_quorum(world: &World) -> Option<(MonId, RankSet, u32)> {
    let leader = world.monitor(world.serving()?);
    Some((leader.id, leader.quorum, leader.elector.epoch()))
}

impl Going {
    pub(super) fn new(player: Player, what: Doing) -> Self {
        let from = player.now();
        let state = serving_quorum(&player.world);
        Self { player, what, since: from, state, before: Span::ZERO, from }
    }

    pub(super) fn leads(&self) -> Option<MonId> {
        self.state.map(|(leader, ..)| leader)
    }

    /// Takes an entry of the queue. `None`: it goes on; else whether the cluster has settled.
    pub(super) fn step(&mut self) -> Option<bool> {
        let most = if matches!(self.what, Doing::Settles(_)) { SETTLE_MOST } else { RECOVER_MOST };
        let end = self.from + most;
        if self.player.next_at().is_none_or(|at| at > end) {
            self.player.advance_to(end);
            return Some(self.is_stable());
        }
        self.player.go_on();
        let world = self.player.world();
        let state = serving_quorum(world);
        if state != self.state {
            (self.state, self.since) = (state, world.now());
        }
        self.is_stable().then_some(true)
    }

    /// An election storm has quorums too, but none that lasts.
    fn is_stable(&self) -> bool {
        let world = self.player.world();
        self.state.is_some_and(|(_, quorum, _)| {
            let calm = if living(world).len() == quorum.len() { CALM } else { PARTIAL };
            world.now().since(self.since) >= calm
        })
    }
}

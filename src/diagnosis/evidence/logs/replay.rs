//! Builds a scenario that follows the timing of the logs, for testing fixes.

use monscope_core::input::instant::Instant;
use monscope_core::input::read;
use monscope_core::mon::rank::MONITORS_MAX;
use monscope_core::mon::{Edition, MonId, Release, Span, Strategy, Time};
use monscope_core::scenario::{By, Every, Scenario, Scripted, Then, limits};
use monscope_core::sim::{Action, HealLink, How, MonSpec, Session, default_addr};
use monscope_core::text::Lang;

use super::analysis::incidents::Incident;
use super::model::{Election, Kind, TimeBounds};
use super::run::Run;
use crate::phrase;

/// The simulated time of the first incident. The monitors have elected a leader by then.
const FIRST_INCIDENT_US: i64 = 12_000_000;
/// The first major release with the modern election logic.
const FIRST_MODERN_RELEASE: u32 = 15;
/// How long a crash-looping monitor stays down each time.
const CRASH_LOOP_DOWNTIME: Span = Span::from_ms(1_400);
/// The shortest interval between two failures of a flapping monitor.
const MIN_FLAP_PERIOD: Span = Span::from_secs(30);
/// Duration of the pause that simulates a slow store, long enough for all lease timeouts to fire.
const SLOW_STORE_PAUSE_US: i64 = 11_000_000;
const MAX_ACTIONS: usize = 500;

/// Returns a scenario that replays the run's incidents on the same monitors, or `None` if they cannot be simulated.
pub fn replay_scenario(run: &Run) -> Option<Scenario> {
    let mons = run.members();
    if mons.is_empty() || mons.len() > MONITORS_MAX {
        return None;
    }

    // An action must name its monitor.
    let replayed_incidents = run.episodes.iter().filter(|episode| is_replayable(episode.kind));
    let mut affected_mons = replayed_incidents.flat_map(|episode| &episode.monitors);
    if affected_mons.any(|mon| run.monitors.get(*mon).is_some_and(|monitor| monitor.is_unidentified)) {
        return None;
    }

    let mut scenario = scenario_without_actions(run, &mons);
    add_actions(&mut scenario, run, &mons);
    if scenario.script.is_empty() && scenario.every.is_empty() {
        return None;
    }

    // Validate by parsing, because a name from a log may be invalid in a scenario.
    read(&scenario.to_text()).ok()
}

fn scenario_without_actions(run: &Run, mons: &[usize]) -> Scenario {
    let mut scenario = Scenario::of(mons.len());
    for (index, (spec, mon)) in scenario.monitors.iter_mut().zip(mons).enumerate() {
        let name = run.name(*mon).to_owned();
        *spec = MonSpec { name, addr: default_addr(index), ..MonSpec::nth(index) };
    }

    if has_modern_elections(run) {
        scenario.edition = Edition::Modern;
        scenario.min_release = Some(run.logged_release().unwrap_or(Release::TENTACLE));
        scenario.strategy = infer_strategy(run);
    }
    scenario.rank_order = scenario.default_rank_order();
    scenario.network.session = Session::Messenger;
    scenario.title = phrase::LogsLikeThis.with("mons", mons.len() as u64).text(Lang::En);
    scenario
}

/// Adds the actions that reproduce the run's incidents, as far as they fit within the limits of a scenario.
fn add_actions(scenario: &mut Scenario, run: &Run, mons: &[usize]) {
    let incidents: Vec<&Incident> =
        run.episodes.iter().filter(|episode| is_replayable(episode.kind)).take(MAX_ACTIONS).collect();
    let Some(first_incident) = incidents.first() else { return };

    let first_incident_at = first_incident.when.from;
    let mut builder = ScriptBuilder { mons, first_incident_at, script: Vec::new(), repeating_actions: Vec::new() };
    for incident in &incidents {
        builder.add_incident(incident, &incidents);
    }

    let time_limit = Time(limits::TIME_MAX);
    builder.script.retain(|scripted| scripted.at <= time_limit);
    builder.script.sort_by_key(|scripted| scripted.at);
    builder.script.truncate(MAX_ACTIONS);
    builder.repeating_actions.retain(|repeat| repeat.to + repeat.period <= time_limit);

    scenario.script = builder.script;
    scenario.every = builder.repeating_actions;
}

fn has_modern_elections(run: &Run) -> bool {
    // Timestamps with a time zone imply the modern election logic, because Ceph added both in the same release.
    if run.files.iter().any(|file| file.entries > 0 && !file.lacks_zone && !file.lacks_year) {
        return true;
    }

    let parse_major = |release: &str| release.split('.').next()?.parse::<u32>().ok();
    let releases = run.files.iter().map(|file| file.oldest_release).chain(run.release.as_deref());
    releases.filter_map(parse_major).any(|major| major >= FIRST_MODERN_RELEASE)
}

/// Infers the election strategy. With `classic`, the lowest rank of a quorum always leads.
fn infer_strategy(run: &Run) -> Strategy {
    let is_classic = run.elections.iter().all(|election| fits_classic_strategy(run, election));
    if is_classic { Strategy::Classic } else { Strategy::Connectivity }
}

/// Whether the lowest known rank of the quorum won, or no rank is known.
fn fits_classic_strategy(run: &Run, election: &Election) -> bool {
    let rank_of = |mon: usize| run.monitors[mon].rank;
    let Some(quorum) = &election.quorum else { return true };
    let Some(lowest_rank) = quorum.iter().copied().filter_map(rank_of).min() else { return true };
    election.won_by.and_then(rank_of) == Some(lowest_rank)
}

const fn is_replayable(kind: Kind) -> bool {
    use Kind::{Back, ComesAndGoes, CrashLoop, QuorumEnter, QuorumExit, Restart, SlowStore};
    kind.is_loss() || matches!(kind, CrashLoop | ComesAndGoes | SlowStore | Restart | Back | QuorumExit | QuorumEnter)
}

/// Converts the incidents found in logs to scenario actions.
struct ScriptBuilder<'a> {
    /// Maps each simulated monitor's ID to its index in `Run::monitors`.
    mons: &'a [usize],
    first_incident_at: Instant,
    script: Vec<Scripted>,
    repeating_actions: Vec<Every>,
}

impl ScriptBuilder<'_> {
    fn simulated_time(&self, at: Instant) -> Time {
        Time(u64::try_from(at.since(self.first_incident_at) + FIRST_INCIDENT_US).unwrap_or_default())
    }

    fn schedule(&mut self, at: Instant, action: Action) {
        self.script.push(Scripted { at: self.simulated_time(at), action, by: By::Author });
    }

    /// Adds the actions that reproduce `incident`. For a recovery, searches `incidents` for the fault to undo.
    fn add_incident(&mut self, incident: &Incident, incidents: &[&Incident]) {
        let Some(mon_ids) = self.mon_ids(&incident.monitors) else { return };
        let Some(&first_mon) = mon_ids.first() else { return };

        let at = midpoint(incident.when);
        match incident.kind {
            Kind::CrashLoop => self.add_crash_loop(incident, mon_ids),
            Kind::ComesAndGoes => self.add_flapping(incident, mon_ids),
            Kind::BrokenLink if mon_ids.len() == 2 => {
                self.schedule(at, Action::Cut { from: first_mon, to: mon_ids[1], both: true, how: How::Drop });
            }
            Kind::CutOff => {
                let all_mons = (0..self.mons.len()).map(|index| MonId(index as u8));
                let other_mons = all_mons.filter(|mon| !mon_ids.contains(mon)).collect();
                self.schedule(at, Action::Partition { groups: vec![other_mons, mon_ids], how: How::Drop });
            }
            Kind::Freeze => self.schedule(at, Action::Pause(mon_ids)),
            Kind::SlowStore => {
                self.schedule(incident.when.from.plus(-SLOW_STORE_PAUSE_US), Action::Pause(mon_ids.clone()));
                self.schedule(incident.when.from, Action::Resume(mon_ids));
            }
            Kind::Shutdown => self.schedule(at, Action::Terminate(mon_ids)),
            kind if kind.is_exit() || kind == Kind::Lost => self.schedule(at, Action::Kill(mon_ids)),
            Kind::Restart => self.schedule(at, Action::Restart(mon_ids)),
            Kind::Back => {
                if let Some(action) = recovery_action(incident, incidents, mon_ids) {
                    self.schedule(at, action);
                }
            }
            Kind::QuorumExit => self.schedule(at, Action::QuorumExit(first_mon)),
            Kind::QuorumEnter => self.schedule(at, Action::QuorumEnter(first_mon)),
            _ => {}
        }
    }

    /// Converts indexes in `Run::monitors` to IDs. Returns `None` unless all of the monitors are simulated.
    fn mon_ids(&self, monitors: &[usize]) -> Option<Vec<MonId>> {
        let to_mon_id = |mon: &usize| {
            let index = self.mons.iter().position(|member| member == mon)?;
            Some(MonId(index as u8))
        };
        monitors.iter().map(to_mon_id).collect()
    }

    /// Repeats a crash and a restart. `incident.number` is the number of starts.
    fn add_crash_loop(&mut self, incident: &Incident, mon_ids: Vec<MonId>) {
        let from = self.simulated_time(incident.when.from);
        let to = self.simulated_time(incident.when.to);
        let interval_count = u64::from(incident.number.max(2)) - 1;
        let period = (to.since(from) / interval_count).max(Span(limits::PERIOD_MIN));

        let restart = Then { after: CRASH_LOOP_DOWNTIME, action: Action::Restart(mon_ids.clone()) };
        self.repeating_actions.push(Every { period, from, to, action: Action::Kill(mon_ids), then: vec![restart] });
    }

    /// Repeats a failure that lasts for half of each period. `incident.number` is the number of losses.
    fn add_flapping(&mut self, incident: &Incident, mon_ids: Vec<MonId>) {
        let from = self.simulated_time(incident.when.from);
        let to = self.simulated_time(incident.when.to).max(from);
        let flap_count = u64::from(incident.number.max(1));
        let period = (to.since(from) / flap_count).max(MIN_FLAP_PERIOD);

        let restart = Then { after: period / 2, action: Action::Restart(mon_ids.clone()) };
        self.repeating_actions.push(Every { period, from, to, action: Action::Kill(mon_ids), then: vec![restart] });
    }
}

/// Returns the action that undoes the last fault of the same monitors before `recovery`. Returns `None` if the logs
/// show that their processes exited, because the restart is then a separate incident.
fn recovery_action(recovery: &Incident, incidents: &[&Incident], mon_ids: Vec<MonId>) -> Option<Action> {
    let departure = incidents
        .iter()
        .filter(|other| other.kind != Kind::Back && other.monitors == recovery.monitors)
        .filter(|other| other.when.from <= recovery.when.to)
        .max_by_key(|other| other.when.from)?;

    match departure.kind {
        Kind::BrokenLink => {
            let [from, to] = mon_ids[..] else { return None };
            Some(Action::Heal(Some(HealLink { from, to, both: true })))
        }
        Kind::CutOff => Some(Action::Heal(None)),
        Kind::Freeze => Some(Action::Resume(mon_ids)),
        Kind::Lost => Some(Action::Restart(mon_ids)),
        _ => None,
    }
}

fn midpoint(time_range: TimeBounds) -> Instant {
    time_range.from.plus(time_range.to.since(time_range.from) / 2)
}

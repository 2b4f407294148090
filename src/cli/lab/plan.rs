//! Checks that a scenario can run on real monitors, and removes the settings that the lab ignores.

use std::collections::BTreeSet;

use monscope_core::experiment::simulation::Simulation;
use monscope_core::input::source_errors::syntax_tree;
use monscope_core::mon::{Edition, MonId, Span, State, Time};
use monscope_core::scenario::format::read::read_action;
use monscope_core::scenario::syntax::{Field, Value};
use monscope_core::scenario::{Expect, Scenario};
use monscope_core::sim::{Action, Cluster, HealLink, How, MonSpec, Network, Session, Share, Starts, World};

use crate::error::{Error, Result};

const MAX_MONITORS: usize = 9;
/// The latest end time, which bounds the size of the logs that are read into memory.
const MAX_END_TIME: Time = Time::from_ms(3_600_000);
/// The latency range measured between idle monitors on one host.
pub(super) const LOOPBACK_LATENCY: (Span, Span) = (Span(200), Span::from_ms(2));

const SUPPORTED_ACTIONS_HELP: &str = "the lab supports boot, kill, restart, pause, resume, quorum exit, quorum enter, \
    and two-way cut, partition and heal, on monitors with default settings; `monscope run` simulates any scenario";

/// A scenario that has been validated and prepared for running on real monitors.
pub(super) struct Plan {
    /// The parts of the scenario that the lab applies. The script has every action up to `end`, and each `boot` names
    /// its monitors.
    pub(crate) scenario: Scenario,
    pub(crate) expectations: Vec<Expect>,
    pub(crate) end: Time,
    /// The time of the last boot that precedes the first quorum.
    pub(crate) boot_time: Time,
    /// The members of the quorum that the lab waits for after `boot_time`. Empty if the scenario applies a fault before
    /// a quorum can form.
    pub(crate) first_quorum: Vec<MonId>,
    /// Messages that tell the user which settings the lab ignores.
    pub(crate) notes: Vec<String>,
}

impl Plan {
    /// Validates a scenario, and keeps only the parts that the lab runs. `source` is its text, and `label` its name in
    /// errors.
    pub(crate) fn new(original: &Scenario, source: &str, label: &str, until: Option<Time>) -> Result<Self> {
        check_features(original, source, label)?;
        check_monitors(&original.monitors, label)?;

        let end = until.unwrap_or_else(|| original.default_end());
        if end == Time::ZERO || end > MAX_END_TIME {
            return Err(Error::new(format!("the run must end after 0 s and within one hour, but it ends at {end} s"))
                .help("set another end with `--until`"));
        }

        let scenario = reduce_scenario(original, end);
        if !scenario.script.iter().any(|scripted| starts_monitor(&scripted.action)) {
            return Err(Error::new(format!("{label}: no monitor boots before the run ends at {end} s")));
        }

        let (boot_time, first_quorum) = find_first_quorum(&scenario, end).unwrap_or_default();
        Ok(Self {
            scenario,
            expectations: original.expects.clone(),
            end,
            boot_time,
            first_quorum,
            notes: ignored_setting_notes(original),
        })
    }

    pub(crate) fn name(&self, mon: MonId) -> &str {
        &self.scenario.monitors[mon.index()].name
    }

    /// All monitors, in the scenario's order.
    pub(crate) fn mons(&self) -> impl Iterator<Item = MonId> + Clone + use<> {
        (0..self.scenario.monitors.len() as u8).map(MonId)
    }

    /// The monitors of the initial monmap, in order of rank.
    pub(crate) fn members(&self) -> Vec<MonId> {
        self.scenario.by_rank()[..self.scenario.monmap_size()].to_vec()
    }
}

fn check_features(scenario: &Scenario, source: &str, label: &str) -> Result<()> {
    if let Some((feature, line_number)) = find_unsupported(scenario, syntax_tree(source).as_ref()) {
        let location = line_number.map(|line| format!("line {line}: ")).unwrap_or_default();
        let message = format!("{label}: {location}the lab does not support {feature}");
        return Err(Error::new(message).help(SUPPORTED_ACTIONS_HELP));
    }
    if let Some(rule) = scenario.rules_off.iter().next() {
        return Err(Error::new(format!("{label}: real monitors cannot turn off the rule `{}`", rule.name()))
            .help("turn every election rule on, or simulate the scenario with `monscope run`"));
    }
    Ok(())
}

fn check_monitors(monitors: &[MonSpec], label: &str) -> Result<()> {
    let count = monitors.len();
    if count > MAX_MONITORS {
        return Err(Error::new(format!("{label}: the lab supports up to {MAX_MONITORS} monitors, found {count}")));
    }
    if let Some(MonSpec { name, .. }) = monitors.iter().find(|monitor| !is_valid_name(&monitor.name)) {
        return Err(Error::new(format!("{label}: the lab cannot start a monitor named `{name}`"))
            .help("begin with a letter, end with a letter or digit, and do not use `+` or the prefix `noname-`"));
    }
    Ok(())
}

/// Returns whether `name` is safe to pass to Ceph: it must not look like an option, a rank or a `noname-` placeholder.
fn is_valid_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name.ends_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
        && !name.starts_with("noname-")
}

fn starts_monitor(action: &Action) -> bool {
    matches!(action, Action::Boot(mons) | Action::Restart(mons) if !mons.is_empty())
}

const fn is_supported(action: &Action) -> bool {
    matches!(
        action,
        Action::Boot(_)
            | Action::Kill(_)
            | Action::Restart(_)
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::QuorumExit(_)
            | Action::QuorumEnter(_)
            | Action::Cut { both: true, how: How::Drop, .. }
            | Action::Partition { how: How::Drop, .. }
            | Action::Heal(None | Some(HealLink { both: true, .. }))
    )
}

/// Returns a description and the line number of the first action or setting that the lab cannot apply.
fn find_unsupported(scenario: &Scenario, tree: Option<&Value>) -> Option<(String, Option<u32>)> {
    let mut actions = scenario.timeline().into_iter().map(|scripted| scripted.action);
    if let Some(action) = actions.find(|action| !is_supported(action)) {
        let kind = match action {
            Action::Cut { both: false, .. } | Action::Heal(_) => "one-way action",
            _ => "action",
        };
        let feature = format!("the {kind} `{}`", scenario.action_text(&action));
        let is_its_field =
            |object: &Value, field: &Field| field.name == "do" && defines_action(object, &action, scenario);
        return Some((feature, tree.and_then(|tree| find_line_number(tree, &is_its_field))));
    }

    let name = find_unsupported_setting(scenario)?;
    let line_number = tree.and_then(|tree| find_line_number(tree, &|_, field| field.name.starts_with(name)));
    Some((format!("the setting `{name}`"), line_number))
}

/// Returns whether an object of the syntax tree describes `action`, at any time.
fn defines_action(object: &Value, action: &Action, scenario: &Scenario) -> bool {
    const TIMING_FIELDS: [&str; 7] = ["at_ms", "after_ms", "every_ms", "from_ms", "to_ms", "then", "by"];

    let action_fields: Vec<Field> =
        object.fields().iter().filter(|field| !TIMING_FIELDS.contains(&field.name.as_str())).cloned().collect();
    read_action(&action_fields.into(), scenario).as_ref() == Ok(action)
}

fn find_unsupported_setting(scenario: &Scenario) -> Option<&'static str> {
    let any_monitor = |is_set: fn(&MonSpec) -> bool| scenario.monitors.iter().any(is_set);
    let unsupported_settings = [
        ("disallowed", !scenario.disallowed.is_empty()),
        ("tiebreaker", scenario.tiebreaker.is_some()),
        ("marked_down", !scenario.marked_down.is_empty()),
        ("loss", scenario.network.loss > Share::NONE),
        ("duplicate", scenario.network.duplicate > Share::NONE),
        ("capable", any_monitor(|mon| !mon.capable)),
        ("release", scenario.monitors.array_windows().any(|[mon, next]| mon.release != next.release)),
        ("features", any_monitor(|mon| mon.features.is_some())),
        ("required_features", any_monitor(|mon| mon.required_features.is_some())),
        ("public_addr", any_monitor(|mon| mon.public_addr.is_some())),
        ("monmap_epoch", any_monitor(|mon| mon.monmap_epoch.is_some())),
        ("fsid", any_monitor(|mon| mon.fsid.is_some())),
        ("seed_map", any_monitor(|mon| !mon.own_map.is_empty())),
        ("joined", any_monitor(|mon| mon.joined.is_some())),
        ("last_committed", any_monitor(|mon| mon.last_committed.is_some())),
    ];
    unsupported_settings.into_iter().find(|(_, is_set)| *is_set).map(|(name, _)| name)
}

/// Returns the line number of the innermost field for which `predicate(enclosing_object, field)` is true.
fn find_line_number(value: &Value, predicate: &dyn Fn(&Value, &Field) -> bool) -> Option<u32> {
    // The lab applies nothing from these two sections, so they cannot be the cause of an error.
    let mut fields = value.fields().iter().filter(|field| !["compare", "expect"].contains(&field.name.as_str()));

    let mut children = fields.clone().map(|field| &field.value).chain(value.items());
    if let Some(line) = children.find_map(|child| find_line_number(child, predicate)) {
        return Some(line);
    }

    let field = fields.find(|field| predicate(value, field))?;
    Some(field.at.line.max(field.value.at.line))
}

/// Returns a copy of `original` with only the settings that the lab applies and the actions up to `end`.
fn reduce_scenario(original: &Scenario, end: Time) -> Scenario {
    let mut script = original.plain().timeline();
    script.retain(|scripted| scripted.at <= end);

    let boots_by_default =
        |mon: &MonId| matches!(original.monitors[mon.index()], MonSpec { is_member: true, starts: Starts::Up, .. });
    for scripted in &mut script {
        if let Action::Boot(mons) = &mut scripted.action
            && mons.is_empty()
        {
            *mons = original.by_rank().into_iter().filter(boots_by_default).collect();
        }
    }

    let strip_ignored_settings =
        |monitor: &MonSpec| MonSpec { epoch: None, release: None, location: None, state: None, ..monitor.clone() };
    Scenario {
        title: original.title.clone(),
        monitors: original.monitors.iter().map(strip_ignored_settings).collect(),
        rank_order: original.rank_order,
        // Keep only whether the cluster is new (epoch 0).
        monmap_epoch: original.monmap_epoch.min(1),
        edition: Edition::Modern,
        strategy: original.strategy,
        options: original.options,
        network: Network { latency: LOOPBACK_LATENCY, ..Network::default() },
        script,
        ..Scenario::default()
    }
}

fn ignored_setting_notes(original: &Scenario) -> Vec<String> {
    let any_monitor = |is_set: fn(&MonSpec) -> bool| original.monitors.iter().any(is_set);
    let ignored_settings = [
        ("`session`", original.network.session != Session::Lossless),
        ("`compare`", !original.compare.is_empty()),
        ("`fsid`", original.fsid.is_some()),
        ("`monmap_epoch`", original.monmap_epoch > 1),
        ("`min_mon_release`", original.min_release.is_some()),
        ("`release`", any_monitor(|mon| mon.release.is_some())),
        ("`epoch`", any_monitor(|mon| mon.epoch.is_some())),
        ("`location`", any_monitor(|mon| mon.location.is_some())),
    ];
    let ignored_names: Vec<&str> =
        ignored_settings.into_iter().filter_map(|(name, is_set)| is_set.then_some(name)).collect();

    let general_note = "the lab ignores `edition`, `seed` and `latency`, and simulates Pacific at loopback latency";
    let mut notes = vec![general_note.to_owned()];
    if !ignored_names.is_empty() {
        notes.push(format!("the lab also ignores {}", ignored_names.join(", ")));
    }
    notes
}

/// Finds the first boot after which, in simulation, all running monitors can join a quorum before the next action.
/// Returns the time of that boot and the quorum.
fn find_first_quorum(scenario: &Scenario, end: Time) -> Option<(Time, Vec<MonId>)> {
    // Try several seeds, because a race can delay the election in any one run.
    const SEED_COUNT: u64 = 10;

    let script = &scenario.script;
    let startup_actions =
        script.iter().take_while(|scripted| scripted.at == Time::ZERO || matches!(scripted.action, Action::Boot(_)));
    let boot_times: BTreeSet<Time> = startup_actions.map(|scripted| scripted.at).collect();

    for boot_time in boot_times {
        let (boot_actions, later_actions) =
            script.split_at(script.partition_point(|scripted| scripted.at <= boot_time));
        let deadline = later_actions.first().map_or(end, |next| next.at);
        for seed in 0..SEED_COUNT {
            let mut simulation = Simulation::new(&Cluster { seed, ..scenario.cluster() }, boot_actions.to_vec());
            simulation.advance_to(deadline);
            if let Some(quorum) = full_quorum(&simulation.world) {
                return Some((boot_time, quorum));
            }
        }
    }
    None
}

/// Returns the running monitors if all of them are in an active quorum, and `None` otherwise.
pub(super) fn full_quorum(world: &World) -> Option<Vec<MonId>> {
    let quorum_size = world.monitor(world.serving()?).quorum.len();
    let running_mons: Vec<MonId> =
        world.monitors().iter().filter(|monitor| monitor.state != State::Down).map(|monitor| monitor.id).collect();
    (running_mons.len() == quorum_size).then_some(running_mons)
}

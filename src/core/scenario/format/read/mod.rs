//! Validates a [`Value`] tree and converts it to a [`Scenario`]. The text and JSON formats share this reader.

mod lesson;
mod lists;
mod mons;

pub use mons::{MonResolver, check_location, check_name, extend_monitors};

use super::grammar::{actions, changes, conditions as grammar};
use super::keywords::{self, IMPORT_COMMANDS, MODERN_ACTIONS, command_shows_quorum};
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{Edition, ElectionRule, MonId, Options, Span, Strategy, Time};
use crate::scenario::syntax::{Data, DocError, Node, Number, Value, parse_time};
use crate::scenario::{
    By, Change, Concept, Condition, Every, Expect, Hide, Loop, Origin, Overlay, RankOrder, ReportedLeader, Scenario,
    Scripted, Then, When, limits,
};
use crate::sim::{Action, Network, Session, Share, Starts};
use crate::text::{Phrase, phrase};
use lists::{for_each_action, read_list};

pub(crate) type Reader = fn(&Value) -> Result<Scenario, DocError>;

pub(crate) fn read_scenario(value: &Value) -> Result<Scenario, DocError> {
    let mut scenario = read_single_run(value)?;

    let doc = Node::root(value);
    let mons_by_rank = scenario.by_rank();
    let mons = MonResolver::new(&scenario.monitors, &mons_by_rank);
    scenario.questions = lesson::read_questions(&doc, &mons, &scenario)?;

    if let Some(node) = doc.get("compare") {
        read_comparison(&node, &mut scenario)?;
    }
    Ok(scenario)
}

/// Reads everything except the questions and the comparison, whose code a figure does not download.
pub fn read_single_run(value: &Value) -> Result<Scenario, DocError> {
    let doc = Node::root(value);
    doc.check_fields(phrase::DocScenarioField, &super::text::top_level_field_names())?;
    if let Some(node) = doc.get("monscope")
        && node.as_number().and_then(Number::as_whole) != Some(keywords::FORMAT_VERSION)
    {
        return Err(node.mismatch_error(phrase::DocVersion));
    }

    let mut scenario = Scenario::of(0);
    read_title(&doc, &mut scenario)?;
    read_cluster_settings(&doc, &mut scenario)?;
    read_engine_and_seed(&doc, &mut scenario)?;

    scenario.monitors = mons::read_monitors(&doc, scenario.rank_order)?;
    let mons_by_rank = scenario.by_rank();
    read_modern_settings(&doc, &mons_by_rank, &mut scenario)?;
    if let Some(node) = doc.get("network") {
        scenario.network = read_network(&node)?;
    }

    let mons = MonResolver::new(&scenario.monitors, &mons_by_rank);
    if let Some(node) = doc.get("options") {
        read_options(&node, &mons, &mut scenario.options)?;
        if doc.get("strategy").is_none()
            && let Some(strategy) = strategy_from_options(&scenario)
        {
            scenario.strategy = strategy;
        }
    }
    scenario.overlays = read_list(&doc, "overlays", read_overlay)?.into_iter().collect();
    scenario.hide = read_list(&doc, "hide", read_hide)?;

    scenario.script = read_script(&doc, &mons)?;
    scenario.script.sort_by_cached_key(|scripted| scripted.at.as_micros());
    scenario.every = read_list(&doc, "every", |node| read_every(node, &mons))?;
    for_each_action(&doc, &mut |action| check_action(action, &scenario))?;
    if scenario.edition == Edition::Luminous {
        mons::reject_release_fields(&doc)?;
    }
    check_script_length(&doc, &scenario)?;

    scenario.notes = lesson::read_notes(&doc)?;
    scenario.expects = read_list(&doc, "expect", |node| read_expectation(node, &mons))?;
    scenario.expects.sort_by_cached_key(|expect| expect.when.time().as_micros());
    scenario.loops = read_list(&doc, "loop", read_loop)?;

    if let Some(node) = doc.get("imported") {
        scenario.origin = read_origin(&node, &mons)?;
    }
    if let Some(node) = doc.get("as_now") {
        set_out_of_quorum_start_state(node.bool()?, &mut scenario);
    }
    Ok(scenario)
}

fn read_title(doc: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    if let Some(node) = doc.get("title") {
        scenario.title = read_text(&node, phrase::DocTitle, limits::TITLE_MAX)?;
    }
    scenario.title_translations = lesson::read_translations(doc, "title", phrase::DocTitle, limits::TITLE_MAX)?;
    // An empty title is shown as "Untitled" in every language, and is not printed.
    if scenario.title.is_empty() {
        scenario.title_translations.clear();
    }
    Ok(())
}

/// Reads the settings of the cluster that do not refer to monitors.
fn read_cluster_settings(doc: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    scenario.monmap_epoch = read_monmap_epoch(doc)?;
    if let Some(node) = doc.get("edition") {
        scenario.edition = Edition::ALL[node.choice_index(phrase::DocEdition, &Edition::NAMES)?];
    }
    if let Some(node) = doc.get("strategy") {
        scenario.strategy = read_strategy(&node)?;
        if scenario.strategy != Strategy::Classic {
            require_modern(&node, scenario.edition)?;
        }
    }
    if let Some(node) = doc.get("rules_off") {
        read_rules_off(&node, scenario)?;
    }
    scenario.rank_order = match doc.get("ranks") {
        Some(node) => RankOrder::ALL[node.choice_index(phrase::DocRankOrder, &RankOrder::NAMES)?],
        None => scenario.default_rank_order(),
    };
    if let Some(node) = doc.get("fsid") {
        scenario.fsid = Some(read_text(&node, phrase::DocFsid, limits::NAME_MAX)?);
    }
    Ok(())
}

fn read_engine_and_seed(doc: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    if let Some(node) = doc.get("engine") {
        let engine = node.read_integer(phrase::DocEngine, 1, u32::MAX.into())?;
        scenario.engine = Some(engine as u32);
    }
    if let Some(node) = doc.get("seed") {
        // The seed may be a string, because JavaScript numbers cannot represent every `u64`.
        scenario.seed = match node.as_text().and_then(|text| text.parse().ok()) {
            Some(seed) => seed,
            None => node.read_integer(phrase::DocSeed, 0, u64::MAX)?,
        };
    }
    Ok(())
}

/// Reads the settings that require `edition modern`.
fn read_modern_settings(doc: &Node<'_>, mons_by_rank: &[MonId], scenario: &mut Scenario) -> Result<(), DocError> {
    let mons = MonResolver::new(&scenario.monitors, mons_by_rank);
    if let Some(node) = get_non_empty(doc, "disallowed_leaders") {
        require_modern(&node, scenario.edition)?;
        scenario.disallowed = mons.resolve_list(&node)?;
    }
    if let Some(node) = get_non_empty(doc, "tiebreaker") {
        require_modern(&node, scenario.edition)?;
        scenario.tiebreaker = Some(mons.resolve(&node)?);
    }
    if let Some(node) = get_non_empty(doc, "marked_down") {
        require_modern(&node, scenario.edition)?;
        scenario.marked_down = mons.resolve_mons_or_locations(&node)?;
    }
    if let Some(node) = doc.get("min_mon_release") {
        require_modern(&node, scenario.edition)?;
        scenario.min_release = Some(mons::read_release(&node)?);
    }
    Ok(())
}

/// Returns the strategy that `mon_election_default_strategy` selects. It applies only to a new, modern cluster.
fn strategy_from_options(scenario: &Scenario) -> Option<Strategy> {
    if !scenario.is_new() || scenario.edition != Edition::Modern {
        return None;
    }
    Strategy::ALL.into_iter().find(|strategy| *strategy as u64 == scenario.options.mon_election_default_strategy)
}

/// Checks the total number of actions in the script and the `every` lines.
fn check_script_length(doc: &Node<'_>, scenario: &Scenario) -> Result<(), DocError> {
    // Leave the initial boot and the user's actions out of the script length limit, because saving a run adds them.
    let counts_toward_limit = |scripted: &&Scripted| {
        let is_initial_boot = scripted.at == Time::ZERO && scripted.action == Action::Boot(Vec::new());
        scripted.by == By::Author && !is_initial_boot
    };
    let scripted_count = scenario.script.iter().filter(counts_toward_limit).count() as u64;
    let total_count = scenario.every.iter().map(Every::count).fold(scripted_count, u64::saturating_add);
    if total_count <= limits::SCRIPT_MAX as u64 {
        return Ok(());
    }

    let Some(node) = doc.get("every").or_else(|| doc.get("script")) else { return Ok(()) };
    // Report the error at the `every` line that adds the most actions, if there is one.
    let largest_every_line = node.items_or_self().zip(&scenario.every).max_by_key(|(_, every)| every.count());
    let position = largest_every_line.map_or(node.value.at, |(item, _)| item.value.at);
    let message = phrase::DocLongScript.with("count", total_count).with("most", limits::SCRIPT_MAX as u64);
    Err(node.error(message).at(position))
}

fn read_comparison(list: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    let mons_by_rank = scenario.by_rank();
    for node in list.items_or_self() {
        if scenario.compare.len() == limits::CHANGES_MAX {
            let message = phrase::DocLongList.with("name", "compare").with("most", limits::CHANGES_MAX as u64);
            return Err(node.error(message));
        }
        let change = changes::read(&node, &MonResolver::new(&scenario.monitors, &mons_by_rank))?;
        changes::check(&node, &change, scenario)?;
        scenario.compare.push(change);
    }

    // Build the second run only to check that the changes can be applied together.
    scenario.second_run().map_err(|reason| list.error(reason))?;
    Ok(())
}

/// Reads the change in the `compare` line of a parsed text, without checking that it suits `scenario`.
pub(crate) fn read_change(value: &Value, scenario: &Scenario) -> Result<Change, DocError> {
    let doc = Node::root(value);
    let list = doc.require_field("compare")?;
    let node = list.items_or_self().next().ok_or_else(|| list.error(phrase::DocOneChange))?;
    let change = changes::read(&node, &MonResolver::new(&scenario.monitors, &scenario.by_rank()))?;
    check_action(&node, scenario)?;
    Ok(change)
}

/// Reads one action for `scenario` from its JSON form, such as `{ "do": "kill", "mon": 0 }`.
pub fn read_action(value: &Value, scenario: &Scenario) -> Result<Action, DocError> {
    let node = Node::root(value);
    check_action(&node, scenario)?;
    actions::read(&node, &MonResolver::new(&scenario.monitors, &scenario.by_rank()), &[])
}

/// Reads the first `expect` line of a parsed document. Returns whether the line is negated with `never`, and its
/// conditions.
pub(crate) fn read_first_expectation(value: &Value, scenario: &Scenario) -> Result<(bool, Vec<Condition>), DocError> {
    let doc = Node::root(value);
    let no_condition_error = || doc.error(phrase::DocNoCondition);
    let list = doc.get("expect").ok_or_else(no_condition_error)?;
    let node = list.items_or_self().next().ok_or_else(no_condition_error)?;
    let expect = read_expectation(&node, &MonResolver::new(&scenario.monitors, &scenario.by_rank()))?;
    Ok((expect.never, expect.conditions))
}

pub(crate) fn read_strategy(node: &Node<'_>) -> Result<Strategy, DocError> {
    Ok(Strategy::ALL[node.choice_index(phrase::DocStrategy, &Strategy::NAMES)?])
}

/// Reads an election rule, and whether it is off. A name alone means that it is. Errors mention `statement_keyword`.
pub(crate) fn read_rule(node: &Node<'_>, statement_keyword: &str) -> Result<(ElectionRule, bool), DocError> {
    let read_name = |name: &Node<'_>| Ok(ElectionRule::ALL[name.choice_index(phrase::DocRule, &ElectionRule::NAMES)?]);
    let is_object = node.fields().is_ok();
    if !is_object {
        return Ok((read_name(node)?, true));
    }

    node.check_fields_of(statement_keyword, &["rule", "state"])?;
    let is_off = node.require_field("state")?.choice_index(phrase::DocRuleState, &["on", "off"])? == 1;
    let rule = read_name(&node.require_field("rule")?)?;
    Ok((rule, is_off))
}

fn read_rules_off(list: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    let mut named_rules = Vec::new();
    for node in list.items()? {
        let (rule, is_off) = read_rule(&node, "rule")?;
        if named_rules.contains(&rule) {
            return Err(node.error(phrase::DocTwice.with("name", rule.name())));
        }
        named_rules.push(rule);
        scenario.rules_off = scenario.rules_off.with(rule, is_off);
        scenario.check_rules().map_err(|reason| node.error(reason))?;
    }
    Ok(())
}

fn read_overlay(node: &Node<'_>) -> Result<Overlay, DocError> {
    Ok(Overlay::ALL[node.choice_index(phrase::DocOverlay, &Overlay::NAMES)?])
}

fn read_hide(node: &Node<'_>) -> Result<Hide, DocError> {
    node.check_fields(phrase::DocHideField, &["details", "until_ms"])?;
    let details = node.require_field("details")?;
    let concepts = read_list(node, "details", read_concept)?;
    if concepts.is_empty() {
        return Err(details.mismatch_error(phrase::DocConcept));
    }

    let until = node.get("until_ms").map(|_| read_time(node, "until_ms")).transpose()?;
    Ok(Hide { concepts: concepts.into_iter().collect(), until })
}

fn read_concept(node: &Node<'_>) -> Result<Concept, DocError> {
    Ok(Concept::ALL[node.choice_index(phrase::DocConcept, &Concept::NAMES)?])
}

pub(crate) fn require_modern(node: &Node<'_>, edition: Edition) -> Result<(), DocError> {
    if edition == Edition::Modern { Ok(()) } else { Err(node.error(phrase::DocNeedsModern)) }
}

/// Checks that the scenario's edition and session type support the action.
pub(super) fn check_action(action: &Node<'_>, scenario: &Scenario) -> Result<(), DocError> {
    let Some(name_node) = action.get("do") else {
        return Ok(());
    };
    let action_name = name_node.as_text().unwrap_or_default();
    if MODERN_ACTIONS.contains(&action_name) {
        require_modern(&name_node, scenario.edition)?;
    }
    if action_name == "loss"
        && let Some(loss_node) = action.get("loss")
    {
        check_loss(&loss_node, scenario.network.session)?;
    }
    Ok(())
}

/// Rejects a nonzero loss rate if the session type cannot lose messages.
pub(super) fn check_loss(loss_node: &Node<'_>, session: Session) -> Result<(), DocError> {
    let is_zero = loss_node.as_number().is_none_or(Number::is_zero);
    if is_zero || session.supports_loss() { Ok(()) } else { Err(loss_node.error(phrase::DocLossless)) }
}

/// Applies the `as_now` field, which sets whether the monitors that were out of quorum in an imported cluster start
/// down. Has no effect on a scenario that was not imported.
fn set_out_of_quorum_start_state(starts_down: bool, scenario: &mut Scenario) {
    let Origin::Ceph { down: out_of_quorum, leader: reported_leader, .. } = &mut scenario.origin else {
        return;
    };
    for id in out_of_quorum.iter() {
        scenario.monitors[id.index()].starts = if starts_down { Starts::Down } else { Starts::Up };
    }
    if !starts_down && !out_of_quorum.is_empty() {
        out_of_quorum.clear();
        // Mark the quorum as unknown, because an empty list would otherwise mean that every monitor was in quorum.
        *reported_leader = ReportedLeader::Unknown;
    }
}

/// Reads the epoch of the initial monmap, which is 0 for a new cluster.
fn read_monmap_epoch(doc: &Node<'_>) -> Result<u32, DocError> {
    let is_new = match doc.get("cluster") {
        Some(node) => node.choice_index(phrase::DocClusterKind, &["existing", "new"])? == 1,
        None => false,
    };
    let Some(node) = doc.get("monmap_epoch") else {
        return Ok(if is_new { 0 } else { 1 });
    };

    let is_zero = node.as_number().is_some_and(Number::is_zero);
    if is_new != is_zero {
        return Err(node.error(phrase::DocNewCluster));
    }
    Ok(node.read_integer(phrase::DocMonmapEpoch, 0, limits::EPOCH_MAX)? as u32)
}

/// Returns the field `name`, treating an empty value as missing.
fn get_non_empty<'a>(node: &'a Node<'_>, name: &str) -> Option<Node<'a>> {
    node.get(name).filter(|field| !is_empty_value(field))
}

fn is_empty_value(node: &Node<'_>) -> bool {
    match &node.value.data {
        // Ceph prints an unset field, such as `crush_location`, as the string `"{}"`.
        Data::Text(text) => text.is_empty() || text == "{}",
        Data::List(items) => items.is_empty(),
        Data::Object(fields) => fields.is_empty(),
        _ => false,
    }
}

fn read_network(node: &Node<'_>) -> Result<Network, DocError> {
    node.check_fields(phrase::DocNetworkField, &["latency_ms", "loss", "duplicate", "session"])?;

    let mut network = Network::default();
    if let Some(session) = node.get("session") {
        network.session = Session::ALL[session.choice_index(phrase::DocSession, &Session::NAMES)?];
    }
    if let Some(loss) = node.get("loss") {
        network.loss = read_probability(&loss)?;
        check_loss(&loss, network.session)?;
    }
    if let Some(duplicate) = node.get("duplicate") {
        network.duplicate = read_probability(&duplicate)?;
        if network.duplicate > Share::NONE && network.session != Session::Lossy {
            return Err(duplicate.error(phrase::DocNoDuplicates));
        }
    }
    if let Some(latency) = node.get("latency_ms") {
        network.latency = read_latency_range(&latency)?;
    }
    Ok(network)
}

pub(crate) fn read_probability(node: &Node<'_>) -> Result<Share, DocError> {
    match node.as_number().and_then(|number| number.scaled(1_000_000)) {
        Some(millionths) if millionths <= u64::from(Share::ALL.0) => Ok(Share(millionths as u32)),
        _ => Err(node.mismatch_error(phrase::DocShare)),
    }
}

/// Reads a latency in milliseconds: either one number, or a minimum and a maximum.
pub(crate) fn read_latency_range(node: &Node<'_>) -> Result<(Span, Span), DocError> {
    let mut bounds = Vec::new();
    for bound in node.items_or_self() {
        bounds.push(Span(bound.read_micros(phrase::DocLatency, limits::LATENCY_MAX)?));
    }
    match bounds[..] {
        [latency] => Ok((latency, latency)),
        [min, max] if min <= max => Ok((min, max)),
        [_, _] => Err(node.error(phrase::DocLatencyOrder)),
        _ => Err(node.mismatch_error(phrase::DocLatencies)),
    }
}

pub(super) fn read_options(node: &Node<'_>, mons: &MonResolver<'_>, options: &mut Options) -> Result<(), DocError> {
    let names: Vec<&str> = OPTIONS.iter().map(|option| option.name).collect();
    for field in node.fields()? {
        let Some(value) = node.get_including_null(&field.name) else {
            continue;
        };
        let Some(option) = OPTIONS.iter().find(|option| option.name == field.name) else {
            return Err(value.unknown_word_error(phrase::DocOptionHere, &field.name, &names).at(field.at));
        };
        let raw_value = match option.unit {
            Unit::Names => mons.resolve_mask(&value)?,
            _ => read_option_value(&value, option)?,
        };
        option.set(options, raw_value);
    }
    // All names are known by now, so this only rejects an option that is set twice.
    node.check_fields(phrase::DocOption, &names)
}

fn read_option_value(node: &Node<'_>, option: &OptionInfo) -> Result<u64, DocError> {
    let expected = match option.unit {
        Unit::Seconds => phrase::DocSeconds,
        Unit::Factor => phrase::DocFactor,
        Unit::Count => phrase::DocCount,
        Unit::Margin => phrase::DocMargin,
        Unit::Strategy => phrase::DocStrategyNumber,
        Unit::Flag | Unit::Names => return Ok(u64::from(node.bool()?)),
    };

    let (scale, (min, max)) = limits::option_scale_and_range(option.unit);
    let value = match &node.value.data {
        Data::Number(number) => number.scaled(scale),
        Data::Text(text) if option.unit == Unit::Seconds => parse_time(text),
        _ => None,
    };
    match value {
        Some(value) if (min..=max).contains(&value) => Ok(value),
        _ => Err(node.mismatch_error(phrase::DocOptionValue.with("name", option.name).with("expected", expected))),
    }
}

fn read_script(doc: &Node<'_>, mons: &MonResolver<'_>) -> Result<Vec<Scripted>, DocError> {
    // A saved run may have been played past the time limit that applies to scenarios.
    let is_saved_run = doc.get("engine").is_some();
    let max_time_us = if is_saved_run { crate::scenario::MAX_SAVED_TIME_US } else { limits::TIME_MAX };
    read_list(doc, "script", |node| {
        let actor = match node.get("by") {
            Some(by) => By::ALL[by.choice_index(phrase::DocActor, &By::NAMES)?],
            None => By::Author,
        };
        Ok(Scripted {
            at: Time(node.require_field("at_ms")?.read_micros(phrase::DocTime, max_time_us)?),
            action: actions::read(node, mons, &["at_ms", "by"])?,
            by: actor,
        })
    })
}

fn read_every(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Every, DocError> {
    let period_node = node.require_field("every_ms")?;
    let every = Every {
        period: Span(period_node.read_micros(phrase::DocPeriod, limits::TIME_MAX)?),
        from: read_time(node, "from_ms")?,
        to: read_time(node, "to_ms")?,
        action: actions::read(node, mons, &["every_ms", "from_ms", "to_ms", "then"])?,
        then: read_list(node, "then", |follow_up| read_follow_up(follow_up, mons))?,
    };

    if every.period.as_micros() < limits::PERIOD_MIN {
        return Err(period_node.mismatch_error(phrase::DocPeriodLeast));
    }
    check_time_order(node, every.from, every.to)?;
    Ok(every)
}

fn read_follow_up(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Then, DocError> {
    let after = Span(node.require_field("after_ms")?.read_micros(phrase::DocWait, limits::TIME_MAX)?);
    let action = actions::read(node, mons, &["after_ms"])?;
    Ok(Then { after, action })
}

fn read_loop(node: &Node<'_>) -> Result<Loop, DocError> {
    node.check_fields(phrase::DocLoopField, &["from_ms", "to_ms"])?;
    let from = read_time(node, "from_ms")?;
    let to = read_time(node, "to_ms")?;
    check_time_order(node, from, to)?;
    Ok(Loop { from, to })
}

fn read_origin(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Origin, DocError> {
    node.check_fields_of("imported", &["command", "modern", "quorum", "leader", "outside"])?;
    let command_index = node.require_field("command")?.choice_index(phrase::DocCommand, IMPORT_COMMANDS)?;
    let command = IMPORT_COMMANDS[command_index];
    // Validate the obsolete `modern` field of older documents, but ignore its value, because `edition` replaces it.
    if let Some(modern) = node.get("modern") {
        modern.bool()?;
    }

    let out_of_quorum = read_list(node, "outside", |mon| mons.resolve(mon))?;
    let shows_quorum = match node.get("quorum") {
        Some(quorum) => quorum.bool()?,
        None => command_shows_quorum(command, !out_of_quorum.is_empty()),
    };
    let reported_leader = match node.get_including_null("leader") {
        None if shows_quorum => ReportedLeader::Unnamed,
        None => ReportedLeader::Unknown,
        Some(leader) if is_null_or_none(&leader) => ReportedLeader::OutOfQuorum,
        Some(leader) => ReportedLeader::Mon(mons.resolve(&leader)?),
    };
    Ok(Origin::Ceph { command, down: out_of_quorum, leader: reported_leader })
}

pub(crate) fn read_time(node: &Node<'_>, name: &str) -> Result<Time, DocError> {
    Ok(Time(node.require_field(name)?.read_micros(phrase::DocTime, limits::TIME_MAX)?))
}

pub(crate) fn check_time_order(node: &Node<'_>, from: Time, to: Time) -> Result<(), DocError> {
    if from <= to {
        Ok(())
    } else {
        Err(node.error(phrase::DocTimeOrder.with("from", from.to_string()).with("to", to.to_string())))
    }
}

fn read_text(node: &Node<'_>, label: Phrase, max_chars: usize) -> Result<String, DocError> {
    let text = node.text()?;
    if text.chars().count() > max_chars {
        return Err(node.error(phrase::DocLongText.with("what", label).with("most", max_chars as u64)));
    }
    Ok(text.to_owned())
}

pub(crate) fn read_expectation(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Expect, DocError> {
    let mut allowed_names = vec!["at_ms", "by_ms", "never"];
    allowed_names.extend(grammar::field_names());
    node.check_fields_of("expect", &allowed_names)?;

    let when = match (node.get("at_ms"), node.get("by_ms")) {
        (Some(_), None) => When::At(read_time(node, "at_ms")?),
        (None, Some(_)) => When::By(read_time(node, "by_ms")?),
        _ => return Err(node.error(phrase::DocWhenMissing)),
    };
    let is_negated = node.read_flag("never")?;
    let conditions = grammar::read(node, mons)?;
    if conditions.is_empty() {
        return Err(node.error(phrase::DocNoCondition));
    }
    Ok(Expect { when, never: is_negated, conditions })
}

pub(crate) fn is_null_or_none(node: &Node<'_>) -> bool {
    node.value.data == Data::Null || node.as_text() == Some("none")
}

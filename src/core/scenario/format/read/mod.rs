//! Validates a [`Value`] tree and converts it to a [`Scenario`]. The text and JSON formats share this reader.

mod lesson;
pub mod mons;

pub use mons::{Mons, check_location, check_name};

use super::grammar::{actions, changes, conditions as grammar};
use super::keywords;
use super::keywords::{COMMANDS, MODERN_ACTIONS, implies_quorum};
use crate::mon::release::options::{OPTIONS, OptionInfo, Unit};
use crate::mon::{Options, Span, Time};
use crate::scenario::syntax::{Data, DocError, Node, Number, Value, parse_time};
use crate::scenario::{
    Action, By, Change, Condition, Edition, Every, Expect, Led, Loop, Network, Origin, Overlay, RankOrder, Scenario,
    Scripted, Session, Share, Starts, Strategy, Then, When, limits,
};
use crate::text::Phrase;

pub fn scenario(value: &Value) -> Result<Scenario, DocError> {
    let doc = Node::root(value);
    doc.only(Phrase::DocScenarioField, &super::text::fields())?;
    if let Some(node) = doc.get("monscope")
        && node.as_number().and_then(Number::as_whole) != Some(keywords::VERSION)
    {
        return Err(node.expected(Phrase::DocVersion));
    }
    let mut scenario = Scenario::of(0);
    if let Some(node) = doc.get("title") {
        scenario.title = text(&node, Phrase::DocTitle, limits::TITLE_MAX)?;
    }
    scenario.lesson.title = lesson::translations(&doc, "title", Phrase::DocTitle, limits::TITLE_MAX)?;
    scenario.monmap_epoch = monmap_epoch(&doc)?;
    if let Some(node) = doc.get("edition") {
        scenario.edition = Edition::ALL[node.word(Phrase::DocEdition, &Edition::NAMES)?];
    }
    if let Some(node) = doc.get("strategy") {
        scenario.strategy = strategy(&node)?;
        if scenario.strategy != Strategy::Classic {
            needs_modern(&node, scenario.edition)?;
        }
    }
    scenario.rank_order = scenario.usual_rank_order();
    if let Some(node) = doc.get("ranks") {
        scenario.rank_order = RankOrder::ALL[node.word(Phrase::DocRankOrder, &RankOrder::NAMES)?];
    }
    scenario.fsid = doc.get("fsid").map(|node| text(&node, Phrase::DocFsid, limits::NAME_MAX)).transpose()?;
    if let Some(node) = doc.get("engine") {
        let engine = node.whole(Phrase::DocEngine, 1, u32::MAX.into())?;
        scenario.engine = Some(engine as u32);
    }
    if let Some(node) = doc.get("seed") {
        // The seed may be a string, because JavaScript numbers cannot represent every `u64`.
        let told = node.as_text().and_then(|text| text.parse().ok());
        scenario.seed = told.map_or_else(|| node.whole(Phrase::DocSeed, 0, u64::MAX), Ok)?;
    }
    scenario.monitors = mons::monitors(&doc, scenario.rank_order)?;
    let order = scenario.by_rank();
    let mons = Mons::new(&scenario.monitors, &order);
    if let Some(node) = doc.get("disallowed_leaders").filter(|node| !is_empty(node)) {
        needs_modern(&node, scenario.edition)?;
        scenario.disallowed = mons.mons(&node)?;
    }
    if let Some(node) = doc.get("tiebreaker").filter(|node| !is_empty(node)) {
        needs_modern(&node, scenario.edition)?;
        scenario.tiebreaker = Some(mons.mon(&node)?);
    }
    if let Some(node) = doc.get("marked_down").filter(|node| !is_empty(node)) {
        needs_modern(&node, scenario.edition)?;
        scenario.marked_down = mons.at_locations(&node)?;
    }
    if let Some(node) = doc.get("min_mon_release") {
        needs_modern(&node, scenario.edition)?;
        scenario.min_release = Some(mons::release(&node)?);
    }
    scenario.network = doc.get("network").map(|node| network(&node)).transpose()?.unwrap_or_default();
    if let Some(node) = doc.get("options") {
        options(&node, &mons, &mut scenario.options)?;
        let default = Strategy::ALL.into_iter().find(|s| *s as u64 == scenario.options.mon_election_default_strategy);
        let new = scenario.is_new() && scenario.edition == Edition::Modern;
        if let Some(default) = default.filter(|_| new && doc.get("strategy").is_none()) {
            scenario.strategy = default;
        }
    }
    scenario.overlays = list(&doc, "overlays", overlay)?.into_iter().collect();
    scenario.script = script(&doc, &mons)?;
    scenario.every = list(&doc, "every", |node| every(node, &mons))?;
    each_action(&doc, &mut |action| refuse_action(action, &scenario))?;
    if scenario.edition == Edition::Luminous {
        mons::refuse_releases(&doc)?;
    }
    // The initial boot and the user's actions, which a saved run adds, do not count toward the limit.
    let written = |scripted: &&Scripted| {
        let is_boot = scripted.at == Time::ZERO && scripted.action == Action::Boot(Vec::new());
        scripted.by == By::Author && !is_boot
    };
    let once = scenario.script.iter().filter(written).count() as u64;
    let expanded = scenario.every.iter().map(Every::count).fold(once, u64::saturating_add);
    if expanded > limits::SCRIPT_MAX as u64
        && let Some(node) = doc.get("every").or_else(|| doc.get("script"))
    {
        let longest = node.items_or_one().zip(&scenario.every).max_by_key(|(_, every)| every.count());
        let error = node.error(Phrase::DocLongScript.with("count", expanded).with("most", limits::SCRIPT_MAX as u64));
        return Err(error.at(longest.map_or(node.value.at, |(item, _)| item.value.at)));
    }
    (scenario.notes, scenario.lesson.notes) = lesson::split(lesson::notes(&doc)?);
    scenario.expects = list(&doc, "expect", |node| expect(node, &mons))?;
    (scenario.asks, scenario.lesson.questions) = lesson::split(lesson::questions(&doc, &mons, &scenario)?);
    scenario.loops = list(&doc, "loop", |node| {
        node.only(Phrase::DocLoopField, &["from_ms", "to_ms"])?;
        let (from, to) = (time(node, "from_ms")?, time(node, "to_ms")?);
        in_order(node, from, to)?;
        Ok(Loop { from, to })
    })?;
    scenario.script.sort_by_cached_key(|scripted| scripted.at.0);
    scenario.expects.sort_by_cached_key(|expect| expect.when.time().0);
    scenario.origin = doc.get("imported").map(|node| origin(&node, &mons)).transpose()?.unwrap_or_default();
    if let Some(node) = doc.get("as_now") {
        as_now(node.bool()?, &mut scenario);
    }
    if let Some(node) = doc.get("compare") {
        comparison(&node, &mut scenario)?;
    }
    Ok(scenario)
}

fn comparison(list: &Node<'_>, scenario: &mut Scenario) -> Result<(), DocError> {
    let order = scenario.by_rank();
    for node in list.items_or_one() {
        if scenario.compare.len() == limits::CHANGES_MAX {
            let too_many = Phrase::DocLongList.with("name", "compare").with("most", limits::CHANGES_MAX as u64);
            return Err(node.error(too_many));
        }
        let change = changes::read(&node, &Mons::new(&scenario.monitors, &order))?;
        changes::check(&node, &change, scenario)?;
        scenario.compare.push(change);
    }
    scenario.second_run().map(drop).map_err(|reason| list.error(reason))
}

/// Reads the change in the `compare` line of a parsed text, without checking that it suits `scenario`.
pub fn change(value: &Value, scenario: &Scenario) -> Result<Change, DocError> {
    let doc = Node::root(value);
    let list = doc.need("compare")?;
    let node = list.items_or_one().next().ok_or_else(|| list.error(Phrase::DocOneChange))?;
    let change = changes::read(&node, &Mons::new(&scenario.monitors, &scenario.by_rank()))?;
    refuse_action(&node, scenario).map(|()| change)
}

/// Reads one action for `scenario` from its JSON form, such as `{ "do": "kill", "mon": 0 }`.
pub fn read_action(value: &Value, scenario: &Scenario) -> Result<Action, DocError> {
    let node = Node::root(value);
    refuse_action(&node, scenario)?;
    actions::read(&node, &Mons::new(&scenario.monitors, &scenario.by_rank()), &[])
}

/// Reads the first `expect` line of a parsed text. Returns whether it has `never`, and its conditions.
pub fn conditions(value: &Value, scenario: &Scenario) -> Result<(bool, Vec<Condition>), DocError> {
    let order = scenario.by_rank();
    let doc = Node::root(value);
    let mut expects = doc.get("expect").into_iter();
    let line = expects
        .next()
        .and_then(|list| list.items_or_one().next().map(|node| expect(&node, &Mons::new(&scenario.monitors, &order))));
    let expect = line.unwrap_or_else(|| Err(doc.error(Phrase::DocNoCondition)))?;
    Ok((expect.never, expect.what))
}

pub fn strategy(node: &Node<'_>) -> Result<Strategy, DocError> {
    Ok(Strategy::ALL[node.word(Phrase::DocStrategy, &Strategy::NAMES)?])
}

fn overlay(node: &Node<'_>) -> Result<Overlay, DocError> {
    Ok(Overlay::ALL[node.word(Phrase::DocOverlay, &Overlay::NAMES)?])
}

pub fn needs_modern(node: &Node<'_>, edition: Edition) -> Result<(), DocError> {
    if edition == Edition::Modern { Ok(()) } else { Err(node.error(Phrase::DocNeedsModern)) }
}

fn each_action(doc: &Node<'_>, look: &mut dyn FnMut(&Node<'_>) -> Result<(), DocError>) -> Result<(), DocError> {
    for lines in ["script", "every"] {
        for line in doc.get(lines).iter().flat_map(Node::items_or_one) {
            look(&line)?;
            for next in line.get("then").iter().flat_map(Node::items_or_one) {
                look(&next)?;
            }
        }
    }
    for question in doc.get("ask").iter().flat_map(Node::items_or_one) {
        for answer in question.get("answers").iter().flat_map(Node::items_or_one) {
            answer.get("script").iter().flat_map(Node::items_or_one).try_for_each(|line| look(&line))?;
        }
        question.get("require").iter().flat_map(Node::items_or_one).try_for_each(|action| look(&action))?;
    }
    Ok(())
}

pub(super) fn refuse_action(action: &Node<'_>, scenario: &Scenario) -> Result<(), DocError> {
    let Some(verb) = action.get("do") else {
        return Ok(());
    };
    let word = verb.as_text().unwrap_or_default();
    if MODERN_ACTIONS.contains(&word) {
        needs_modern(&verb, scenario.edition)?;
    }
    let share = action.get("loss").filter(|_| word == "loss");
    share.map_or(Ok(()), |share| refuse_loss(&share, scenario.network.session))
}

pub(super) fn refuse_loss(share: &Node<'_>, session: Session) -> Result<(), DocError> {
    let nothing = share.as_number().is_none_or(Number::is_zero);
    if nothing || session.may_lose() { Ok(()) } else { Err(share.error(Phrase::DocLossless)) }
}

/// Sets whether the monitors that were out of quorum in the imported output start down. Has no effect on a scenario
/// that was not imported.
fn as_now(is_so: bool, scenario: &mut Scenario) {
    if let Origin::Ceph { down, led, .. } = &mut scenario.origin {
        for id in &*down {
            scenario.monitors[id.index()].starts = if is_so { Starts::Down } else { Starts::Up };
        }
        if !is_so && !down.is_empty() {
            down.clear();
            // Otherwise every monitor would count as a member of the quorum that Ceph printed.
            *led = Led::Unsaid;
        }
    }
}

/// Reads the epoch of the initial monmap, which is 0 for a new cluster.
fn monmap_epoch(doc: &Node<'_>) -> Result<u32, DocError> {
    let kind = doc.get("cluster").map(|node| node.word(Phrase::DocClusterKind, &["existing", "new"])).transpose()?;
    let new = kind == Some(1);
    let Some(node) = doc.get("monmap_epoch") else {
        return Ok(u32::from(!new));
    };
    if new != node.as_number().is_some_and(Number::is_zero) {
        return Err(node.error(Phrase::DocNewCluster));
    }
    Ok(node.whole(Phrase::DocMonmapEpoch, 0, limits::EPOCH_MAX)? as u32)
}

fn is_empty(node: &Node<'_>) -> bool {
    match node.as_text() {
        Some(text) => text.is_empty() || text == "{}",
        None => node.is_list() && node.items_or_one().next().is_none() || node.fields().is_ok_and(<[_]>::is_empty),
    }
}

fn network(node: &Node<'_>) -> Result<Network, DocError> {
    node.only(Phrase::DocNetworkField, &["latency_ms", "loss", "duplicate", "session"])?;
    let mut network = Network::default();
    if let Some(session) = node.get("session") {
        network.session = Session::ALL[session.word(Phrase::DocSession, &Session::NAMES)?];
    }
    if let Some(loss) = node.get("loss") {
        network.loss = share(&loss)?;
        refuse_loss(&loss, network.session)?;
    }
    if let Some(duplicate) = node.get("duplicate") {
        network.duplicate = share(&duplicate)?;
        if network.duplicate > Share::NONE && network.session != Session::Lossy {
            return Err(duplicate.error(Phrase::DocNoDuplicates));
        }
    }
    if let Some(latency) = node.get("latency_ms") {
        network.latency = range(&latency)?;
    }
    Ok(network)
}

pub fn share(node: &Node<'_>) -> Result<Share, DocError> {
    let millionths = node.as_number().and_then(|number| number.scaled(1_000_000));
    let share = millionths.filter(|share| *share <= Share::ALL.0.into()).map(|share| Share(share as u32));
    share.ok_or_else(|| node.expected(Phrase::DocShare))
}

/// Reads a latency in milliseconds: either one number, or a minimum and a maximum.
pub fn range(node: &Node<'_>) -> Result<(Span, Span), DocError> {
    let mut ends = Vec::new();
    for end in node.items_or_one() {
        ends.push(Span(end.micros(Phrase::DocLatency, limits::LATENCY_MAX)?));
    }
    match ends[..] {
        [one] => Ok((one, one)),
        [lowest, highest] if lowest <= highest => Ok((lowest, highest)),
        [_, _] => Err(node.error(Phrase::DocLatencyOrder)),
        _ => Err(node.expected(Phrase::DocLatencies)),
    }
}

pub(super) fn options(node: &Node<'_>, mons: &Mons<'_>, options: &mut Options) -> Result<(), DocError> {
    let names: Vec<&str> = OPTIONS.iter().map(|option| option.name).collect();
    for field in node.fields()? {
        let Some(value) = node.get_or_null(&field.name) else {
            continue;
        };
        let Some(option) = OPTIONS.iter().find(|option| option.name == field.name) else {
            return Err(value.unknown(Phrase::DocOptionHere, &field.name, &names).at(field.at));
        };
        let stored = if option.unit == Unit::Names { mons.named_in(&value) } else { option_value(&value, option) };
        option.set(options, stored?);
    }
    node.only(Phrase::DocOption, &names)
}

fn option_value(node: &Node<'_>, option: &OptionInfo) -> Result<u64, DocError> {
    let expected = match option.unit {
        Unit::Seconds => Phrase::DocSeconds,
        Unit::Factor => Phrase::DocFactor,
        Unit::Count => Phrase::DocCount,
        Unit::Margin => Phrase::DocMargin,
        Unit::Strategy => Phrase::DocStrategyNumber,
        Unit::Flag | Unit::Names => return Ok(u64::from(node.bool()?)),
    };
    let (scale, (lowest, highest)) = limits::of_option(option.unit);
    let time = || parse_time(node.as_text()?).filter(|_| option.unit == Unit::Seconds);
    let value = node.as_number().and_then(|n| n.scaled(scale)).or_else(time);
    let expected = || node.expected(Phrase::DocOptionValue.with("name", option.name).with("expected", expected));
    value.filter(|value| (lowest..=highest).contains(value)).ok_or_else(expected)
}

fn script(doc: &Node<'_>, mons: &Mons<'_>) -> Result<Vec<Scripted>, DocError> {
    let latest = if doc.get("engine").is_some() { crate::scenario::SAVED_TIME_MAX } else { limits::TIME_MAX };
    list(doc, "script", |node| {
        let by = match node.get("by") {
            Some(by) => By::ALL[by.word(Phrase::DocActor, &By::NAMES)?],
            None => By::Author,
        };
        Ok(Scripted {
            at: Time(node.need("at_ms")?.micros(Phrase::DocTime, latest)?),
            action: actions::read(node, mons, &["at_ms", "by"])?,
            by,
        })
    })
}

fn every(node: &Node<'_>, mons: &Mons<'_>) -> Result<Every, DocError> {
    let period = node.need("every_ms")?;
    let every = Every {
        period: Span(period.micros(Phrase::DocPeriod, limits::TIME_MAX)?),
        from: time(node, "from_ms")?,
        to: time(node, "to_ms")?,
        action: actions::read(node, mons, &["every_ms", "from_ms", "to_ms", "then"])?,
        then: list(node, "then", |then| {
            let after = then.need("after_ms")?;
            Ok(Then {
                after: Span(after.micros(Phrase::DocWait, limits::TIME_MAX)?),
                action: actions::read(then, mons, &["after_ms"])?,
            })
        })?,
    };
    if every.period.0 < limits::PERIOD_MIN {
        return Err(period.expected(Phrase::DocPeriodLeast));
    }
    in_order(node, every.from, every.to)?;
    Ok(every)
}

fn origin(node: &Node<'_>, mons: &Mons<'_>) -> Result<Origin, DocError> {
    node.only_of("imported", &["command", "modern", "quorum", "leader", "outside"])?;
    let command = node.need("command")?.word(Phrase::DocCommand, COMMANDS)?;
    // `modern` is accepted for older documents, but `edition` replaces it.
    if let Some(modern) = node.get("modern") {
        modern.bool()?;
    }
    let down = list(node, "outside", |mon| mons.mon(mon))?;
    let shows_quorum = match node.get("quorum") {
        Some(quorum) => quorum.bool()?,
        None => implies_quorum(COMMANDS[command], !down.is_empty()),
    };
    let led = match node.get_or_null("leader") {
        None if shows_quorum => Led::Unnamed,
        None => Led::Unsaid,
        Some(leader) if is_nobody(&leader) => Led::Nobody,
        Some(leader) => Led::Mon(mons.mon(&leader)?),
    };
    Ok(Origin::Ceph { command: COMMANDS[command], down, led })
}

fn list<T>(
    doc: &Node<'_>,
    name: &str,
    mut read: impl FnMut(&Node<'_>) -> Result<T, DocError>,
) -> Result<Vec<T>, DocError> {
    let mut all = Vec::new();
    let node = doc.get(name);
    for item in node.as_ref().map(Node::items).transpose()?.into_iter().flatten() {
        // The script's length is checked later, together with the repeated actions.
        if all.len() == limits::LINES_MAX && name != "script" {
            return Err(item.error(Phrase::DocLongList.with("name", name).with("most", limits::LINES_MAX as u64)));
        }
        all.push(read(&item)?);
    }
    Ok(all)
}

pub fn time(node: &Node<'_>, name: &str) -> Result<Time, DocError> {
    Ok(Time(node.need(name)?.micros(Phrase::DocTime, limits::TIME_MAX)?))
}

pub fn in_order(node: &Node<'_>, from: Time, to: Time) -> Result<(), DocError> {
    if from <= to {
        Ok(())
    } else {
        Err(node.error(Phrase::DocTimeOrder.with("from", from.to_string()).with("to", to.to_string())))
    }
}

fn text(node: &Node<'_>, what: Phrase, longest: usize) -> Result<String, DocError> {
    let text = node.text()?;
    if text.chars().count() > longest {
        return Err(node.error(Phrase::DocLongText.with("what", what).with("most", longest as u64)));
    }
    Ok(text.to_owned())
}

pub fn expect(node: &Node<'_>, mons: &Mons<'_>) -> Result<Expect, DocError> {
    node.only_of("expect", &["at_ms", "by_ms", "never"].into_iter().chain(grammar::fields()).collect::<Vec<_>>())?;
    let when = match (node.get("at_ms"), node.get("by_ms")) {
        (Some(_), None) => When::At(time(node, "at_ms")?),
        (None, Some(_)) => When::By(time(node, "by_ms")?),
        _ => return Err(node.error(Phrase::DocWhenMissing)),
    };
    let never = node.yes("never")?;
    let what = grammar::read(node, mons)?;
    if what.is_empty() {
        return Err(node.error(Phrase::DocNoCondition));
    }
    Ok(Expect { when, never, what })
}

pub fn is_nobody(leader: &Node<'_>) -> bool {
    leader.value.data == Data::Null || leader.as_text() == Some("none")
}

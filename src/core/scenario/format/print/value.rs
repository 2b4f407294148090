//! Converts a scenario to its JSON value tree. Most fields with default values are omitted.

use super::Names;
use crate::mon::{ElectionRule, Features, MonId, Release, State};
use crate::scenario::format::grammar::{actions, changes};
use crate::scenario::format::keywords::{FORMAT_VERSION, NO_FEATURES, command_shows_quorum, escape_mon_prefix};
use crate::scenario::lesson_spec::{QuestionKind, Translations};
use crate::scenario::syntax::{Data, Field, Number, Value};
use crate::scenario::{Action, Answer, Ask, By, Led, MonSpec, Network, Origin, Overlay, Share, Starts, When};

#[derive(Default)]
struct ObjectBuilder(Vec<Field>);

impl ObjectBuilder {
    fn push(&mut self, name: &str, value: impl Into<Value>) {
        self.0.push(Field::new(name, value));
    }

    fn push_if_some(&mut self, name: &str, value: Option<impl Into<Value>>) {
        self.0.extend(value.map(|value| Field::new(name, value)));
    }

    fn push_non_empty(&mut self, name: &str, value: impl Into<Value>) {
        let value = value.into();
        if !value.items().is_empty() || !value.fields().is_empty() {
            self.push(name, value);
        }
    }

    fn push_translations(&mut self, name: &str, texts: Option<&Translations>) {
        let texts = texts.into_iter().flatten().map(|(language, text)| Field::new(language, text.as_str()));
        self.push_non_empty(name, texts.collect::<Vec<_>>());
    }
}

impl From<ObjectBuilder> for Value {
    fn from(builder: ObjectBuilder) -> Self {
        builder.0.into()
    }
}

pub fn encode_scenario(names: &Names<'_>) -> Value {
    let scenario = names.scenario;
    let mut doc = ObjectBuilder::default();
    doc.push("monscope", FORMAT_VERSION);
    doc.push_if_some("engine", scenario.engine);
    doc.push_if_some("title", Some(scenario.title.as_str()).filter(|title| !title.is_empty()));
    doc.push_translations("title_in", Some(&scenario.lesson.title).filter(|_| !scenario.title.is_empty()));
    doc.push("monitors", encode_members(names));
    doc.push_non_empty("mon", encode_non_members(names));
    let rank_order = scenario.rank_order;
    doc.push_if_some("ranks", (rank_order != scenario.usual_rank_order()).then(|| rank_order.name()));
    doc.push_if_some("cluster", scenario.is_new().then_some("new"));
    doc.push_if_some("monmap_epoch", Some(scenario.monmap_epoch).filter(|epoch| *epoch > 1));
    doc.push_if_some("fsid", scenario.fsid.as_deref());
    doc.push_if_some("imported", encode_origin(names));
    doc.push("edition", scenario.edition.name());
    doc.push("strategy", scenario.strategy.name());
    doc.push_non_empty("disallowed_leaders", names.mon_values(&scenario.disallowed));
    doc.push_if_some("tiebreaker", scenario.tiebreaker.map(|mon| names.mon_value(mon)));
    doc.push_non_empty("marked_down", names.encode_marked_down());
    doc.push_if_some("min_mon_release", scenario.min_release.map(Release::name));
    // Write large seeds as strings, because JavaScript numbers are exact only up to 2^53.
    let seed = scenario.seed;
    doc.push("seed", if seed < 1 << 53 { Value::from(seed) } else { seed.to_string().into() });
    doc.push_non_empty("network", network_fields(&scenario.network));
    doc.push_non_empty("options", names.changed_option_fields());
    doc.push_non_empty("rules_off", scenario.rules_off.iter().map(ElectionRule::name).collect::<Value>());
    doc.push_non_empty("overlays", scenario.overlays.iter().map(Overlay::name).collect::<Value>());
    doc.push_non_empty(
        "compare",
        scenario.compare.iter().map(|change| changes::to_fields(change, names)).collect::<Value>(),
    );
    push_timed_statements(names, &mut doc);
    doc.into()
}

/// Adds the script, repeated actions, notes, expectations, questions and loops to `doc`.
fn push_timed_statements(names: &Names<'_>, doc: &mut ObjectBuilder) {
    let scenario = names.scenario;
    let action_fields = |action: &Action| actions::to_fields(action, names);
    let script = scenario.script.iter().map(|entry| {
        let mut fields = ObjectBuilder(vec![Field::new("at_ms", entry.at)]);
        fields.0.extend(action_fields(&entry.action));
        fields.push_if_some("by", (entry.by == By::User).then_some("user"));
        fields
    });
    doc.push_non_empty("script", script.collect::<Value>());
    let every = scenario.every.iter().map(|every| {
        let mut fields = ObjectBuilder::default();
        fields.push("every_ms", every.period);
        fields.push("from_ms", every.from);
        fields.push("to_ms", every.to);
        fields.0.extend(action_fields(&every.action));
        let follow_ups = every.then.iter().map(|follow_up| {
            let mut fields = action_fields(&follow_up.action);
            fields.push(Field::new("after_ms", follow_up.after));
            fields
        });
        fields.push_non_empty("then", follow_ups.collect::<Value>());
        fields
    });
    doc.push_non_empty("every", every.collect::<Value>());
    let notes = scenario.notes.iter().enumerate().map(|(index, note)| {
        let mut fields = ObjectBuilder(vec![Field::new("at_ms", note.at), Field::new("text", note.text.as_str())]);
        fields.push_translations("text_in", scenario.lesson.notes.get(&index));
        fields
    });
    doc.push_non_empty("notes", notes.collect::<Value>());
    doc.push_non_empty(
        "expect",
        scenario.expects.iter().map(|expect| names.expectation_fields(expect)).collect::<Value>(),
    );
    let questions = scenario.asks.iter().enumerate().map(|(index, ask)| encode_question(names, index, ask));
    doc.push_non_empty("ask", questions.collect::<Value>());
    let loops =
        scenario.loops.iter().map(|range| vec![Field::new("from_ms", range.from), Field::new("to_ms", range.to)]);
    doc.push_non_empty("loop", loops.collect::<Value>());
}

pub fn timing_field(timing: When) -> Field {
    match timing {
        When::At(at) => Field::new("at_ms", at),
        When::By(at) => Field::new("by_ms", at),
    }
}

fn network_fields(network: &Network) -> ObjectBuilder {
    let defaults = Network::default();
    let mut fields = ObjectBuilder::default();
    let (min_latency, max_latency) = network.latency;
    let encode_latency = || [min_latency, max_latency].into_iter().collect::<Value>();
    fields.push_if_some("latency_ms", (network.latency != defaults.latency).then(encode_latency));
    fields.push_if_some("session", (network.session != defaults.session).then(|| network.session.name()));
    for (name, probability) in [("loss", network.loss), ("duplicate", network.duplicate)] {
        fields.push_if_some(name, (probability > Share::NONE).then(|| Number::millionths(probability.0.into())));
    }
    fields
}

fn encode_origin(names: &Names<'_>) -> Option<ObjectBuilder> {
    let Origin::Ceph { command, down: out_of_quorum, led: reported_leader } = &names.scenario.origin else {
        return None;
    };
    let mut import_fields = ObjectBuilder::default();
    import_fields.push("command", *command);
    let is_quorum_implied = command_shows_quorum(command, !out_of_quorum.is_empty());
    match reported_leader {
        Led::Unsaid if is_quorum_implied => import_fields.push("quorum", false),
        Led::Unnamed if !is_quorum_implied => import_fields.push("quorum", true),
        Led::Unsaid | Led::Unnamed => {}
        Led::Nobody => import_fields.push("leader", Data::Null),
        Led::Mon(mon) => import_fields.push("leader", names.mon_value(*mon)),
    }
    import_fields.push_non_empty("outside", names.mon_values(out_of_quorum));
    Some(import_fields)
}

/// Encodes the monitors of the initial monmap: as a count if they all have default settings, or else as a list.
fn encode_members(names: &Names<'_>) -> Value {
    let members = &names.scenario.monitors[..names.scenario.seats()];
    let is_default = |(index, mon): (usize, &MonSpec)| *mon == MonSpec::nth(index);
    if names.prefers_ranks && members.iter().enumerate().all(is_default) {
        return (members.len() as u64).into();
    }
    let encode_member = |(index, mon): (usize, &MonSpec)| {
        encode_monitor(names, mon, index, Field::new("name", escape_mon_prefix(&mon.name)))
    };
    members.iter().enumerate().map(encode_member).collect()
}

/// Encodes the monitors outside the initial monmap, omitting those that have only default settings.
fn encode_non_members(names: &Names<'_>) -> Value {
    let non_member_specs = names.scenario.monitors.iter().enumerate().filter(|(_, mon)| !mon.seat);
    let entries = non_member_specs.map(|(index, mon)| {
        let name = names.mon_value(MonId(index as u8));
        encode_monitor(names, mon, index, Field::new("mon", name))
    });
    entries.filter(|fields| fields.0.len() > 1).collect()
}

fn encode_monitor(names: &Names<'_>, mon: &MonSpec, index: usize, name_field: Field) -> ObjectBuilder {
    let encode_features = |features: Features| {
        features.names().chain((features == Features::NONE).then_some(NO_FEATURES)).collect::<Value>()
    };
    let mut fields = ObjectBuilder(vec![name_field]);
    let defaults = MonSpec::nth(index);
    fields.push_if_some("addr", Some(mon.addr.as_str()).filter(|addr| *addr != defaults.addr));
    fields.push_if_some("public_addr", mon.public_addr.as_deref());
    fields.push_if_some("epoch", mon.epoch);
    fields.push_if_some("capable", (!mon.capable).then_some(false));
    fields.push_if_some("starts", (mon.starts == Starts::Down).then_some("down"));
    fields.push_if_some("joined", mon.joined);
    fields.push_if_some("last_committed", mon.last_committed);
    fields.push_if_some("location", mon.location.as_deref());
    fields.push_if_some("priority", Some(u64::from(mon.priority)).filter(|n| *n > 0));
    fields.push_if_some("weight", Some(u64::from(mon.weight)).filter(|n| *n > 0));
    fields.push_if_some("release", mon.release.map(Release::name));
    fields.push_if_some("features", mon.features.map(encode_features));
    fields.push_if_some("required_features", mon.required_features.map(encode_features));
    let map_field_name = if mon.monmap_epoch.is_some() { "monmap" } else { "seed_map" };
    fields.push_non_empty(map_field_name, names.mon_values(&mon.own_map));
    fields.push_if_some("monmap_epoch", mon.monmap_epoch);
    fields.push_if_some("fsid", mon.fsid.as_deref());
    fields.push_if_some("state", mon.state.map(State::name));
    fields
}

fn encode_question(names: &Names<'_>, index: usize, ask: &Ask) -> ObjectBuilder {
    let spec = names.scenario.question_spec(index).cloned().unwrap_or_default();
    let answer_value = |(index, answer): (usize, &Answer)| {
        let answer_spec = spec.answers.get(&index).cloned().unwrap_or_default();
        let mut fields = ObjectBuilder::default();
        fields.push("text", answer.text.as_str());
        fields.push_translations("text_in", Some(&answer_spec.text));
        fields.push_if_some("right", answer.right.then_some(true));
        fields.push_if_some("because", answer.because.as_deref());
        fields.push_translations("because_in", Some(&answer_spec.because));
        let script = answer_spec.script.iter();
        let script = script
            .map(|entry| [vec![Field::new("at_ms", entry.at)], actions::to_fields(&entry.action, names)].concat());
        fields.push_non_empty("script", script.collect::<Value>());
        fields
    };
    let mut fields = ObjectBuilder::default();
    fields.push("at_ms", ask.at);
    fields.push_if_some("id", spec.id.as_deref());
    fields.push_if_some("kind", spec.kind.map(QuestionKind::name));
    fields.push("question", ask.question.as_str());
    fields.push_translations("question_in", Some(&spec.question));
    fields.push("answers", ask.answers.iter().enumerate().map(answer_value).collect::<Value>());
    fields.push_if_some("replay_ms", spec.replay);
    let rules = &spec.rules;
    fields.push_non_empty("forbid", rules.forbid.iter().copied().collect::<Value>());
    fields.push_non_empty("only", rules.only.iter().copied().collect::<Value>());
    fields.push_if_some("limit", rules.limit);
    fields.push_non_empty(
        "require",
        rules.require.iter().map(|action| actions::to_fields(action, names)).collect::<Value>(),
    );
    fields
}

//! Converts a scenario to its JSON value tree. Most fields with default values are omitted.

use super::Names;
use crate::mon::{ElectionRule, Features, MonId, Release, State};
use crate::scenario::format::grammar::{actions, changes};
use crate::scenario::format::keywords::{FORMAT_VERSION, NO_FEATURES, command_shows_quorum, escape_mon_prefix};
use crate::scenario::lesson::{QuestionKind, Translations};
use crate::scenario::syntax::{Data, Field, Number, Value};
use crate::scenario::{
    Answer, By, Concept, Every, Hide, Note, Origin, Overlay, Question, ReportedLeader, Scripted, When,
};
use crate::sim::{MonSpec, Network, Share, Starts};

#[derive(Default)]
struct ObjectBuilder {
    fields: Vec<Field>,
}

impl ObjectBuilder {
    fn push(&mut self, name: &str, value: impl Into<Value>) {
        self.fields.push(Field::new(name, value));
    }

    fn push_if_some(&mut self, name: &str, value: Option<impl Into<Value>>) {
        if let Some(value) = value {
            self.push(name, value);
        }
    }

    fn push_non_empty(&mut self, name: &str, value: impl Into<Value>) {
        let value = value.into();
        if !value.items().is_empty() || !value.fields().is_empty() {
            self.push(name, value);
        }
    }

    fn push_translations(&mut self, name: &str, texts: &Translations) {
        let fields: Vec<Field> = texts.iter().map(|(language, text)| Field::new(language, text.as_str())).collect();
        self.push_non_empty(name, fields);
    }
}

impl From<ObjectBuilder> for Value {
    fn from(builder: ObjectBuilder) -> Self {
        builder.fields.into()
    }
}

pub(crate) fn encode_scenario(names: &Names<'_>) -> Value {
    let scenario = names.scenario;
    let mut doc = ObjectBuilder::default();
    doc.push("monscope", FORMAT_VERSION);
    doc.push_if_some("engine", scenario.engine);
    if !scenario.title.is_empty() {
        doc.push("title", scenario.title.as_str());
        doc.push_translations("title_in", &scenario.title_translations);
    }

    push_cluster(names, &mut doc);
    push_run_settings(names, &mut doc);
    push_timed_statements(names, &mut doc);
    doc.into()
}

/// Adds the monitors, the monmap's settings and the cluster's origin to `doc`.
fn push_cluster(names: &Names<'_>, doc: &mut ObjectBuilder) {
    let scenario = names.scenario;
    doc.push("monitors", encode_members(names));
    doc.push_non_empty("mon", encode_non_members(names));
    if scenario.rank_order != scenario.default_rank_order() {
        doc.push("ranks", scenario.rank_order.name());
    }
    if scenario.is_new() {
        doc.push("cluster", "new");
    }
    // `cluster new` implies epoch 0, and otherwise the default is 1.
    if scenario.monmap_epoch > 1 {
        doc.push("monmap_epoch", scenario.monmap_epoch);
    }
    doc.push_if_some("fsid", scenario.fsid.as_deref());
    doc.push_if_some("imported", encode_origin(names));

    doc.push("edition", scenario.edition.name());
    doc.push("strategy", scenario.strategy.name());
    doc.push_non_empty("disallowed_leaders", names.mon_values(&scenario.disallowed));
    doc.push_if_some("tiebreaker", scenario.tiebreaker.map(|mon| names.mon_value(mon)));
    doc.push_non_empty("marked_down", names.encode_marked_down());
    doc.push_if_some("min_mon_release", scenario.min_release.map(Release::name));
}

/// Adds the seed, network, options, rules, overlays, hidden details and comparison to `doc`.
fn push_run_settings(names: &Names<'_>, doc: &mut ObjectBuilder) {
    let scenario = names.scenario;
    // Write large seeds as strings, because JavaScript numbers are exact only up to 2^53.
    let seed = scenario.seed;
    doc.push("seed", if seed < 1 << 53 { Value::from(seed) } else { seed.to_string().into() });
    doc.push_non_empty("network", network_fields(&scenario.network));
    doc.push_non_empty("options", names.changed_option_fields());
    doc.push_non_empty("rules_off", scenario.rules_off.iter().map(ElectionRule::name).collect::<Value>());
    doc.push_non_empty("overlays", scenario.overlays.iter().map(Overlay::name).collect::<Value>());
    doc.push_non_empty("hide", scenario.hide.iter().map(encode_hide).collect::<Value>());

    let comparison: Value = scenario.compare.iter().map(|change| changes::to_fields(change, names)).collect();
    doc.push_non_empty("compare", comparison);
}

fn encode_hide(hide: &Hide) -> Value {
    let mut fields = ObjectBuilder::default();
    fields.push("details", hide.concepts.iter().map(Concept::name).collect::<Value>());
    fields.push_if_some("until_ms", hide.until);
    fields.into()
}

/// Adds the script, repeated actions, notes, expectations, questions and loops to `doc`.
fn push_timed_statements(names: &Names<'_>, doc: &mut ObjectBuilder) {
    let scenario = names.scenario;
    let script: Value = scenario.script.iter().map(|entry| encode_script_entry(names, entry)).collect();
    doc.push_non_empty("script", script);

    let every: Value = scenario.every.iter().map(|every| encode_every(names, every)).collect();
    doc.push_non_empty("every", every);

    let notes: Value = scenario.notes.iter().map(encode_note).collect();
    doc.push_non_empty("notes", notes);

    let expectations: Value = scenario.expects.iter().map(|expect| names.expectation_fields(expect)).collect();
    doc.push_non_empty("expect", expectations);

    let questions = scenario.questions.iter().map(|question| encode_question(names, question));
    doc.push_non_empty("ask", questions.collect::<Value>());

    let loops =
        scenario.loops.iter().map(|range| vec![Field::new("from_ms", range.from), Field::new("to_ms", range.to)]);
    doc.push_non_empty("loop", loops.collect::<Value>());
}

fn encode_script_entry(names: &Names<'_>, entry: &Scripted) -> Vec<Field> {
    let mut fields = actions::to_timed_fields("at_ms", entry.at, &entry.action, names);
    if entry.by == By::User {
        fields.push(Field::new("by", "user"));
    }
    fields
}

fn encode_every(names: &Names<'_>, every: &Every) -> ObjectBuilder {
    let mut object = ObjectBuilder::default();
    object.push("every_ms", every.period);
    object.push("from_ms", every.from);
    object.push("to_ms", every.to);
    object.fields.extend(actions::to_fields(&every.action, names));

    let follow_ups = every.then.iter().map(|follow_up| {
        let mut fields = actions::to_fields(&follow_up.action, names);
        fields.push(Field::new("after_ms", follow_up.after));
        fields
    });
    object.push_non_empty("then", follow_ups.collect::<Value>());
    object
}

fn encode_note(note: &Note) -> ObjectBuilder {
    let mut object = ObjectBuilder::default();
    object.push("at_ms", note.at);
    object.push("text", note.text.as_str());
    object.push_translations("text_in", &note.translations);
    object
}

pub(crate) fn timing_field(timing: When) -> Field {
    match timing {
        When::At(at) => Field::new("at_ms", at),
        When::By(at) => Field::new("by_ms", at),
    }
}

fn network_fields(network: &Network) -> ObjectBuilder {
    let defaults = Network::default();
    let mut object = ObjectBuilder::default();
    if network.latency != defaults.latency {
        let (min_latency, max_latency) = network.latency;
        object.push("latency_ms", Value::from_iter([min_latency, max_latency]));
    }
    if network.session != defaults.session {
        object.push("session", network.session.name());
    }
    for (name, probability) in [("loss", network.loss), ("duplicate", network.duplicate)] {
        if probability > Share::NONE {
            object.push(name, Number::millionths(probability.0.into()));
        }
    }
    object
}

fn encode_origin(names: &Names<'_>) -> Option<ObjectBuilder> {
    let Origin::Ceph { command, down: out_of_quorum, leader: reported_leader } = &names.scenario.origin else {
        return None;
    };

    let mut import_fields = ObjectBuilder::default();
    import_fields.push("command", *command);
    // Write `quorum`, which says whether the output showed a quorum, only if the reader would assume the opposite.
    let is_quorum_implied = command_shows_quorum(command, !out_of_quorum.is_empty());
    match reported_leader {
        ReportedLeader::Unknown if is_quorum_implied => import_fields.push("quorum", false),
        ReportedLeader::Unnamed if !is_quorum_implied => import_fields.push("quorum", true),
        ReportedLeader::Unknown | ReportedLeader::Unnamed => {}
        ReportedLeader::OutOfQuorum => import_fields.push("leader", Data::Null),
        ReportedLeader::Mon(mon) => import_fields.push("leader", names.mon_value(*mon)),
    }
    import_fields.push_non_empty("outside", names.mon_values(out_of_quorum));
    Some(import_fields)
}

/// Encodes the monitors of the initial monmap: as a count if they all have default settings, or else as a list.
fn encode_members(names: &Names<'_>) -> Value {
    let members = &names.scenario.monitors[..names.scenario.monmap_size()];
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
    let non_member_specs = names.scenario.monitors.iter().enumerate().filter(|(_, mon)| !mon.is_member);
    let entries = non_member_specs.map(|(index, mon)| {
        let name = names.mon_value(MonId(index as u8));
        encode_monitor(names, mon, index, Field::new("mon", name))
    });
    // The first field only identifies the monitor.
    entries.filter(|object| object.fields.len() > 1).collect()
}

fn encode_monitor(names: &Names<'_>, mon: &MonSpec, index: usize, name_field: Field) -> ObjectBuilder {
    let mut object = ObjectBuilder { fields: vec![name_field] };
    if mon.addr != MonSpec::nth(index).addr {
        object.push("addr", mon.addr.as_str());
    }
    object.push_if_some("public_addr", mon.public_addr.as_deref());
    object.push_if_some("epoch", mon.epoch);
    if !mon.capable {
        object.push("capable", false);
    }
    if mon.starts == Starts::Down {
        object.push("starts", "down");
    }
    object.push_if_some("joined", mon.joined);
    object.push_if_some("last_committed", mon.last_committed);

    object.push_if_some("location", mon.location.as_deref());
    if mon.priority > 0 {
        object.push("priority", u64::from(mon.priority));
    }
    if mon.weight > 0 {
        object.push("weight", u64::from(mon.weight));
    }

    object.push_if_some("release", mon.release.map(Release::name));
    object.push_if_some("features", mon.features.map(encode_features));
    object.push_if_some("required_features", mon.required_features.map(encode_features));

    let map_field_name = if mon.monmap_epoch.is_some() { "monmap" } else { "seed_map" };
    object.push_non_empty(map_field_name, names.mon_values(&mon.own_map));
    object.push_if_some("monmap_epoch", mon.monmap_epoch);
    object.push_if_some("fsid", mon.fsid.as_deref());
    object.push_if_some("state", mon.state.map(State::name));
    object
}

fn encode_features(features: Features) -> Value {
    // An empty list would leave the features unspecified.
    if features == Features::NONE { Value::from_iter([NO_FEATURES]) } else { features.names().collect() }
}

fn encode_question(names: &Names<'_>, question: &Question) -> ObjectBuilder {
    let mut object = ObjectBuilder::default();
    object.push("at_ms", question.at);
    object.push_if_some("id", question.id.as_deref());
    object.push_if_some("kind", question.kind.map(QuestionKind::name));
    object.push("question", question.prompt.as_str());
    object.push_translations("question_in", &question.translations);

    let answers = question.answers.iter().map(|answer| encode_answer(names, answer));
    object.push("answers", answers.collect::<Value>());
    object.push_if_some("replay_ms", question.replay);

    let rules = &question.rules;
    object.push_non_empty("forbid", rules.forbid.iter().copied().collect::<Value>());
    object.push_non_empty("only", rules.only.iter().copied().collect::<Value>());
    object.push_if_some("limit", rules.limit);
    let required_actions: Value = rules.require.iter().map(|action| actions::to_fields(action, names)).collect();
    object.push_non_empty("require", required_actions);
    object
}

fn encode_answer(names: &Names<'_>, answer: &Answer) -> ObjectBuilder {
    let mut object = ObjectBuilder::default();
    object.push("text", answer.text.as_str());
    object.push_translations("text_in", &answer.text_translations);
    if answer.is_correct {
        object.push("right", true);
    }
    object.push_if_some("because", answer.explanation.as_deref());
    object.push_translations("because_in", &answer.explanation_translations);

    let script = answer.script.iter().map(|entry| actions::to_timed_fields("at_ms", entry.at, &entry.action, names));
    object.push_non_empty("script", script.collect::<Value>());
    object
}

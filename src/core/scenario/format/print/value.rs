//! Converts a scenario to its JSON value tree. Most fields with default values are omitted.

use super::Names;
use crate::mon::{Features, MonId, Release, State};
use crate::scenario::format::grammar::{actions, changes};
use crate::scenario::format::keywords::{NO_FEATURES, VERSION, implies_quorum, whole};
use crate::scenario::lesson_spec::{QuestionKind, Translations};
use crate::scenario::syntax::{Data, Field, Number, Value};
use crate::scenario::{Action, Answer, Ask, By, Led, MonSpec, Network, Origin, Overlay, Share, Starts, When};

#[derive(Default)]
struct Fields(Vec<Field>);

impl Fields {
    fn put(&mut self, name: &str, value: impl Into<Value>) {
        self.0.push(Field::new(name, value));
    }

    fn some(&mut self, name: &str, value: Option<impl Into<Value>>) {
        self.0.extend(value.map(|value| Field::new(name, value)));
    }

    fn unless_empty(&mut self, name: &str, value: impl Into<Value>) {
        let value = value.into();
        if !value.items().is_empty() || !value.fields().is_empty() {
            self.put(name, value);
        }
    }

    fn translations(&mut self, name: &str, texts: Option<&Translations>) {
        let texts = texts.into_iter().flatten().map(|(tag, text)| Field::new(tag, text.as_str()));
        self.unless_empty(name, texts.collect::<Vec<_>>());
    }
}

impl From<Fields> for Value {
    fn from(fields: Fields) -> Self {
        fields.0.into()
    }
}

pub fn scenario(names: &Names<'_>) -> Value {
    let scenario = names.scenario;
    let mut all = Fields::default();
    all.put("monscope", VERSION);
    all.some("engine", scenario.engine);
    all.some("title", Some(scenario.title.as_str()).filter(|title| !title.is_empty()));
    all.translations("title_in", Some(&scenario.lesson.title).filter(|_| !scenario.title.is_empty()));
    all.put("monitors", monitors(names));
    all.unless_empty("mon", without_seat(names));
    let ranks = scenario.rank_order;
    all.some("ranks", (ranks != scenario.usual_rank_order()).then(|| ranks.name()));
    all.some("cluster", scenario.is_new().then_some("new"));
    all.some("monmap_epoch", Some(scenario.monmap_epoch).filter(|epoch| *epoch > 1));
    all.some("fsid", scenario.fsid.as_deref());
    all.some("imported", imported(names));
    all.put("edition", scenario.edition.name());
    all.put("strategy", scenario.strategy.name());
    all.unless_empty("disallowed_leaders", names.mon_values(&scenario.disallowed));
    all.some("tiebreaker", scenario.tiebreaker.map(|mon| names.mon_value(mon)));
    all.unless_empty("marked_down", names.marked_down());
    all.some("min_mon_release", scenario.min_release.map(Release::name));
    // JavaScript's numbers are exact up to 2^53 only.
    let seed = scenario.seed;
    all.put("seed", if seed < 1 << 53 { Value::from(seed) } else { seed.to_string().into() });
    all.unless_empty("network", network(&scenario.network));
    all.unless_empty("options", names.options());
    all.unless_empty("overlays", scenario.overlays.iter().map(Overlay::name).collect::<Value>());
    all.unless_empty("compare", scenario.compare.iter().map(|it| changes::fields(it, names)).collect::<Value>());
    lists(names, &mut all);
    all.into()
}

fn lists(names: &Names<'_>, all: &mut Fields) {
    let scenario = names.scenario;
    let action = |action: &Action| actions::fields(action, names);
    let script = scenario.script.iter().map(|scripted| {
        let mut fields = Fields(vec![Field::new("at_ms", scripted.at)]);
        fields.0.extend(action(&scripted.action));
        fields.some("by", (scripted.by == By::User).then_some("user"));
        fields
    });
    all.unless_empty("script", script.collect::<Value>());
    let every = scenario.every.iter().map(|every| {
        let mut fields = Fields::default();
        fields.put("every_ms", every.period);
        fields.put("from_ms", every.from);
        fields.put("to_ms", every.to);
        fields.0.extend(action(&every.action));
        let then = every.then.iter().map(|next| {
            let mut fields = action(&next.action);
            fields.push(Field::new("after_ms", next.after));
            fields
        });
        fields.unless_empty("then", then.collect::<Value>());
        fields
    });
    all.unless_empty("every", every.collect::<Value>());
    let notes = scenario.notes.iter().enumerate().map(|(index, note)| {
        let mut fields = Fields(vec![Field::new("at_ms", note.at), Field::new("text", note.text.as_str())]);
        fields.translations("text_in", scenario.lesson.notes.get(&index));
        fields
    });
    all.unless_empty("notes", notes.collect::<Value>());
    all.unless_empty("expect", scenario.expects.iter().map(|expect| names.expect(expect)).collect::<Value>());
    let questions = scenario.asks.iter().enumerate().map(|(index, ask)| question(names, index, ask));
    all.unless_empty("ask", questions.collect::<Value>());
    let loops = scenario.loops.iter().map(|one| vec![Field::new("from_ms", one.from), Field::new("to_ms", one.to)]);
    all.unless_empty("loop", loops.collect::<Value>());
}

pub fn when(when: When) -> Field {
    match when {
        When::At(at) => Field::new("at_ms", at),
        When::By(at) => Field::new("by_ms", at),
    }
}

fn network(network: &Network) -> Fields {
    let usual = Network::default();
    let mut fields = Fields::default();
    let (shortest, longest) = network.latency;
    let latency = || [shortest, longest].into_iter().collect::<Value>();
    fields.some("latency_ms", (network.latency != usual.latency).then(latency));
    fields.some("session", (network.session != usual.session).then(|| network.session.name()));
    for (name, share) in [("loss", network.loss), ("duplicate", network.duplicate)] {
        fields.some(name, (share > Share::NONE).then(|| Number::millionths(share.0.into())));
    }
    fields
}

fn imported(names: &Names<'_>) -> Option<Fields> {
    let Origin::Ceph { command, down, led } = &names.scenario.origin else {
        return None;
    };
    let mut imported = Fields::default();
    imported.put("command", *command);
    let is_implied = implies_quorum(command, !down.is_empty());
    match led {
        Led::Unsaid if is_implied => imported.put("quorum", false),
        Led::Unnamed if !is_implied => imported.put("quorum", true),
        Led::Unsaid | Led::Unnamed => {}
        Led::Nobody => imported.put("leader", Data::Null),
        Led::Mon(mon) => imported.put("leader", names.mon_value(*mon)),
    }
    imported.unless_empty("outside", names.mon_values(down));
    Some(imported)
}

fn monitors(names: &Names<'_>) -> Value {
    let seated = &names.scenario.monitors[..names.scenario.seats()];
    let is_usual = |(place, mon): (usize, &MonSpec)| *mon == MonSpec::nth(place);
    if names.numbered && seated.iter().enumerate().all(is_usual) {
        return (seated.len() as u64).into();
    }
    let monitor = |(place, mon): (usize, &MonSpec)| monitor(names, mon, place, Field::new("name", whole(&mon.name)));
    seated.iter().enumerate().map(monitor).collect()
}

fn without_seat(names: &Names<'_>) -> Value {
    let others = names.scenario.monitors.iter().enumerate().filter(|(_, mon)| !mon.seat);
    let named = others.map(|(place, mon)| {
        let name = names.mon_value(MonId(place as u8));
        monitor(names, mon, place, Field::new("mon", name))
    });
    named.filter(|fields| fields.0.len() > 1).collect()
}

fn monitor(names: &Names<'_>, mon: &MonSpec, place: usize, name: Field) -> Fields {
    let words = |features: Features| {
        features.names().chain((features == Features::NONE).then_some(NO_FEATURES)).collect::<Value>()
    };
    let mut fields = Fields(vec![name]);
    let usual = MonSpec::nth(place);
    fields.some("addr", Some(mon.addr.as_str()).filter(|addr| *addr != usual.addr));
    fields.some("public_addr", mon.public_addr.as_deref());
    fields.some("epoch", mon.epoch);
    fields.some("capable", (!mon.capable).then_some(false));
    fields.some("starts", (mon.starts == Starts::Down).then_some("down"));
    fields.some("joined", mon.joined);
    fields.some("last_committed", mon.last_committed);
    fields.some("location", mon.location.as_deref());
    fields.some("priority", Some(u64::from(mon.priority)).filter(|n| *n > 0));
    fields.some("weight", Some(u64::from(mon.weight)).filter(|n| *n > 0));
    fields.some("release", mon.release.map(Release::name));
    fields.some("features", mon.features.map(words));
    fields.some("required_features", mon.required_features.map(words));
    let own = if mon.monmap_epoch.is_some() { "monmap" } else { "seed_map" };
    fields.unless_empty(own, names.mon_values(&mon.own_map));
    fields.some("monmap_epoch", mon.monmap_epoch);
    fields.some("fsid", mon.fsid.as_deref());
    fields.some("state", mon.state.map(State::name));
    fields
}

fn question(names: &Names<'_>, index: usize, ask: &Ask) -> Fields {
    let spec = names.scenario.question_spec(index).cloned().unwrap_or_default();
    let answer = |(index, answer): (usize, &Answer)| {
        let spec = spec.answers.get(&index).cloned().unwrap_or_default();
        let mut fields = Fields::default();
        fields.put("text", answer.text.as_str());
        fields.translations("text_in", Some(&spec.text));
        fields.some("right", answer.right.then_some(true));
        fields.some("because", answer.because.as_deref());
        fields.translations("because_in", Some(&spec.because));
        let script = spec.script.iter();
        let script = script.map(|it| [vec![Field::new("at_ms", it.at)], actions::fields(&it.action, names)].concat());
        fields.unless_empty("script", script.collect::<Value>());
        fields
    };
    let mut fields = Fields::default();
    fields.put("at_ms", ask.at);
    fields.some("id", spec.id.as_deref());
    fields.some("kind", spec.kind.map(QuestionKind::name));
    fields.put("question", ask.question.as_str());
    fields.translations("question_in", Some(&spec.question));
    fields.put("answers", ask.answers.iter().enumerate().map(answer).collect::<Value>());
    fields.some("replay_ms", spec.replay);
    let rules = &spec.rules;
    fields.unless_empty("forbid", rules.forbid.iter().copied().collect::<Value>());
    fields.unless_empty("only", rules.only.iter().copied().collect::<Value>());
    fields.some("limit", rules.limit);
    fields.unless_empty("require", rules.require.iter().map(|it| actions::fields(it, names)).collect::<Value>());
    fields
}

//! The grammar of `compare` lines, each of which describes one [`Change`].

use super::{Form, Syntax, actions, find_field};
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, Options};
use crate::scenario::format::print::Names;
use crate::scenario::format::read::{self, MonResolver};
use crate::scenario::format::text::{ACTION, Line, OPTION, RULE, TIME, VALUE, WORD};
use crate::scenario::syntax::{DocError, Field, Node, Number, Value};
use crate::scenario::{Change, Scenario, limits};
use crate::text::Phrase;

/// The argument of `compare option`: an option's name and value, nested in the JSON field `option`.
const NAMED_OPTION: Form = Form::Fields {
    names: &["option"],
    parse: |line| Ok(vec![Field::new("option", OPTION.parse(line)?)]),
    format: |fields| OPTION.format_field("", find_field(fields, "option")?.fields()),
};

/// The keywords that can follow `compare`, each with its syntax. JSON has no keyword, so there the name of the first
/// field identifies the kind of change.
const SYNTAX_BY_KEYWORD: &[(&str, Syntax)] = &[
    ("strategy", Syntax { form: "{strategy}", terms: &[("strategy", WORD)] }),
    ("edition", Syntax { form: "{edition}", terms: &[("edition", WORD)] }),
    ("monitors", Syntax { form: "{monitors}", terms: &[("monitors", VALUE)] }),
    ("option", Syntax { form: "{option}", terms: &[("option", NAMED_OPTION)] }),
    ("rule", RULE),
    ("latency", Syntax { form: "{latency_ms}", terms: &[("latency_ms", Form::Latency)] }),
    ("loss", Syntax { form: "{loss}", terms: &[("loss", VALUE)] }),
    ("at", Syntax { form: "{at_ms} {action}", terms: &[("at_ms", TIME), ("action", ACTION)] }),
    ("without", Syntax { form: "{without_ms} {action}", terms: &[("without_ms", TIME), ("action", ACTION)] }),
    ("until", Syntax { form: "{until_ms}", terms: &[("until_ms", TIME)] }),
    ("real", Syntax { form: "{real}", terms: &[("real", Form::Quoted(Phrase::RealQuoted))] }),
];

pub fn names() -> Vec<&'static str> {
    SYNTAX_BY_KEYWORD.iter().map(|(name, _)| *name).collect()
}

pub fn parse(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let keyword = line.next_word(Phrase::DocChangeSuch)?;
    match SYNTAX_BY_KEYWORD.iter().find(|(name, _)| *name == keyword.keyword()) {
        Some((_, syntax)) => syntax.parse(line),
        None => Err(keyword.unknown_error(Phrase::DocChange, &names())),
    }
}

pub fn format(fields: &[Field]) -> Option<String> {
    let first_field_name = &fields.first()?.name;
    let (name, syntax) = SYNTAX_BY_KEYWORD.iter().find(|(_, syntax)| syntax.terms[0].0 == first_field_name)?;
    Some(syntax.format(name, fields))
}

pub fn read(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Change, DocError> {
    if node.get("without_ms").is_some() {
        return Ok(Change::Without(read::read_time(node, "without_ms")?, actions::read(node, mons, &["without_ms"])?));
    }
    if node.get("do").is_some() || node.get("at_ms").is_some() {
        return Ok(Change::With(read::read_time(node, "at_ms")?, actions::read(node, mons, &["at_ms"])?));
    }
    if node.get("rule").is_some() {
        return read::read_rule(node, "compare").map(|(rule, is_off)| Change::RuleOff(rule, is_off));
    }
    node.check_fields_of(
        "compare",
        &SYNTAX_BY_KEYWORD.iter().map(|(_, syntax)| syntax.terms[0].0).collect::<Vec<_>>(),
    )?;
    let [field] = node.fields()? else {
        return Err(node.error(Phrase::DocOneChange));
    };
    let value = node.require_field(&field.name)?;
    Ok(match field.name.as_str() {
        "strategy" => Change::Strategy(read::read_strategy(&value)?),
        "edition" => Change::Edition(Edition::ALL[value.choice_index(Phrase::DocEdition, &Edition::NAMES)?]),
        "monitors" => Change::Monitors(value.read_integer(Phrase::DocMonitorCount, 1, limits::MONS_MAX)? as usize),
        "until_ms" => Change::Until(read::read_time(node, "until_ms")?),
        "real" => Change::Real(value.text()?.to_owned()),
        "loss" => Change::Loss(read::read_probability(&value)?),
        "latency_ms" => read::read_latency_range(&value)
            .map(|(min_latency, max_latency)| Change::Latency(min_latency, max_latency))?,
        _ => {
            let mut options = Options::default();
            read::read_options(&value, mons, &mut options)?;
            let option_index = match value.fields()? {
                [option] => OPTIONS.iter().position(|known| known.name == option.name),
                _ => None,
            };
            let option_index = option_index.ok_or_else(|| value.error(Phrase::DocOneChange))?;
            Change::Option(option_index, OPTIONS[option_index].get(&options))
        }
    })
}

/// Checks that `change` is valid for `scenario`. `scenario.compare` must hold only the changes that precede it.
pub fn check(node: &Node<'_>, change: &Change, scenario: &Scenario) -> Result<(), DocError> {
    let changes = || scenario.compare.iter().chain([change]).filter(|change| !matches!(change, Change::Until(_)));
    let rule_off = scenario.rules_off.iter().find(|rule| !scenario.compare.contains(&Change::RuleOff(*rule, false)));
    // Do not advise `edition modern`, which the rule would then refuse.
    if let (Change::Strategy(_), Some(rule)) = (change, rule_off) {
        return Err(node.error(Phrase::RuleNeedsLuminous.with("rule", rule.name())));
    }
    match change {
        _ if changes().count() > 1 && changes().any(|change| matches!(change, Change::Real(_))) => {
            Err(node.error(Phrase::RealCombined))
        }
        Change::Strategy(_) if !scenario.compare.contains(&Change::Edition(Edition::Modern)) => {
            read::require_modern(node, scenario.edition)
        }
        Change::Loss(_) => read::check_loss(&node.require_field("loss")?, scenario.network.session),
        Change::With(..) => read::check_action(node, scenario),
        Change::Without(at, action)
            if !scenario.timeline().iter().any(|entry| entry.at == *at && entry.action == *action) =>
        {
            Err(node.error(Phrase::DocNoSuchAction.with("action", scenario.action_line(*at, action))))
        }
        _ => Ok(()),
    }
}

pub fn to_fields(change: &Change, names: &Names<'_>) -> Vec<Field> {
    let timed_action_fields =
        |time_field, at, action| [vec![Field::new(time_field, at)], actions::to_fields(action, names)].concat();
    let field = match change {
        Change::Edition(edition) => Field::new("edition", edition.name()),
        Change::Strategy(strategy) => Field::new("strategy", strategy.name()),
        Change::Monitors(count) => Field::new("monitors", *count as u64),
        Change::Option(index, value) => Field::new("option", vec![names.option_field(&OPTIONS[*index], *value)]),
        Change::Latency(min_latency, max_latency) => {
            Field::new("latency_ms", Value::from_iter([*min_latency, *max_latency]))
        }
        Change::Loss(loss_rate) => Field::new("loss", Number::millionths(loss_rate.0.into())),
        Change::Until(until) => Field::new("until_ms", *until),
        Change::Real(recording) => Field::new("real", recording.as_str()),
        Change::RuleOff(rule, is_off) => {
            return vec![Field::new("rule", rule.name()), Field::new("state", if *is_off { "off" } else { "on" })];
        }
        Change::With(at, action) => return timed_action_fields("at_ms", *at, action),
        Change::Without(at, action) => return timed_action_fields("without_ms", *at, action),
    };
    vec![field]
}

//! The grammar of `compare` lines, each of which describes one [`Change`].

use super::{Form, Syntax, actions, find_field};
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, ElectionRule, Options};
use crate::scenario::format::print::Names;
use crate::scenario::format::read::{self, MonResolver};
use crate::scenario::format::text::{ACTION, Line, OPTION, RULE, TIME, VALUE, WORD};
use crate::scenario::syntax::{DocError, Field, Node, Number, Value};
use crate::scenario::{Change, Scenario, limits};
use crate::text::phrase;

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
    ("real", Syntax { form: "{real}", terms: &[("real", Form::Quoted(phrase::RealQuoted))] }),
];

pub(crate) fn names() -> Vec<&'static str> {
    SYNTAX_BY_KEYWORD.iter().map(|(name, _)| *name).collect()
}

pub(crate) fn parse(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let keyword = line.next_word(phrase::DocChangeSuch)?;
    match SYNTAX_BY_KEYWORD.iter().find(|(name, _)| *name == keyword.keyword()) {
        Some((_, syntax)) => syntax.parse(line),
        None => Err(keyword.unknown_error(phrase::DocChange, &names())),
    }
}

pub(crate) fn format(fields: &[Field]) -> Option<String> {
    let first_field_name = &fields.first()?.name;
    let (name, syntax) = SYNTAX_BY_KEYWORD.iter().find(|(_, syntax)| syntax.first_term_name() == first_field_name)?;
    Some(syntax.format(name, fields))
}

pub(crate) fn read(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Change, DocError> {
    // Check for `without_ms` first, because both kinds of script change have a `do` field.
    if node.get("without_ms").is_some() {
        let at = read::read_time(node, "without_ms")?;
        return Ok(Change::Without(at, actions::read(node, mons, &["without_ms"])?));
    }
    if node.get("do").is_some() || node.get("at_ms").is_some() {
        let at = read::read_time(node, "at_ms")?;
        return Ok(Change::With(at, actions::read(node, mons, &["at_ms"])?));
    }
    if node.get("rule").is_some() {
        let (rule, is_off) = read::read_rule(node, "compare")?;
        return Ok(Change::RuleOff(rule, is_off));
    }
    read_single_field_change(node, mons)
}

fn read_single_field_change(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Change, DocError> {
    let allowed_names: Vec<&str> = SYNTAX_BY_KEYWORD.iter().map(|(_, syntax)| syntax.first_term_name()).collect();
    node.check_fields_of("compare", &allowed_names)?;
    let [field] = node.fields()? else {
        return Err(node.error(phrase::DocOneChange));
    };

    let value = node.require_field(&field.name)?;
    Ok(match field.name.as_str() {
        "strategy" => Change::Strategy(read::read_strategy(&value)?),
        "edition" => Change::Edition(Edition::ALL[value.choice_index(phrase::DocEdition, &Edition::NAMES)?]),
        "monitors" => Change::Monitors(value.read_integer(phrase::DocMonitorCount, 1, limits::MONS_MAX)? as usize),
        "until_ms" => Change::Until(read::read_time(node, "until_ms")?),
        "real" => Change::Real(value.text()?.to_owned()),
        "loss" => Change::Loss(read::read_probability(&value)?),
        "latency_ms" => {
            let (min_latency, max_latency) = read::read_latency_range(&value)?;
            Change::Latency(min_latency, max_latency)
        }
        _ => read_option_change(&value, mons)?,
    })
}

fn read_option_change(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Change, DocError> {
    let mut options = Options::default();
    read::read_options(node, mons, &mut options)?;

    if let [field] = node.fields()?
        && let Some(index) = OPTIONS.iter().position(|option| option.name == field.name)
    {
        return Ok(Change::Option(index, OPTIONS[index].get(&options)));
    }
    Err(node.error(phrase::DocOneChange))
}

/// Checks that `change` is valid for `scenario`. `scenario.compare` must hold only the changes that precede it.
pub(crate) fn check(node: &Node<'_>, change: &Change, scenario: &Scenario) -> Result<(), DocError> {
    // A strategy requires `edition modern`, but a rule can be off only in Luminous. Report the rule, so that the error
    // does not advise an edition that would be refused next.
    let stays_off = |rule: &ElectionRule| !scenario.compare.contains(&Change::RuleOff(*rule, false));
    if matches!(change, Change::Strategy(_))
        && let Some(rule) = scenario.rules_off.iter().find(stays_off)
    {
        return Err(node.error(phrase::RuleNeedsLuminous.with("rule", rule.name())));
    }

    if combines_recording_with_changes(&scenario.compare, change) {
        return Err(node.error(phrase::RealCombined));
    }

    match change {
        // An earlier `compare edition modern` satisfies the requirement too.
        Change::Strategy(_) if !scenario.compare.contains(&Change::Edition(Edition::Modern)) => {
            read::require_modern(node, scenario.edition)
        }
        Change::Loss(_) => read::check_loss(&node.require_field("loss")?, scenario.network.session),
        Change::With(..) => read::check_action(node, scenario),
        Change::Without(at, action) => {
            let is_scheduled = scenario.timeline().iter().any(|entry| entry.at == *at && entry.action == *action);
            if !is_scheduled {
                return Err(node.error(phrase::DocNoSuchAction.with("action", scenario.action_line(*at, action))));
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Whether `compare real` occurs together with anything but `compare until`. A recording replaces the second run, so
/// there is nothing for other changes to apply to.
fn combines_recording_with_changes(earlier_changes: &[Change], new_change: &Change) -> bool {
    let changes = || earlier_changes.iter().chain([new_change]).filter(|change| !matches!(change, Change::Until(_)));
    changes().count() > 1 && changes().any(|change| matches!(change, Change::Real(_)))
}

pub(crate) fn to_fields(change: &Change, names: &Names<'_>) -> Vec<Field> {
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
        Change::With(at, action) => return actions::to_timed_fields("at_ms", *at, action, names),
        Change::Without(at, action) => return actions::to_timed_fields("without_ms", *at, action, names),
    };
    vec![field]
}

//! Formats faults and operator commands as translated text, such as "you killed mon.a".

use monscope_core::mon::{ClockOffset, MonId, Span};
use monscope_core::scenario::action_phrases;
use monscope_core::sim::{Action, How, MessageOp, MessageRef, Share};
use monscope_core::text::{Lang, push_fixed};

use crate::phrase;
use crate::wording::kind_name;

/// The grammatical form in which an action is described.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionForm<'a> {
    /// In the past tense: `you killed mon.a`.
    Past { who: &'a str },
    /// As a command: `kill mon.a`.
    Command,
}

/// Describes an action. `name_of` returns a monitor's name without the `mon.` prefix.
pub fn describe_action<'n>(
    action: &Action,
    name_of: &dyn Fn(&MonId) -> &'n str,
    form: ActionForm<'_>,
    lang: Lang,
) -> String {
    let [past_phrase, command_phrase, _] = action_phrases(action);
    let (phrase, actor) = match form {
        ActionForm::Past { who } => (past_phrase, who),
        ActionForm::Command => (command_phrase, ""),
    };

    let target_text = format_target(action, name_of, lang);
    let amount_text = format_amount(action, lang);
    let (from, to) = action.targets();
    let [from, to] = [from, to].map(|end| end.map_or("", |end| name_of(&end)));
    let text = phrase
        .with("who", actor)
        .with("count", &amount_text)
        .with("mons", &target_text)
        .with("groups", &target_text)
        .with("from", from)
        .with("to", to)
        .text(lang);

    match action {
        Action::Cut { how: How::Reset, .. } | Action::Partition { how: How::Reset, .. } => {
            phrase::ByReset.with("what", &text).text(lang)
        }
        _ => text,
    }
}

/// Formats the object of an action: its monitors, its message, or the setting that it applies.
fn format_target<'n>(action: &Action, name_of: &dyn Fn(&MonId) -> &'n str, lang: Lang) -> String {
    let format_mon_name = |id: MonId| phrase::Mon.with("mon", name_of(&id)).text(lang);
    match action {
        Action::Partition { groups, .. } => format_groups(groups, name_of),
        Action::Latency { range, .. } => format_latency_range(*range, lang),
        Action::Loss { share: loss_rate, .. } => format_loss(*loss_rate, lang),
        Action::Message { message, .. } => format_message(message, name_of, lang),
        Action::SetStrategy(strategy) => strategy.name().to_owned(),
        _ => lang.list(&action.monitors().map(format_mon_name).collect::<Vec<_>>()),
    }
}

/// Formats an action's count or duration. Empty if it has neither.
fn format_amount(action: &Action, lang: Lang) -> String {
    match action {
        Action::Commit { count: 1, .. } => lang.owned(phrase::OneCommit),
        Action::Commit { count, .. } => phrase::Commits.with("n", u64::from(*count)).text(lang),
        Action::Message { op: MessageOp::Delay(span), .. } => lang.span_fine(*span),
        Action::Clock { offset, .. } => lang.span_fine(offset.distance(ClockOffset::ZERO)),
        _ => String::new(),
    }
}

/// Identifies a message as scenarios do, by its type, ordinal and link: `propose #3 a → b`.
fn format_message<'n>(message: &MessageRef, name_of: &dyn Fn(&MonId) -> &'n str, lang: Lang) -> String {
    phrase::OneMessage
        .with("kind", kind_name(message.kind, lang))
        .with("n", u64::from(message.ordinal))
        .with("from", name_of(&message.from))
        .with("to", name_of(&message.to))
        .text(lang)
}

/// Formats a latency range: `20–60 ms`, `1–2 s`.
pub(crate) fn format_latency_range((min_latency, max_latency): (Span, Span), lang: Lang) -> String {
    if min_latency == max_latency {
        return lang.span_fine(min_latency);
    }

    let (phrase, unit_us) =
        if max_latency < Span::SECOND { (phrase::RangeMillis, 1_000) } else { (phrase::RangeSeconds, 1_000_000) };
    let from = format_in_units(min_latency.as_micros(), unit_us);
    let to = format_in_units(max_latency.as_micros(), unit_us);
    phrase.with("from", &from).with("to", &to).text(lang)
}

/// Formats a loss rate: `10 %`, `0.5 %`.
pub(crate) fn format_loss(loss_rate: Share, lang: Lang) -> String {
    let Share(parts_per_million) = loss_rate;
    let percent = format_in_units(parts_per_million.into(), 10_000);
    phrase::Percent.with("n", &percent).text(lang)
}

/// Formats `value / unit` with up to three decimals and no trailing zeros.
fn format_in_units(value: u64, unit: u64) -> String {
    let mut out = String::new();
    push_fixed(&mut out, value * 1_000 / unit, 3);
    let trimmed_len = out.trim_end_matches('0').trim_end_matches('.').len();
    out.truncate(trimmed_len);
    out
}

/// Formats the groups of a partition: `a b | c d e`.
fn format_groups<'n>(groups: &[Vec<MonId>], name_of: &dyn Fn(&MonId) -> &'n str) -> String {
    let mut out = String::new();
    for (group_index, group) in groups.iter().enumerate() {
        if group_index > 0 {
            out.push_str(" | ");
        }
        for (member_index, id) in group.iter().enumerate() {
            if member_index > 0 {
                out.push(' ');
            }
            out.push_str(name_of(id));
        }
    }
    out
}

//! The grammar table for script actions.

use std::cmp::Ordering;

use super::links::{LINK, MESSAGE, OPTIONAL_LINK, TWO_WAY_LINK};
use super::terms::{
    COMMITS, CUT_MODE, DELAY, GROUPS, KINDS, LATENCY, LOCATION, LOSS, MON, MONS, MONS_OR_ALL, OFFSET, OPTIONAL_MON,
    STRATEGY, WITH_HOST,
};
use super::{Row, Shape, Syntax, find_field};
use crate::mon::{ClockOffset, Time};
use crate::scenario::format::print::Names;
use crate::scenario::format::read::MonResolver;
use crate::scenario::format::text::Line;
use crate::scenario::syntax::{Data, DocError, Field, Node, Value};
use crate::sim::{Action, HealLink, MessageOp};
use crate::text::{Phrase, phrase};

/// Defines the action table. Each row gives the action's name, its text template, its fields in validation order, the
/// `Action` variant, and its phrases.
///
/// The tokens after `=>` must be valid both as an expression and as a pattern, because the macro uses them to build an
/// action when parsing and to destructure it when printing.
macro_rules! actions {
    ($(
        $row:ident $name:ident $form:literal { $($field:ident = $term:expr => { $($value:tt)+ }),* }
        => { $($action:tt)+ } phrases $phrases:expr;
    )*) => {
        static ROWS: &[&Row<Option<Action>>] = &[$(&rows::$row),*];

        #[allow(non_upper_case_globals, reason = "rows are named like variants")]
        mod rows {
            use super::*;

            $(pub(super) static $row: Row<Option<Action>> = Row {
                name: stringify!($name),
                shape: Shape::Objects,
                syntax: Syntax { form: $form, terms: &[$((stringify!($field), $term.form)),*] },
                #[allow(unreachable_patterns, reason = "only some rows reject values")]
                read: |_node, _mons| Ok(match ($($term.field(_node, stringify!($field), _mons)?,)*) {
                    ($($($value)+,)*) => Some($($action)+),
                    _ => None,
                }),
            };)*
        }

        /// Returns an action's row, and its values in the order of the row's fields.
        fn values(action: &Action, names: &Names<'_>) -> (&'static Row<Option<Action>>, Vec<Value>) {
            match action.clone() {
                $($($action)+ => (&rows::$row, vec![$(($term.to_value)(&{ $($value)+ }, names)),*]),)*
            }
        }

        /// Returns the keyword of an action.
        #[allow(unused_variables, reason = "this reuses the full pattern of a row")]
        pub fn action_name(action: &Action) -> &'static str {
            match action {
                $($($action)+ => stringify!($name),)*
            }
        }

        /// Returns an action's phrases: in the past tense, as a command, and as a menu label. The label omits the
        /// target and amount, which the menu shows next to it.
        #[allow(unused_variables, reason = "this reuses the full pattern of a row")]
        pub fn action_phrases(action: &Action) -> [Phrase; 3] {
            match action.clone() {
                $($($action)+ => $phrases,)*
            }
        }
    };
}

actions! {
    Boot boot "{mon}" { mon = MONS_OR_ALL => { mons } } => { Action::Boot(mons) }
        phrases if mons.is_empty() {
            [phrase::DidBootAll, phrase::UndoBoot, phrase::SetNothing]
        } else {
            [phrase::DidBoot, phrase::UndoBootMonitors, phrase::SetNothing]
        };
    Kill kill "{mon} [how {how}]" { how = WITH_HOST => { false }, mon = MONS => { mons } } => { Action::Kill(mons) }
        phrases [phrase::DidKill, phrase::UndoKill, phrase::ToolKill];
    KillHost kill "{mon} [how {how}]" { how = WITH_HOST => { true }, mon = MONS => { mons } }
        => { Action::KillHost(mons) }
        phrases [phrase::DidKillHost, phrase::UndoKillHost, phrase::SetNothing];
    Restart restart "{mon}" { mon = MONS => { mons } } => { Action::Restart(mons) }
        phrases [phrase::DidRestart, phrase::UndoRestart, phrase::ToolRestart];
    Pause pause "{mon}" { mon = MONS => { mons } } => { Action::Pause(mons) }
        phrases [phrase::DidPause, phrase::UndoPause, phrase::ToolPause];
    Resume resume "{mon}" { mon = MONS => { mons } } => { Action::Resume(mons) }
        phrases [phrase::DidResume, phrase::UndoResume, phrase::ToolResume];
    Wipe wipe "{mon}" { mon = MONS => { mons } } => { Action::Wipe(mons) }
        phrases [phrase::DidWipe, phrase::UndoWipe, phrase::ToolWipe];
    Cut cut "{link} [how {how}]" { link = LINK => { HealLink { from, to, both } }, how = CUT_MODE => { how } }
        => { Action::Cut { from, to, both, how } }
        phrases if both {
            [phrase::DidCut, phrase::UndoCut, phrase::MenuCutBoth]
        } else {
            [phrase::DidCutOneWay, phrase::UndoCutOneWay, phrase::MenuCutTo]
        };
    Partition partition "{groups} [how {how}]" { groups = GROUPS => { groups }, how = CUT_MODE => { how } }
        => { Action::Partition { groups, how } }
        phrases [phrase::DidPartition, phrase::UndoPartition, phrase::HintPartitionDo];
    Filter filter "{link} {messages}" {
        link = LINK => { HealLink { from, to, both } },
        messages = KINDS => { kinds }
    } => { Action::Filter { from, to, both, kinds } }
        phrases if both {
            [phrase::DidFilter, phrase::UndoFilter, phrase::SetNothing]
        } else {
            [phrase::DidFilterOneWay, phrase::UndoFilterOneWay, phrase::SetNothing]
        };
    Heal heal "{link}" { link = OPTIONAL_LINK => { link } } => { Action::Heal(link) }
        phrases match link {
            None => [phrase::DidHeal, phrase::UndoHeal, phrase::ToolHeal],
            Some(_) => [phrase::DidHealLink, phrase::UndoHealLink, phrase::MenuHeal],
        };
    Latency latency "{link} {latency_ms}" { link = TWO_WAY_LINK => { link }, latency_ms = LATENCY => { range } }
        => { Action::Latency { link, range } }
        phrases match link {
            None => [phrase::DidLatency, phrase::UndoLatency, phrase::MenuLatency],
            Some(_) => [phrase::DidLatencyOf, phrase::UndoLatencyOf, phrase::MenuLatency],
        };
    QuorumExit quorum_exit "{mon}" { mon = MON => { mon } } => { Action::QuorumExit(mon) }
        phrases [phrase::DidExit, phrase::UndoExit, phrase::ToolExit];
    QuorumEnter quorum_enter "{mon}" { mon = MON => { mon } } => { Action::QuorumEnter(mon) }
        phrases [phrase::DidEnter, phrase::UndoEnter, phrase::ToolEnter];
    Terminate terminate "{mon}" { mon = MONS => { mons } } => { Action::Terminate(mons) }
        phrases [phrase::DidTerminate, phrase::UndoTerminate, phrase::SetNothing];
    Commit commit "{n} [mon {mon}]" {
        n = COMMITS => { count },
        mon = OPTIONAL_MON => { mon }
    } => { Action::Commit { count, mon } }
        phrases [phrase::DidCommit, phrase::UndoCommit, phrase::MenuCommit];
    Add add "{mon}" { mon = MON => { mon } } => { Action::Add(mon) }
        phrases [phrase::DidAdd, phrase::UndoAdd, phrase::SetNothing];
    Remove remove "{mon}" { mon = MON => { mon } } => { Action::Remove(mon) }
        phrases [phrase::DidRemove, phrase::UndoRemove, phrase::SetNothing];
    SetStrategy set_strategy "{strategy}" { strategy = STRATEGY => { strategy } }
        => { Action::SetStrategy(strategy) }
        phrases [phrase::DidStrategy, phrase::UndoStrategy, phrase::SetNothing];
    Disallow disallow "{mon}" { mon = MON => { mon } } => { Action::Disallow(mon) }
        phrases [phrase::DidDisallow, phrase::UndoDisallow, phrase::MenuDisallow];
    Allow allow "{mon}" { mon = MON => { mon } } => { Action::Allow(mon) }
        phrases [phrase::DidAllow, phrase::UndoAllow, phrase::MenuAllow];
    SetTiebreaker set_new_tiebreaker "{mon}" { mon = MON => { mon } } => { Action::SetTiebreaker(mon) }
        phrases [phrase::DidTiebreaker, phrase::UndoTiebreaker, phrase::SetNothing];
    SetLocation set_location "{mon} {location}" { mon = MON => { mon }, location = LOCATION => { location } }
        => { Action::SetLocation { mon, location } }
        phrases [phrase::DidLocation, phrase::UndoLocation, phrase::SetNothing];
    DisableStretch disable_stretch_mode "" {} => { Action::DisableStretch }
        phrases [phrase::DidDisableStretch, phrase::UndoDisableStretch, phrase::SetNothing];
    Clock clock "{mon} {offset_ms}" { mon = MON => { mon }, offset_ms = OFFSET => { offset } }
        => { Action::Clock { mon, offset } }
        phrases match offset.cmp(&ClockOffset::ZERO) {
            Ordering::Greater => [phrase::DidClockAhead, phrase::UndoClockAhead, phrase::MenuClock],
            Ordering::Less => [phrase::DidClockBehind, phrase::UndoClockBehind, phrase::MenuClock],
            Ordering::Equal => [phrase::DidClockCorrect, phrase::UndoClockCorrect, phrase::MenuClock],
        };
    Loss loss "{link} {loss}" { link = TWO_WAY_LINK => { link }, loss = LOSS => { share } }
        => { Action::Loss { link, share } }
        phrases match link {
            None => [phrase::DidLoss, phrase::UndoLoss, phrase::MenuLoss],
            Some(_) => [phrase::DidLossOf, phrase::UndoLossOf, phrase::MenuLoss],
        };
    Drop drop "{which}" { which = MESSAGE => { message } }
        => { Action::Message { message, op: MessageOp::Drop } }
        phrases [phrase::DidDrop, phrase::UndoDrop, phrase::MenuDrop];
    Delay delay "{which} {delay_ms}" { which = MESSAGE => { message }, delay_ms = DELAY => { span } }
        => { Action::Message { message, op: MessageOp::Delay(span) } }
        phrases [phrase::DidDelay, phrase::UndoDelay, phrase::MenuDelay];
    Duplicate duplicate "{which}" { which = MESSAGE => { message } }
        => { Action::Message { message, op: MessageOp::Duplicate } }
        phrases [phrase::DidDuplicate, phrase::UndoDuplicate, phrase::MenuDuplicate];
    Deliver deliver "{which}" { which = MESSAGE => { message } }
        => { Action::Message { message, op: MessageOp::Deliver } }
        phrases [phrase::DidDeliver, phrase::UndoDeliver, phrase::MenuDeliver];
}

pub(crate) fn names() -> Vec<&'static str> {
    let mut names: Vec<&str> = ROWS.iter().map(|row| row.name).collect();
    names.dedup();
    names
}

/// Returns the name and argument template of each action.
pub(crate) fn templates() -> impl Iterator<Item = (&'static str, &'static str)> {
    ROWS.iter().map(|row| (row.name, row.syntax.form))
}

/// Returns an action's spelling in the text format, such as `quorum exit` for `quorum_exit`.
pub(crate) fn text_name(name: &str) -> String {
    name.replace("quorum_", "quorum ")
}

/// Parses an action in the text format into its JSON fields.
pub(crate) fn parse(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let name_token = line.next_word(phrase::DocActionSuch)?;
    let name = match name_token.keyword().as_str() {
        "quorum" => parse_quorum_command(line)?,
        name => name.to_owned(),
    };
    let Some(row) = ROWS.iter().find(|row| row.name == name) else {
        let text_names: Vec<String> = names().into_iter().map(text_name).collect();
        let known_actions: Vec<&str> = text_names.iter().map(String::as_str).collect();
        return Err(name_token.unknown_error(phrase::DocAction, &known_actions));
    };

    let mut fields = vec![Field::new("do", name_token.positioned_value(Data::Text(name)))];
    fields.extend(row.syntax.parse(line)?);
    // Accept `how` after any action here. `read` rejects it if the action does not support it.
    if find_field(&fields, "how").is_none() && line.eat_unrecorded("how") {
        let how_value = line.next_word(phrase::DocHow)?.text_value();
        fields.push(Field::new("how", how_value));
    }
    Ok(fields)
}

/// Parses the word after `quorum`, and returns the action's name, such as `quorum_exit`.
fn parse_quorum_command(line: &mut Line<'_>) -> Result<String, DocError> {
    const COMMANDS: &[&str] = &["exit", "enter"];
    let token = line.next_word(phrase::DocExitOrEnter)?;
    let command = token.keyword();
    if !COMMANDS.contains(&command.as_str()) {
        return Err(token.unknown_error(phrase::DocQuorumCommand, COMMANDS));
    }
    Ok(["quorum_", &command].concat())
}

/// Reads an action from its JSON form. `outer_fields` are the additional fields that its context allows, such as
/// `at_ms`.
pub(crate) fn read(node: &Node<'_>, mons: &MonResolver<'_>, outer_fields: &[&str]) -> Result<Action, DocError> {
    let name_node = node.require_field("do")?;
    let action_name = name_node.text()?;
    let unknown_action_error = || name_node.unknown_word_error(phrase::DocAction, action_name, &names());
    let matching_rows = || ROWS.iter().filter(|row| row.name == action_name);
    let first_row = matching_rows().next().ok_or_else(unknown_action_error)?;

    let mut action_fields = first_row.syntax.field_names();
    // For `latency` and `loss`, make error messages list the required value before the optional link fields.
    if action_fields.first() == Some(&"from") && matches!(action_fields.last(), Some(&("latency_ms" | "loss"))) {
        action_fields.rotate_right(1);
    }
    node.check_fields_of(action_name, &[&["do"][..], &action_fields[..], outer_fields].concat())?;

    // `kill` has two rows, and each accepts only its own value of `how`.
    for row in matching_rows() {
        if let Some(action) = (row.read)(node, mons)? {
            return Ok(action);
        }
    }
    Err(unknown_action_error())
}

pub(crate) fn to_fields(action: &Action, names: &Names<'_>) -> Vec<Field> {
    let (row, values) = values(action, names);
    let mut fields = vec![Field::new("do", row.name)];
    fields.extend(row.values_to_fields(values));
    fields
}

/// Like [`to_fields`], but begins with the time, in a field called `time_field`.
pub(in crate::scenario::format) fn to_timed_fields(
    time_field: &str,
    at: Time,
    action: &Action,
    names: &Names<'_>,
) -> Vec<Field> {
    let mut fields = vec![Field::new(time_field, at)];
    fields.extend(to_fields(action, names));
    fields
}

/// Formats an action's JSON fields in the text format.
pub(crate) fn format(fields: &[Field]) -> Option<String> {
    let Data::Text(name) = &find_field(fields, "do")?.data else {
        return None;
    };
    let row = ROWS.iter().find(|row| row.name == name)?;
    Some(row.syntax.format(&text_name(name), fields))
}

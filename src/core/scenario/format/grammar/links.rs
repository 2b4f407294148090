//! Grammar terms for links and messages, each of which maps to several JSON fields.

use super::terms::{KIND, Term};
use super::{Form, find_field};
use crate::mon::MonId;
use crate::scenario::format::keywords::LIST_TERMINATORS;
use crate::scenario::format::read::MonResolver;
use crate::scenario::format::text::Line;
use crate::scenario::limits;
use crate::scenario::syntax::{Data, DocError, Field, Node};
use crate::sim::{HealLink, MessageRef};
use crate::text::phrase;

/// A link: `0 -> 1` for one direction, or `0 - 1` for both.
pub(crate) const LINK: Term<HealLink> = Term::new(
    link_form(parse_link),
    |node, mons| read_link(node, mons)?.ok_or_else(|| node.error(phrase::DocNoLink)),
    |link, names| {
        let fields = vec![
            Field::new("from", names.mon_value(link.from)),
            Field::new("to", names.mon_value(link.to)),
            Field::new("both", link.both),
        ];
        fields.into()
    },
);

/// An optional link. `None` means the whole network.
pub(crate) const OPTIONAL_LINK: Term<Option<HealLink>> = Term::new(
    link_form(|line| if line.at_end() || line.is_at(LIST_TERMINATORS) { Ok(Vec::new()) } else { parse_link(line) }),
    read_link,
    |link, names| link.map_or(Data::Null.into(), |link| (LINK.to_value)(&link, names)),
);

/// An optional link that must be bidirectional. `None` means the whole network.
pub(crate) const TWO_WAY_LINK: Term<Option<(MonId, MonId)>> = Term::new(
    link_form(|line| if line.is_at_link()? { parse_link(line) } else { Ok(Vec::new()) }),
    read_two_way_link,
    |link, names| (OPTIONAL_LINK.to_value)(&link.map(|(from, to)| HealLink { from, to, both: true }), names),
);

type ParseFn = fn(&mut Line<'_>) -> Result<Vec<Field>, DocError>;

/// Returns the syntax of a link argument that is parsed by `parse`.
const fn link_form(parse: ParseFn) -> Form {
    Form::Fields { names: &["from", "to", "both"], parse, format: format_link }
}

fn format_link(fields: &[Field]) -> Option<String> {
    let from = Form::Mon.format_field("from", fields)?;
    let to = Form::Mon.format_field("to", fields)?;
    let is_two_way = find_field(fields, "both")?.data == Data::Bool(true);
    let operator = if is_two_way { "-" } else { "->" };
    Some(format!("{from} {operator} {to}"))
}

fn parse_link(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let (from, is_two_way) = line.parse_link_start()?;
    let to = line.parse_mon()?;
    Ok(vec![Field::new("from", from), Field::new("to", to), Field::new("both", is_two_way)])
}

fn read_link(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Option<HealLink>, DocError> {
    if node.get("from").is_none() && node.get("to").is_none() {
        return match node.get("both") {
            Some(both_node) => Err(both_node.error(phrase::DocBoth)),
            None => Ok(None),
        };
    }

    let from = mons.resolve(&node.require_field("from")?)?;
    let to = mons.resolve(&node.require_field("to")?)?;
    if from == to {
        return Err(node.require_field("to")?.error(phrase::DocSelfLink));
    }
    Ok(Some(HealLink { from, to, both: node.read_flag("both")? }))
}

fn read_two_way_link(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Option<(MonId, MonId)>, DocError> {
    if let Some(both_node) = node.get("both") {
        let is_two_way = both_node.bool()?;
        if !is_two_way {
            let action_name = node.require_field("do")?.text()?;
            return Err(both_node.error(phrase::DocOneWay.with("word", action_name)));
        }
    }
    let link = read_link(node, mons)?;
    Ok(link.map(|link| (link.from, link.to)))
}

/// A reference to one message. For example, `propose 2 -> 4 #3` is the third proposal from monitor 2 to monitor 4.
pub(crate) const MESSAGE: Term<MessageRef> = Term::new(
    Form::Fields { names: &["message", "from", "to", "ordinal"], parse: parse_message, format: format_message },
    read_message,
    |message, names| {
        let fields = vec![
            Field::new("message", message.kind.name()),
            Field::new("from", names.mon_value(message.from)),
            Field::new("to", names.mon_value(message.to)),
            Field::new("ordinal", message.ordinal),
        ];
        fields.into()
    },
);

fn parse_message(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let kind = KIND.form.parse(line)?;
    let from = line.parse_mon()?;
    line.require("->")?;
    let to = line.parse_mon()?;
    let ordinal = line.parse_ordinal()?;
    Ok(vec![
        Field::new("message", kind),
        Field::new("from", from),
        Field::new("to", to),
        Field::new("ordinal", ordinal),
    ])
}

fn format_message(fields: &[Field]) -> Option<String> {
    let kind = KIND.form.format_field("message", fields)?;
    let from = Form::Mon.format_field("from", fields)?;
    let to = Form::Mon.format_field("to", fields)?;
    let ordinal = Form::Mon.format_field("ordinal", fields)?;
    Some(format!("{kind} {from} -> {to} #{ordinal}"))
}

fn read_message(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<MessageRef, DocError> {
    let kind = KIND.field(node, "message", mons)?;
    // A link spans several fields of `node`, so it needs no field name.
    let HealLink { from, to, .. } = LINK.field(node, "", mons)?;
    let ordinal = node.require_field("ordinal")?.read_integer(phrase::DocOrdinal, 1, limits::ORDINAL_MAX)? as u32;
    Ok(MessageRef { kind, from, to, ordinal })
}

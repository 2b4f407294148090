//! Grammar terms for links and messages, each of which maps to several JSON fields.

use super::terms::{KIND, Term};
use super::{Form, find_field};
use crate::mon::MonId;
use crate::scenario::format::keywords::LIST_TERMINATORS;
use crate::scenario::format::read::MonResolver;
use crate::scenario::format::text::Line;
use crate::scenario::syntax::{Data, DocError, Field, Node};
use crate::scenario::{Address, HealLink, limits};
use crate::text::Phrase;

/// A link: `0 -> 1` for one direction, or `0 - 1` for both.
pub const LINK: Term<HealLink> = Term::new(
    link_form(parse_link),
    |node, mons| read_link(node, mons)?.ok_or_else(|| node.error(Phrase::DocNoLink)),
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
pub const OPTIONAL_LINK: Term<Option<HealLink>> = Term::new(
    link_form(|line| if line.at_end() || line.is_at(LIST_TERMINATORS) { Ok(Vec::new()) } else { parse_link(line) }),
    read_link,
    |link, names| link.map_or(Data::Null.into(), |link| (LINK.to_value)(&link, names)),
);

/// An optional link that must be bidirectional. `None` means the whole network.
pub const TWO_WAY_LINK: Term<Option<(MonId, MonId)>> = Term::new(
    link_form(|line| if line.is_at_link()? { parse_link(line) } else { Ok(Vec::new()) }),
    |node, mons| {
        if let Some(both_node) = node.get("both")
            && !both_node.bool()?
        {
            return Err(both_node.error(Phrase::DocOneWay.with("word", node.require_field("do")?.text()?)));
        }
        let link = read_link(node, mons)?;
        Ok(link.map(|link| (link.from, link.to)))
    },
    |link, names| (OPTIONAL_LINK.to_value)(&link.map(|(from, to)| HealLink { from, to, both: true }), names),
);

type ParseFn = fn(&mut Line<'_>) -> Result<Vec<Field>, DocError>;

/// Returns the syntax of a link argument that is parsed by `parse`.
const fn link_form(parse: ParseFn) -> Form {
    Form::Fields {
        names: &["from", "to", "both"],
        parse,
        format: |fields| {
            let format_field = |name| Some(Form::Mon.format(find_field(fields, name)?));
            let operator = if find_field(fields, "both")?.data == Data::Bool(true) { "-" } else { "->" };
            Some(format!("{} {operator} {}", format_field("from")?, format_field("to")?))
        },
    }
}

fn parse_link(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let (from, is_two_way) = line.parse_link_start()?;
    Ok(vec![Field::new("from", from), Field::new("to", line.parse_mon()?), Field::new("both", is_two_way)])
}

fn read_link(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Option<HealLink>, DocError> {
    if node.get("from").is_none() && node.get("to").is_none() {
        return node.get("both").map_or(Ok(None), |both| Err(both.error(Phrase::DocBoth)));
    }
    let (from, to) = (mons.resolve(&node.require_field("from")?)?, mons.resolve(&node.require_field("to")?)?);
    if from == to {
        return Err(node.require_field("to")?.error(Phrase::DocSelfLink));
    }
    Ok(Some(HealLink { from, to, both: node.read_flag("both")? }))
}

/// A reference to one message. For example, `propose 2 -> 4 #3` is the third proposal from monitor 2 to monitor 4.
pub const MESSAGE: Term<Address> = Term::new(
    Form::Fields {
        names: &["message", "from", "to", "ordinal"],
        parse: parse_message,
        format: |fields| {
            let format_field = |name| Some(Form::Mon.format(find_field(fields, name)?));
            let kind = KIND.form.format(find_field(fields, "message")?);
            Some(format!("{kind} {} -> {} #{}", format_field("from")?, format_field("to")?, format_field("ordinal")?))
        },
    },
    |node, mons| {
        let kind = KIND.field(node, "message", mons)?;
        let HealLink { from, to, .. } = LINK.field(node, "", mons)?;
        let ordinal = node.require_field("ordinal")?.read_integer(Phrase::DocOrdinal, 1, limits::ORDINAL_MAX)? as u32;
        Ok(Address { kind, from, to, ordinal })
    },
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
    let (kind, from) = (KIND.form.parse(line)?, line.parse_mon()?);
    line.require("->")?;
    let to = line.parse_mon()?;
    Ok(vec![
        Field::new("message", kind),
        Field::new("from", from),
        Field::new("to", to),
        Field::new("ordinal", line.parse_ordinal()?),
    ])
}

//! Grammar terms for links and messages, each of which maps to several JSON fields.

use super::terms::{KIND, Term};
use super::{Form, find};
use crate::mon::MonId;
use crate::scenario::format::keywords::STOPS;
use crate::scenario::format::read::Mons;
use crate::scenario::format::text::Line;
use crate::scenario::syntax::{Data, DocError, Field, Node, Number, Value};
use crate::scenario::{Address, HealLink, limits};
use crate::text::Phrase;

/// A link: `0 -> 1` for one direction, or `0 - 1` for both.
pub const LINK: Term<HealLink> = Term::new(
    link_form(take_link),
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
pub const SOME_LINK: Term<Option<HealLink>> = Term::new(
    link_form(|line| match line.peek() {
        Some(word) if !STOPS.contains(&word.text.as_str()) => take_link(line),
        _ => Ok(Vec::new()),
    }),
    read_link,
    |link, names| link.map_or(Data::Null.into(), |link| (LINK.show)(&link, names)),
);

/// An optional link that must be bidirectional. `None` means the whole network.
pub const TWO_WAY: Term<Option<(MonId, MonId)>> = Term::new(
    link_form(|line| if line.sign_follows() { take_link(line) } else { Ok(Vec::new()) }),
    |node, mons| {
        if let Some(both) = node.get("both")
            && !both.bool()?
        {
            return Err(both.error(Phrase::DocOneWay.with("word", node.need("do")?.text()?)));
        }
        let link = read_link(node, mons)?;
        Ok(link.map(|link| (link.from, link.to)))
    },
    |link, names| (SOME_LINK.show)(&link.map(|(from, to)| HealLink { from, to, both: true }), names),
);

type Take = fn(&mut Line) -> Result<Vec<Field>, DocError>;

const fn link_form(take: Take) -> Form {
    Form::Fields {
        names: &["from", "to", "both"],
        take,
        say: |fields| {
            let mon = |name| Some(Form::Mon.say(find(fields, name)?));
            let sign = if find(fields, "both")?.data == Data::Bool(true) { "-" } else { "->" };
            Some(format!("{} {sign} {}", mon("from")?, mon("to")?))
        },
    }
}

fn take_link(line: &mut Line) -> Result<Vec<Field>, DocError> {
    let from = line.mon()?;
    let at = line.place();
    let both = line.take("-");
    if !both && !line.take("->") {
        return Err(line.expected(Phrase::DocLinkSign));
    }
    Ok(vec![
        Field::new("from", from),
        Field::new("to", line.mon()?),
        Field::new("both", Value::new(at, Data::Bool(both))),
    ])
}

fn read_link(node: &Node<'_>, mons: &Mons<'_>) -> Result<Option<HealLink>, DocError> {
    if node.get("from").is_none() && node.get("to").is_none() {
        return node.get("both").map_or(Ok(None), |both| Err(both.error(Phrase::DocBoth)));
    }
    let (from, to) = (mons.mon(&node.need("from")?)?, mons.mon(&node.need("to")?)?);
    if from == to {
        return Err(node.need("to")?.error(Phrase::DocSelfLink));
    }
    Ok(Some(HealLink { from, to, both: node.yes("both")? }))
}

/// A reference to one message, such as `propose 2 -> 4 #3`.
pub const MESSAGE: Term<Address> = Term::new(
    Form::Fields {
        names: &["message", "from", "to", "ordinal"],
        take: take_message,
        say: |fields| {
            let mon = |name| Some(Form::Mon.say(find(fields, name)?));
            let kind = KIND.form.say(find(fields, "message")?);
            Some(format!("{kind} {} -> {} #{}", mon("from")?, mon("to")?, mon("ordinal")?))
        },
    },
    |node, mons| {
        let kind = KIND.field(node, "message", mons)?;
        let HealLink { from, to, .. } = LINK.field(node, "", mons)?;
        let ordinal = node.need("ordinal")?.whole(Phrase::DocOrdinal, 1, limits::ORDINAL_MAX)? as u32;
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

fn take_message(line: &mut Line) -> Result<Vec<Field>, DocError> {
    let (kind, from) = (KIND.form.take(line)?, line.mon()?);
    line.need("->")?;
    let to = line.mon()?;
    let token = line.word(Phrase::DocOrdinalSuch)?;
    let number = token.text.strip_prefix('#').and_then(Number::parse);
    let number = number.ok_or_else(|| token.expected(Phrase::DocOrdinalSuch))?;
    Ok(vec![
        Field::new("message", kind),
        Field::new("from", from),
        Field::new("to", to),
        Field::new("ordinal", token.value(Data::Number(number))),
    ])
}

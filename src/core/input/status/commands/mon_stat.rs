//! `ceph mon stat`, which older releases print inside `ceph status`, too.

use super::super::named::{Mon, Named};
use super::{Answer, Found, Lines, text_of, unplaced, whole_of};
use crate::input::status::import::{build, hint, stat};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// `e1: 3 mons at {a=…,b=…,c=…}, election epoch 6, leader 0 a, quorum 0,1,2 a,b,c`, broken into lines by some.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 8;
    let rest = lines.on(LENGTH);
    let end = rest.iter().skip(1).position(|line| line.contains(" mons at") || line.contains("osdmap"));
    let (_, import) = stat(&rest[..end.map_or(rest.len(), |end| end + 1)].join(" "))?;
    let built = import.map_err(|said| DocError::new(lines.place(), said)).and_then(|import| {
        let tells_who_is_up = import.quorum.is_some();
        let scenario = build(unplaced::placed(import)).map_err(|error| error.at(lines.place()))?;
        Ok(Answer { scenario: Some(scenario), tells_who_is_up, ..Answer::default() })
    });
    Some(built)
}

/// JSON of it names the quorum only: that is all of them, or it isn't enough.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: "ceph mon stat", is_modern: true, ..Named::default() };
    for mon in node.get("quorum")?.items().ok()? {
        let rank = whole_of(&mon, "rank").map(|rank| rank as usize);
        named.mons.push(Mon { rank, ..Mon::new(&text_of(&mon, "name")?, Some(true)) });
    }
    named.monmap_epoch = whole_of(node, "epoch");
    named.leader = text_of(node, "leader").unwrap_or_default();
    if whole_of(node, "num_mons")? != named.mons.len() as u64 {
        return Some(Err(node.error(hint::instead(Phrase::PrintedMonStat.into()))));
    }
    named.answer()
}

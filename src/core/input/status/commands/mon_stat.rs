//! `ceph mon stat`, which older releases print inside `ceph status`, too.

use super::super::named::{Mon, Named};
use super::{Answer, Found, Lines, text_of, whole_of};
use crate::input::status::import::{hint, stat};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// `e1: 3 mons at {a=…,b=…,c=…}, election epoch 6, leader 0 a, quorum 0,1,2 a,b,c`, broken into lines by some.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 8;
    const UUID_LENGTH: usize = 36;
    let rest = lines.on(LENGTH);
    let end = rest.iter().skip(1).position(|line| line.contains(" mons at") || line.contains("osdmap"));
    let words = rest[..end.map_or(rest.len(), |end| end + 1)].iter().flat_map(|line| line.split_whitespace());
    let state = stat(&words.collect::<Vec<_>>().join(" "))?;
    let state = state.map_err(|said| DocError::new(lines.place(), said)).map(|mut state| {
        // `ceph status` prints the fsid above.
        let fsid = lines.above(LENGTH * 4).find_map(|line| line.trim_start().strip_prefix("cluster "));
        state.fsid = fsid.map(|fsid| fsid.trim().to_owned()).filter(|fsid| fsid.len() == UUID_LENGTH);
        state
    });
    Some(state.and_then(|state| Answer::of(state, |error| error.at(lines.place()))))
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
    let size = whole_of(node, "num_mons")? as usize;
    if size != named.mons.len() {
        let obstacle = node.error(hint::instead(Phrase::PrintedMonStat.into()));
        return Some(Ok(Answer::without_scenario(vec![named.partial_quorum(size)], obstacle)));
    }
    named.answer()
}

//! Monitors whose address can't be read. In a new cluster, those that never joined have `0.0.0.0:0/1`; and people hide
//! theirs before they ask others: `x.x.x.11:6789/0`, `<ip>`, or the same one everywhere.

use super::text_of;
use crate::input::status::import::{Import, Member};
use crate::scenario::syntax::{Data, Field, Node, Value};
use crate::scenario::{addr_key, default_addr};
use crate::text::Phrase;

const NOWHERE: [&str; 2] = ["0.0.0.0:0", "[::]:0"];

/// Makes up what is missing; says so.
fn make_up(addrs: &mut [String]) -> Option<Phrase> {
    let is_nowhere = |addr: &String| NOWHERE.contains(&addr.as_str());
    let is_lost = |addr: &String| {
        let key = addr_key(addr);
        is_nowhere(addr) || key.1 == u128::MAX || addrs.iter().filter(|other| addr_key(other) == key).count() > 1
    };
    let lost: Vec<bool> = addrs.iter().map(is_lost).collect();
    let phrase = addrs.iter().zip(&lost).filter(|(_, is_lost)| **is_lost).map(|(addr, _)| !is_nowhere(addr)).max()?;
    for place in (0..addrs.len()).filter(|place| lost[*place]) {
        let is_free = |addr: &String| addrs.iter().all(|other| addr_key(other) != addr_key(addr));
        addrs[place] = (place..).map(default_addr).find(is_free)?;
    }
    Some(if phrase { Phrase::GivenHidden } else { Phrase::GivenUnplaced })
}

/// The same for a map in a text.
pub(in crate::input) fn placed(mut import: Import) -> Import {
    let mut addrs: Vec<String> = import.mons.iter().map(|mon| mon.addr.clone()).collect();
    import.remarks.extend(make_up(&mut addrs).map(Into::into));
    import.mons.iter_mut().zip(addrs).for_each(|(mon, addr)| mon.addr = addr);
    import
}

/// The same for a map in JSON.
pub(super) fn place(value: &mut Value) -> Option<Phrase> {
    let Data::Object(fields) = &mut value.data else { return None };
    let inside = fields.iter_mut().find(|field| ["monmap", "mons"].contains(&field.name.as_str()))?;
    let Data::List(mons) = &mut inside.value.data else { return place(&mut inside.value) };
    let printed: Option<Vec<String>> = mons.iter().map(|mon| addr_of(&Node::root(mon))).collect();
    let mut addrs = printed?;
    let before = addrs.clone();
    let phrase = make_up(&mut addrs)?;
    for (mon, addr) in
        mons.iter_mut().zip(addrs).zip(&before).filter(|((_, addr), before)| addr != *before).map(|x| x.0)
    {
        let Data::Object(fields) = &mut mon.data else { continue };
        fields.retain(|field| !field.name.contains("addr"));
        fields.push(Field::new("addr", addr));
    }
    Some(phrase)
}

/// The address that counts, without its nonce.
fn addr_of(mon: &Node<'_>) -> Option<String> {
    let addrs = mon.get("public_addrs");
    let vector = addrs.as_ref().and_then(|addrs| addrs.get("addrvec"));
    let vector: Vec<Node<'_>> = vector.iter().flat_map(|vector| vector.items_or_one()).collect();
    let is_old = |entry: &&Node<'_>| text_of(entry, "type").as_deref() == Some("v1");
    let best = vector.iter().find(is_old).or(vector.first()).and_then(|entry| text_of(entry, "addr"));
    let printed = best.or_else(|| text_of(mon, "addr")).or_else(|| text_of(mon, "public_addr"))?;
    Some(Member::new("", &printed).addr)
}

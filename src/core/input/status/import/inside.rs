//! JSON with other things around it: a prompt, messages, the lines of a log.

use super::{Kind, recognise};
use crate::scenario::syntax::json::parse_value;
use crate::scenario::syntax::{Cursor, DocError, Node, Place, Value};
use crate::scenario::{Scenario, read_value};
use crate::text::Phrase;

/// Looks for JSON of a scenario or of Ceph's monitors somewhere in the text. Otherwise: what is wrong with the first
/// thing that looks like JSON, if there is one; damage goes before what is whole but says nothing of monitors.
pub(crate) fn json_inside(document: &str) -> Result<Result<Scenario, DocError>, Option<DocError>> {
    const TRIES: usize = 20;
    let mut cursor = Cursor::new(document);
    let (mut damage, mut other) = (None, None);
    // What may have been the beginning of something that is torn: a bracket without a field, a field without a bracket.
    let (mut opened, mut stray) = (None, None);
    let mut tries = 0;
    while tries < TRIES {
        cursor.take_while(|c| !matches!(c, '{' | '"'));
        let Some(after) = cursor.rest.strip_prefix('{') else {
            if cursor.peek().is_none() {
                break;
            }
            stray = stray.or_else(|| field(&cursor));
            cursor.next();
            continue;
        };
        if !after.trim_start().starts_with('"') {
            opened = Some(cursor.clone());
            cursor.next();
            continue;
        }
        tries += 1;
        let mut ahead = cursor.clone();
        match parse_value(&mut ahead) {
            Ok(value) if is_torn_out(&value, document, &cursor, &ahead) => {
                let begins = || opened.and_then(|mut start| parse_value(&mut start).err());
                let missing = || DocError::new(stray.unwrap_or(value.at), Phrase::PrintedTornOut);
                return Err(Some(damage.or_else(begins).unwrap_or_else(missing)));
            }
            Ok(value) if recognise(&value) == Kind::Monitors => {
                return Ok(read_value(&value));
            }
            Ok(value) if recognise(&value) == Kind::Scenario => return Ok(read_value(&value)),
            Ok(value) => {
                other = other.or_else(|| read_value(&value).err());
                cursor = ahead;
            }
            Err(error) => {
                damage = damage.or(Some(error));
                cursor.next();
            }
        }
    }
    Err(damage.or(other))
}

fn field(cursor: &Cursor<'_>) -> Option<Place> {
    let mut ahead = cursor.clone();
    ahead.next();
    ahead.take_while(|c| c.is_alphanumeric() || c == '_');
    (ahead.take('"') && ahead.take(':')).then_some(cursor.place)
}

/// Is this the map out of something larger that can't be read as a whole? Without what stood around it nobody knows who
/// is alive. (`ceph mon dump` has a quorum beside its map.)
fn is_torn_out(value: &Value, document: &str, start: &Cursor<'_>, end: &Cursor<'_>) -> bool {
    let node = Node::root(value);
    if node.get("mons").is_none() || node.get("quorum").is_some() {
        return false;
    }
    let before = document.get(..document.len() - start.rest.len()).unwrap_or_default().trim_end();
    let name = before.strip_suffix(':').map(str::trim_end);
    let is_field = name.is_some_and(|name| name.ends_with(['"', '\'', '”', '“']));
    is_field || end.rest.trim_start().starts_with('}')
}

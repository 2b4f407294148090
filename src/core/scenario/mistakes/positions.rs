//! Finds the statements in a syntax tree from which the parts of a scenario were read.

use crate::mon::Time;
use crate::scenario::format::find_field;
use crate::scenario::syntax::{Data, Node, Position, Value};

/// Returns the tree of a scenario that was not read from text. Its mistakes have no positions.
pub(crate) const fn no_statements() -> Value {
    Value::new(Position::NOWHERE, Data::Object(Vec::new()))
}

pub(crate) fn field_position(parent: &Value, name: &str) -> Position {
    let field = parent.fields().iter().find(|field| field.name == name);
    field.map_or(Position::NOWHERE, |field| field.at)
}

pub fn list_items<'a>(parent: &'a Value, name: &str) -> &'a [Value] {
    find_field(parent.fields(), name).map_or_default(Value::items)
}

/// Returns the items of a list in the order in which a scenario has them: by time, and then by line.
pub(crate) fn items_by_time<'a>(parent: &'a Value, name: &str) -> Vec<&'a Value> {
    let mut items: Vec<&Value> = list_items(parent, name).iter().collect();
    items.sort_by_cached_key(|item| time_of(item).map_or(0, Time::as_micros));
    items
}

/// Returns the position of the item that is at `index` in [`items_by_time`].
pub(crate) fn item_position(parent: &Value, name: &str, index: usize) -> Position {
    items_by_time(parent, name).get(index).map_or(Position::NOWHERE, |item| item.at)
}

pub fn time_of(item: &Value) -> Option<Time> {
    let node = Node::root(item);
    let milliseconds = node.get("at_ms").or_else(|| node.get("by_ms"))?;
    let micros = milliseconds.as_number()?.scaled(1_000)?;
    Some(Time(micros))
}

//! Walks the lists of a document. An invalid item does not end a walk, so that one pass finds all errors of a list.

use crate::scenario::limits;
use crate::scenario::syntax::{DocError, Node};
use crate::text::phrase;

pub(super) fn read_list<T>(
    doc: &Node<'_>,
    name: &str,
    mut read_item: impl FnMut(&Node<'_>) -> Result<T, DocError>,
) -> Result<Vec<T>, DocError> {
    let Some(list) = doc.get(name) else { return Ok(Vec::new()) };

    let mut items = Vec::new();
    let mut errors = Vec::new();
    for item in list.items()? {
        // Exempt the script here, because its length is checked later, together with the actions that `every` lines
        // add.
        if items.len() == limits::LINES_MAX && name != "script" {
            errors.push(item.error(phrase::DocLongList.with("name", name).with("most", limits::LINES_MAX as u64)));
            break;
        }
        match read_item(&item) {
            Ok(value) => items.push(value),
            Err(error) => errors.push(error),
        }
        if errors.len() > limits::ERRORS_MAX {
            break;
        }
    }
    DocError::combine(errors)?;
    Ok(items)
}

/// Visits every action in the document: in the script, in `every` lines and in questions.
pub(super) fn for_each_action(
    doc: &Node<'_>,
    try_visit: &mut dyn FnMut(&Node<'_>) -> Result<(), DocError>,
) -> Result<(), DocError> {
    let mut errors = Vec::new();
    let mut visit = |action: &Node<'_>| errors.extend(try_visit(action).err());

    for list_name in ["script", "every"] {
        for entry in doc.get(list_name).iter().flat_map(Node::items_or_self) {
            visit(&entry);
            for follow_up in entry.get("then").iter().flat_map(Node::items_or_self) {
                visit(&follow_up);
            }
        }
    }

    for question in doc.get("ask").iter().flat_map(Node::items_or_self) {
        for answer in question.get("answers").iter().flat_map(Node::items_or_self) {
            for entry in answer.get("script").iter().flat_map(Node::items_or_self) {
                visit(&entry);
            }
        }
        for action in question.get("require").iter().flat_map(Node::items_or_self) {
            visit(&action);
        }
    }
    DocError::combine(errors)
}

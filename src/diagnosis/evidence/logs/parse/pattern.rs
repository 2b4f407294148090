//! Matches log messages against the event patterns in `table::ROWS`.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use super::header::{Component, MessageBody};
use super::table::{EventSpec, ROWS};

/// The text captured by each `{…}` placeholder of a pattern. Unused placeholders are empty.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Captures<'a> {
    /// The monitor's name, from `{mon}`.
    pub(crate) mon: &'a [u8],
    /// The peer's name, from `{peer}`.
    pub(crate) peer: &'a [u8],
    /// The monitor's rank, from `{rank}`.
    pub(crate) rank: &'a [u8],
    /// The peer's rank, from `{from}`.
    pub(crate) peer_rank: &'a [u8],
    /// An epoch or other number, from `{n}`.
    pub(crate) number: &'a [u8],
    /// A list of names, from `{mons}`.
    pub(crate) mons: &'a [u8],
    /// A list of ranks, from `{ranks}`.
    pub(crate) ranks: &'a [u8],
    /// A list of names with addresses, from `{map}`.
    pub(crate) monmap: &'a [u8],
    pub(crate) text: &'a [u8],
}

impl<'a> Captures<'a> {
    fn set(&mut self, placeholder: &str, value: &'a [u8]) {
        match placeholder {
            "mon" => self.mon = value,
            "peer" => self.peer = value,
            "rank" => self.rank = value,
            "from" => self.peer_rank = value,
            "n" => self.number = value,
            "mons" => self.mons = value,
            "ranks" => self.ranks = value,
            "map" => self.monmap = value,
            _ => self.text = value,
        }
    }
}

pub(super) struct EventMatch<'a> {
    pub(crate) spec: &'static EventSpec,
    pub(crate) captures: Captures<'a>,
}

struct Pattern {
    spec: &'static EventSpec,
    prefix: Vec<u8>,
    /// Each placeholder, with the literal text that ends it.
    placeholders: Vec<(&'static str, Finder<'static>)>,
}

static PATTERNS: LazyLock<[Vec<Pattern>; Component::COUNT]> = LazyLock::new(|| {
    let mut patterns: [Vec<Pattern>; Component::COUNT] = Default::default();
    for row in ROWS {
        if let Some(spec) = &row.event {
            patterns[spec.component as usize].push(Pattern::new(row.text, spec));
        }
    }
    patterns
});

/// Returns the first event pattern that matches the message, with its captures.
#[inline]
pub(super) fn find_event<'a>(body: &MessageBody<'a>) -> Option<EventMatch<'a>> {
    let first_byte = body.text.first()?;
    for pattern in &PATTERNS[body.component as usize] {
        // Comparing the first byte rejects most patterns cheaply.
        if pattern.prefix.first().is_none_or(|byte| byte == first_byte)
            && body.text.starts_with(&pattern.prefix)
            && let Some(captures) = pattern.capture(body.text)
        {
            return Some(EventMatch { spec: pattern.spec, captures });
        }
    }
    None
}

impl Pattern {
    fn new(text: &'static str, spec: &'static EventSpec) -> Self {
        let strip_backticks = |text: &str| text.replace('`', "").into_bytes();
        let mut parts = text.split('{');
        let prefix = strip_backticks(parts.next().unwrap_or_default());
        let placeholders = parts
            .filter_map(|part| part.split_once('}'))
            .map(|(name, terminator)| (name, Finder::new(&strip_backticks(terminator)).into_owned()))
            .collect();
        Self { spec, prefix, placeholders }
    }

    /// Matches the placeholders against `text`, which must start with the prefix.
    fn capture<'a>(&self, text: &'a [u8]) -> Option<Captures<'a>> {
        let mut rest = &text[self.prefix.len()..];
        let mut captures = Captures::default();
        for (name, terminator) in &self.placeholders {
            // A placeholder at the end of a pattern has no terminator. It takes all remaining text, or one word or
            // list.
            let length = match (terminator.needle(), *name) {
                ([], "text" | "map") => rest.len(),
                ([], _) => list_length(rest),
                _ => terminator.find(rest)?,
            };
            captures.set(name, &rest[..length]);
            rest = &rest[length + terminator.needle().len()..];
        }
        Some(captures)
    }
}

/// Returns the length of the word or comma-separated list at the start of `text`. This excludes any unrelated text that
/// was appended when wrapped lines were joined.
fn list_length(text: &[u8]) -> usize {
    let last_index = text.array_windows().position(|&[byte, next]| byte != b',' && next == b' ');
    last_index.map_or(text.len(), |index| index + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pattern_matches_its_own_text() {
        for (row, spec) in ROWS.iter().filter_map(|row| Some((row, row.event.as_ref()?))) {
            let text = row.text.replace(['{', '}', '`'], "");
            let event_match = find_event(&MessageBody::new(spec.component, text.as_bytes()));
            assert_eq!(event_match.map(|event_match| event_match.spec.kind), Some(spec.kind), "{text}");
            assert!((-1..=20).contains(&spec.level) && spec.releases.contains(".."), "{text}");
            assert!(row.message.is_none() || !row.keywords().contains('}'), "{text}");
        }
    }
}

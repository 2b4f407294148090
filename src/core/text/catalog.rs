//! Parses translation catalogs, which have one `id = text` entry per line.

use super::{PhraseKey, stable_hash};

/// The texts of one language, sorted by key.
pub(super) struct Catalog(Vec<(PhraseKey, &'static str)>);

impl Catalog {
    pub(super) fn get(&self, key: PhraseKey) -> Option<&'static str> {
        let index = self.0.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        let (_, text) = self.0[index];
        Some(text)
    }
}

/// Yields each entry as `(id, text)`, or the line itself if it is malformed.
///
/// Blank lines and `#` comments are skipped. Double quotes around a text preserve the spaces at its ends.
pub fn parse_catalog(source: &str) -> impl Iterator<Item = Result<(&str, &str), &str>> {
    source.lines().map(str::trim_ascii).filter(|line| !line.is_empty() && !line.starts_with('#')).map(parse_entry)
}

fn parse_entry(line: &str) -> Result<(&str, &str), &str> {
    let (id, text) = line.split_once('=').ok_or(line)?;
    let id = id.trim_ascii();
    if id.is_empty() || id.contains(' ') {
        return Err(line);
    }

    let text = text.trim_ascii();
    let unquoted = text.strip_circumfix('"', '"');
    Ok((id, unquoted.unwrap_or(text)))
}

/// Builds a catalog from the contents of its files. Skips malformed and empty entries, so those phrases fall back to
/// English. The tests report such entries.
pub(super) fn load(sources: &[&'static str]) -> Catalog {
    let entries = sources.iter().flat_map(|source| parse_catalog(source));
    let valid_entries = entries.filter_map(Result::ok).filter(|(_, text)| !text.is_empty());
    let mut texts: Vec<_> = valid_entries.map(|(id, text)| (stable_hash(id), text)).collect();
    // All sorts by a `u64` key share their code in the wasm.
    texts.sort_by_cached_key(|(key, _)| u64::from(*key));
    Catalog(texts)
}

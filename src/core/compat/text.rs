//! Deprecated text APIs, kept for compatibility and implemented with the translation catalogs and [`Said`].
#![allow(deprecated, reason = "the adapters use each other")]

use std::cell::OnceCell;
use std::collections::BTreeMap;

use crate::mon::Branch;
use crate::player::Player;
use crate::sim::EventId;
use crate::text::{Lang, PHRASE_TABLES, Phrase, Said, parse_catalog};
use crate::view::why::{Why, explain_with_texts};
use crate::view::wording::branches::{ENGLISH_CATALOG, Entry};
use crate::view::wording::template::collect_styled_line;
use crate::view::wording::{Line, Tone, hundredths, tenths, thousandths};

thread_local! {
    /// Replacements for English texts, keyed by the original. Set only by [`translation::learn`], which monscope itself
    /// never calls.
    static OVERRIDES: OnceCell<BTreeMap<&'static str, &'static str>> = const { OnceCell::new() };
}

pub(crate) fn override_english(text: &str) -> &str {
    OVERRIDES.try_with(|overrides| overrides.get()?.get(text).copied()).ok().flatten().unwrap_or(text)
}

#[doc(hidden)]
pub mod translation {
    /// Overrides the English texts on this thread. Each line of `table` holds an original text, a tab and its
    /// replacement. Once a table has been installed, later calls have no effect.
    #[doc(hidden)]
    #[deprecated(note = "pass a `Lang`, such as `Lang::Zh`")]
    pub fn learn(table: String) {
        if table.contains('\t') {
            super::OVERRIDES.with(|overrides| {
                overrides.get_or_init(|| table.leak().split('\n').filter_map(|line| line.split_once('\t')).collect());
            });
        }
    }
}

const fn english_templates<const N: usize>(phrases: &[Phrase]) -> [&'static str; N] {
    let mut texts = [""; N];
    let mut index = 0;
    while index < N {
        texts[index] = phrases[index].english;
        index += 1;
    }
    texts
}

macro_rules! tables {
    ($($index:literal)+) => {
        &[$((
            PHRASE_TABLES[$index].0,
            &english_templates::<{ PHRASE_TABLES[$index].1.len() }>(PHRASE_TABLES[$index].1),
        )),+]
    };
}

/// The name and English templates of the first ten phrase tables. Kept for compatibility with the public API.
#[doc(hidden)]
#[deprecated(note = "use `view::wording::english_catalogs`")]
pub const TABLES: &[(&str, &[&str])] = tables!(0 1 2 3 4 5 6 7 8 9);

#[allow(non_upper_case_globals, reason = "released names")]
impl Phrase {
    #[doc(hidden)]
    #[deprecated(note = "use `PageSwitchTag` and `PageSwitchName`")]
    pub const PageOtherLanguage: Self = Self::verbatim("zh 中文");

    #[doc(hidden)]
    #[deprecated(note = "use `Lang::number`")]
    pub const Numbers: Self = Self::verbatim("One Two Three Four Five Six Seven Eight Nine");

    #[doc(hidden)]
    #[deprecated(note = "a phrase without an id cannot be translated; use a named phrase")]
    pub const fn of(text: &'static str) -> Self {
        Self::verbatim(text)
    }
}

#[doc(hidden)]
#[deprecated(note = "use `Phrase::with`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Val<'a> {
    Text(&'a str),
    Num(u64),
    /// Microseconds, printed as seconds with one decimal, rounded.
    Tenths(u64),
    /// Microseconds, printed as seconds with two decimals, rounded.
    Hundredths(u64),
    /// Microseconds, printed as seconds with three decimals, truncated.
    Millis(u64),
    /// The color to apply to `{=tone}` spans in the template. Produces no text.
    Hue(Tone),
}

#[doc(hidden)]
#[deprecated(note = "use `Phrase::with`")]
pub fn fill(template: &str, values: &[(&'static str, Val<'_>)]) -> Line {
    let (mut message, mut tone) = (Said::from(Phrase::verbatim("")), None);
    for &(name, value) in values {
        let text = match value {
            Val::Text(text) => text.to_owned(),
            Val::Num(n) => n.to_string(),
            Val::Tenths(micros) => tenths(micros),
            Val::Hundredths(micros) => hundredths(micros),
            Val::Millis(micros) => thousandths(micros),
            Val::Hue(color) => {
                tone.get_or_insert(color);
                String::new()
            }
        };
        message = message.with(name, text);
    }
    collect_styled_line(tone, |emit| message.substitute(template, Lang::En, emit))
}

impl Lang {
    #[doc(hidden)]
    #[deprecated(note = "use `Phrase::with`")]
    pub fn line(self, phrase: Phrase, values: &[(&'static str, Val<'_>)]) -> Line {
        fill(self.template(phrase), values)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `Phrase::with`")]
    pub fn text(self, phrase: Phrase, values: &[(&'static str, Val<'_>)]) -> String {
        self.line(phrase, values).text()
    }
}

#[doc(hidden)]
#[deprecated(note = "use `Lang::branch`")]
pub const EN: &str = ENGLISH_CATALOG;

/// Parses the explanations of branches to `(branch id, key suffix, text)`, where the suffix is empty or names a part,
/// such as `.heading`. Accepts catalog entries, and lines in the legacy format:
/// `ID Sentence. | HEADING // TEST → EFFECT | Story.`
fn parse_branch_texts(text: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    parse_catalog(text).flat_map(|entry| match entry.map_err(|line| line.split_once(' ')) {
        Ok((id, text)) => {
            let (id, suffix) = id.split_at(id.find('.').unwrap_or(id.len()));
            vec![(id, suffix, text)]
        }
        Err(Some((id, rest))) => {
            let mut parts = rest.split(" | ");
            let [sentence, rule, story] = std::array::from_fn(|_| parts.next().unwrap_or_default());
            let (heading, rule) = rule.split_once(" // ").unwrap_or(("", rule));
            let (condition, effect) = rule.split_once('→').unwrap_or((rule, ""));
            vec![
                (id, "", sentence),
                (id, ".heading", heading),
                (id, ".test", condition.trim()),
                (id, ".effect", effect.trim()),
                (id, ".story", story),
            ]
        }
        Err(None) => Vec::new(),
    })
}

#[doc(hidden)]
#[deprecated(note = "use `Lang::branch`")]
pub fn sentences(text: &str) -> impl Iterator<Item = (&str, &str)> {
    parse_branch_texts(text).filter_map(|(id, suffix, text)| suffix.is_empty().then_some((id, text)))
}

#[doc(hidden)]
#[deprecated(note = "use `Lang::branch`")]
pub fn sentence(text: &str, branch: Branch) -> Option<&str> {
    sentences(text).find_map(|(id, sentence)| (id == branch.id()).then_some(sentence))
}

/// Explanations of the monitor's decision branches, supplied by the caller instead of the built-in catalog.
#[doc(hidden)]
#[deprecated(note = "use `Lang::branch`")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reference {
    texts_by_key: BTreeMap<String, String>,
    /// Whether the text passed to `new` was non-empty, even if it had no valid entries.
    has_source_text: bool,
}

impl Reference {
    pub fn new(text: String) -> Self {
        let texts_by_key =
            parse_branch_texts(&text).map(|(id, suffix, text)| ([id, suffix].concat(), text.to_owned())).collect();
        Self { texts_by_key, has_source_text: !text.is_empty() }
    }

    pub fn entry(&self, branch: Branch) -> Entry<'_> {
        Entry::from_catalog(branch, |id| self.texts_by_key.get(id).map(String::as_str))
    }

    pub const fn is_empty(&self) -> bool {
        !self.has_source_text
    }
}

#[doc(hidden)]
#[deprecated(note = "use `view::why::explain`")]
pub fn why(player: &Player, event_id: EventId, reference: &Reference, lang: Lang) -> Option<Why> {
    explain_with_texts(player, event_id, &|branch| reference.entry(branch), lang)
}

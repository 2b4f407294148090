//! The supported languages and their catalogs.

use std::sync::{LazyLock, OnceLock};

use super::catalog::Catalog;
use super::{Phrase, PhraseKey, catalog, phrase, stable_hash};

/// Expands to the contents of the catalog files in `locales/<tag>/`.
macro_rules! catalogs {
    ($tag:literal) => {
        catalogs!($tag: branches ceph cli clock comparison diagnosis document editor experiment experiment_forms figure
            files findings gallery glossary lesson logs outcomes overlays page paste phases recorded run sequence
            settings steps troubleshoot errors history peers episodes code practice legend rules hide)
    };
    ($tag:literal: $($file:ident)+) => {
        &[$(include_str!(concat!("locales/", $tag, "/", stringify!($file), ".txt"))),+]
    };
}

/// Only the descriptions of decision branches need an English catalog. All other English text is in the Rust source.
pub const ENGLISH_BRANCHES: &str = include_str!("locales/en/branches.txt");

static ENGLISH_CATALOG: LazyLock<Catalog> = LazyLock::new(|| catalog::load(&[ENGLISH_BRANCHES]));
static CHINESE_CATALOG: OnceLock<Catalog> = OnceLock::new();

/// Loads the translations that are compiled into the binary. With the `fetch-catalogs` feature, they are left out of
/// any binary that never calls this function.
pub fn install_embedded_catalogs() {
    CHINESE_CATALOG.get_or_init(|| catalog::load(catalogs!("zh")));
}

/// The language in which text is rendered. A text without a translation falls back to English.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Lang {
    /// Every supported language.
    pub const ALL: &[Self] = &[Self::En, Self::Zh];

    /// Finds the language of a tag or locale name, such as `zh`, `zh-CN` or `en_US.UTF-8`. Case is ignored.
    pub fn from_tag(tag: &str) -> Option<Self> {
        let primary_subtag = tag.split(['-', '_', '.']).next()?;
        Self::ALL.iter().copied().find(|lang| lang.code().eq_ignore_ascii_case(primary_subtag))
    }

    /// The BCP 47 tag, as used in a `lang` attribute.
    pub fn tag(self) -> &'static str {
        self.text(phrase::PageLanguage)
    }

    /// Returns the language code. Unlike `tag`, this works before the catalog has been fetched.
    #[doc(hidden)]
    pub const fn code(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh",
        }
    }

    /// The template of a phrase, with its placeholders.
    pub fn template(self, phrase: Phrase) -> &'static str {
        self.translation(phrase.key).unwrap_or(phrase.english)
    }

    /// The text of a phrase that has no placeholders.
    pub fn text(self, phrase: Phrase) -> &'static str {
        self.template(phrase)
    }

    /// Translates a phrase without placeholders into an owned string.
    pub fn owned(self, phrase: Phrase) -> String {
        self.text(phrase).to_owned()
    }

    /// Joins items into a list: `mon.a, mon.b and mon.c`.
    pub fn list<S: AsRef<str>>(self, items: &[S]) -> String {
        let mut out = String::new();
        for (i, item) in items.iter().enumerate() {
            if i > 0 {
                let is_last = i + 1 == items.len();
                out.push_str(self.text(if is_last { phrase::ListAnd } else { phrase::ListComma }));
            }
            out.push_str(item.as_ref());
        }
        out
    }

    pub fn translate<'a>(self, id: &str, english: &'a str) -> &'a str {
        self.translation(stable_hash(id)).unwrap_or(english)
    }

    fn translation(self, key: PhraseKey) -> Option<&'static str> {
        match self {
            Self::En => None,
            _ => self.catalog()?.get(key),
        }
    }

    pub fn lookup(self, id: &str) -> Option<&'static str> {
        self.catalog()?.get(stable_hash(id))
    }

    fn catalog(self) -> Option<&'static Catalog> {
        match self {
            Self::En => Some(&ENGLISH_CATALOG),
            Self::Zh => {
                if !cfg!(feature = "fetch-catalogs") {
                    install_embedded_catalogs();
                }
                CHINESE_CATALOG.get()
            }
        }
    }

    /// Loads this language's catalog from the text that `read_source` returns, unless it is already loaded. Returns
    /// whether the language is now available.
    pub fn install_catalog(self, read_source: impl FnOnce() -> Option<String>) -> bool {
        if self == Self::Zh
            && self.catalog().is_none()
            && let Some(source) = read_source()
        {
            CHINESE_CATALOG.get_or_init(|| catalog::load(&[source.leak()]));
        }
        self.catalog().is_some()
    }
}

//! The supported languages and their catalogs.

use std::sync::LazyLock;

use super::Phrase;
use super::catalog::{self, Catalog};
use crate::compat::text::override_english;

/// Embeds the catalogs in `locales/<tag>/`. They are parsed on first use.
macro_rules! catalogs {
    ($tag:literal) => {
        catalogs!($tag: branches ceph cli clock comparison diagnosis document experiment experiment_forms files findings
            gallery glossary lesson logs outcomes overlays page paste phases recorded run sequence settings steps
            troubleshoot)
    };
    ($tag:literal: $($file:ident)+) => {
        LazyLock::new(|| catalog::load(&[$(include_str!(concat!("locales/", $tag, "/", stringify!($file), ".txt"))),+]))
    };
}

// All other English texts are next to their ids in the source.
static EN: LazyLock<Catalog> = catalogs!("en": branches);
static ZH: LazyLock<Catalog> = catalogs!("zh");

/// The language in which text is rendered. A text without a translation falls back to English.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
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
        let primary = tag.split(['-', '_', '.']).next()?;
        let has_tag = |lang: &Self| {
            let Phrase { id, english } = Phrase::PageLanguage;
            lang.lookup(id).unwrap_or(english).eq_ignore_ascii_case(primary)
        };
        Self::ALL.iter().copied().find(has_tag)
    }

    /// The BCP 47 tag, as used in a `lang` attribute.
    pub fn tag(self) -> &'static str {
        self.say(Phrase::PageLanguage)
    }

    /// The template of a phrase, with its placeholders.
    pub fn template(self, phrase: Phrase) -> &'static str {
        self.translate(phrase.id, phrase.english)
    }

    /// The text of a phrase that has no placeholders.
    pub fn say(self, phrase: Phrase) -> &'static str {
        self.template(phrase)
    }

    pub(crate) fn translate<'a>(self, id: &str, english: &'a str) -> &'a str {
        match self {
            Self::En => override_english(english),
            _ => self.lookup(id).unwrap_or(english),
        }
    }

    pub(crate) fn lookup(self, id: &str) -> Option<&'static str> {
        let catalog = match self {
            Self::En => &EN,
            Self::Zh => &ZH,
        };
        catalog.get(id).copied()
    }
}

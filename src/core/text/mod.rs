//! User-facing text: phrases, their translations, and the template API.
//!
//! A [`Phrase`] has an id and an English template. [`Phrase::with`] binds values to its placeholders, and
//! [`LocalizedText::text`] renders the result in a [`Lang`]. Each crate defines its own phrases, in a module named
//! `phrase`. All translations are in `locales/`; see `docs/translating.md`.
//!
//! ```
//! use monscope_core::text::{Lang, phrase};
//!
//! let message = phrase::Seconds.with("n", 3);
//! assert_eq!(message.text(Lang::En), "3 s");
//! assert_eq!(message.text(Lang::Zh), "3 秒");
//! ```

/// Defines a table of phrases, as constants of the current module. A phrase belongs to the lowest crate that uses it.
#[doc(hidden)]
#[macro_export]
macro_rules! phrases {
    ($($name:ident = $text:literal,)*) => {
        pub(super) const ALL: &[$crate::text::Phrase] = &[$($name,)*];

        $(
            #[allow(non_upper_case_globals, reason = "the name is the phrase's id in the catalogs")]
            pub const $name: $crate::text::Phrase = $crate::text::Phrase::new(stringify!($name), $text);
        )*
    };
}

/// Declares the modules that have a crate's tables, and re-exports their phrases.
#[doc(hidden)]
#[macro_export]
macro_rules! phrase_tables {
    ($($table:ident,)*) => {
        $(
            mod $table;
            pub use $table::*;
        )*

        /// This crate's tables, each with the name that its source file and its catalog share.
        pub const TABLES: &[(&str, &[$crate::text::Phrase])] = &[$((stringify!($table), $table::ALL),)*];
    };
}

mod catalog;
pub mod colors;
mod duration;
pub mod glossary;
mod hash;
pub mod keys;
mod lang;
mod number;
pub mod passwords;
pub mod phrase;
mod styled;
mod template;
mod violation;
mod xml;

pub use catalog::parse_catalog;
pub use duration::rounded_seconds;
pub use hash::stable_hash;
pub use lang::{ENGLISH_BRANCHES, Lang, install_embedded_catalogs};
pub use number::{decimal, hundredths, push_decimal, push_fixed, tenths, thousandths};
pub use styled::{Line, Role, Run, Tone, fill_by};
pub use template::{Arg, LocalizedText};
pub(crate) use template::{TemplatePiece, parse_template};
pub use xml::{escape_markup, escape_text, escape_xml};

/// A translatable template, in which `{name}` is a placeholder. An unmatched `}` is literal text, but `{` always starts
/// a placeholder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    key: PhraseKey,
    english: &'static str,
    #[cfg(not(target_arch = "wasm32"))]
    id: &'static str,
}

/// Identifies a text in every language. It is a hash of the text's id, so that the wasm need not contain the ids.
pub type PhraseKey = u32;

impl Phrase {
    /// Creates a phrase that has this id in the catalogs. Only the tables call this.
    pub const fn new(id: &'static str, english: &'static str) -> Self {
        Self {
            key: stable_hash(id),
            english,
            #[cfg(not(target_arch = "wasm32"))]
            id,
        }
    }

    /// Creates a phrase that has no id, and so is never translated.
    pub const fn verbatim(template: &'static str) -> Self {
        Self::new("", template)
    }

    pub const fn key(self) -> PhraseKey {
        self.key
    }

    /// The constant's name, for the tests that check the catalogs.
    #[cfg(not(target_arch = "wasm32"))]
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// Binds a value to the placeholder `{name}`.
    pub fn with(self, name: &'static str, value: impl Into<Arg>) -> LocalizedText {
        LocalizedText::from(self).with(name, value)
    }
}

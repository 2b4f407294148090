//! User-facing text: phrases, their translations, and the template API.
//!
//! A [`Phrase`] has an id and an English template. [`Phrase::with`] binds values to its placeholders, and
//! [`Said::text`] renders the result in a [`Lang`]. Translations are in `locales/`; see `docs/translating.md`.
//!
//! ```
//! use monscope_core::text::{Lang, Phrase};
//!
//! let message = Phrase::RecordedLines.with("count", 3);
//! assert_eq!(message.text(Lang::En), "3 lines");
//! assert_eq!(message.text(Lang::Zh), "3 行");
//! ```

/// Defines a table of phrases, as constants of [`Phrase`].
///
/// A released phrase cannot be renamed or removed. If only `compat` uses one, it is marked `#[deprecated]`.
macro_rules! phrases {
    ($($(#[$attr:meta])* $name:ident = $text:literal,)*) => {
        #[allow(deprecated, reason = "deprecated phrases keep their translations")]
        pub(crate) const ALL: &[Phrase] = &[$(Phrase::$name,)*];

        #[allow(
            missing_docs,
            non_upper_case_globals,
            reason = "a phrase is its own name, and is used like the variant of an enum"
        )]
        impl Phrase {
            $($(#[$attr])* pub const $name: Phrase = Phrase { id: stringify!($name), english: $text };)*
        }
    };
}

mod catalog;
mod ceph;
mod cli;
mod clock;
mod code;
mod comparison;
mod diagnosis;
mod document;
mod editor;
mod episodes;
mod errors;
mod experiment;
mod experiment_forms;
mod figure;
mod files;
mod findings;
pub mod glossary;
pub(crate) mod hash;
mod history;
pub(crate) mod lang;
mod legend;
mod lesson;
mod logs;
mod overlays;
mod page;
mod paste;
mod peers;
mod phases;
mod practice;
mod recorded;
mod rules;
mod run;
mod sequence;
mod settings;
mod steps;
mod template;
mod troubleshoot;
pub(crate) mod xml;

#[doc(hidden)]
pub use catalog::parse_catalog;
pub use lang::Lang;
pub use template::{Arg, Said, decimal, push_decimal};
pub(crate) use template::{TemplatePiece, parse_template};

#[doc(hidden)]
#[allow(deprecated, reason = "released paths")]
pub use crate::compat::text::{TABLES, translation};

/// Every phrase table, with the name that its source file and translation file share. Add new tables at the end,
/// because the public `TABLES` constant exposes the first ten.
pub(crate) const PHRASE_TABLES: &[(&str, &[Phrase])] = &[
    ("page", page::ALL),
    ("run", run::ALL),
    ("settings", settings::ALL),
    ("files", files::ALL),
    ("diagnosis", diagnosis::ALL),
    ("document", document::ALL),
    ("ceph", ceph::ALL),
    ("paste", paste::ALL),
    ("logs", logs::ALL),
    ("recorded", recorded::ALL),
    ("cli", cli::ALL),
    ("clock", clock::ALL),
    ("comparison", comparison::ALL),
    ("experiment", experiment::ALL),
    ("experiment_forms", experiment_forms::ALL),
    ("findings", findings::ALL),
    ("steps", steps::ALL),
    ("lesson", lesson::ALL),
    ("overlays", overlays::ALL),
    ("troubleshoot", troubleshoot::ALL),
    ("phases", phases::ALL),
    ("sequence", sequence::ALL),
    ("figure", figure::ALL),
    ("editor", editor::ALL),
    ("errors", errors::ALL),
    ("history", history::ALL),
    ("peers", peers::ALL),
    ("episodes", episodes::ALL),
    ("code", code::ALL),
    ("practice", practice::ALL),
    ("legend", legend::ALL),
    ("rules", rules::ALL),
];

/// A translatable template, in which `{name}` is a placeholder. An unmatched `}` is literal text, but `{` always starts
/// a placeholder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub(crate) id: &'static str,
    pub(crate) english: &'static str,
}

impl Phrase {
    /// Creates a phrase that has no id, and so is never translated.
    pub(crate) const fn verbatim(template: &'static str) -> Self {
        Self { id: "", english: template }
    }

    /// The constant's name, which is the same in every language.
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// Binds a value to the placeholder `{name}`.
    pub fn with(self, name: &'static str, value: impl Into<Arg>) -> Said {
        Said::from(self).with(name, value)
    }
}

//! User-facing text: phrases, their translations, and the template API.
//!
//! A [`Phrase`] has an id and an English template. [`Phrase::with`] binds values to its placeholders, and
//! [`LocalizedText::text`] renders the result in a [`Lang`]. Translations are in `locales/`; see `docs/translating.md`.
//!
//! ```
//! use monscope_core::text::{Lang, Phrase};
//!
//! let message = Phrase::RecordedLines.with("count", 3);
//! assert_eq!(message.text(Lang::En), "3 lines");
//! assert_eq!(message.text(Lang::Zh), "3 行");
//! ```

/// Defines a table of phrases, as constants of [`Phrase`].
macro_rules! phrases {
    ($($(#[$attr:meta])* $name:ident = $text:literal,)*) => {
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
pub mod colors;
mod comparison;
mod diagnosis;
mod document;
mod duration;
mod editor;
mod episodes;
mod errors;
mod experiment;
mod experiment_forms;
mod figure;
mod files;
mod findings;
pub mod glossary;
mod hash;
mod hide;
mod history;
pub mod keys;
mod lang;
mod legend;
mod lesson;
mod logs;
mod number;
mod overlays;
mod page;
pub mod passwords;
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
mod styled;
mod template;
mod troubleshoot;
mod violation;
mod xml;

pub use catalog::parse_catalog;
pub use duration::rounded_seconds;
pub use hash::stable_hash;
pub use lang::{ENGLISH_BRANCHES, Lang, install_embedded_catalogs};
pub use number::{decimal, tenths, thousandths};
pub use number::{hundredths, push_decimal, push_fixed};
pub use styled::fill_by;
pub use styled::{Line, Role, Run, Tone};
pub use template::{Arg, LocalizedText};
pub(crate) use template::{TemplatePiece, parse_template};
pub use xml::escape_xml;
pub use xml::{escape_markup, escape_text};

/// Every phrase table, with the name that its source file and translation file share.
pub const PHRASE_TABLES: &[(&str, &[Phrase])] = &[
    ("ceph", ceph::ALL),
    ("cli", cli::ALL),
    ("clock", clock::ALL),
    ("code", code::ALL),
    ("comparison", comparison::ALL),
    ("diagnosis", diagnosis::ALL),
    ("document", document::ALL),
    ("editor", editor::ALL),
    ("episodes", episodes::ALL),
    ("errors", errors::ALL),
    ("experiment", experiment::ALL),
    ("experiment_forms", experiment_forms::ALL),
    ("figure", figure::ALL),
    ("files", files::ALL),
    ("findings", findings::ALL),
    ("hide", hide::ALL),
    ("history", history::ALL),
    ("legend", legend::ALL),
    ("lesson", lesson::ALL),
    ("logs", logs::ALL),
    ("overlays", overlays::ALL),
    ("page", page::ALL),
    ("paste", paste::ALL),
    ("peers", peers::ALL),
    ("phases", phases::ALL),
    ("practice", practice::ALL),
    ("recorded", recorded::ALL),
    ("rules", rules::ALL),
    ("run", run::ALL),
    ("sequence", sequence::ALL),
    ("settings", settings::ALL),
    ("steps", steps::ALL),
    ("troubleshoot", troubleshoot::ALL),
];

/// A translatable template, in which `{name}` is a placeholder. An unmatched `}` is literal text, but `{` always starts
/// a placeholder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub id: &'static str,
    pub english: &'static str,
}

impl Phrase {
    /// Creates a phrase that has no id, and so is never translated.
    pub const fn verbatim(template: &'static str) -> Self {
        Self { id: "", english: template }
    }

    /// The constant's name, which is the same in every language.
    pub const fn id(self) -> &'static str {
        self.id
    }

    /// Binds a value to the placeholder `{name}`.
    pub fn with(self, name: &'static str, value: impl Into<Arg>) -> LocalizedText {
        LocalizedText::from(self).with(name, value)
    }
}

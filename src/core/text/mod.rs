//! Every sentence for people, in one table: what is said of a run, by the page around it, and of documents.
//!
//! A sentence is a [`Phrase`], and a language says how it goes. Each phrase carries its own text, so that a part of the
//! page brings along no more than it says. Another language is a table from these texts to its own, fetched when
//! somebody asks for it. What is wrong with a document is known where no language is: that is [`Said`].

macro_rules! phrases {
    ($($name:ident = $text:literal,)+) => {
        #[allow(
            missing_docs,
            non_upper_case_globals,
            reason = "a phrase is its own name, and is used like the variant of an enum"
        )]
        impl Phrase {
            $(pub const $name: Self = Self($text);)+
        }

        pub(super) const ALL: &[&str] = &[$($text,)+];
    };
}

mod ceph;
mod diagnosis;
mod document;
mod files;
pub mod glossary;
mod logs;
mod page;
mod paste;
mod recorded;
mod run;
mod settings;
pub mod translation;

/// All phrases, by the files of this folder.
pub const TABLES: &[(&str, &[&str])] = &[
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
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lang {
    /// English, until [`translation::learn`] was given the sentences of another language.
    #[default]
    En,
}

impl Lang {
    /// Its tag in documents: whoever reads the page aloud needs to know the language.
    pub fn tag(self) -> &'static str {
        self.say(Phrase::PageLanguage)
    }

    pub fn template(self, phrase: Phrase) -> &'static str {
        translation::of(phrase.0)
    }

    /// What an author wrote: of the built-in scenarios, in this language.
    pub fn told(self, text: &str) -> &str {
        translation::of(correct_title(text))
    }

    /// A phrase that takes no values.
    pub fn say(self, phrase: Phrase) -> &'static str {
        self.template(phrase)
    }
}

/// Saved runs and embedding pages identify a built-in story by its title, so a false one is corrected only for display.
pub(crate) fn correct_title(title: &str) -> &str {
    match title {
        "A wrong MTU: every election succeeds, nothing can be written" => "A wrong MTU blocks map updates",
        _ => title,
    }
}

/// A sentence, or a piece of one. `{name}` in it is a value; a `}` alone is itself, a `{` never is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase(&'static str);

impl Phrase {
    /// A phrase that stands in another table: the outcome of a branch, the name of a state.
    pub const fn of(text: &'static str) -> Self {
        Self(text)
    }

    pub fn with(self, name: &'static str, value: impl Into<Arg>) -> Said {
        Said::from(self).with(name, value)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    phrase: Phrase,
    values: Vec<(&'static str, Arg)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// What is the same in every language: a number, a name, a word of a format.
    Text(String),
    Said(Said),
}

impl Said {
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.values.push((name, value.into()));
        self
    }

    pub fn text(&self, lang: Lang) -> String {
        let mut text = String::new();
        self.push_to(&mut text, lang);
        text
    }

    fn push_to(&self, text: &mut String, lang: Lang) {
        pieces(lang.template(self.phrase), &mut |piece| match piece {
            Piece::Text(words) => text.push_str(words),
            Piece::Name(name) => match self.values.iter().find(|(known, _)| *known == name) {
                Some((_, Arg::Text(value))) => text.push_str(value),
                Some((_, Arg::Said(said))) => said.push_to(text, lang),
                None => {}
            },
        });
    }
}

impl From<Phrase> for Said {
    fn from(phrase: Phrase) -> Self {
        Self { phrase, values: Vec::new() }
    }
}

macro_rules! args {
    ($($of:ty: $value:ident => $arg:expr;)*) => {
        $(impl From<$of> for Arg {
            fn from($value: $of) -> Self {
                $arg
            }
        })*
    };
}

args! {
    Phrase: phrase => Self::Said(phrase.into());
    Said: said => Self::Said(said);
    &str: text => Self::Text(text.to_owned());
    String: text => Self::Text(text);
    u64: n => Self::Text(n.to_string());
}

pub fn push_decimal(out: &mut String, n: u64) {
    out.push_str(&n.to_string());
}

pub fn decimal(n: u64) -> String {
    n.to_string()
}

pub(crate) enum Piece<'a> {
    Text(&'a str),
    Name(&'a str),
}

pub(crate) fn pieces<'a>(template: &'a str, each: &mut dyn FnMut(Piece<'a>)) {
    let mut rest = template;
    while let Some((words, after)) = rest.split_once('{') {
        each(Piece::Text(words));
        rest = after;
        if let Some((name, after)) = after.split_once('}') {
            each(Piece::Name(name));
            rest = after;
        }
    }
    each(Piece::Text(rest));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_can_be_a_value_of_another() {
        let said = Phrase::DocExpected
            .with("expected", Phrase::DocCommaOrBrace)
            .with("found", Phrase::DocWord.with("word", "{found}"));
        assert_eq!(said.text(Lang::En), "expected `,` or `}`, found `{found}`");
    }
}

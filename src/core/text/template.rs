//! Binds values to the placeholders of a phrase and renders it.

use super::{Lang, Phrase, phrase};

/// A translatable message: a phrase and the values of its placeholders. The language is chosen only when it is
/// rendered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalizedText {
    phrase: Phrase,
    arguments: Vec<(&'static str, Arg)>,
}

/// The value of a placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// Text that is the same in every language, such as a number, a name or a keyword.
    Text(String),
    /// A nested message, which is rendered in the same language.
    Nested(LocalizedText),
}

impl LocalizedText {
    /// Binds a value to the placeholder `{name}`.
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.arguments.push((name, value.into()));
        self
    }

    /// Replaces the phrase, and keeps the values.
    pub fn map_phrase(self, replace: impl FnOnce(Phrase) -> Phrase) -> Self {
        Self { phrase: replace(self.phrase), ..self }
    }

    /// Joins messages as in "a, b and c", with `conjunction` before the last.
    pub fn list(mut items: impl ExactSizeIterator<Item = Self>, conjunction: Phrase) -> Self {
        let Some(mut list) = items.next() else {
            return Phrase::verbatim("").into();
        };

        while let Some(item) = items.next() {
            let is_last = items.len() == 0;
            let separator = if is_last { conjunction } else { phrase::ListComma };
            list = Phrase::verbatim("{a}{by}{b}").with("a", list).with("by", separator).with("b", item);
        }
        list
    }

    /// Renders the message as plain text, omitting style tags and placeholders that have no value.
    pub fn text(&self, lang: Lang) -> String {
        let mut text = String::new();
        self.render(lang, &mut |piece| {
            if let TemplatePiece::Text(part) = piece {
                text.push_str(part);
            }
        });
        text
    }

    /// Renders the text before and after the unbound `placeholder`, so that the caller can insert its own content
    /// there.
    pub fn text_around(&self, placeholder: &str, lang: Lang) -> (String, String) {
        let mut before = String::new();
        let mut after: Option<String> = None;
        self.render(lang, &mut |piece| match piece {
            TemplatePiece::Text(part) => match &mut after {
                Some(after) => after.push_str(part),
                None => before.push_str(part),
            },
            TemplatePiece::Placeholder(name) if name == placeholder => after = Some(String::new()),
            TemplatePiece::Placeholder(_) => {}
        });
        (before, after.unwrap_or_default())
    }

    pub fn value(&self, name: &str) -> Option<&Arg> {
        self.arguments.iter().find(|(key, _)| *key == name).map(|(_, value)| value)
    }

    /// Replaces each text value, also in nested messages, with the result of `replace(placeholder, value)`.
    pub fn replace_values(&mut self, replace: &dyn Fn(&str, &str) -> String) {
        for (name, value) in &mut self.arguments {
            match value {
                Arg::Text(text) => *text = replace(name, text),
                Arg::Nested(nested) => nested.replace_values(replace),
            }
        }
    }

    /// Whether this message, or a message among its values, uses `phrase`.
    pub fn contains(&self, phrase: Phrase) -> bool {
        self.phrase == phrase
            || self.arguments.iter().any(|(_, value)| matches!(value, Arg::Nested(nested) if nested.contains(phrase)))
    }

    /// Passes the rendered message to `emit`, one piece at a time. Style tags and placeholders that have no value are
    /// passed as `TemplatePiece::Placeholder`.
    pub(crate) fn render(&self, lang: Lang, emit: &mut dyn FnMut(TemplatePiece<'_>)) {
        self.substitute(lang.template(self.phrase), lang, emit);
    }

    fn substitute(&self, template: &str, lang: Lang, emit: &mut dyn FnMut(TemplatePiece<'_>)) {
        parse_template(template, &mut |piece| match piece {
            TemplatePiece::Text(_) => emit(piece),
            TemplatePiece::Placeholder(name) => match self.value(name) {
                Some(Arg::Text(value)) => emit(TemplatePiece::Text(value)),
                Some(Arg::Nested(nested_message)) => nested_message.render(lang, emit),
                None => emit(piece),
            },
        });
    }
}

impl From<Phrase> for LocalizedText {
    fn from(phrase: Phrase) -> Self {
        Self { phrase, arguments: Vec::new() }
    }
}

macro_rules! args {
    ($($type:ty: $value:ident => $arg:expr;)*) => {
        $(impl From<$type> for Arg {
            fn from($value: $type) -> Self {
                $arg
            }
        })*
    };
}

args! {
    Phrase: phrase => Self::Nested(phrase.into());
    LocalizedText: message => Self::Nested(message);
    &str: text => Self::Text(text.to_owned());
    &String: text => Self::Text(text.clone());
    String: text => Self::Text(text);
    u64: n => Self::Text(n.to_string());
}

/// A part of a template: literal text, or the name between a pair of braces.
pub(crate) enum TemplatePiece<'a> {
    Text(&'a str),
    Placeholder(&'a str),
}

pub(crate) fn parse_template<'a>(template: &'a str, emit: &mut dyn FnMut(TemplatePiece<'a>)) {
    let mut rest = template;
    while let Some((literal, after_open_brace)) = rest.split_once('{') {
        emit(TemplatePiece::Text(literal));
        rest = after_open_brace;
        if let Some((name, after_close_brace)) = after_open_brace.split_once('}') {
            emit(TemplatePiece::Placeholder(name));
            rest = after_close_brace;
        }
    }
    emit(TemplatePiece::Text(rest));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_can_be_a_value_of_another() {
        let message = phrase::DocExpected
            .with("expected", phrase::DocCommaOrBrace)
            .with("found", phrase::DocWord.with("word", "{found}"));
        assert_eq!(message.text(Lang::En), "expected `,` or `}`, found `{found}`");
    }
}

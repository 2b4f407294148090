//! Renders templates as styled text.
//!
//! The markers `{=strong}`, `{=dim}`, `{=fault}` and `{=tone}` begin a styled span, and `{/}` ends it. A placeholder
//! without a value is omitted, so an error in a template does not cause a panic.

use super::{Lang, LocalizedText, Phrase, TemplatePiece, parse_template};
use crate::mon::{State, named};

named! {
    /// A semantic color: a monitor state, or a fault.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Tone by name {
        Leader => "leader",
        Peon => "peon",
        Electing => "electing",
        Probing => "probing",
        Sync => "sync",
        Down => "down",
        Fault => "fault",
    }
}

impl Tone {
    pub const fn of(state: State) -> Self {
        match state {
            State::Down => Self::Down,
            State::Probing => Self::Probing,
            State::Synchronizing => Self::Sync,
            State::Electing => Self::Electing,
            State::Leader => Self::Leader,
            State::Peon => Self::Peon,
        }
    }
}

/// The style of a span of text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    #[default]
    Plain,
    Strong,
    Dim,
    Tone(Tone),
}

/// A span of text in one style.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    pub role: Role,
    pub text: String,
}

/// A line of text, made of styled spans.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line(pub Vec<Run>);

impl Line {
    /// Creates an unstyled line.
    pub fn plain(text: impl Into<String>) -> Self {
        let mut line = Self::default();
        line.push(Role::Plain, &text.into());
        line
    }

    /// Returns the line's text without styles.
    pub fn text(&self) -> String {
        self.0.iter().map(|run| run.text.as_str()).collect()
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn push(&mut self, role: Role, text: &str) {
        if text.is_empty() {
            return;
        }
        match self.0.last_mut() {
            Some(run) if run.role == role => run.text.push_str(text),
            _ => self.0.push(Run { role, text: text.to_owned() }),
        }
    }

    /// Appends another line, keeping its styles.
    pub fn append(&mut self, other: &Self) {
        for run in &other.0 {
            self.push(run.role, &run.text);
        }
    }
}

impl Lang {
    /// Translates a phrase without placeholders into an unstyled line.
    pub fn plain(self, phrase: Phrase) -> Line {
        Line::plain(self.text(phrase))
    }
}

impl LocalizedText {
    /// Renders styled text.
    pub fn line(&self, lang: Lang) -> Line {
        collect_styled_line(None, |emit| self.render(lang, emit))
    }

    /// Renders styled text in which `{=tone}` has the color `tone`.
    pub fn toned_line(&self, tone: Tone, lang: Lang) -> Line {
        collect_styled_line(Some(tone), |emit| self.render(lang, emit))
    }
}

/// Builds a line from the pieces that `render` emits, switching style at each marker such as `{=strong}`.
fn collect_styled_line(tone: Option<Tone>, render: impl FnOnce(&mut dyn FnMut(TemplatePiece<'_>))) -> Line {
    let mut line = Line::default();
    let mut role = Role::Plain;
    render(&mut |piece| match piece {
        TemplatePiece::Text(text) => line.push(role, text),
        TemplatePiece::Placeholder(name) => role = parse_style_mark(name, tone.map(Role::Tone)).unwrap_or(role),
    });
    line
}

/// Fills a template with the values that `lookup` returns, styled as `role`. Monitor names (`{me}`, `{peer}`,
/// `{@rank}`) are not styled.
///
/// A missing value is omitted along with the space before it. Within brackets, the whole section is omitted:
/// `enough are alive[, {alive} ≥ {needed}]`.
pub fn fill_by(template: &str, role: Role, lookup: &dyn Fn(&str) -> Option<String>) -> Line {
    let mut line = Line::default();
    let mut rest = template;
    while let Some((head, tail)) = rest.split_once('[') {
        let (optional_section, after) = tail.split_once(']').unwrap_or((tail, ""));
        append_filled(&mut line, head, role, lookup);

        let mut filled_section = Line::default();
        let is_complete = append_filled(&mut filled_section, optional_section, role, lookup);
        if is_complete {
            line.append(&filled_section);
        }
        rest = after;
    }
    append_filled(&mut line, rest, role, lookup);
    line
}

/// Appends part of a template, and returns whether all its values were found.
fn append_filled(line: &mut Line, template: &str, role: Role, lookup: &dyn Fn(&str) -> Option<String>) -> bool {
    // Literal text is held back, so that the space before a missing value can still be removed.
    let mut pending_text = String::new();
    let mut found_all_values = true;
    parse_template(template, &mut |piece| match piece {
        TemplatePiece::Text(literal) => pending_text.push_str(literal),
        TemplatePiece::Placeholder(name) => match lookup(name) {
            Some(value) => {
                line.push(Role::Plain, &pending_text);
                pending_text.clear();
                let is_monitor_name = matches!(name, "me" | "peer") || name.starts_with('@');
                line.push(if is_monitor_name { Role::Plain } else { role }, &value);
            }
            None => {
                found_all_values = false;
                pending_text.truncate(pending_text.trim_end().len());
            }
        },
    });

    line.push(Role::Plain, &pending_text);
    found_all_values
}

fn parse_style_mark(name: &str, tone_role: Option<Role>) -> Option<Role> {
    Some(match name {
        "/" => Role::Plain,
        "=strong" => Role::Strong,
        "=dim" => Role::Dim,
        "=fault" => Role::Tone(Tone::Fault),
        "=tone" => tone_role.unwrap_or_default(),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn template_fills_values_and_applies_styles() {
        let phrase = Phrase::verbatim("{=tone}leader{/} · epoch {epoch}{missing}");
        let line = phrase.with("epoch", 12).toned_line(Tone::Leader, Lang::En);
        assert_eq!(line.text(), "leader · epoch 12");
        assert_eq!(line.0[0].role, Role::Tone(Tone::Leader));
        assert_eq!(line.0[1].role, Role::Plain);
    }

    #[test]
    fn missing_value_is_omitted_with_preceding_space() {
        let lookup = |name: &str| (name == "rank").then(|| String::from("4"));
        let line = fill_by("my rank {rank} < theirs {from}: I win", Role::Strong, &lookup);
        assert_eq!(line.text(), "my rank 4 < theirs: I win");
        assert_eq!(line.0[1].role, Role::Strong);
        let line = fill_by("enough[, {rank} of {all}], and [{rank} ]more", Role::Plain, &lookup);
        assert_eq!(line.text(), "enough, and 4 more");
    }

    #[test]
    fn malformed_template_renders_as_text() {
        let render = |template| LocalizedText::from(Phrase::verbatim(template)).line(Lang::En);
        assert_eq!(render("at {time").text(), "at time");
        assert!(render("").is_empty());
    }
}

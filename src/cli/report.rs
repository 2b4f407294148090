//! Prints a diagnosis as text, wrapped to the terminal.

use std::io;

use monscope_core::text::Lang;
use monscope_diagnosis::findings::Severity;
use monscope_diagnosis::report;
use monscope_diagnosis::report::render::text::{LineRole, ReportLine};
use monscope_diagnosis::shell::{Install, Method};
use terminal_size::{Height, Width, terminal_size_of};
use textwrap::core::Word;
use textwrap::{Options, WordSeparator, WordSplitter};

use crate::error::Result;
use crate::output::{BOLD, FAILURE, LITERAL, PLAIN, Report, WARNING, escape, pad_right, width};
use crate::{output, phrase};

/// The minimum wrap width, which leaves room for text beside the labels.
const MIN_COLUMNS: usize = 40;
/// The minimum indent of a wrapped line. If a report is pasted back into monscope, the indent prevents such a line from
/// being mistaken for Ceph's output.
const MIN_INDENT: usize = 2;
/// The characters that must not end a wrapped line.
const NO_BREAK_AFTER: &str = "（“";
/// The characters that must not begin a wrapped line.
const NO_BREAK_BEFORE: &str = " ，。、：；？！）”";

pub(crate) fn print(report: &report::Report, lang: Lang) -> Result<()> {
    let columns = wrap_width(terminal_size_of(io::stdout()));
    let mut out = Report::default();
    for line in report.text_lines(lang) {
        let (label_style, text_style) = match line.role {
            LineRole::Prose | LineRole::Quote => (PLAIN, PLAIN),
            LineRole::Heading => (PLAIN, BOLD),
            LineRole::Title(Severity::Error) => (FAILURE, BOLD),
            LineRole::Title(Severity::Warning) => (WARNING, BOLD),
            LineRole::Title(_) => (LITERAL, BOLD),
            LineRole::Note => (LITERAL, PLAIN),
            LineRole::Command => (PLAIN, LITERAL),
        };
        let (label, rows) = lay_out(&line, columns);
        out.span(label_style, label);
        for row in rows {
            out.line(text_style, row);
        }
    }
    out.print()
}

/// Prints, to standard error, a shell script that collects status output and logs from a cluster.
pub(crate) fn print_collection_script(install: &Install, lang: Lang) {
    let columns = wrap_width(terminal_size_of(io::stderr()));
    let wrap_phrase = |phrase| match columns {
        Some(columns) => textwrap::fill(lang.text(phrase), wrap_options(columns)),
        None => lang.text(phrase).to_owned(),
    };

    let intro = if install.method == Method::Rook { phrase::CliScriptOnce } else { phrase::CliScriptOnHosts };
    let script = install.collection_script();
    let text = format!("{}\n\n{}\n\n{}", wrap_phrase(intro), script.trim_end(), wrap_phrase(phrase::CliScriptThen));
    for line in text.lines() {
        output::print_detail(line);
    }
}

/// Returns the wrap width, or `None` if the output is not a terminal.
fn wrap_width(size: Option<(Width, Height)>) -> Option<usize> {
    size.map(|(Width(columns), _)| usize::from(columns).max(MIN_COLUMNS))
}

/// Returns the padded label and the wrapped rows of text. The first row follows the label.
fn lay_out(line: &ReportLine, columns: Option<usize>) -> (String, Vec<String>) {
    let label = pad_right(&escape(&line.label), line.margin);
    let text = escape(&line.text);
    let is_verbatim = matches!(line.role, LineRole::Command | LineRole::Quote);
    let columns = match columns {
        Some(columns) if !is_verbatim => columns,
        _ => return (label, vec![text]),
    };

    let indent = " ".repeat(width(&label).max(MIN_INDENT));
    let rows = textwrap::wrap(&text, wrap_options(columns.saturating_sub(indent.len())));
    let indented_rows =
        rows.iter().enumerate().map(|(index, row)| if index == 0 { row.to_string() } else { format!("{indent}{row}") });
    (label, indented_rows.collect())
}

fn wrap_options(columns: usize) -> Options<'static> {
    let options = Options::new(columns).word_separator(WordSeparator::Custom(split_words));
    options.word_splitter(WordSplitter::NoHyphenation).break_words(false)
}

/// Splits text at permitted line breaks: after spaces and between Chinese characters. Unicode's default rules would
/// also split paths and backquoted commands.
fn split_words(text: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let mut words = Vec::new();
    let mut word_start = 0;
    let mut in_backquotes = false;
    for (previous, (index, next)) in text.chars().zip(text.char_indices().skip(1)) {
        if previous == '`' {
            in_backquotes = !in_backquotes;
        }
        if !in_backquotes && can_break_between(previous, next) {
            words.push(Word::from(&text[word_start..index]));
            word_start = index;
        }
    }
    words.push(Word::from(&text[word_start..]));
    Box::new(words.into_iter())
}

fn can_break_between(previous: char, next: char) -> bool {
    let is_wide = |c: char| width(c.encode_utf8(&mut [0; 4])) > 1;
    let is_boundary = previous == ' ' || is_wide(previous) || is_wide(next);
    is_boundary && !NO_BREAK_AFTER.contains(previous) && !NO_BREAK_BEFORE.contains(next)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use monscope_diagnosis::evidence::Reader;
    use monscope_diagnosis::evidence::logs::Window;
    use monscope_diagnosis::evidence::warnings::file_warnings;
    use monscope_diagnosis::findings;
    use monscope_diagnosis::report::full_reports;
    use monscope_test_support::cases::sample;

    use super::*;

    #[test]
    fn wrapped_report_fits_keeps_commands_intact_and_is_not_parsed_as_ceph_output() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/diagnosis");
        let folders = ["cases", "faults-20.2.4"].map(|name| root.join(name).read_dir().expect("a folder"));
        for path in sample(folders.into_iter().flatten().flatten().map(|entry| entry.path())) {
            let input = crate::evidence::load(&[path], None, Window::default(), crate::input::Paths::Shown).input;
            for lang in [Lang::En, Lang::Zh] {
                let options = findings::Options::new(&input.evidence, lang);
                let [report] = full_reports(&input, &options, [options.install.method]);
                for columns in [None, Some(MIN_COLUMNS), Some(80)] {
                    let text: String =
                        report.text_lines(lang).iter().map(|line| lay_out_and_check(line, columns)).collect();
                    let mut reader = Reader::default();
                    reader.feed(text.as_bytes());
                    let reparsed = reader.into_reading();
                    assert!(reparsed.evidence.is_empty(), "{text}");
                    assert!(file_warnings(&reparsed.problems, Lang::En).concat().contains("monscope report"), "{text}");
                }
            }
        }
    }

    fn lay_out_and_check(line: &ReportLine, columns: Option<usize>) -> String {
        let (label, rows) = lay_out(line, columns);
        let text = format!("{label}{}\n", rows.join("\n"));
        match columns.filter(|_| !matches!(line.role, LineRole::Command | LineRole::Quote)) {
            Some(columns) => {
                for (printed_line, row) in text.lines().zip(&rows) {
                    assert!(width(printed_line) <= columns || split_words(row.trim()).count() == 1, "{text}");
                    assert!(row.matches('`').count().is_multiple_of(2), "{text}");
                }
                assert_eq!(rows.concat().replace(' ', ""), line.text.replace(' ', ""));
            }
            None => assert_eq!(rows, [escape(&line.text)]),
        }
        text
    }

    #[test]
    fn chinese_is_wrapped_between_characters_but_not_before_punctuation() {
        assert_eq!(textwrap::wrap("没有响应，请检查", wrap_options(8)), ["没有响", "应，请检", "查"]);
    }
}

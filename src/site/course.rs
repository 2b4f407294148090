//! Writes the course: one single-language `lesson.LANG.txt` for each multilingual `lesson.txt`.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;

use crate::Sources;
use crate::files::{copy_file, list_files};

const NO_TEXT_ERROR: &str = "an `in` line has no text above it";

pub(crate) fn write(sources: &Sources, site_dir: &Path) -> Result<()> {
    let catalogs = list_files(&sources.core.join("text/locales"))?;
    let languages: BTreeSet<&str> =
        catalogs.iter().filter_map(|(name, _)| name.split_once('/')).map(|(lang_tag, _)| lang_tag).collect();

    let course_dir = site_dir.join("course");
    for (name, path) in list_files(&sources.page.join("www/course"))? {
        let Some(lesson) = name.strip_suffix("/lesson.txt") else {
            copy_file(&path, &course_dir.join(name))?;
            continue;
        };

        let script = fs::read_to_string(&path)?;
        fs::create_dir_all(course_dir.join(lesson))?;
        for lang_tag in &languages {
            let text =
                localize_lesson(&script, lang_tag).with_context(|| format!("cannot translate {}", path.display()))?;
            fs::write(course_dir.join(lesson).join(format!("lesson.{lang_tag}.txt")), text)?;
        }
    }
    Ok(())
}

/// Replaces each text of a script with its translation into `lang_tag`, if any, and removes all translation lines.
///
/// The script is processed line by line instead of being parsed, because linking the scenario parser would make
/// `trunk serve` compile the core twice. The course's tests check the result against the parser.
pub fn localize_lesson(script: &str, lang_tag: &str) -> Result<String> {
    let mut lines: Vec<Vec<&str>> = Vec::new();
    // Collect the answers' translations and apply them last, because later lines refer to answers by their original
    // names.
    let mut labels = Vec::new();
    for line in script.lines().map(split_words).filter(|words| !words.is_empty()) {
        match line[..] {
            ["in", language, text] if language == lang_tag => {
                let previous_line = lines.last_mut().context(NO_TEXT_ERROR)?;
                replace_text(previous_line, text)?;
            }
            ["label", answer, "in", language, text] if language == lang_tag => {
                let question_index =
                    lines.iter().rposition(|line| line[0] == "ask").context("a `label` line has no question")?;
                labels.push(Label { question_index, answer, text });
            }
            ["in" | "label", ..] => {}
            _ => lines.push(line),
        }
    }

    Ok(join_lines(&lines, &labels))
}

/// The translation of an answer.
struct Label<'a> {
    /// The index of the `ask` line that offers the answer.
    question_index: usize,
    answer: &'a str,
    text: &'a str,
}

/// Replaces the text of a `title`, `note`, `ask` or `because` line.
fn replace_text<'a>(line: &mut Vec<&'a str>, text: &'a str) -> Result<()> {
    let text_index = match line[0] {
        "title" => {
            // A title needs no quotes, so it can consist of several words.
            line.truncate(2);
            1
        }
        // The answer comes first, and may also be quoted.
        "because" => 2,
        _ => first_quoted_position(line).context(NO_TEXT_ERROR)?,
    };

    let original_text = line.get_mut(text_index).context(NO_TEXT_ERROR)?;
    *original_text = text;
    Ok(())
}

fn first_quoted_position(line: &[&str]) -> Option<usize> {
    line.iter().position(|word| word.starts_with('"'))
}

/// Returns the text of a script, with each answer replaced by its label.
fn join_lines(lines: &[Vec<&str>], labels: &[Label<'_>]) -> String {
    let mut output = String::new();
    let mut question_labels = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        if line[0] == "ask" {
            question_labels = labels.iter().filter(|label| label.question_index == index).collect();
        }

        let mut words: Vec<String> = line.iter().map(|word| (*word).to_owned()).collect();
        for (position, word) in words.iter_mut().enumerate() {
            if is_answer_position(line, position) {
                *word = translate_answer(word, &question_labels);
            }
        }
        output += &words.join(" ");
        output.push('\n');
    }
    output
}

/// Whether the word at `position` of a line names an answer.
fn is_answer_position(line: &[&str], position: usize) -> bool {
    match line[0] {
        "ask" => first_quoted_position(line).is_some_and(|question_position| position > question_position),
        "because" | "on" => position == 1,
        _ => false,
    }
}

/// Returns an answer's label, or the answer itself if it has none. Keeps the `*` that marks a correct answer.
fn translate_answer(word: &str, labels: &[&Label<'_>]) -> String {
    let answer = word.trim_end_matches('*');
    let correct_mark = &word[answer.len()..];

    match labels.iter().find(|label| label.answer.trim_matches('"') == answer.trim_matches('"')) {
        Some(label) => format!("{}{correct_mark}", label.text),
        None => word.to_owned(),
    }
}

/// Splits a line at spaces outside quotes, and drops its comment.
fn split_words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut word_start = 0;
    let mut is_quoted = false;
    let mut is_escaped = false;
    for (offset, c) in line.char_indices() {
        if c == '"' && !is_escaped {
            is_quoted = !is_quoted;
        }
        is_escaped = c == '\\' && !is_escaped;

        if c.is_whitespace() && !is_quoted {
            words.push(&line[word_start..offset]);
            word_start = offset + c.len_utf8();
        }
    }
    words.push(&line[word_start..]);

    words.into_iter().filter(|word| !word.is_empty()).take_while(|word| !starts_comment(word)).collect()
}

/// A `#` starts a comment, unless it begins an ordinal such as `#2`.
fn starts_comment(word: &str) -> bool {
    word.strip_prefix('#').is_some_and(|rest| !rest.starts_with(char::is_numeric))
}

#[cfg(test)]
mod tests {
    use super::localize_lesson;

    const SCRIPT: &str = r#"title Who leads?
in zh "谁？"
monitors 3 # three
note 1s "Not \"translated\" # yet"
ask 2s id q "Now?" yes* "not yet" 1
in zh "现在？"
label yes in zh "是"
label "not yet" in zh "还 没"
because "not yet" "It is."
in zh "已经是了。"
on yes at 3s kill 0
ask 4s "Again?" yes* no
"#;

    #[test]
    fn texts_and_answers_are_replaced_and_the_rest_falls_back_to_english() {
        let expected = r#"title "谁？"
monitors 3
note 1s "Not \"translated\" # yet"
ask 2s id q "现在？" "是"* "还 没" 1
because "还 没" "已经是了。"
on "是" at 3s kill 0
ask 4s "Again?" yes* no
"#;
        assert_eq!(localize_lesson(SCRIPT, "zh").expect("a valid script"), expected);
    }

    #[test]
    fn english_output_only_drops_translation_lines() {
        let english = localize_lesson(SCRIPT, "en").expect("a valid script");
        assert!(english.is_ascii() && english.contains("because \"not yet\" \"It is.\"\n"), "{english}");
    }

    #[test]
    fn a_misplaced_translation_is_an_error() {
        assert!(localize_lesson("monitors 3\nin zh \"三\"", "zh").is_err());
    }
}

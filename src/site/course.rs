//! Writes the course: one single-language `lesson.LANG.txt` for each multilingual `lesson.txt`.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;

use crate::Sources;
use crate::files::{copy_file, list_files};

pub(crate) fn write(sources: &Sources, site_dir: &Path) -> Result<()> {
    let catalogs = list_files(&sources.core.join("text/locales"))?;
    let languages: BTreeSet<&str> = catalogs.iter().filter_map(|(name, _)| Some(name.split_once('/')?.0)).collect();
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
                let previous_line = lines.last_mut().context("an `in` line has no text above it")?;
                let text_index = match previous_line[0] {
                    "title" => {
                        previous_line.truncate(2);
                        Some(1)
                    }
                    "because" => Some(2),
                    _ => previous_line.iter().position(|word| word.starts_with('"')),
                };
                *text_index
                    .and_then(|index| previous_line.get_mut(index))
                    .context("an `in` line has no text above it")? = text;
            }
            ["label", answer, "in", language, text] if language == lang_tag => {
                let ask_index =
                    lines.iter().rposition(|line| line[0] == "ask").context("a `label` line has no question")?;
                labels.push((ask_index, answer, text));
            }
            ["in" | "label", ..] => {}
            _ => lines.push(line),
        }
    }
    let mut output = String::new();
    let mut current_ask = None;
    for (index, line) in lines.iter().enumerate() {
        let answer_positions = match line[0] {
            "ask" => {
                current_ask = Some(index);
                line.iter()
                    .position(|word| word.starts_with('"'))
                    .map_or(0..0, |question_index| question_index + 1..line.len())
            }
            "because" | "on" => 1..2,
            _ => 0..0,
        };
        let translate_word = |(position, word): (usize, &&str)| {
            let name = word.trim_end_matches('*');
            let is_same_answer = |answer: &str| answer.trim_matches('"') == name.trim_matches('"');
            let label =
                labels.iter().find(|(ask_index, answer, _)| Some(*ask_index) == current_ask && is_same_answer(answer));
            match label.filter(|_| answer_positions.contains(&position)) {
                Some((.., label)) => [label, &word[name.len()..]].concat(),
                None => (*word).to_owned(),
            }
        };
        output += &line.iter().enumerate().map(translate_word).collect::<Vec<_>>().join(" ");
        output.push('\n');
    }
    Ok(output)
}

/// Splits a line at spaces outside quotes, and drops its comment.
fn split_words(line: &str) -> Vec<&str> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let is_separator = |c: char| {
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        c.is_whitespace() && !is_quoted
    };
    let is_comment = |word: &str| word.strip_prefix('#').is_some_and(|rest| !rest.starts_with(char::is_numeric));
    line.split(is_separator).filter(|word| !word.is_empty()).take_while(|word| !is_comment(word)).collect()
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

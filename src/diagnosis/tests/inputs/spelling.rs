//! Random scenarios in random accepted spellings must mean the same to every entry point.

use monscope_core::input::read;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::format::text::outline::{TokenRole, highlight_tokens};
use monscope_core::scenario::links::share_link::read_valid_lines;
use monscope_core::scenario::syntax::{DocError, Number, parse_time};
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::files::open_document;
use monscope_test_support::arbitrary::scenario;
use monscope_view::editor::Draft;
use monscope_view::figure::spec::FigureSpec;
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestRng};

struct Speller(TestRng);

impl Speller {
    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.0.next_u32() as usize % choices.len()].clone()
    }

    fn document(&mut self, text: &str) -> String {
        let line_end = self.pick(&["\n", "\r\n", "\r", " \n\n", " # it's a comment\n"]);
        text.lines().map(|line| self.pick(&["", "  ", "\t"]).to_owned() + &self.line(line, text) + line_end).collect()
    }

    fn line(&mut self, line: &str, document: &str) -> String {
        let tokens: Vec<_> = highlight_tokens(line).into_iter().map(|(range, role)| (&line[range], role)).collect();
        let keyword = tokens[0].0;
        let mut text = self.keyword(keyword) + self.pick(&[" ", ": ", "：", "\u{a0}", "\t "]);
        // Titles and answers are text, even without quotes.
        if ["title", "ask"].contains(&keyword) {
            return text + line[keyword.len()..].trim_start();
        }
        let has_compact_link = self.pick(&[true, false]) && line.matches('-').count() == 1 && !line.contains('"');
        for (index, (word, role)) in tokens.iter().enumerate().skip(1) {
            text += &match role {
                TokenRole::Keyword | TokenRole::Name => self.keyword(word),
                TokenRole::Text => self.quoted(word),
                TokenRole::Value if keyword != "monitors" && keyword != "mon" => self.value(word),
                _ => (*word).to_owned(),
            };
            text += match tokens.get(index + 1) {
                // With a period, the word would be the name of another monitor.
                None if document.contains(&format!("\"{word}.\"")) => "",
                None => self.pick(&["", ";", ".", "。"]),
                Some((next, _)) if has_compact_link && [*word, *next].contains(&"-") => "",
                Some((_, next_role)) if keyword == "monitors" || [*role, *next_role] == [TokenRole::Monitor; 2] => {
                    self.pick(&[" ", ",", ", ", "、", "，"])
                }
                Some(_) => self.pick(&[" ", "  ", "\u{3000}"]),
            };
        }
        text
    }

    fn keyword(&mut self, word: &str) -> String {
        let full_width = word.chars().filter_map(|c| char::from_u32(c as u32 + 0xfee0)).collect();
        let typographic = word.replace("->", "→").replace('-', "–");
        self.pick(&[
            word.to_owned(),
            word.to_uppercase(),
            word[..1].to_uppercase() + &word[1..],
            full_width,
            typographic,
        ])
    }

    fn quoted(&mut self, source: &str) -> String {
        let content = &source[1..source.len() - 1];
        if content != content.trim() || !content.chars().all(|c| c.is_alphanumeric() || " #<>".contains(c)) {
            return source.to_owned();
        }
        let (opening, closing) =
            self.pick(&[("\"", "\""), ("“", "”"), ("„", "“"), ("« ", " »"), ("‘", "’"), ("「", "」")]);
        [opening, content, closing].concat()
    }

    fn value(&mut self, word: &str) -> String {
        match word.split("..").map(parse_time).collect::<Option<Vec<_>>>() {
            Some(times) => {
                let times: Vec<String> = times.into_iter().map(|micros| self.time(micros)).collect();
                times.join(self.pick(&["..", "-", " – ", " .. "]))
            }
            None if word.starts_with("0.") => word.replace('.', self.pick(&[".", ","])),
            None => word.to_owned(),
        }
    }

    fn time(&mut self, micros: u64) -> String {
        let space = self.pick(&["", " "]);
        let (minutes, seconds) = (micros / 60_000_000, Number::millionths(micros % 60_000_000));
        let mut spellings = vec![
            format!("{micros}{space}µs"),
            format!("{}{space}MS", Number::thousandths(micros)),
            format!("{}{space}seconds", Number::millionths(micros)),
            format!("{},{:06}{space}秒", micros / 1_000_000, micros % 1_000_000),
            format!("{}h{space}{}m{space}{seconds}s", minutes / 60, minutes % 60),
        ];
        spellings.extend(micros.is_multiple_of(60).then(|| format!("{}{space}min", Number::millionths(micros / 60))));
        self.pick(&spellings)
    }
}

fn with_spelling(scenarios: impl Strategy<Value = Scenario>) -> impl Strategy<Value = (String, Scenario)> {
    let scenarios = scenarios.prop_filter("decoding a file replaces no-break spaces, even in notes", |scenario| {
        !scenario.to_text().contains('\u{a0}')
    });
    scenarios.prop_perturb(|scenario, rng| (Speller(rng).document(&scenario.to_text()), scenario)).no_shrink()
}

/// A figure has no questions or comparisons.
fn figure_scenario() -> impl Strategy<Value = Scenario> {
    scenario().prop_map(|scenario| Scenario { compare: Vec::new(), ..scenario.without_questions() })
}

fn read_figure(text: &str) -> Result<Scenario, DocError> {
    let attribute =
        |name: &str| [("from", "0s"), ("to", "1us")].iter().find(|pair| pair.0 == name).map(|pair| pair.1.to_owned());
    FigureSpec::parse(text, &attribute, &[]).map(|figure| figure.scenario)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: monscope_test_support::cases::scaled(256),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..Default::default()
    })]

    #[test]
    fn every_entry_point_reads_the_same_scenario((text, scenario) in with_spelling(scenario())) {
        let mut reader = Reader::default();
        reader.feed(text.as_bytes());
        let open = |text: &str| open_document(text.as_bytes()).ok().map(|document| document.scenario);
        let fenced = format!("```\n{}```\n", text.replace('\r', "\n"));
        for (entry_point, found) in [
            ("API and <mon-scope>", Some(read(&text)?)),
            ("CLI", open(&text)),
            ("message", open(&fenced)),
            ("opened file", reader.into_reading().cluster.ok().map(|document| document.scenario)),
            ("link", read_valid_lines(&text).0),
            ("editor", Draft::new(&text, &scenario).analysis().scenario.clone()),
        ] {
            let printed = found.as_ref().map(Scenario::to_text);
            prop_assert_eq!(printed, Some(scenario.to_text()), "{}:\n{}", entry_point, text);
            prop_assert_eq!(found.as_ref(), Some(&scenario), "{}", entry_point);
        }
    }

    #[test]
    fn a_figure_reads_the_same_scenario((text, scenario) in with_spelling(figure_scenario())) {
        prop_assert_eq!(read_figure(&text)?, read_figure(&scenario.to_json())?);
    }
}

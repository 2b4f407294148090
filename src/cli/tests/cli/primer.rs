//! Checks the claims and figures of `docs/primer.md`. `make figures` redraws the images.
//!
//! Each figure loads the scenario `docs/primer/NAME.txt`. `NAME.claims` holds further lines, with times in seconds:
//!
//! - `at` lines perform the actions that a reader triggers by clicking the section's `data-do` links.
//! - `expect` lines check the results that the text describes. The last one checks the final state.
//! - The `# Image:` line gives the time shown in the fallback image.

use std::path::Path;
use std::{fs, io};

use monscope_core::internal::Phases;
use monscope_core::mon::Time;
use monscope_core::player::{Met, Player};
use monscope_core::scenario;

use crate::figures::{DOCS_DIR, LANGUAGES, check_image, read_doc, run_in};

const EDITIONS: [&str; 3] = ["luminous", "modern", "modern\nmin_mon_release tentacle"];
/// Delays before the reader's first click. They span one lease renewal interval, including the moments when a lease or
/// its ack is in flight.
const CLICK_DELAYS_S: [f64; 8] = [0.0, 0.5, 1.0, 1.5, 2.0, 2.26, 2.3, 2.5];
/// Intervals between the reader's clicks, chosen so that clicks land in different phases of an election.
const CLICK_INTERVALS_S: [f64; 9] = [0.0, 0.06, 0.1, 0.14, 3.0, 7.0, 9.34, 11.0, 14.38];

/// A section of the primer, with the files of its figure.
struct Section {
    markdown: String,
    id: String,
    scenario: String,
    /// The contents of the `.claims` file: scenario lines that test what the section's text says.
    claims: String,
}

impl Section {
    fn new(text: &str) -> Self {
        let [id] = attribute_values(text, "id")[..] else { panic!("a section needs exactly one figure: {text}") };
        let [scenario, claims] = ["txt", "claims"].map(|extension| read_doc(&format!("primer/{id}.{extension}")));
        Self { markdown: text.to_owned(), id: id.to_owned(), scenario, claims }
    }

    fn start_s(&self) -> f64 {
        parse_seconds(attribute_values(&self.markdown, "from")[0]).expect("`from` is in seconds")
    }

    /// Returns the scenario with `lines` appended. Removes its own `expect` lines, which added actions could
    /// invalidate.
    fn scenario_with(&self, lines: &str) -> String {
        let base_lines = self.scenario.lines().filter(|line| !line.starts_with("expect "));
        base_lines.chain([lines]).collect::<Vec<_>>().join("\n")
    }
}

fn read_sections(lang_suffix: &str) -> Vec<Section> {
    read_doc(&format!("primer{lang_suffix}.md")).split("\n## ").skip(1).map(Section::new).collect()
}

/// Returns the values of all HTML attributes called `name`, in order.
fn attribute_values<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    text.split(&format!(" {name}=\"")).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

fn parse_seconds(word: &str) -> Option<f64> {
    word.strip_suffix('s')?.parse().ok()
}

fn to_time(seconds: f64) -> Time {
    Time((seconds * 1e6).round() as u64)
}

/// Adds `delay_s` to every time, such as `12s`, in the given scenario lines.
fn shift_times(lines: &str, delay_s: f64) -> String {
    let shift_if_time =
        |word: &str| parse_seconds(word).map_or_else(|| word.to_owned(), |time| format!("{:.3}s", time + delay_s));
    lines.split(' ').map(shift_if_time).collect::<Vec<_>>().join(" ")
}

fn load_player(text: &str) -> Player {
    Player::new(scenario::read(text).unwrap_or_else(|error| panic!("{error}\n{text}")))
}

fn check_expectations(text: &str) {
    let mut player = load_player(text);
    let last_deadline =
        player.scenario().expects.iter().map(|expect| expect.when.time()).max().expect("an expectation");
    player.advance_to(Time(last_deadline.0 + 1));
    for (expect, outcome) in player.score().rows() {
        assert_eq!(*outcome, Met::Yes, "{}\n\n{text}", player.scenario().expect_line(expect));
    }
}

#[test]
fn both_languages_have_the_same_figures_and_links() -> io::Result<()> {
    let [english, chinese] = LANGUAGES.map(|(_, lang_suffix)| read_sections(lang_suffix));
    assert_eq!(english.len(), chinese.len());
    for (english, chinese) in english.iter().zip(&chinese) {
        for name in ["id", "from", "to", "view", "actions", "href", "data-do", "data-play", "data-mon"] {
            assert_eq!(
                attribute_values(&english.markdown, name),
                attribute_values(&chinese.markdown, name),
                "{}: {name}",
                english.id
            );
        }
    }
    // Count the files to detect unused ones: each figure has a `.txt`, a `.claims` and one image per language.
    assert_eq!(fs::read_dir(Path::new(DOCS_DIR).join("primer"))?.count(), english.len() * (2 + LANGUAGES.len()));
    Ok(())
}

#[test]
fn the_links_and_buttons_fit_the_figure_of_their_section() {
    for section in read_sections("") {
        let Section { markdown, id, claims, .. } = &section;
        assert!(
            attribute_values(markdown, "href").iter().all(|href| *href == format!("#{id}")),
            "{id}: links elsewhere"
        );
        let actions = claims.lines().filter_map(|line| Some(line.strip_prefix("at ")?.split_once(' ')?.1));
        assert_eq!(
            actions.collect::<Vec<_>>(),
            attribute_values(markdown, "data-do"),
            "{id}: the claims test other actions"
        );
        for action in attribute_values(markdown, "actions").iter().flat_map(|actions| actions.split(';')) {
            load_player(&section.scenario_with(&format!("at 60s {action}")));
        }
        let phases = Phases::new(&load_player(&section.scenario_with(claims)));
        let visible_phases = phases.all().iter().filter(|phase| phase.start >= to_time(section.start_s()));
        let phase_names: Vec<_> = visible_phases.map(|phase| format!("{:?}", phase.kind).to_lowercase()).collect();
        for target in attribute_values(markdown, "data-play") {
            let has_expectation = section.scenario.contains(&format!("expect at {target} "));
            assert!(
                has_expectation || phase_names.iter().any(|name| name == target),
                "{id}: no phase or claim at {target}"
            );
        }
    }
}

#[test]
fn expectations_hold_without_any_clicks() {
    for section in read_sections("") {
        check_expectations(&section.scenario);
    }
}

#[test]
fn expectations_hold_in_both_editions_for_every_click_delay() {
    for section in read_sections("") {
        for edition in EDITIONS {
            for delay_s in CLICK_DELAYS_S {
                let claims = shift_times(&section.claims, delay_s);
                check_expectations(&section.scenario_with(&format!("edition {edition}\n{claims}")));
            }
        }
    }
}

#[test]
fn the_final_state_does_not_depend_on_the_click_interval() {
    for section in read_sections("") {
        let final_expectation = section.claims.lines().last().expect("a claim");
        for interval_s in CLICK_INTERVALS_S {
            let click_times_s = (1..).map(|click_number: u32| section.start_s() + f64::from(click_number) * interval_s);
            let clicks = click_times_s.zip(attribute_values(&section.markdown, "data-do"));
            let lines: Vec<_> = clicks.map(|(time, action)| format!("at {time:.3}s {action}")).collect();
            check_expectations(&section.scenario_with(&format!("{}\n{final_expectation}", lines.join("\n"))));
        }
    }
}

#[test]
fn the_figures_are_up_to_date() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    for (lang, lang_suffix) in LANGUAGES {
        for section in read_sections(lang_suffix) {
            let Section { markdown, id, claims, .. } = &section;
            let view_args = if attribute_values(markdown, "view") == ["sequence"] {
                "--sequence".to_owned()
            } else {
                let time = claims.lines().find_map(|line| line.strip_prefix("# Image: ")).expect("an image time");
                format!("--at {time} --size 700x420")
            };
            fs::write(folder.path().join(format!("{id}.txt")), section.scenario_with(claims))?;
            let svg = run_in(folder.path(), &format!("picture {id}.txt {view_args} --lang {lang}"));
            let image_path = format!("primer/{id}{lang_suffix}.svg");
            check_image(&image_path, &svg)?;
            assert_eq!(attribute_values(markdown, "src"), [format!("primer/{id}.txt"), image_path]);
        }
    }
    Ok(())
}

//! Checks the scenarios and figures of `docs/election.md`. `make figures` redraws the figures.

use std::path::Path;
use std::{fs, io};

use monscope_core::mon::Edition;
use monscope_core::mon::branches::Branch;
use monscope_core::text::Lang;
use monscope_view::figure::spec::FigureSpec;
use monscope_view::learn::manual::Topic;
use monscope_view::panels::code::{DecisionCode, Listings};

use crate::figures::{DOCS_DIR, LANGUAGES, check_image, read_doc, run_in};
use crate::run_with_stdin;

const IMAGE_SIZE: &str = "600x400";

/// Returns the text of each section of `docs/election.md`, and the path of its scenario without `.txt`.
fn read_sections(lang_suffix: &str) -> Vec<(String, String)> {
    let page = read_doc(&format!("election{lang_suffix}.md"));
    let parse_section = |text: &str| {
        let (_, link) = text.split_once(".svg)](").expect("each section has a figure");
        let name = link.trim_end().strip_suffix(".txt)").expect("the figure ends the section");
        assert!(text.contains(&format!("]({name}{lang_suffix}.svg)")), "{name}: the image is of another scenario");
        (text.to_owned(), name.to_owned())
    };
    page.split("\n## ").skip(1).map(without_subsections).map(parse_section).collect()
}

/// A subsection has its figure and its links inline.
fn without_subsections(section: &str) -> &str {
    section.split_once("\n### ").map_or(section, |(text, _)| text)
}

#[test]
fn both_languages_have_the_same_inline_figures_and_their_claims_hold() {
    let [english, chinese] = LANGUAGES.map(|(lang, lang_suffix)| {
        let page = read_doc(&format!("election{lang_suffix}.md")).replace(&format!(" lang=\"{lang}\""), "");
        let links = page.split("<a ").skip(1).filter_map(|rest| rest.split_once("\">"));
        let figures = page.split("<mon-figure ").skip(1).filter_map(|rest| rest.split_once("</mon-figure>"));
        let links = links.map(|(attributes, _)| format!("<a {attributes}\">link</a>\n"));
        links.chain(figures.map(|(figure, _)| format!("<mon-figure {figure}</mon-figure>\n"))).collect::<String>()
    });
    assert_eq!(english, chinese);

    let output = run_with_stdin("check -", &english);
    assert!(output.status == 0 && output.stdout.contains("Found 5 figures"), "{}{}", output.stdout, output.stderr);
}

/// Returns the time of a scenario's only note, and the id of the branch that the scenario expects by then.
fn parse_note(scenario: &str) -> (&str, &str) {
    let notes: Vec<_> = scenario.lines().filter_map(|line| line.strip_prefix("note ")).collect();
    assert_eq!(notes.len(), 1, "{scenario}");
    let (time, _) = notes[0].split_once(' ').expect("a time and a text");
    let (_, rest) = scenario.split_once(&format!("\nexpect by {time} branch ")).expect("an expected branch");
    (time, rest.split_once(' ').expect("a branch and a monitor").0)
}

/// Returns an attribute from the scenario's `# figure:` comment.
fn figure_attribute(scenario: &str, name: &str) -> Option<String> {
    let comment = scenario.lines().find(|line| line.starts_with("# figure:"))?;
    Some(comment.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0.into())
}

#[test]
fn both_languages_show_every_scenario_in_the_same_order() -> io::Result<()> {
    let [english, chinese] = LANGUAGES
        .map(|(_, lang_suffix)| read_sections(lang_suffix).into_iter().map(|(_, name)| name).collect::<Vec<_>>());
    assert_eq!(english, chinese);
    // Count the files to detect unused ones: a scenario per section, plus an image per language for each section and
    // for the overview.
    let expected_file_count = english.len() * (1 + LANGUAGES.len()) + LANGUAGES.len();
    assert_eq!(fs::read_dir(Path::new(DOCS_DIR).join("election"))?.count(), expected_file_count);
    Ok(())
}

#[test]
fn each_figure_starts_before_its_branch_and_stops_after_it() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    for (_, name) in read_sections("") {
        let scenario = read_doc(&format!("{name}.txt"));
        let (_, id) = parse_note(&scenario);
        assert!(scenario.contains(&format!(" never branch {id} ")), "{name}: the note may be long after {id}");
        let [from, mon] = ["from", "mon"].map(|name| figure_attribute(&scenario, name).expect(name));
        let file = format!("{}.txt", name.replace('/', "-"));
        fs::write(folder.path().join(&file), format!("{scenario}expect by {from} never branch {id} mon {mon}"))?;
        run_in(folder.path(), &format!("run {file} --format text"));
    }
    Ok(())
}

/// The ids are not Ceph's, so they mean nothing to a reader of its source.
#[test]
fn the_prose_and_the_captions_have_no_branch_ids() {
    let pages = LANGUAGES.map(|(_, lang_suffix)| format!("election{lang_suffix}.md"));
    for path in read_sections("").into_iter().map(|(_, name)| name + ".txt").chain(pages) {
        for line in read_doc(&path).lines().filter(|line| !line.starts_with("expect ")) {
            let mut words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
            assert_eq!(words.find_map(Branch::from_id), None, "{path}: {line}");
        }
    }
}

#[test]
fn each_figure_stops_on_a_function_that_takes_its_branch_and_that_its_section_names() {
    let listings = Listings::embedded();
    for (section_text, name) in LANGUAGES.into_iter().flat_map(|(_, lang_suffix)| read_sections(lang_suffix)) {
        let scenario = read_doc(&format!("{name}.txt"));
        let (time, id) = parse_note(&scenario);
        // A step stops on the same code as a figure that opens at that time.
        let get_attribute =
            |name: &str| if name == "from" { Some(time.into()) } else { figure_attribute(&scenario, name) };
        let spec = FigureSpec::parse(&scenario, &get_attribute, &[]).expect("a valid figure");
        let (code, player) = (spec.code().expect("a code figure"), spec.new_player());
        let call = code.target().and_then(|target| target.find_latest(&player, 0));
        let event = call.map(|call| call.decision.id).or(player.latest_decision(code.mon)).expect("a decision");
        let functions = DecisionCode::new(listings, &player, event, Lang::En).expect("its code").functions;
        let shown = functions
            .iter()
            .map(|root| root.call_stack(code.function).and_then(|mut it| it.pop()).unwrap_or(root))
            .find(|it| it.lines.iter().any(|line| line.is_taken && line.branches.iter().any(|it| it.id() == id)))
            .unwrap_or_else(|| panic!("{name}: the code does not show {id}"));
        assert!(section_text.contains(&format!("{}`", shown.name())), "{name}: no mention of {}", shown.name());
    }
}

#[test]
fn both_languages_link_to_every_listing() {
    for (lang, lang_suffix) in LANGUAGES {
        let page = read_doc(&format!("election{lang_suffix}.md"));
        let links: String = page.lines().filter(|line| line.ends_with("/listings.txt)")).collect();
        for function in
            [Edition::Luminous, Edition::Modern].into_iter().flat_map(|it| Listings::embedded().functions(it))
        {
            assert!(links.contains(&format!("`{}`", function.name())), "{lang}: {}", function.signature);
        }
    }
}

/// The web UI finds a topic's section by index, so sections must follow the order of `Topic`.
#[test]
fn the_sections_are_in_the_order_of_their_topics() {
    for (lang, lang_suffix) in LANGUAGES {
        let sections = read_sections(lang_suffix);
        assert_eq!(sections.len(), Topic::Strategies as usize + 1, "{lang}: one section for each topic");
        for (section_index, (_, name)) in sections.iter().enumerate() {
            let scenario = read_doc(&format!("{name}.txt"));
            let (_, id) = parse_note(&scenario);
            let topic = Topic::of(Branch::from_id(id).expect("a branch id").procedure());
            assert_eq!(topic as usize, section_index, "{lang}: {name} shows {id}, which links to {topic:?}");
        }
    }
}

#[test]
fn the_figures_are_up_to_date() -> io::Result<()> {
    for (lang, lang_suffix) in LANGUAGES {
        for (_, name) in read_sections(lang_suffix) {
            let scenario = read_doc(&format!("{name}.txt"));
            let (time, _) = parse_note(&scenario);
            let svg =
                run_in(DOCS_DIR, &format!("picture {name}.txt --at {time} --size {IMAGE_SIZE} --notes --lang {lang}"));
            let image_path = format!("{name}{lang_suffix}.svg");
            check_image(&image_path, &svg)?;
        }
    }
    Ok(())
}

#[test]
fn the_figures_of_the_overview_are_up_to_date() -> io::Result<()> {
    for (lang, lang_suffix) in LANGUAGES {
        let svg = run_in(DOCS_DIR, &format!("picture leader-dies --sequence --lang {lang}"));
        let image_path = format!("election/sequence{lang_suffix}.svg");
        assert!(
            read_doc(&format!("election{lang_suffix}.md")).contains(&format!("]({image_path})")),
            "{image_path} is not used"
        );
        check_image(&image_path, &svg)?;
    }
    Ok(())
}

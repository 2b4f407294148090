//! Checks the claims and figures of `docs/primer.md`. `make figures` redraws the images.
//!
//! Each figure loads the scenario `docs/primer/NAME.txt`, and its links state their outcomes in `data-expect`.
//! `NAME.claims` holds further lines, for what the text says about timing and about the branches taken:
//!
//! - `at` lines perform the section's first `data-do` actions, and `expect` lines check what follows.
//! - The `# Image:` line gives the time shown in the fallback image.

use std::path::Path;
use std::rc::Rc;
use std::{fs, io};

use monscope_core::text::Lang;
use monscope_view::figure::check::check_figure;
use monscope_view::figure::cue::Cue;
use monscope_view::figure::links::LinkAttributes;
use monscope_view::figure::planner::Planner;
use monscope_view::figure::variants::Variants;

use crate::figures::{DOCS_DIR, LANGUAGES, check_image, read_doc, run_in};

const EDITIONS: [&str; 3] = ["luminous", "modern", "modern\nmin_mon_release tentacle"];

/// A section or subsection of the primer, with the files of its figure.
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
        Self { markdown: text.replace('\n', " "), id: id.to_owned(), scenario, claims }
    }

    /// Returns the `edition` lines under which the section must be true.
    fn editions(&self) -> Vec<String> {
        // Only Luminous can turn a rule off.
        if self.scenario.contains("\nedition ") || self.scenario.contains("\nrule ") {
            return vec![String::new()];
        }
        EDITIONS.iter().map(|edition| format!("edition {edition}\n")).collect()
    }

    /// Returns the scenario with `lines` appended. Removes its own `expect` lines, which added actions could
    /// invalidate.
    fn scenario_with(&self, lines: &str) -> String {
        let base_lines = self.scenario.lines().filter(|line| !line.starts_with("expect "));
        base_lines.chain([lines]).collect::<Vec<_>>().join("\n")
    }
}

fn read_sections(lang_suffix: &str) -> Vec<Section> {
    read_doc(&format!("primer{lang_suffix}.md"))
        .split("\n##")
        .filter(|text| text.contains("<mon-figure"))
        .map(Section::new)
        .collect()
}

/// Returns the values of all HTML attributes called `name`, in order.
fn attribute_values<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    text.split(&format!(" {name}=\"")).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// Returns an attribute lookup for each start tag with this name.
fn find_tags<'a>(text: &'a str, tag_name: &str) -> Vec<impl Fn(&str) -> Option<String> + use<'a>> {
    let to_lookup = |rest: &'a str| {
        let tag = &rest[..=rest.find("\">").expect("the end of the tag")];
        move |name: &str| {
            let flag = tag.contains(&format!(" {name} ")).then_some("");
            attribute_values(tag, name).pop().or(flag).map(str::to_owned)
        }
    };
    text.split(&format!("<{tag_name}")).skip(1).map(to_lookup).collect()
}

fn read_links(section: &Section) -> Vec<LinkAttributes> {
    find_tags(&section.markdown, "a").iter().map(|link| LinkAttributes::read(link)).collect()
}

#[test]
fn both_languages_have_the_same_figures_and_links() -> io::Result<()> {
    let [english, chinese] = LANGUAGES.map(|(_, lang_suffix)| read_sections(lang_suffix));
    assert_eq!(english.len(), chinese.len());
    for (english, chinese) in english.iter().zip(&chinese) {
        assert_eq!(read_links(english), read_links(chinese));
        for name in ["id", "steps src", "from", "to", "view", "actions", "vary", "href"] {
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
fn every_step_has_a_claim_that_holds_in_every_edition() {
    for section in read_sections("") {
        let Section { markdown, id, scenario, .. } = &section;
        for link in find_tags(markdown, "a") {
            assert_eq!(link("href"), Some(format!("#{id}")));
            assert_eq!(link("data-expect").is_some(), LinkAttributes::read(&link).is_step(), "{id}");
        }
        let figure = find_tags(markdown, "mon-figure").remove(0);
        let variants = section.editions().into_iter().map(|edition| section.scenario_with(&edition));
        for text in variants.chain([scenario.clone()]) {
            assert_no_findings(&text, &figure, &read_links(&section));
        }
    }
}

#[test]
fn the_timing_and_the_branches_are_as_described_in_every_edition() {
    for section in read_sections("") {
        let Section { markdown, id, claims, .. } = &section;
        let actions: Vec<_> =
            claims.lines().filter_map(|line| Some(line.strip_prefix("at ")?.split_once(' ')?.1)).collect();
        let linked: Vec<_> = attribute_values(markdown, "data-do").into_iter().flat_map(|it| it.split("; ")).collect();
        assert!(linked.starts_with(&actions), "{id}: the claims test other actions");
        for edition in section.editions() {
            assert_no_findings(&section.scenario_with(&format!("{edition}{claims}")), &|_| None, &[]);
        }
    }
}

#[test]
fn no_step_rewinds_unless_it_resets_the_figure() {
    for Section { markdown, scenario, .. } in read_sections("") {
        assert_no_rewind(&markdown, &scenario);
    }
}

#[test]
fn the_example_in_the_readme_never_rewinds_and_ends_on_a_settled_cluster() {
    for (_, lang_suffix) in LANGUAGES {
        let readme = read_doc(&format!("../README{lang_suffix}.md"));
        let between = |start: &str, end: &str| Some(readme.split_once(start)?.1.split_once(end)?.0);
        let (html, scenario) = between("```html", "```").zip(between("<pre>", "</pre>")).expect("an example");
        let last_step = assert_no_rewind(html, scenario);
        assert_eq!(last_step.stop, last_step.clip.end(), "an appended action would start in mid-election");
    }
}

/// Asserts that each step's claims hold, and that it starts no earlier than the previous one stops. Returns the last.
fn assert_no_rewind(html: &str, scenario: &str) -> Rc<Cue> {
    let tags: Vec<_> = find_tags(html, "a").into_iter().filter(|tag| LinkAttributes::read(tag).is_step()).collect();
    let links: Vec<_> = tags.iter().map(|tag| LinkAttributes::read(tag)).collect();
    let variants = Variants::parse(scenario, &find_tags(html, "mon-figure")[0], &links).expect("a valid figure");
    let mut previous: Option<Rc<Cue>> = None;
    for (index, (tag, value)) in tags.iter().zip(variants.written_values(&links)).enumerate() {
        let spec = &variants.specs()[value];
        let mut planner = Planner::new(spec, &variants.links_under(value, &links));
        let opening = planner.opening(spec);
        let cue = planner.plan(spec, index, &|| opening.clone()).expect("a valid step").cue;
        let starts_over = tag("data-reset").is_some() || tag("data-set").is_some();
        let earliest = previous.filter(|_| !starts_over).map_or(spec.from, |step| step.stop);
        assert!(cue.start >= earliest, "{:?} rewinds from {earliest:?} to {:?}", links[index], cue.start);
        assert_eq!(cue.false_claims, []);
        previous = Some(cue);
    }
    previous.expect("a step")
}

fn assert_no_findings(text: &str, figure: &dyn Fn(&str) -> Option<String>, links: &[LinkAttributes]) {
    let findings = check_figure(text, figure, links, Lang::En).findings;
    let messages: Vec<_> = findings.iter().map(|finding| finding.error.to_string()).collect();
    assert!(messages.is_empty(), "{messages:#?}\n{text}");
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

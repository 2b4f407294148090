//! A claim that is false, misspelled or never tested makes `check` and `run` fail.

use std::{fs, io};

use crate::check::{FIGURE, Project};
use crate::{capture, monscope, parse_json_lines, run_with_stdin};

const FALSE_SCENARIO: &str = "monitors 3\nexpect at 9s leader c";
/// Reaches the limit on messages in flight at 70 s.
const STORM: &str = "monitors 31\nlatency 3600s";

fn page_with_link(attributes: &str) -> String {
    format!("{FIGURE}<a href=#f {attributes}>Go</a>")
}

#[test]
fn a_misspelled_claim_is_an_error() {
    let project = Project::new();
    let names = "data-expct data-expcet data-expected data-except data_expect date-expct data-expect-leader x-expect \
                 expect expct expected data-exp data-assert data-claim";
    for name in names.split(' ') {
        for control in ["data-do='kill a'", ""] {
            project.write_page(page_with_link(&format!("{control} {name}='leader b'")));
            project.check("site", 2, &[&format!("`{name}` has no effect; did you mean `data-expect`?"), ": 1 error."]);
        }
    }
}

#[test]
fn an_attribute_of_another_script_is_no_claim() {
    let project = Project::new();
    project.write_page(page_with_link("data-do='kill a' data-expected-duration=5"));
    project.check("site", 0, &[]);
}

#[test]
fn a_claim_that_is_never_tested_is_an_error() {
    let block = |class: &str| format!("<pre><code class='language-{class}'>{FALSE_SCENARIO}</code></pre>");
    let claim = "data-expect='leader b'";
    let project = Project::new();
    project.write("site/three.txt", "monitors 3");
    for (html, message) in [
        (page_with_link(&format!("data-mon=a {claim}")), "the link has no `data-do`"),
        (page_with_link(&format!("data-do='kill a' {claim} data-expect='leader c'")), "an attribute is repeated"),
        (page_with_link(&format!("data-do='kill a' data-paly=11s {claim}")), "did you mean `data-play`?"),
        (format!("<a href=#f {claim}>Go</a>"), "this is not a figure link"),
        (format!("<mon-scope {claim}>monitors 3</mon-scope>"), "this is not a figure link"),
        ("<mon-figure expect='leader c'>monitors 3</mon-figure>".into(), "put the claim in an `expect` line"),
        (block("monscope,expect=serving").replace("leader c", "leader a"), "put the claim in an `expect` line"),
        ("<mon-scope scr=../three.txt></mon-scope>".into(), "did you mean `src`?"),
        (format!("<mon-figur>{FALSE_SCENARIO}</mon-figur>"), "did you mean `mon-figure`?"),
        (format!("<monscope>{FALSE_SCENARIO}</monscope>"), "did you mean `mon-scope`?"),
        (format!("<div class=language-monfigure>{}</div>", block("monfigure")), "did you mean `mon-figure`?"),
        (block("mon-scope"), "did you mean `monscope`?"),
        ("<mon-figure src=../three.txt>expect at 9s leader c</mon-figure>".into(), "text in the element is ignored"),
        (format!("<p><mon-scope><pre>{FALSE_SCENARIO}</pre></mon-scope></p>"), "wrap the element in a <div>"),
        ("<mon-figure>monitors 3 # three expect at 9s leader c</mon-figure>".into(), "several statements"),
        (format!("<mon-scope>{STORM}\nexpect at 900s leader none</mon-scope>"), "stops at a limit"),
        (
            format!("<mon-figure id=f steps from=0s>{STORM}</mon-figure><a href=#f data-play=900s {claim}>Go</a>"),
            "stops at a limit",
        ),
        (
            format!(
                "<mon-figure id=f from=10s actions='kill a'>monitors 3</mon-figure><a href=#f data-play=vote {claim}>"
            ),
            "has no Vote phase",
        ),
    ] {
        project.write_page(&html).check("site", 2, &[message, ": 1 error"]);
    }
}

#[test]
fn markup_that_only_resembles_a_claim_passes() {
    let project = Project::new();
    for html in [
        format!("<pre><code class=language-text>{FALSE_SCENARIO}</code></pre>"),
        "<mon-figures>A component of the site</mon-figures><p>We expect at least three monitors.".into(),
        "<input data-expect=number>".into(),
    ] {
        project.write_page(&html).check("site", 0, &["0 figures"]);
    }
}

#[test]
fn a_false_claim_in_an_exported_page_fails_a_figure_that_loads_it() {
    let scenario = FALSE_SCENARIO.replace(' ', "%20").replace('\n', "%0A");
    let export = format!("<html>\n<script id=\"monscope-content\" data-version=\"1\">{scenario}</script>");
    let project = Project::new();
    project.write("site/guide/lesson.html", export).write_page("<mon-scope src=lesson.html></mon-scope>");
    project.check("site/guide/index.html", 1, &["1 false claim"]);
}

#[test]
fn a_folder_without_pages_is_an_error() {
    let project = Project::new();
    project.write("docs/index.md", "# Title").write_page(FIGURE);
    project.check("docs", 2, &["`docs` has no HTML pages", "build the site first"]);
    project.check("site docs --format json", 2, &["`docs` has no HTML pages"]);
}

#[test]
fn sources_with_figures_are_an_error_until_they_are_built() {
    for (name, source) in [
        ("a.md", "```mon-figure\nmonitors 3\n```"),
        ("a.mdx", "  ~~~monscope,autoplay\n  monitors 3\n  ~~~"),
        ("a.md", "```{mon-figure} leader-dies\n```"),
        ("a.md", "<div><mon-figure>monitors 3</mon-figure></div>"),
        ("a.rst", ".. monscope:: leader-dies"),
    ] {
        let project = Project::new();
        project.write("site/theme/main.html", "<p>").write("site/README.md", "Build monscope's `<mon-figure>` pages.");
        project.write(&format!("site/node_modules/monscope/{name}"), source).check("site", 0, &["no figures found"]);
        project.write(&format!("site/{name}"), source);
        project.check("site", 2, &[&format!("site/{name}: this source file has a figure"), "build the site first"]);
        project.write_page(FIGURE).check("site", 0, &["no problems"]);
    }
    assert_eq!(run_with_stdin("check -", &format!("```mon-figure\n{FALSE_SCENARIO}\n```")).status, 2);
}

#[test]
fn expectations_are_checked_after_the_pipe_has_closed() -> io::Result<()> {
    let file = tempfile::NamedTempFile::new()?;
    for (lines, options, status) in [
        ("expect at 900s leader c", "", 1),
        ("expect at 900s leader b", "", 0),
        ("expect at 0s leader c\nexpect at 900s leader b", "", 1),
        ("expect at 900s leader c", " --until 900s", 1),
        ("expect at 900s leader c", " --until 800s", 0),
    ] {
        fs::write(&file, format!("monitors 3\nat 10s kill a\n{lines}"))?;
        for format in ["json", "text"] {
            let (_, writer) = io::pipe()?;
            let output = capture(monscope(&format!("run --format {format}{options}")).arg(file.path()).stdout(writer));
            assert_eq!(output.status, status, "{lines}{options}, {format}: {}", output.stderr);
            assert_eq!(output.stderr.contains("expectation failed"), status == 1, "{}", output.stderr);
        }
    }
    Ok(())
}

#[test]
fn a_run_that_a_limit_stops_fails_without_an_expectation() {
    let json = run_with_stdin("run - --until 100s", STORM);
    assert!(json.status == 1 && json.stderr.starts_with("error: the simulation stopped at 70 s"), "{}", json.stderr);
    let last_line = json.stdout.lines().last().expect("a line");
    assert_eq!(parse_json_lines(last_line)[0]["limit_reached"], "messages_in_flight");

    let before_the_limit = run_with_stdin("run - --until 1s", STORM);
    assert!(before_the_limit.status == 0 && !before_the_limit.stdout.contains("limit_reached"));

    assert_eq!(run_with_stdin("run - --until 100s --format text", STORM).status, 1);
}

#[test]
fn run_gives_the_verdict_on_a_hand_in_with_its_reason() {
    let hand_in = "monitors 3\nengine 1\nat 0s boot\nat 9s kill a\nexpect at 40s leader b\n";
    let solved = run_with_stdin("run - --format text", hand_in);
    assert!(solved.stdout.contains("Goal met. The attempt reached the goal `leader b` at 40 s."), "{}", solved.stdout);

    let comment = "# Not solved: this task does not allow the “Kill” action.";
    let rejected = format!("{comment}\n{hand_in}expect at 40s never victories >= 0\n");
    let verdict = "Goal not met. The attempt used the “Kill” action, which the task does not allow.";
    let text = run_with_stdin("run - --format text", &rejected);
    assert!(text.status == 1 && text.stdout.contains(verdict), "{}", text.stdout);
    let json = run_with_stdin("run -", &rejected);
    assert!(json.status == 1 && json.stderr.contains(verdict), "{}", json.stderr);
}

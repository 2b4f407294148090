//! Checks the manual's code blocks, inline code and links. Blocks are discovered automatically, and a kind of block
//! that has no test is an error.

use std::fs;
use std::path::Path;

use monscope_core::input::read;
use monscope_core::mon::release::options::{OPTIONS, Unit};
use monscope_core::mon::{Options, Span, Time};
use monscope_core::player::{Breakpoint, ExpectationStatus, Player};
use monscope_core::scenario::{gallery, read_conditions};
use monscope_core::text::{Lang, parse_catalog};
use monscope_view::page_url::AddressBar;

const GRAMMAR_PATH: &str = "docs/scenarios.md";

/// The kinds of block that need a browser, Sphinx or rustdoc, and the files that test them.
const TESTED_ELSEWHERE: &[(&str, &str)] = &[
    ("html", "tests/e2e/manual.test.mjs"),
    ("js", "tests/e2e/manual.test.mjs"),
    ("json", "tests/e2e/manual.test.mjs"),
    ("yaml", "tests/e2e/manual.test.mjs"),
    ("handlebars", "tests/e2e/manual.test.mjs"),
    ("rust", "src/page/lib.rs"),
    ("python", "tests/sphinx/test_extension.py"),
];

/// A source file of the manual.
struct Page {
    path: String,
    text: String,
}

/// A code block or directive.
struct Block {
    location: String,
    kind: String,
    text: String,
}

fn read_file(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn exists(path: &str) -> bool {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path).exists()
}

fn pages() -> Vec<Page> {
    let guides = ["CHANGELOG.md", "CONTRIBUTING.md"];
    let readmes = ["README.md", "README.zh.md", "src/app/README.md", "www/README.md", "www/sphinx/README.md"];
    let mut paths: Vec<String> = guides.into_iter().chain(readmes).map(str::to_owned).collect();
    collect_pages("docs", &mut paths);
    collect_pages("examples/embed", &mut paths);
    let page = |path: String| Page { text: read_file(&path), path };
    paths.into_iter().map(page).collect()
}

fn collect_pages(folder: &str, paths: &mut Vec<String>) {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder));
    for entry in entries.expect("a folder of the repository") {
        let name = entry.expect("a directory entry").file_name();
        let path = format!("{folder}/{}", name.to_string_lossy());
        if Path::new(env!("CARGO_MANIFEST_DIR")).join(&path).is_dir() {
            if name != "node_modules" {
                collect_pages(&path, paths);
            }
        } else if path.ends_with(".md") || path.ends_with(".rst") {
            paths.push(path);
        }
    }
}

/// The fenced blocks of Markdown, and the directives of reStructuredText.
fn blocks(page: &Page) -> Vec<Block> {
    if page.path.ends_with(".rst") {
        return directives(&page.path, &page.text);
    }
    let mut blocks: Vec<Block> = Vec::new();
    let mut is_inside = false;
    for (index, line) in page.text.lines().enumerate() {
        match (line.strip_prefix("```"), is_inside) {
            (Some(kind), false) => blocks.push(Block {
                location: format!("{}:{}", page.path, index + 1),
                kind: kind.to_owned(),
                text: String::new(),
            }),
            (None, true) => blocks.iter_mut().last().expect("an open code block").text.extend([line, "\n"]),
            (None, false) => continue,
            (Some(_), true) => {}
        }
        is_inside ^= line.starts_with("```");
    }
    blocks
}

/// Returns the scenario, or the name of the built-in scenario, of each figure directive.
fn directives(location: &str, text: &str) -> Vec<Block> {
    let mut found = Vec::new();
    let lines: Vec<&str> = text.lines().collect();
    let indent = |line: &str| line.len() - line.trim_start().len();
    for (index, line) in lines.iter().enumerate() {
        let argument = |directive| line.trim_start().strip_prefix(directive);
        let Some(name) = argument(".. monscope::").or_else(|| argument(".. mon-figure::")) else {
            continue;
        };
        let nested = lines[index + 1..].iter().take_while(|nested| nested.is_empty() || indent(nested) > indent(line));
        let body = nested.skip_while(|nested| nested.trim_start().starts_with(':'));
        let body: Vec<&str> = body.map(|nested| nested.trim_start()).collect();
        let (kind, text) = match name.trim() {
            "" => ("monscope", body.join("\n")),
            name => ("built-in", name.to_owned()),
        };
        found.push(Block {
            location: format!("{location}, directive in line {}", index + 1),
            kind: kind.to_owned(),
            text,
        });
    }
    found
}

fn check_block(block: &Block) {
    let Block { location, kind, text } = block;
    let kind = kind.split(',').next().unwrap_or_default();
    match kind {
        "text" if text.starts_with("src/") => check_directory_listing(location, text),
        "text" if text.contains("└─ monscope-") => check_crate_diagram(location, text),
        "text" | "monscope" => check_scenario(location, text),
        "mon-figure" => {
            check_scenario(
                location,
                &text.split_inclusive('\n').skip_while(|line| line.starts_with(':')).collect::<String>(),
            );
        }
        "ini" => assert!(parse_catalog(text).all(|entry| entry.is_ok()), "{location}: not a catalog"),
        "built-in" => assert!(gallery::find(text).is_some(), "{location}: {text}"),
        "rst" => {
            let inside = directives(location, text);
            assert!(!inside.is_empty(), "{location}: no directive");
            inside.iter().for_each(check_block);
        }
        // `tests/e2e/scores.test.mjs` runs this loop on real files.
        "sh" if text.starts_with("for file in hand-ins/") => {}
        "sh" => text.lines().for_each(|line| check_command(location, line)),
        _ => {
            let other = TESTED_ELSEWHERE.iter().find(|(other, _)| *other == kind);
            let (_, test) = other.unwrap_or_else(|| panic!("{location}: no test covers `{kind}` blocks"));
            assert!(exists(test), "{location}: {test} does not exist");
        }
    }
}

/// Checks that the scenario has no warnings and meets its expectations.
fn check_scenario(location: &str, text: &str) {
    let scenario = read(text).unwrap_or_else(|error| panic!("{location}: {error}"));
    let remarks = scenario.remarks();
    let remarks: Vec<String> = remarks.iter().map(|remark| remark.text(Lang::En)).collect();
    assert_eq!(remarks, [""; 0], "{location}");
    let action_times = scenario.timeline().into_iter().map(|entry| entry.at);
    let expect_times = scenario.expects.iter().map(|expect| expect.when.time());
    let last = action_times.chain(expect_times).max().unwrap_or(Time::ZERO);
    let mut player = Player::new(scenario);
    player.advance_to(last + Span::from_secs(30));
    for (expect, met) in player.expectations().rows() {
        let line = player.scenario().expect_line(expect);
        assert_eq!(*met, ExpectationStatus::Passed, "{location}: {line}");
    }
}

/// Checks that each path in a directory listing exists. Indented entries are relative to the last unindented one.
fn check_directory_listing(location: &str, text: &str) {
    let mut parent = String::new();
    for line in text.lines() {
        let name = line.split_whitespace().next().unwrap_or_default();
        let path = if line.starts_with(' ') {
            format!("{parent}{name}")
        } else {
            name.clone_into(&mut parent);
            name.to_owned()
        };
        assert!(exists(&path), "{location}: {path}");
    }
}

/// Checks that the targets and flags of a shell command exist, without running it.
fn check_command(location: &str, line: &str) {
    let line = line.split(" #").next().unwrap_or_default();
    let line = line.split(" > ").next().unwrap_or_default().trim();
    if let Some((first, next)) = line.split_once(" | ") {
        check_command(location, first);
        return check_command(location, next);
    }
    let words: Vec<&str> = line.split_whitespace().collect();
    match words[..] {
        [] => {}
        ["make", target] => {
            let rule = format!("\n{target}:");
            assert!(read_file("Makefile").contains(&rule), "{location}: {line}");
        }
        ["cargo", "build" | "run" | "test" | "bench", ..] => check_cargo_command(location, &words),
        ["cargo", "doc" | "install"] => {}
        ["cargo", "publish", ref args @ ..] => {
            for package in args.iter().filter(|arg| !arg.starts_with("--")) {
                check_package(location, package);
            }
        }
        ["cargo", "add", package, ..] | ["cargo", "doc", "--package" | "-p", package, ..] => {
            check_package(location, package)
        }
        ["npm", "install", folder] => {
            assert_eq!(folder, concat!("./monscope-", env!("CARGO_PKG_VERSION")), "{location}")
        }
        ["cargo", "install", "--locked", "trunk"] => assert!(exists("Trunk.toml"), "{location}"),
        ["trunk", "serve"] | ["trunk", "serve", "--open"] => assert!(exists("Trunk.toml"), "{location}"),
        ["rustup", "target", "add", target] => assert!(read_file("Makefile").contains(target), "{location}: {line}"),
        ["cargo", "install", .., package] => {
            let manifest = read_file("src/app/Cargo.toml");
            assert!(manifest.contains(&format!("name = \"{package}\"")), "{location}: {line}");
        }
        ["python3", script, ..] => assert!(exists(script), "{location}: {line}"),
        ["monscope", ref args @ ..] => check_cli_args(location, args),
        ["timeout", seconds, ref rest @ ..] if seconds.parse::<u32>().is_ok() => {
            check_command(location, &rest.join(" "))
        }
        ["ceph", ..] => {
            // `ceph daemon` and `ceph tell` print the same output.
            let known = line.split(" -f ").next().unwrap_or_default().replace("ceph daemon", "ceph tell");
            let imported = format!("monitors 1\nimported \"{known}\"");
            assert!(read(&imported).is_ok(), "{location}: {line}");
        }
        _ => panic!("{location}: no check for the command `{line}`"),
    }
}

fn read_manifest(package: &str) -> String {
    match package {
        "monscope" => read_file("src/app/Cargo.toml"),
        "monscope-page" => read_file("Cargo.toml"),
        _ => read_file(&format!("src/{}/Cargo.toml", package.trim_start_matches("monscope-"))),
    }
}

fn check_package(location: &str, package: &str) {
    assert!(read_manifest(package).contains(&format!("name = \"{package}\"")), "{location}: no package {package}");
}

/// Checks that each crate is a dependency of the one that it is indented below.
fn check_crate_diagram(location: &str, text: &str) {
    let mut ancestors: Vec<&str> = Vec::new();
    for line in text.lines() {
        let (indent, rest) = line.split_at(line.find("monscope").expect("a crate"));
        let package = rest.split(' ').next().unwrap_or_default();
        check_package(location, package);

        ancestors.truncate(indent.chars().count() / 3);
        if let Some(parent) = ancestors.last() {
            let dependency = format!("\n{package} = {{ workspace = true }}");
            assert!(read_manifest(parent).contains(&dependency), "{location}: {parent} does not use {package}");
        }
        ancestors.push(package);
    }
}

/// Checks the arguments with the CLI's own parser.
fn check_cli_args(location: &str, words: &[&str]) {
    let matches = monscope_cli::command().no_binary_name(true).try_get_matches_from(words);
    let matches = matches.unwrap_or_else(|error| panic!("{location}: {error}"));
    // A misspelled command would parse as an input.
    for input in matches.get_raw("inputs").into_iter().flatten().map(|input| input.to_string_lossy()) {
        let is_built_in = gallery::find(&input).is_some();
        let is_path = input == "-" || input.contains(['.', '/']);
        assert!(is_built_in || is_path, "{location}: monscope has no command {input}");
    }
}

/// Checks that the named example, test or benchmark exists, and that an example's source mentions its flags.
fn check_cargo_command(location: &str, words: &[&str]) {
    let value_of = |option: &str| {
        let at = words.iter().position(|word| *word == option)?;
        words.get(at + 1).copied()
    };
    for (option, folder) in [("--example", "examples"), ("--test", "tests"), ("--bench", "benches")] {
        let Some(name) = value_of(option) else { continue };
        let packages = ["", "src/mon/", "src/core/", "src/view/", "src/diagnosis/", "src/cli/"];
        let targets = packages.map(|package| format!("{package}{folder}/{name}"));
        let mut files = targets.iter().flat_map(|target| [".rs", "/main.rs"].map(|end| format!("{target}{end}")));
        let file = files.find(|file| exists(file)).unwrap_or_else(|| panic!("{location}: no target named {name}"));
        let text = read_file(&file);
        let example_args = words.iter().skip_while(|word| **word != "--").skip(1);
        for flag in example_args.filter(|word| word.starts_with("--") && option == "--example") {
            assert!(text.contains(&format!("\"{flag}\"")), "{location}: {file} has no {flag}");
        }
    }
}

#[test]
fn every_code_block_is_valid() {
    let mut kinds = Vec::new();
    for page in pages() {
        for block in blocks(&page) {
            check_block(&block);
            kinds.push(block.kind);
        }
    }
    for kind in ["text", "sh", "html", "js", "python", "rst", "built-in"] {
        assert!(kinds.iter().any(|found| found == kind), "no block of {kind}");
    }
}

/// Returns the location and text of each inline code span.
fn code_spans(page: &Page) -> Vec<(String, String)> {
    let lines = page.text.lines().enumerate();
    let lines = lines.filter(|(_, line)| !line.contains("```"));
    lines
        .flat_map(|(index, line)| {
            let location = format!("{}:{}", page.path, index + 1);
            let inside = line.split('`').skip(1).step_by(2);
            inside.map(move |span| (location.clone(), span.replace("\\|", "|")))
        })
        .collect()
}

#[test]
fn every_inline_cargo_or_make_command_exists() {
    let mut checked = 0;
    for page in pages() {
        for (location, span) in code_spans(&page) {
            if span.starts_with("cargo ") || span.starts_with("make ") {
                check_command(&location, &span);
                checked += 1;
            }
        }
    }
    assert!(checked > 10, "{checked}");
}

#[test]
fn every_inline_scenario_snippet_parses() {
    const KEYWORDS: &[&str] = &[
        "at",
        "title",
        "monitors",
        "mon",
        "ranks",
        "option",
        "duplicate",
        "loss",
        "disallow",
        "allow",
        "kill",
        "delay",
        "expect",
        "leader",
        "quorum",
        "state",
        "epoch",
        "victories",
        "leaders",
        "branch",
        "outage",
        "elections",
        "violation",
        "monmap_epoch",
        "last_committed",
        "unwritable",
    ];
    let base = "edition modern\nsession lossy\n";
    let scenario = read(&format!("monitors 5\n{base}")).expect("a scenario");
    let mut checked = 0;
    for page in pages() {
        for (location, span) in code_spans(&page) {
            let mut words = span.split(' ');
            let has_keyword = words.next().is_some_and(|word| KEYWORDS.contains(&word));
            // Skip keywords that are mentioned without arguments.
            if !has_keyword || words.next().is_none() || ["quorum exit", "quorum enter"].contains(&span.as_str()) {
                continue;
            }
            let lines = [
                format!("{base}{span}"),
                format!("monitors 5\n{base}{span}"),
                format!("monitors 5\n{base}at 1s {span}"),
            ];
            let is_line = lines.iter().any(|line| read(line).is_ok());
            let is_condition = read_conditions(&span, &scenario).is_ok();
            let is_breakpoint = Breakpoint::read(&span, &scenario).is_ok();
            assert!(is_line || is_condition || is_breakpoint, "{location}: {span}");
            checked += 1;
        }
    }
    assert!(checked > 20, "{checked}");
}

/// The first two cells of each row, without backticks, of the grammar tables that have this header.
fn table_rows(header: &str) -> Vec<[String; 2]> {
    let text = read_file(GRAMMAR_PATH);
    let mut rows = Vec::new();
    for table in text.split(header).skip(1) {
        let lines = table.lines().skip(2);
        for line in lines.take_while(|line| line.starts_with('|')) {
            let line = line.replace("\\|", "\u{0}");
            let mut cells = line.split('|').skip(1).map(|cell| {
                let cell = cell.trim().trim_matches('`');
                cell.replace('\u{0}', "|")
            });
            rows.push([(); 2].map(|()| cells.next().expect("two cells")));
        }
    }
    assert!(!rows.is_empty(), "{GRAMMAR_PATH}: {header}");
    rows
}

#[test]
fn the_text_and_json_of_each_grammar_row_are_equivalent() {
    for (header, line, list) in [
        ("| text | JSON | meaning |", "", ""),
        ("| text | JSON | effect |", "at 1s ", "script"),
        ("| text | JSON | holds when |", "expect at 1s ", "expect"),
    ] {
        for [text, json] in table_rows(header) {
            let mut lines = format!("{line}{text}");
            let mut fields = match list {
                "" => json.clone(),
                _ => format!("\"{list}\": [{{ \"at_ms\": 1000, {json} }}]"),
            };
            // The default session neither loses nor duplicates messages.
            if text.starts_with("loss") || text.starts_with("duplicate") {
                lines.push_str("\nsession lossy");
                let network = "\"network\": { \"session\": \"lossy\"";
                if fields.contains("\"network\": {") {
                    fields = fields.replace("\"network\": {", &format!("{network},"));
                } else {
                    fields = format!("{network} }}, {fields}");
                }
            }
            let edition = if text.contains("rule ") { "\"luminous\"" } else { "\"modern\"" };
            for (name, value) in [("monscope", "1"), ("monitors", "5"), ("edition", edition)] {
                if !fields.starts_with(&format!("\"{name}\"")) {
                    lines = format!("{name} {}\n{lines}", value.trim_matches('"'));
                    fields = format!("{fields}, \"{name}\": {value}");
                }
            }
            let [lines, fields] = [lines, format!("{{ {fields} }}")]
                .map(|document| read(&document).unwrap_or_else(|e| panic!("{document}\n{e}")));
            assert!(lines == fields, "{GRAMMAR_PATH}: `{text}` is not `{json}`");
        }
    }
}

#[test]
fn every_option_is_documented_with_its_default() {
    let rows = table_rows("| option | default | effect |");
    let defaults = Options::default();
    let mut expected = Vec::new();
    for option in OPTIONS {
        let stored = option.get(&defaults) as f64;
        let default = match option.unit {
            Unit::Seconds => format!("{} s", stored / 1e6),
            Unit::Factor => (stored / 1e3).to_string(),
            Unit::Margin => (stored / 1e6).to_string(),
            Unit::Count | Unit::Strategy => stored.to_string(),
            Unit::Flag => (stored > 0.0).to_string(),
            Unit::Names => "none".to_owned(),
        };
        expected.push([option.name.to_owned(), default]);
    }
    assert_eq!(rows, expected);
}

#[test]
fn every_inline_url_option_parses() {
    let mut checked = 0;
    for page in pages() {
        for (location, span) in code_spans(&page) {
            let (query, fragment) = match span.chars().next() {
                Some('?') => (span.as_str(), ""),
                Some('#') if span.contains('=') => ("", span.as_str()),
                _ => continue,
            };
            let (_, problems) = AddressBar { query, fragment, exported_page: None }.read();
            assert!(problems.is_empty(), "{location}: {span}: {problems:?}");
            checked += 1;
        }
    }
    assert!(checked > 10, "{checked}");
}

/// Converts a heading to its URL fragment.
fn anchor(heading: &str) -> String {
    let letters = heading.trim_start_matches('#').trim().to_lowercase();
    let letters = letters.replace(' ', "-");
    letters.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

#[test]
fn every_relative_link_resolves() {
    for page in pages().iter().filter(|page| page.path.ends_with(".md")) {
        for link in page.text.split("](").skip(1) {
            let link = link.split(')').next().unwrap_or_default();
            if link.contains("://") {
                continue;
            }
            let (path, heading) = link.split_once('#').unwrap_or((link, ""));
            let folder = Path::new(&page.path).parent().unwrap_or(Path::new(""));
            let path = match path {
                "" => page.path.clone(),
                path => folder.join(path).to_string_lossy().into_owned(),
            };
            assert!(exists(&path), "{}: {link}", page.path);
            if !heading.is_empty() {
                let text = read_file(&path);
                let mut headings = text.lines().filter(|line| line.starts_with('#'));
                let is_found = headings.any(|line| anchor(line) == heading);
                assert!(is_found, "{}: {link}", page.path);
            }
        }
    }
}

#[test]
fn the_figures_in_the_readme_also_appear_in_the_manual() {
    let readme = read_file("README.md");
    let (_, chapter) = readme.split_once("## Accuracy, performance and limits").expect("the chapter");
    let chapter = chapter.split("\n## ").next().unwrap_or_default();
    let manual: String =
        ["accuracy", "performance", "scenarios"].map(|page| read_file(&format!("docs/{page}.md"))).concat();
    let is_number_char = |c: char| c.is_ascii_digit() || matches!(c, ' ' | '.' | ',');
    let figures = chapter.split(|c| !is_number_char(c));
    let figures = figures.map(|figure| figure.trim_matches([' ', '.', ',']));
    let figures: Vec<&str> = figures.filter(|figure| !figure.is_empty()).collect();
    assert!(figures.len() > 4, "{figures:?}");
    for figure in figures {
        assert!(manual.contains(figure), "{figure}");
    }
}

//! Every block of code in the manual does what stands there. Blocks are found by themselves, and one of a kind that
//! nobody tries is a mistake.

use std::fs;
use std::path::Path;

use monscope_core::mon::release::options::{OPTIONS, Unit};
use monscope_core::mon::{Options, Span, Time};
use monscope_core::player::{Breakpoint, Met, Player};
use monscope_core::scenario::links::page_options::read_url;
use monscope_core::scenario::{gallery, read, read_conditions};
use monscope_core::text::{Lang, parse_catalog};

/// The page of the manual with the whole grammar of scenarios.
const GRAMMAR: &str = "docs/scenarios.md";

/// The kinds of block that need a browser, Sphinx or rustdoc, and the files that test them.
const ELSEWHERE: &[(&str, &str)] = &[
    ("html", "tests/e2e/manual.test.mjs"),
    ("js", "tests/e2e/manual.test.mjs"),
    ("json", "tests/e2e/manual.test.mjs"),
    ("yaml", "tests/e2e/manual.test.mjs"),
    ("handlebars", "tests/e2e/manual.test.mjs"),
    ("rust", "src/lib.rs"),
    ("python", "tests/sphinx/test_extension.py"),
];

/// A text of the manual.
struct Page {
    path: String,
    text: String,
}

/// A piece of it, and where it begins.
struct Block {
    place: String,
    kind: String,
    text: String,
}

fn source(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn is_there(path: &str) -> bool {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path).exists()
}

fn pages() -> Vec<Page> {
    let readmes = ["README.md", "README.zh.md", "www/README.md", "www/sphinx/README.md"];
    let mut paths: Vec<String> = readmes.map(str::to_owned).into();
    below("docs", &mut paths);
    below("examples/embed", &mut paths);
    let page = |path: String| Page { text: source(&path), path };
    paths.into_iter().map(page).collect()
}

fn below(folder: &str, paths: &mut Vec<String>) {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder));
    for entry in entries.expect("a folder of the repository") {
        let name = entry.expect("its entries").file_name();
        let path = format!("{folder}/{}", name.to_string_lossy());
        if Path::new(env!("CARGO_MANIFEST_DIR")).join(&path).is_dir() {
            if name != "node_modules" {
                below(&path, paths);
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
                place: format!("{}:{}", page.path, index + 1),
                kind: kind.to_owned(),
                text: String::new(),
            }),
            (None, true) => blocks.iter_mut().last().expect("it is inside of one").text.extend([line, "\n"]),
            (None, false) => continue,
            (Some(_), true) => {}
        }
        is_inside ^= line.starts_with("```");
    }
    blocks
}

/// The directives in a text: of each its scenario, or the name of one.
fn directives(place: &str, text: &str) -> Vec<Block> {
    let mut found = Vec::new();
    let lines: Vec<&str> = text.lines().collect();
    let depth = |line: &str| line.len() - line.trim_start().len();
    for (index, line) in lines.iter().enumerate() {
        let argument = |directive| line.trim_start().strip_prefix(directive);
        let Some(name) = argument(".. monscope::").or_else(|| argument(".. mon-figure::")) else {
            continue;
        };
        let inside = lines[index + 1..].iter().take_while(|inside| inside.is_empty() || depth(inside) > depth(line));
        let body = inside.skip_while(|inside| inside.trim_start().starts_with(':'));
        let body: Vec<&str> = body.map(|inside| inside.trim_start()).collect();
        let (kind, text) = match name.trim() {
            "" => ("monscope", body.join("\n")),
            name => ("built-in", name.to_owned()),
        };
        found.push(Block { place: format!("{place}, directive in line {}", index + 1), kind: kind.to_owned(), text });
    }
    found
}

fn try_out(block: &Block) {
    let Block { place, kind, text } = block;
    let kind = kind.split(',').next().unwrap_or_default();
    match kind {
        "text" if text.starts_with("src/") => folders(place, text),
        "text" | "monscope" => plays(place, text),
        "mon-figure" => {
            plays(place, &text.split_inclusive('\n').skip_while(|line| line.starts_with(':')).collect::<String>());
        }
        "ini" => assert!(parse_catalog(text).all(|entry| entry.is_ok()), "{place}: not a catalog"),
        "built-in" => assert!(gallery::find(text).is_some(), "{place}: {text}"),
        "rst" => {
            let inside = directives(place, text);
            assert!(!inside.is_empty(), "{place}: no directive");
            inside.iter().for_each(try_out);
        }
        "sh" => text.lines().for_each(|line| command(place, line)),
        _ => {
            let other = ELSEWHERE.iter().find(|(other, _)| *other == kind);
            let (_, test) = other.unwrap_or_else(|| panic!("{place}: nobody tries `{kind}`"));
            assert!(is_there(test), "{place}: {test} is gone");
        }
    }
}

/// A scenario runs as it is meant: all that it expects is so.
fn plays(place: &str, text: &str) {
    let scenario = read(text).unwrap_or_else(|error| panic!("{place}: {error}"));
    let remarks = scenario.remarks();
    let remarks: Vec<String> = remarks.iter().map(|said| said.text(Lang::En)).collect();
    assert_eq!(remarks, [""; 0], "{place}");
    let deeds = scenario.timeline().into_iter().map(|deed| deed.at);
    let expects = scenario.expects.iter().map(|expect| expect.when.time());
    let last = deeds.chain(expects).max().unwrap_or(Time::ZERO);
    let mut player = Player::new(scenario);
    player.advance_to(last + Span::from_secs(30));
    for (expect, met) in player.score().rows() {
        let line = player.scenario().expect_line(expect);
        assert_eq!(*met, Met::Yes, "{place}: {line}");
    }
}

/// A map of the source: what begins a line is there, below the folder above it.
fn folders(place: &str, text: &str) {
    let mut above = String::new();
    for line in text.lines() {
        let name = line.split_whitespace().next().unwrap_or_default();
        let path = if line.starts_with(' ') {
            format!("{above}{name}")
        } else {
            name.clone_into(&mut above);
            name.to_owned()
        };
        assert!(is_there(&path), "{place}: {path}");
    }
}

/// The names and flags of a command exist.
fn command(place: &str, line: &str) {
    let line = line.split(" #").next().unwrap_or_default();
    let line = line.split(" > ").next().unwrap_or_default().trim();
    if let Some((one, next)) = line.split_once(" | ") {
        command(place, one);
        return command(place, next);
    }
    let words: Vec<&str> = line.split_whitespace().collect();
    match words[..] {
        [] => {}
        ["make", target] => {
            let rule = format!("\n{target}:");
            assert!(source("Makefile").contains(&rule), "{place}: {line}");
        }
        ["cargo", "build" | "run" | "test" | "bench", ..] => cargo(place, &words),
        ["cargo", "doc" | "install"] => {}
        ["cargo", "add", package, ..] | ["cargo", "doc", "--package", package, ..] => {
            assert!(source("src/core/Cargo.toml").contains(&format!("name = \"{package}\"")), "{place}: {line}");
        }
        ["npm", "install", folder] => assert_eq!(folder, concat!("./monscope-", env!("CARGO_PKG_VERSION")), "{place}"),
        ["cargo", "install", "--locked", "trunk"] | ["trunk", "serve"] | ["trunk", "serve", "--open"] => {
            assert!(is_there("Trunk.toml"), "{place}");
        }
        ["rustup", "target", "add", target] => assert!(source("Makefile").contains(target), "{place}: {line}"),
        ["cargo", "install", .., package] => {
            let manifest = source("src/app/Cargo.toml");
            assert!(manifest.contains(&format!("name = \"{package}\"")), "{place}: {line}");
        }
        ["python3", script, ..] => assert!(is_there(script), "{place}: {line}"),
        ["monscope", ref own @ ..] => program(place, own),
        ["timeout", seconds, ref rest @ ..] if seconds.parse::<u32>().is_ok() => command(place, &rest.join(" ")),
        ["ceph", ..] => {
            // `ceph daemon` and `ceph tell` print the same output.
            let known = line.split(" -f ").next().unwrap_or_default().replace("ceph daemon", "ceph tell");
            let imported = format!("monitors 1\nimported \"{known}\"");
            assert!(read(&imported).is_ok(), "{place}: {line}");
        }
        _ => panic!("{place}: nobody knows what `{line}` does"),
    }
}

/// The CLI's own parser accepts the arguments.
fn program(place: &str, words: &[&str]) {
    let matches = monscope_cli::command().no_binary_name(true).try_get_matches_from(words);
    let matches = matches.unwrap_or_else(|error| panic!("{place}: {error}"));
    // A misspelled command would parse as an input.
    for input in matches.get_raw("inputs").into_iter().flatten().map(|input| input.to_string_lossy()) {
        let is_built_in = gallery::find(&input).is_some();
        let is_path = input == "-" || input.contains(['.', '/']);
        assert!(is_built_in || is_path, "{place}: monscope has no command {input}");
    }
}

/// The example or test that cargo is told to run, and the flags that the example is given.
fn cargo(place: &str, words: &[&str]) {
    let named = |what: &str| {
        let at = words.iter().position(|word| *word == what)?;
        words.get(at + 1).copied()
    };
    for (what, folder) in [("--example", "examples"), ("--test", "tests"), ("--bench", "benches")] {
        let Some(name) = named(what) else { continue };
        let file = format!("{folder}/{name}.rs");
        let main = format!("{folder}/{name}/main.rs");
        let file = if is_there(&file) { file } else { main };
        let text = source(&file);
        let own = words.iter().skip_while(|word| **word != "--").skip(1);
        for flag in own.filter(|word| word.starts_with("--") && what == "--example") {
            assert!(text.contains(&format!("\"{flag}\"")), "{place}: {file} has no {flag}");
        }
    }
}

#[test]
fn every_block_of_code_does_what_it_says() {
    let mut kinds = Vec::new();
    for page in pages() {
        for block in blocks(&page) {
            try_out(&block);
            kinds.push(block.kind);
        }
    }
    for kind in ["text", "sh", "html", "js", "python", "rst", "built-in"] {
        assert!(kinds.iter().any(|one| one == kind), "no block of {kind}");
    }
}

/// What stands between backticks in a line, with its place. Fences are none of these.
fn spans(page: &Page) -> Vec<(String, String)> {
    let lines = page.text.lines().enumerate();
    let lines = lines.filter(|(_, line)| !line.contains("```"));
    lines
        .flat_map(|(index, line)| {
            let place = format!("{}:{}", page.path, index + 1);
            let inside = line.split('`').skip(1).step_by(2);
            inside.map(move |span| (place.clone(), span.replace("\\|", "|")))
        })
        .collect()
}

#[test]
fn every_command_in_a_sentence_exists() {
    let mut tried = 0;
    for page in pages() {
        for (place, span) in spans(&page) {
            if span.starts_with("cargo ") || span.starts_with("make ") {
                command(&place, &span);
                tried += 1;
            }
        }
    }
    assert!(tried > 10, "{tried}");
}

/// Lines, actions and conditions that sentences and comments name.
#[test]
fn every_line_of_a_scenario_in_a_sentence_is_one() {
    const BEGINNINGS: &[&str] = &[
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
    let mut tried = 0;
    for page in pages() {
        for (place, span) in spans(&page) {
            let mut words = span.split(' ');
            let is_meant = words.next().is_some_and(|word| BEGINNINGS.contains(&word));
            // The name of a command, not a use of it.
            if !is_meant || words.next().is_none() || ["quorum exit", "quorum enter"].contains(&span.as_str()) {
                continue;
            }
            let lines = [
                format!("{base}{span}"),
                format!("monitors 5\n{base}{span}"),
                format!("monitors 5\n{base}at 1s {span}"),
            ];
            let is_line = lines.iter().any(|line| read(line).is_ok());
            let is_condition = read_conditions(&span, &scenario).is_ok();
            let is_stop = Breakpoint::read(&span, &scenario).is_ok();
            assert!(is_line || is_condition || is_stop, "{place}: {span}");
            tried += 1;
        }
    }
    assert!(tried > 20, "{tried}");
}

/// The first two cells of each row below this head, without their backticks.
fn rows(head: &str) -> Vec<[String; 2]> {
    let text = source(GRAMMAR);
    let mut rows = Vec::new();
    for table in text.split(head).skip(1) {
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
    assert!(!rows.is_empty(), "{GRAMMAR}: {head}");
    rows
}

/// Each row of the grammar says the same in both forms.
#[test]
fn text_and_json_of_a_row_say_the_same() {
    for (head, line, list) in [
        ("| text | JSON | meaning |", "", ""),
        ("| text | JSON | effect |", "at 1s ", "script"),
        ("| text | JSON | holds when |", "expect at 1s ", "expect"),
    ] {
        for [text, json] in rows(head) {
            let mut lines = format!("{line}{text}");
            let mut fields = match list {
                "" => json.clone(),
                _ => format!("\"{list}\": [{{ \"at_ms\": 1000, {json} }}]"),
            };
            // Only such sessions lose or double anything.
            if text.starts_with("loss") || text.starts_with("duplicate") {
                lines.push_str("\nsession lossy");
                let network = "\"network\": { \"session\": \"lossy\"";
                if fields.contains("\"network\": {") {
                    fields = fields.replace("\"network\": {", &format!("{network},"));
                } else {
                    fields = format!("{network} }}, {fields}");
                }
            }
            for (name, value) in [("monscope", "1"), ("monitors", "5"), ("edition", "\"modern\"")] {
                if !fields.starts_with(&format!("\"{name}\"")) {
                    lines = format!("{name} {}\n{lines}", value.trim_matches('"'));
                    fields = format!("{fields}, \"{name}\": {value}");
                }
            }
            let [lines, fields] = [lines, format!("{{ {fields} }}")]
                .map(|document| read(&document).unwrap_or_else(|e| panic!("{document}\n{e}")));
            assert!(lines == fields, "{GRAMMAR}: `{text}` is not `{json}`");
        }
    }
}

#[test]
fn every_option_stands_there_with_its_default() {
    let rows = rows("| option | default | effect |");
    let usual = Options::default();
    let mut wanted = Vec::new();
    for option in OPTIONS {
        let stored = option.get(&usual) as f64;
        let default = match option.unit {
            Unit::Seconds => format!("{} s", stored / 1e6),
            Unit::Factor => (stored / 1e3).to_string(),
            Unit::Margin => (stored / 1e6).to_string(),
            Unit::Count | Unit::Strategy => stored.to_string(),
            Unit::Flag => (stored > 0.0).to_string(),
            Unit::Names => "none".to_owned(),
        };
        wanted.push([option.name.to_owned(), default]);
    }
    assert_eq!(rows, wanted);
}

#[test]
fn every_address_in_a_sentence_is_understood() {
    let mut tried = 0;
    for page in pages() {
        for (place, span) in spans(&page) {
            let (query, fragment) = match span.chars().next() {
                Some('?') => (span.as_str(), ""),
                Some('#') if span.contains('=') => ("", span.as_str()),
                _ => continue,
            };
            let (_, problems) = read_url(query, fragment);
            assert!(problems.is_empty(), "{place}: {span}: {problems:?}");
            tried += 1;
        }
    }
    assert!(tried > 10, "{tried}");
}

/// A heading as links name it.
fn anchor(heading: &str) -> String {
    let letters = heading.trim_start_matches('#').trim().to_lowercase();
    let letters = letters.replace(' ', "-");
    letters.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

#[test]
fn every_link_leads_somewhere() {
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
            assert!(is_there(&path), "{}: {link}", page.path);
            if !heading.is_empty() {
                let text = source(&path);
                let mut headings = text.lines().filter(|line| line.starts_with('#'));
                let is_found = headings.any(|line| anchor(line) == heading);
                assert!(is_found, "{}: {link}", page.path);
            }
        }
    }
}

/// Headline figures are those of the pages that have them in full.
#[test]
fn the_figures_of_the_readme_stand_in_the_manual() {
    let readme = source("README.md");
    let (_, chapter) = readme.split_once("## Accuracy, performance and limits").expect("the chapter");
    let chapter = chapter.split("\n## ").next().unwrap_or_default();
    let manual: String =
        ["accuracy", "performance", "scenarios"].map(|page| source(&format!("docs/{page}.md"))).concat();
    let is_part = |c: char| c.is_ascii_digit() || matches!(c, ' ' | '.' | ',');
    let figures = chapter.split(|c| !is_part(c));
    let figures = figures.map(|figure| figure.trim_matches([' ', '.', ',']));
    let figures: Vec<&str> = figures.filter(|figure| !figure.is_empty()).collect();
    assert!(figures.len() > 4, "{figures:?}");
    for figure in figures {
        assert!(manual.contains(figure), "{figure}");
    }
}

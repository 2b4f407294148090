//! Repository checks: module dependencies, size limits, leftover markers and version consistency. Forbidden strings are
//! built with `concat!` so that this file passes its own checks.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const LINE_LENGTH_MAX: usize = 120;
const FILE_LINES_MAX: usize = 600;

/// The modules that each module may depend on. An unlisted module may depend on any other, but cycles are forbidden.
type DependencyRules = &'static [(&'static str, &'static [&'static str])];

const CORE_DEPENDENCIES: DependencyRules = &[
    ("text", &[]),
    ("scenario", &["text"]),
    ("status_import", &["scenario", "text"]),
    ("input", &["scenario", "status_import", "text"]),
    ("player", &["scenario", "text"]),
    ("experiment", &["player", "scenario", "text"]),
    ("lesson", &["player", "scenario", "text"]),
    ("lint", &["input", "lesson", "player", "scenario", "text"]),
];

const VIEW_DEPENDENCIES: DependencyRules = &[
    ("wording", &[]),
    ("draw", &[]),
    ("episodes", &["wording"]),
    ("panels", &["draw", "wording"]),
    ("stage", &["draw", "episodes", "panels", "wording"]),
    ("timeline", &["draw", "episodes", "stage", "wording"]),
    ("source", &["panels", "stage", "timeline", "wording"]),
    ("learn", &["episodes", "panels", "stage", "wording"]),
    ("export", &["draw", "episodes", "learn", "source", "stage", "timeline", "wording"]),
    ("figure", &["episodes", "panels", "source", "stage", "wording"]),
    ("page_url", &["learn"]),
    ("storage", &[]),
    ("editor", &["storage"]),
    ("share", &["editor", "figure", "page_url"]),
    ("playback", &["episodes", "source", "timeline"]),
    ("session", &["editor", "learn", "page_url", "playback", "source", "storage", "wording"]),
];

const DIAGNOSIS_DEPENDENCIES: DependencyRules = &[
    ("shell", &[]),
    ("files", &[]),
    ("evidence", &["files", "shell"]),
    ("findings", &["evidence", "shell"]),
    ("report", &["evidence", "findings", "shell"]),
];

const PAGE_DEPENDENCIES: DependencyRules = &[
    ("browser", &[]),
    ("state", &["browser"]),
    ("widgets", &["browser", "state"]),
    ("stage", &["browser", "state", "widgets"]),
    ("phases", &["browser", "stage", "state", "widgets"]),
    ("timeline", &["browser", "stage", "state", "widgets"]),
    ("sequence", &["browser", "stage", "state"]),
    ("code", &["browser", "stage", "state", "widgets"]),
    ("figure", &["browser", "code", "phases", "sequence", "stage", "state", "widgets"]),
    ("editor", &["browser", "state", "widgets"]),
    ("course", &["browser", "state", "widgets"]),
    ("panels", &["browser", "code", "course", "editor", "sequence", "stage", "state", "widgets"]),
    ("experiments", &["browser", "panels", "stage", "state", "widgets"]),
    ("story", &["browser", "code", "course", "panels", "phases", "stage", "state", "widgets"]),
    ("troubleshoot", &["browser", "panels", "stage", "state", "widgets"]),
    ("navigation", &["browser", "course", "state", "troubleshoot"]),
    (
        "dialogs",
        &[
            "browser",
            "course",
            "navigation",
            "panels",
            "sequence",
            "stage",
            "state",
            "story",
            "timeline",
            "troubleshoot",
            "widgets",
        ],
    ),
];

const WEB_CRATES: &[&str] = &["gloo", "js-sys", "serde-wasm-bindgen", "wasm-bindgen", "web-sys", "yew"];

/// A text file of the repository.
struct File {
    /// Relative to the repository root, with `/` as the separator.
    path: String,
    text: String,
}

impl File {
    fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.text.lines().enumerate().map(|(index, line)| (index + 1, line))
    }

    fn has_extension(&self, extensions: &[&str]) -> bool {
        self.path.rsplit_once('.').is_some_and(|(_, extension)| extensions.contains(&extension))
    }
}

/// Returns the source and documentation files, without build output, lock files and test data.
fn files() -> Vec<File> {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    let mut found = Vec::new();
    collect_files(&root, "", &mut found);
    assert!(found.iter().any(|file| file.path == "src/core/lib.rs"), "the file list should include the core");
    found
}

fn collect_files(folder: &Path, prefix: &str, found: &mut Vec<File>) {
    const SKIPPED: &[&str] = &[".git", "target", "dist", "node_modules", "data", "LICENSE-APACHE", "LICENSE-MIT"];
    const LOCK_FILES: &[&str] = &["Cargo.lock", "package-lock.json"];
    const TEXT_EXTENSIONS: &[&str] =
        &["css", "hbs", "html", "js", "json", "md", "mjs", "py", "rs", "rst", "sh", "svg", "toml", "ts", "yml"];
    let entries = fs::read_dir(folder).expect("a folder of the repository can be read");
    for entry in entries.map(|entry| entry.expect("a directory entry")) {
        let name = entry.file_name().to_string_lossy().into_owned();
        let (path, full_path) = (format!("{prefix}{name}"), entry.path());
        if SKIPPED.contains(&name.as_str()) || LOCK_FILES.contains(&name.as_str()) {
            continue;
        }
        // These fixtures keep the bytes that a release wrote.
        if prefix == "tests/stored/" && full_path.is_dir() {
            continue;
        }
        let is_text = full_path.extension().is_some_and(|ext| TEXT_EXTENSIONS.iter().any(|text| ext == *text));
        if full_path.is_dir() {
            collect_files(&full_path, &format!("{path}/"), found);
        } else if is_text || prefix == ".ci/" || name == "Makefile" {
            let text = fs::read_to_string(&full_path).expect("source is UTF-8");
            found.push(File { path, text });
        }
    }
}

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect("a file of the repository")
}

fn assert_no_errors(errors: &[String]) {
    assert!(errors.is_empty(), "\n{}\n", errors.join("\n"));
}

/// Returns a file's module path relative to `root`: `why` for `src/view/panels/why/mod.rs` under `src/view/panels/`.
fn modules<'a>(path: &'a str, root: &str) -> Vec<&'a str> {
    let relative = path.strip_prefix(root).and_then(|path| path.strip_suffix(".rs"));
    let modules = relative.into_iter().flat_map(|relative| relative.split('/'));
    modules.filter(|module| !["lib", "mod"].contains(module)).collect()
}

/// Returns the modules that follow `prefix` in Rust source, as in `crate::sim::…` or `crate::{mon, sim::…}`.
fn referenced_modules(text: &str, prefix: &str) -> BTreeSet<String> {
    let mut referenced = BTreeSet::new();
    for (at, word) in text.match_indices(prefix) {
        let rest = &text[at + word.len()..];
        let Some(group) = rest.strip_prefix('{') else {
            referenced.insert(leading_identifier(rest));
            continue;
        };
        let mut depth = 0_u32;
        let mut at_item_start = true;
        for (index, character) in group.char_indices() {
            match character {
                '{' => depth += 1,
                '}' if depth == 0 => break,
                '}' => depth -= 1,
                ',' if depth == 0 => at_item_start = true,
                _ if at_item_start && !character.is_whitespace() => {
                    referenced.insert(leading_identifier(&group[index..]));
                    at_item_start = false;
                }
                _ => {}
            }
        }
    }
    referenced.remove("");
    referenced
}

fn leading_identifier(text: &str) -> String {
    text.chars().take_while(|character| character.is_alphanumeric() || *character == '_').collect()
}

/// Maps each dependency between the modules in `root` to a file that has it. `crate_path` is the Rust path of `root`.
fn dependencies(root: &str, crate_path: &str) -> BTreeMap<(String, String), String> {
    let files = files();
    let mut top_modules: BTreeSet<&str> =
        files.iter().filter_map(|file| modules(&file.path, root).first().copied()).collect();
    // Any module may use its crate's phrases.
    top_modules.remove("phrase");
    let mut dependencies = BTreeMap::new();
    for file in &files {
        let modules = modules(&file.path, root);
        let Some(from) = modules.first() else {
            continue;
        };
        let mut referenced = referenced_modules(&file.text, crate_path);
        referenced.extend(referenced_modules(&file.text, &"super::".repeat(modules.len())));
        for to in referenced {
            if to != *from && top_modules.contains(to.as_str()) {
                dependencies.insert(((*from).to_owned(), to), file.path.clone());
            }
        }
    }
    assert!(!dependencies.is_empty(), "expected dependencies between the modules of {root}");
    dependencies
}

#[test]
fn module_references_are_found_in_paths_and_use_groups() {
    let references = |text| referenced_modules(text, "crate::").into_iter().collect::<Vec<_>>().join(" ");
    assert_eq!(references("use crate::mon::{Kind, MonId};"), "mon");
    assert_eq!(references("use crate::{\n    mon::{self, Rank},\n    sim,\n};"), "mon sim");
    assert_eq!(references("let x = crate::play::Player::new(crate::scenario::Seed(1));"), "play scenario");
}

#[test]
fn module_dependencies_follow_the_layers_and_have_no_cycles() {
    check_dependencies(&dependencies("src/core/", "crate::"), CORE_DEPENDENCIES);
    check_dependencies(&dependencies("src/view/", "crate::"), VIEW_DEPENDENCIES);
    for folder in ["export", "panels", "wording"] {
        check_dependencies(&dependencies(&format!("src/view/{folder}/"), &format!("crate::{folder}::")), &[]);
    }
    check_dependencies(&dependencies("src/diagnosis/", "crate::"), DIAGNOSIS_DEPENDENCIES);
    check_dependencies(&dependencies("src/page/", "crate::"), PAGE_DEPENDENCIES);
}

fn check_dependencies(dependencies: &BTreeMap<(String, String), String>, rules: DependencyRules) {
    let mut errors = Vec::new();
    for ((from, to), path) in dependencies {
        let rule = rules.iter().find(|(module, _)| module == from);
        if rule.is_some_and(|(_, allowed)| !allowed.contains(&to.as_str())) {
            errors.push(format!("{path}: `{from}` must not name `{to}`"));
        }
    }
    assert_no_errors(&errors);

    // Detect cycles by repeatedly removing a module that depends on none of the remaining ones.
    let mut remaining: BTreeSet<&String> = dependencies.keys().flat_map(|(from, to)| [from, to]).collect();
    while !remaining.is_empty() {
        let leaf = remaining
            .iter()
            .copied()
            .find(|module| dependencies.keys().all(|(from, to)| from != *module || !remaining.contains(to)));
        let leaf = leaf.unwrap_or_else(|| panic!("dependency cycle among {remaining:?}"));
        remaining.remove(leaf);
    }
}

#[test]
fn the_crates_below_the_page_depend_on_no_web_crate() {
    let files = files();
    let mut errors = Vec::new();
    for root in ["src/mon/", "src/sim/", "src/core/", "src/view/", "src/diagnosis/"] {
        let manifest = read(&format!("{root}Cargo.toml"));
        for name in WEB_CRATES {
            if manifest.lines().any(|line| line.trim_start().starts_with(name)) {
                errors.push(format!("{root}Cargo.toml: {name}"));
            }
            let path_prefix = format!("{}::", name.replace('-', "_"));
            for file in files.iter().filter(|file| !modules(&file.path, root).is_empty()) {
                if file.text.contains(&path_prefix) {
                    errors.push(format!("{}: {path_prefix}", file.path));
                }
            }
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn lines_and_files_are_short() {
    let mut errors = Vec::new();
    for file in files().iter().filter(|file| !file.has_extension(&["json", "md", "svg"])) {
        for (number, line) in file.lines() {
            let length = line.chars().count();
            if length > LINE_LENGTH_MAX {
                errors.push(format!("{}:{number}: {length} characters", file.path));
            }
        }
        let lines = file.lines().count();
        if lines > FILE_LINES_MAX {
            errors.push(format!("{}: {lines} lines", file.path));
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn no_file_contains_unfinished_work_markers_or_machine_paths() {
    let markers = [concat!("TO", "DO"), concat!("FIX", "ME")];
    let machine_paths = [concat!("/wo", "rk/"), concat!("/ro", "ot/"), concat!("/ho", "me/")];
    let mut errors = Vec::new();
    for file in files() {
        for (number, line) in file.lines() {
            for word in markers.iter().chain(&machine_paths) {
                if line.contains(word) {
                    errors.push(format!("{}:{number}: {word}", file.path));
                }
            }
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn the_page_has_no_inline_styles_or_script_urls() {
    let inline = [concat!("sty", "le="), concat!("<sty", "le"), concat!("sty", "le:="), concat!("javascript", ":")];
    let mut errors = Vec::new();
    for file in files() {
        // Exported images and web pages stand alone, so they must embed their styles.
        let is_page = !file.path.starts_with("src/view/")
            && !file.path.contains("/tests/")
            && !file.path.ends_with("export/web_page.html")
            && ["src/", "www/", "index.html"].iter().any(|start| file.path.starts_with(start));
        for (number, line) in file.lines().filter(|_| is_page) {
            for word in inline {
                // SVG attributes such as `font-style=` are allowed.
                let starts_a_word = |at: usize| !line[..at].ends_with(|c: char| c.is_alphanumeric() || c == '-');
                if line.match_indices(word).any(|(at, _)| starts_a_word(at)) {
                    errors.push(format!("{}:{number}: {word}", file.path));
                }
            }
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn every_file_of_browser_tests_has_a_test_in_ci() {
    // These need the optimized page, or take minutes.
    const ONLY_IN_TEST_LONG: &[&str] = &["installed", "memory", "weight"];

    let makefile = read("Makefile");
    let (_, main_files) = makefile.split_once("quick_page := ").expect("the list of the main browser tests");
    let (main_files, _) = main_files.split_once(')').expect("the end of the list");
    let main_files: Vec<&str> = main_files.split([',', ' ', '\t']).collect();

    let mut errors = Vec::new();
    for file in files() {
        let Some(name) = file.path.strip_prefix("tests/e2e/").and_then(|name| name.strip_suffix(".test.mjs")) else {
            continue;
        };
        let is_exempt = name.starts_with("browsers/") || ONLY_IN_TEST_LONG.contains(&name);
        let is_in_ci = main_files.contains(&name) || file.text.contains("SMOKE");
        if !is_in_ci && !is_exempt {
            errors.push(format!("{}: give at least one test the options `SMOKE`", file.path));
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn the_versions_of_the_tools_agree() {
    let versions = read(".ci/versions");
    let version = |name: &str| {
        let line = versions.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
        line.unwrap_or_else(|| panic!(".ci/versions does not set {name}")).to_owned()
    };
    let (trunk, bindgen) = (read("Trunk.toml"), version("WASM_BINDGEN_VERSION"));
    assert!(trunk.contains(&format!("wasm_bindgen = \"{bindgen}\"")), "wrong wasm_bindgen version in Trunk.toml");
    assert!(
        read("Cargo.lock").contains(&format!("name = \"wasm-bindgen\"\nversion = \"{bindgen}\"")),
        "wrong wasm-bindgen version in Cargo.lock"
    );
    let binaryen = version("BINARYEN_VERSION");
    let major = binaryen.split('.').next().unwrap_or_default();
    assert!(trunk.contains(&format!("wasm_opt = \"version_{major}\"")), "wrong wasm_opt version in Trunk.toml");
    assert!(
        read(".ci/sphinx.txt").contains(&format!("Sphinx=={}\n", version("SPHINX_VERSION"))),
        "wrong Sphinx version in .ci/sphinx.txt"
    );
    let packages = read(".ci/sphinx-oldest.txt");
    let oldest = packages.lines().find_map(|line| line.strip_prefix("Sphinx==")?.strip_suffix(".0"));
    let oldest = oldest.expect(".ci/sphinx-oldest.txt pins the first release of a Sphinx series");
    for (path, requirement) in [
        ("www/sphinx/pyproject.toml", format!("\"sphinx >={oldest}\"")),
        ("www/sphinx/README.md", format!("requires Sphinx {oldest} or")),
        ("docs/sphinx.md", format!("requires Sphinx {oldest} or")),
    ] {
        assert!(read(path).contains(&requirement), "{path} should require Sphinx {oldest}, the oldest that is tested");
    }
    assert!(
        read("Cargo.toml").contains(&format!("rust-version = \"{}\"", version("RUST_OLDEST"))),
        "wrong rust-version in Cargo.toml"
    );
}

#[test]
fn the_packages_have_one_version() {
    let manifest = read("Cargo.toml");
    let line = manifest.lines().find(|line| line.starts_with("version = ")).expect("Cargo.toml names a version");
    let version = line.trim_start_matches("version = ").trim_matches('"');
    assert!(read("www/sphinx/pyproject.toml").contains(line), "the Sphinx extension should have the same version");
    for (path, expected) in [
        ("www/package.json", format!("\"version\": \"{version}\"")),
        ("www/README.md", format!("monscope-{version}/")),
        ("README.md", format!("monscope-{version}/")),
        ("README.zh.md", format!("monscope-{version}/")),
        ("examples/embed/docusaurus/docusaurus.config.js", format!("monscope-{version}/")),
        ("examples/embed/hugo/layouts/all.html", format!("monscope-{version}/")),
        ("examples/embed/mdbook/theme/head.hbs", format!("monscope-{version}/")),
        ("examples/embed/mkdocs/mkdocs.yml", format!("monscope-{version}/")),
        ("examples/embed/slides/index.html", format!("monscope-{version}/")),
        ("examples/embed/starlight/astro.config.mjs", format!("monscope-{version}/")),
        ("examples/embed/vitepress/.vitepress/config.js", format!("monscope-{version}/")),
    ] {
        assert!(read(path).contains(&expected), "{path}: {expected}");
    }
}

#[test]
fn lock_files_contain_no_mirror_urls() {
    let canonical = "source = \"registry+https://github.com/rust-lang/crates.io-index\"";
    let sources = read("Cargo.lock");
    assert!(sources.lines().filter(|line| line.starts_with("source")).all(|line| line == canonical));
    for folder in ["tests/e2e", "examples/embed/bundlers", "examples/embed/vitepress"] {
        assert!(
            !read(&format!("{folder}/package-lock.json")).contains("\"resolved\""),
            "{folder}: the lock file has registry URLs; regenerate it with the folder's .npmrc"
        );
    }
}

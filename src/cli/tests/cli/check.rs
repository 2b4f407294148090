//! Tests of `monscope check`. `tests/sphinx/test_sites.py` runs it on the output of real site generators, and
//! `tests/e2e/check.test.mjs` compares its results about scripts with Chromium.

use std::fs;

use serde_json::Value;
use tempfile::TempDir;

use crate::{Output, capture, monscope};

pub(crate) const FIGURE: &str = "<mon-figure id=f steps><pre>monitors 3</pre></mon-figure>\n";
const SCRIPT: &str = "<script type=module src=monscope-blocks.js></script>";
const CANONICAL_LINK: &str = "<link rel=canonical href=https://example.org/docs/guide/>";

/// A temporary folder with a site in `site/`.
pub(crate) struct Project(TempDir);

impl Project {
    pub(crate) fn new() -> Self {
        Self(tempfile::tempdir().expect("a temporary folder"))
    }

    pub(crate) fn write(&self, path: &str, contents: impl AsRef<[u8]>) -> &Self {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().expect("a folder"))
            .and_then(|()| fs::write(path, contents))
            .expect("writable");
        self
    }

    /// Writes a page that loads stand-ins for monscope's scripts, whatever its base is.
    pub(crate) fn write_page(&self, html: impl AsRef<[u8]>) -> &Self {
        for folder in ["site", "site/guide"] {
            self.write(&format!("{folder}/monscope-blocks.js"), r#"import "./monscope-figure.js"; "mon-scope""#)
                .write(&format!("{folder}/monscope-figure.js"), r#"define("mon-figure"); define("mon-scope")"#);
        }
        self.write("site/guide/index.html", [SCRIPT.as_bytes(), html.as_ref()].concat())
    }

    /// Runs `monscope check`, and asserts its exit status and that its output contains each `expected` text.
    #[track_caller]
    pub(crate) fn check(&self, args: &str, status: i32, expected: &[&str]) -> Output {
        let output = capture(monscope(&format!("check {args}")).current_dir(&self.0));
        let text = format!("{}{}", output.stdout, output.stderr).replace('\\', "/");
        assert_eq!(output.status, status, "{text}");
        expected.iter().for_each(|part| assert!(text.contains(part), "`{part}` is not in:\n{text}"));
        output
    }
}

fn encode_utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn the_exit_status_distinguishes_false_claims_from_invalid_links() {
    let page = |attributes| format!("{FIGURE}<a href=#f {attributes}>Kill\n <b>it</b></a>");
    let (project, error_prefix) = (Project::new(), "error: site/guide/index.html:2: figure `f`, link \"Kill it\": ");
    project.write_page(page("data-do='kill a' data-expect='leader b'"));
    assert_eq!(project.check("site", 0, &["  \"Kill it\": ", "mon.b", "1 link in 1 page: no problems"]).stderr, "");
    project.write_page(page("data-do='kill a' data-expect='leader c'")).check(
        "site",
        1,
        &[error_prefix, "1 false claim"],
    );
    project.write_page(page("data-od='kill a'")).check("site", 2, &["did you mean `data-do`?"]);
    project.write_page(page("data-do='kill a' data-do='kill b'")).check("site", 2, &["an attribute is repeated"]);
    project.write_page(page("data-do='kill z'")).check("site", 2, &[error_prefix, "`z` is not a monitor"]);

    let page: Value = serde_json::from_str(&project.check("site --format json", 2, &[]).stdout).expect("one line");
    let finding = &page["figures"][0]["findings"][0];
    assert!(finding["kind"] == "invalid" && finding["link"] == 0 && finding["path"] == "data-do", "{page}");
}

#[test]
fn mon_scope_and_mon_figure_elements_are_validated() {
    for (html, status, message) in [
        ("<mon-scope scenario=leader-dise></mon-scope>", 2, "did you mean `leader-dies`?"),
        ("<mon-scope speed=2 seed=7></mon-scope>", 0, "no problems"),
        ("<MON-SCOPE speed=fast></MON-SCOPE>", 2, "mon-scope 1: speed: "),
        ("<mon-scope>monitors 3\nat 1s kil a\nat 2s kill z</mon-scope>", 2, "2 errors"),
        ("<pre class=monscope><code>monitors 3\nexpect at 9s leader b</code></pre>", 1, "line 2 of the scenario"),
        ("<mon-figure>monitors a b c edition modern</mon-figure>", 2, "<pre>"),
        ("<mon-figure page=mailto:x>monitors 3</mon-figure>", 2, "page: expected an HTTP"),
        ("<p><mon-figure><pre>monitors 3</pre></mon-figure></p>", 2, "wrap the element in a <div>"),
    ] {
        Project::new().write_page(html).check("site", status, &[message]);
    }
}

#[test]
fn links_are_resolved_or_reported() {
    let project = Project::new();
    project.write("site/index.html", "");
    for (href, status, message) in [
        ("https://example.org/docs/guide/#f", 0, "1 link in 2 pages: no problems"),
        ("/guide/index.html?x#%66", 0, "1 link in 2 pages: no problems"),
        ("./#f", 0, "1 link in 2 pages: no problems"),
        ("../#f", 0, "not checked: site/guide/index.html:2: link \"Go\": it opens another page"),
        ("#g", 2, "did you mean `#f`?"),
        ("#f-1", 2, "choose an id that no heading has"),
        ("f", 2, "this is not a figure link"),
        ("gone.html#f", 2, "the site has no page `gone.html`"),
    ] {
        project.write_page(format!("{FIGURE}<a href='{href}' data-mon=a>Go</a>")).check("site", status, &[message]);
    }
    project.write_page(format!("{FIGURE}<a href=#f data-expect='leader a'>Go</a>")).check(
        "site",
        2,
        &["`data-expect` has no"],
    );
    project.write_page(format!("{FIGURE}<button data-reset>Clear</button>")).check("site", 0, &["no problems"]);
}

#[test]
fn src_is_resolved_as_in_a_browser() {
    let project = Project::new();
    project
        .write("site/my file.txt", encode_utf16("monitors 3"))
        .write("site/empty.txt", "")
        .write("outside.txt", "invalid");
    for (head, src, status, message) in [
        ("", "../my%20file.txt?v=1#top", 0, "no problems"),
        ("", "/my file.txt", 0, "no problems"),
        ("<base href=..>", "my file.txt", 0, "no problems"),
        ("<base href=/docs/>", "my file.txt", 0, "no problems"),
        (CANONICAL_LINK, "/docs/my file.txt", 0, "no problems"),
        (CANONICAL_LINK, "/my file.txt", 0, "does not start with `/docs/`"),
        ("", "/wrong/my file.txt", 2, "was not found"),
        ("", "my file.txt", 2, "did you mean `../my file.txt`?"),
        ("", "../empty.txt", 2, "1 error"),
        ("", "../../outside.txt", 0, "is outside the folder"),
        ("", "..%2F..%2Foutside.txt", 2, "was not found"),
        ("", "https://user:secret@files.invalid/a.txt?token=secret", 0, "`https://files.invalid/a.txt` is not a file"),
    ] {
        project.write_page(format!("{head}<mon-figure src='{src}'></mon-figure>")).check("site", status, &[message]);
    }
    project.write_page("<mon-figure src=/empty.txt></mon-figure>").check(
        "site/guide/index.html",
        0,
        &["the whole site"],
    );
}

#[cfg(unix)]
#[test]
fn symbolic_links_out_of_the_site_are_not_followed() -> std::io::Result<()> {
    let project = Project::new();
    project
        .write_page("<mon-figure src=../a.txt></mon-figure>")
        .write("other/a.html", "<mon-figure>invalid</mon-figure>");
    for (name, target) in [("a.txt", "../other/a.html"), ("a.html", "../other/a.html"), ("b", "../other"), ("c", ".")] {
        std::os::unix::fs::symlink(target, project.0.path().join("site").join(name))?;
    }
    project.check("site", 0, &["1 figure and 0 links in 2 pages: 3 unchecked items."]);
    Ok(())
}

#[test]
fn figures_in_inert_markup_and_in_the_bundled_manual_are_skipped() {
    let project = Project::new();
    project.write_page(format!(
        "<template>{FIGURE}</template><noscript>{FIGURE}</noscript><!--{FIGURE}--><code>&lt;mon-figure></code>\
         <iframe src='../m/?scenario=leader-dies'></iframe>"
    ));
    project.write("site/m/monscope-element.js", "").write("site/m/manual.css", "").write("site/m/primer.html", FIGURE);
    project.write("site/m/index.html", "<mon-scope from-address></mon-scope>").write("site/binary.html", [31, 139, 0]);
    project.check("site", 0, &["no figures found", "skipping monscope's own", "<iframe>", "2 unchecked items"]);
    project.check("site/m", 0, &["Found 1 figure "]);
    project.check("site/m/manual.css", 2, &["is not an HTML file"]);
    project.check("missing", 2, &["cannot read `missing`"]);
}

#[test]
fn a_file_that_an_element_refuses_for_a_replacement_character_is_invalid() {
    let project = Project::new();
    project.write("site/guide/own.txt", "monitors 3\ntitle caf\u{fffd}");
    project.write_page("<mon-figure src=own.txt></mon-figure>").check("site", 2, &["line 2 has U+FFFD"]);
}

#[test]
fn pages_are_decoded_and_their_text_is_printed_safely() {
    let (project, start) = (Project::new(), format!("{FIGURE}<a href=#f data-mon=a>"));
    project.write("site/guide/index.html", encode_utf16(&format!("{start}选举"))).check("site", 0, &["\"选举\""]);
    project.write_page([b"<meta charset='latin1'>", start.as_bytes(), b"caf\xe9"].concat());
    project.check("site", 2, &["the page is not valid UTF-8", "save the page as UTF-8"]);
    project.write_page(b"<meta charset='latin1'>A page without a figure: caf\xe9").check("site", 0, &[]);
    let key = "AQAAAAAAAAAAABAAAAAAAAAAAAAAAAAAAAAAAA==";
    project.write_page(format!("{FIGURE}<a href=#f data-do='kill {key}'>\u{1b}[2J {key}</a>"));
    for args in ["site", "site --format json"] {
        let Output { stdout, stderr, .. } = project.check(args, 2, &[]);
        assert!(
            [&stdout, &stderr].iter().all(|text| !text.contains(&key[..30]) && !text.contains('\u{1b}')),
            "{stderr}"
        );
    }
}

#[test]
fn a_src_file_with_invalid_bytes_is_a_finding() {
    let project = Project::new();
    project.write_page("<mon-figure src=../s.txt></mon-figure>");
    project.write("site/s.txt", b"monitors 3\nnote 1s \"Z\xfcrich\"");
    project.check("site", 2, &["line 2 is not valid UTF-8; save the file as UTF-8"]);
    project.write("site/s.txt", &encode_utf16("monitors 3")[2..]);
    project.check("site", 2, &["UTF-16 without a byte order mark"]);
}

#[test]
fn ignored_content_and_suspect_actions_are_reported() {
    let link = |attributes: &str| format!("{FIGURE}<a href=#f {attributes}>Go</a>");
    let modern = |lines: &str, links: &[&str]| {
        let links: Vec<_> = links.iter().map(|attributes| format!("<a href=#f {attributes}>Go</a>")).collect();
        format!("<mon-figure id=f steps>edition modern\nmonitors 3\n{lines}</mon-figure>{}", links.concat())
    };
    let (classic, set_strategy) = (Some("`classic` strategy"), "data-do='set_strategy disallow'");
    let project = Project::new();
    project.write("site/three.txt", "monitors 3");
    for (html, message) in [
        ("<mon-figure scenario=leader-dies>at 5s kill b</mon-figure>".into(), Some("`scenario` sets")),
        ("<mon-scope src=../three.txt>Title of this figure</mon-scope>".into(), Some("`src` sets")),
        ("<mon-scope src=../three.txt><p>The article".into(), Some("`src` sets")),
        ("<mon-scope src=../three.txt scenario=leader-dies></mon-scope>".into(), Some("`scenario` is ignored")),
        (
            "<mon-scope>seed 2<script type=application/json>{\"monscope\":1,\"monitors\":3}</script>".into(),
            Some("JSON"),
        ),
        ("<mon-figure scenario=leader-dies><img><figure>No scripts</figure></mon-figure>".into(), None),
        ("<div><mon-figure scenario='leader-dies' /></div><p>The article".into(), None),
        ("<mon-figure actions='kill a; boot A'>monitors 3</mon-figure>".into(), Some("not mon.a")),
        (link("data-do='boot all'"), Some("`all` is read as the name")),
        (link("data-do='boot d' data-id=1 data-domain=x data-toggle=tip"), None),
        (link("data-do='kill a' data-effect=ripple data-export=csv data-test=link title='leader b'"), None),
        ("<mon-scope>monitors 3\nat 5s kill a by user\nexpect at 30s leader a</mon-scope>".into(), Some("skipped")),
        (link("data-monitor=a"), Some("did you mean `data-mon`?")),
        (format!("{FIGURE}<svg><a xlink:href=#f data-mon=a></a></svg>"), Some("`xlink:href`")),
        (modern("at 9s disallow a", &[]), classic),
        (modern("disallowed a", &[]), classic),
        (modern("", &["data-do='disallow a'", set_strategy]), classic),
        (modern("", &[set_strategy, "data-reset data-do='disallow a'"]), classic),
        (modern("", &[set_strategy, "data-do='disallow a'"]), None),
        (modern("disallowed a", &[set_strategy]), None),
        (modern("strategy disallow", &["data-do='disallow a'"]), None),
    ] {
        // The other figures do something other than their authors wrote.
        let is_error =
            message.is_some_and(|text| !["`src` sets", "skipped", "did you mean `data-mon`?"].contains(&text));
        let output = project.write_page(&html).check("site --format json", 2 * i32::from(is_error), message.as_slice());
        let page: Value = serde_json::from_str(&output.stdout).expect("one line");
        let count =
            |field: &str| [&page, &page["figures"][0]].iter().filter_map(|it| it[field].as_array()).flatten().count();
        assert_eq!(count("findings"), usize::from(is_error), "{html}\n{page}");
        assert_eq!(count("findings") + count("warnings"), message.iter().count(), "{html}\n{page}");
    }
}

#[test]
fn unchecked_pages_are_marked_without_a_finding() {
    let project = Project::new();
    project.write("site/a.html", FIGURE).write("site/deck.html", "<section data-markdown=deck.md></section>");
    project.write("site/deck.md", "```mon-figure\nmonitors 3\n```");
    assert_eq!(project.check("site", 0, &["in 2 pages: 2 unchecked pages (such as site/a.html"]).stderr, "");
    let Output { stdout, stderr, .. } = project.write_page(FIGURE).check("site --format json", 0, &[]);
    assert!(!stdout.contains("kind") && stderr.is_empty(), "{stdout}{stderr}");
    let pages = stdout.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    assert_eq!(pages.map(|page| page["unchecked"].is_string()).collect::<Vec<_>>(), [true, true, false]);
}

#[test]
fn a_script_problem_is_an_error_only_if_the_files_prove_it() {
    let module = |folder: &str| format!("<script type=module src='{folder}/monscope-figure.js'></script>");
    let sheet = |folder: &str| format!("<link rel=stylesheet href={folder}/s.css>");
    let inline = |code: &str| format!("<script type=module>{code}</script>");
    // The exit status without and with a copy of monscope in the site.
    for (head, statuses) in [
        (module("wrong"), [0, 2]),
        (sheet("") + &module("/mapped"), [0, 0]),
        (sheet("/v123") + &module("/lib/m"), [0, 0]),
        (format!("<base href=/>{}{}", sheet(""), module("mapped")), [0, 0]),
        (module("{{ site.baseurl }}/lib/m"), [0, 0]),
        (module("%PUBLIC_URL%/lib/m"), [0, 0]),
        (inline("import 'monscope/figure'"), [0, 0]),
        (inline("import './App'; import 'monscope/figure'"), [0, 0]),
        (module("/lib/m").replace("type=module", ""), [2, 2]),
        (module("lib/m").replace("figure", "element"), [2, 2]),
    ] {
        let project = Project::new();
        project.write("site/s.css", "").write("site/index.html", head + FIGURE);
        let check = |status| {
            project.check("site", status, &[if status == 0 { ": 1 warning, 1 unchecked page" } else { ": 1 error." }]);
            project.check("site/index.html", status, &[]);
        };
        check(statuses[0]);
        project.write("site/lib/m/monscope-figure.js", r#"define("mon-figure"); import.meta"#);
        check(statuses[1]);
    }
}

#[test]
fn a_blocking_policy_is_an_error_before_the_folder_is_copied() {
    let policy = r#"<meta http-equiv=content-security-policy content="script-src 'self'">"#;
    Project::new().write("site/a.html", [policy, SCRIPT, FIGURE].concat()).check("site", 2, &["blocks WebAssembly"]);
}

#[test]
fn a_script_that_is_loaded_lazily_gets_no_warning() {
    let loader = "<script>onload = () => import('./figure-blocks.js')</script>";
    let page = format!("{loader}<pre><code class=language-mon-figure>monitors 3</code></pre>");
    Project::new().write_page(page).check("site", 0, &[": 1 unchecked page"]);
}

#[test]
fn a_block_can_have_a_name_or_a_bare_class() {
    let project = Project::new();
    for code in [
        "<code class=language-mon-figure>:id: f",
        "<code class=language-mon-figure>:name: f",
        "<code class=mon-figure>",
    ] {
        project.write_page(format!("<pre>{code}\nmonitors 3</code></pre>"));
        project.write("site/guide/monscope-blocks.js", r#"import "./monscope-figure.js"; "mon-figure""#);
        project.check("site", 0, &["1 figure", "no problems"]);
    }
}

#[test]
fn a_page_that_quotes_an_export_still_has_its_figures_checked() {
    let project = Project::new();
    let export = "<script id=\"monscope-content\" data-version=\"1\">monitors%203</script>";
    let figure = "<mon-figure>monitors 3\nexpect at 9s leader b</mon-figure>";
    for quotation in [
        format!("<iframe srcdoc='{export}'></iframe>"),
        format!("<!-- {export} -->"),
        format!("<template><template></template>{export}</template>"),
    ] {
        project.write_page(format!("{quotation}\n{figure}"));
        project.check("site", 1, &["1 figure"]);
    }
}

#[test]
fn errors_in_an_exported_page_that_src_names_refer_to_its_scenario() {
    let project = Project::new();
    project.write_page("<mon-scope src=\"lesson.txt\"></mon-scope>");
    for (scenario, status, expected) in [
        ("monitors 3\nat 9s kil a\nat 10s restrt a", 2, &["`kill`?", "`restart`?"][..]),
        ("monitors 3\nexpect at 9s leader b", 1, &["line 2"]),
    ] {
        let content = scenario.replace(' ', "%20").replace('\n', "%0A");
        let html = format!("<html>\n<script id=\"monscope-content\" data-version=\"1\">{content}</script>");
        project.write("site/guide/lesson.txt", html).check("site", status, expected);
    }
}

#[test]
fn an_exported_page_is_checked_alone_and_in_a_site() {
    let project = Project::new();
    let export = |version: u8, scenario: &str| {
        let content = scenario.replace(' ', "%20").replace('\n', "%0A");
        let html = format!("<html>\n<script id=\"monscope-content\" data-version=\"{version}\">{content}</script>");
        project.write("site/lesson.html", html)
    };
    export(1, "monitors 3\nexpect at 9s leader a").check("site/lesson.html", 0, &["1 figure", "no problems"]);
    let run = || capture(monscope("run site/lesson.html --format text").current_dir(&project.0));
    assert_eq!((run().status, run().stderr), (0, String::new()));
    for (version, scenario, status, message) in [
        (1, "monitors 3\nexpect at 9s leader b", 1, "line 2 of the scenario"),
        (1, "monitors 3\nat 9s kil a", 2, "did you mean `kill`?"),
        (2, "monitors 3", 2, "exported by a later version"),
        (1, "", 2, "no scenario of its own"),
    ] {
        export(version, scenario).check("site/lesson.html", status, &[message]);
        if scenario.is_empty() {
            project.check("site", 0, &["skipping `site/lesson.html`"]);
        } else {
            project.check("site", status, &[message]);
        }
        assert_eq!(run().status, status, "{}", run().stderr);
    }
}

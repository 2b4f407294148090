//! Tests that the checker reads markup as the elements do.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::fences::{FIGURE_BLOCK, SCOPE_BLOCK};
use super::folder::PageFile;
use super::markup::Markup;
use super::urls::Resolver;
use super::{dom, links};

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).expect("the file exists")
}

fn shared_cases(group: &str) -> Vec<Value> {
    let cases: Value = serde_json::from_str(&read("tests/e2e/fixtures/figure-markup.json")).expect("valid JSON");
    cases[group].as_array().expect("a list").clone()
}

#[test]
fn text_is_read_as_in_the_browser() {
    for case in shared_cases("text") {
        let tree = dom::parse(case["html"].as_str().expect("a string"));
        let texts: Vec<String> = Markup::find(tree.root()).figures.into_iter().map(|figure| figure.text).collect();
        assert_eq!(texts, [case["text"].clone()], "{}", case["name"]);
    }
}

#[test]
fn links_control_the_same_figures_as_in_the_browser() {
    for case in shared_cases("links") {
        let (tree, file) = (dom::parse(case["html"].as_str().expect("a string")), PageFile::default());
        let (markup, resolver) = (Markup::find(tree.root()), Resolver::new(&file, tree.root()));
        let figures = markup.links.iter().map(|link| links::find_figure(*link, &markup.figures, &resolver).ok());
        assert_eq!(figures.collect::<Value>(), case["figures"], "{}", case["name"]);
    }
}

#[test]
fn blocks_have_every_option_of_the_scripts() {
    for (kind, script) in [(FIGURE_BLOCK, "figure-blocks.js"), (SCOPE_BLOCK, "monscope-blocks.js")] {
        let source = read(&format!("www/element/{script}"));
        let list = source.split_once("\".split(\" \")").and_then(|(before, _)| before.rsplit('"').next());
        for name in list.expect("the script lists its options").split(' ') {
            assert!(kind.options.split(' ').any(|option| option == name), "{script}: {name}");
        }
    }
}

#[test]
fn a_block_overrides_the_defaults_in_the_url_of_the_script() {
    let tree = dom::parse(
        "<pre><code class='language-monscope,seed=2,show=stage,log hljs'>monitors 3</code></pre>\
         <pre class=mon-figure from=1s to=9s><code>:from: 2s\n:steps:\n:form: 3s\nmonitors 3</code></pre>\
         <script src='m/monscope-blocks.js?autoplay&amp;seed=1&t=1%20s&v=5'></script>",
    );
    let figures = Markup::find(tree.root()).figures;
    let attributes = |index: usize| format!("{:?}", figures[index].attributes);
    assert_eq!(attributes(0), r#"{"autoplay": "", "seed": "2", "show": "stage,log", "t": "1 s"}"#);
    assert_eq!(attributes(1), r#"{"from": "2s", "seed": "1", "steps": "", "to": "9s"}"#);
    assert_eq!(figures[1].text, ":form: 3s\nmonitors 3");
}

#[test]
fn misnested_markup_is_repaired_as_in_a_browser() {
    let tree = dom::parse("<table><tr><td>3</td></tr>1<i>2</i></table><b>4<p>5</b>6<template>x</template>");
    assert_eq!(dom::text_content(tree.root()), "123456");
}

//! Tests that an embed snippet keeps its text in a page that declares no encoding.

use monscope_core::scenario::gallery::GALLERY;
use monscope_view::page_url::PageUrl;
use monscope_view::page_url::embed::snippet;
use monscope_view::page_url::hosting::Host;

const NOTE: &str = "naïve 选举 🗳";

fn snippets_of(host: Host, options: &PageUrl) -> [String; 2] {
    [snippet(host, "课程/", "课程/index.html", options), host.figure_snippet("课程/", options, true)]
}

fn run_with_note() -> PageUrl {
    PageUrl { text: Some(format!("monitors 3\nnote 1s \"{NOTE}\"\n")), ..PageUrl::default() }
}

#[test]
fn html_has_character_references_in_its_text_and_attributes() {
    for html in snippets_of(Host::Html, &run_with_note()) {
        assert!(html.contains("note 1s \"na&#xEF;ve &#x9009;&#x4E3E; &#x1F5F3;\"\n"), "{html}");
        assert!(html.contains("src=\"&#x8BFE;&#x7A0B;/monscope-offline.js\""), "{html}");
    }

    let built_in_runs = GALLERY.iter().map(|entry| PageUrl { scenario: Some(entry.slug), ..PageUrl::default() });
    for options in built_in_runs.chain([run_with_note()]) {
        for html in [Host::Html, Host::Frame].into_iter().flat_map(|host| snippets_of(host, &options)) {
            assert!(html.is_ascii(), "{html}");
        }
    }
}

#[test]
fn a_directive_and_a_code_block_have_the_text_itself_because_they_decode_no_references() {
    for source in [Host::Sphinx, Host::MdBook].into_iter().flat_map(|host| snippets_of(host, &run_with_note())) {
        assert!(source.contains(NOTE), "{source}");
    }
}

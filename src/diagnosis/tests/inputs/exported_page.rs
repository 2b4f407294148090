//! Exported web pages give their scenario as a string, as a file and as a stream.

use monscope_core::input::exported_page::{ExportedPageFilter, MAX_TAG_BYTES, exported_scenario};
use monscope_core::input::read;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::text::phrase;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::files::open_document;

fn page(version: &str, content: &str) -> String {
    format!(
        "<!doctype html>\n<title>kill 1</title>\n<script type=\"text/plain\" id=\"monscope-content\" \
         data-version=\"{version}\" data-start=\"notes=wait&amp;src=scenario.txt\">{content}</script>\n\
         <pre>\nmonitors 7\n</pre>\n"
    )
}

/// Reads `html` as a string, as a whole file and as a stream, which must agree.
fn read_in_every_way(html: &str) -> Result<Scenario, DocError> {
    let mut reader = Reader::default();
    html.as_bytes().chunks(7).for_each(|chunk| reader.feed(chunk));
    for document in [open_document(html.as_bytes()), reader.into_reading().cluster] {
        assert_eq!(document.map(|document| document.scenario), read(html));
    }
    read(html)
}

#[test]
fn an_exported_page_gives_its_scenario() {
    let html = page("1", "title%20%E9%80%89%20%3Cb%3E%0Amonitors%203%0A");
    let minified = html.replace(['"', '\n'], "");
    for html in [format!("\u{feff}{}", html.replace('\n', "\r\n")), minified, html] {
        assert_eq!(read_in_every_way(&html), read("title 选 <b>\nmonitors 3"));
    }
}

#[test]
fn a_reformatted_page_is_still_an_export() {
    let html = page("1", "monitors%203");
    for (original, replacement) in [
        ("\" ", "\"\n      "),
        ("\">", "\"\n    >"),
        ("monitors%203", "\n      monitors%203\n    "),
        ("=\"", " =\n\""),
        ("\"", "'"),
        ("script", "SCRIPT"),
        (" id=", " ID="),
        ("</script>", "</script\n>"),
        ("type=\"text/plain\"", "title=\"a > b\""),
        ("<title>", "<!-->\n<!-- a\n<style> --><style>a > b { content: '<!--' }\n</style>< <title>"),
    ] {
        let reformatted = html.replace(original, replacement);
        assert_eq!(read_in_every_way(&reformatted), read("monitors 3"), "{reformatted}");
    }
}

#[test]
fn a_page_that_only_quotes_an_export_is_not_one() {
    let element = "<script id=\"monscope-content\" data-version=\"1\">monitors%205</script>";
    let padding = "<p>\n".repeat(MAX_TAG_BYTES);
    for quotation in [
        format!("<iframe srcdoc='{element}'></iframe>"),
        format!("<iframe\nsrcdoc = '{padding}{element}' title='>{element}'></iframe>"),
        format!("<!--\n{element}\n-->"),
        format!("<textarea>{element}</textarea>"),
        format!("<template>\n{element}</template>"),
        format!("<script>const page = `{}`;</script>", element.replace("</", "<\\/")),
    ] {
        let html = format!("<!doctype html>\n{quotation}\n");
        let mut filter = ExportedPageFilter::default();
        assert!(!html.lines().any(|line| filter.should_skip(line.as_bytes())), "{quotation}");
        assert_eq!(exported_scenario(&html), None, "{quotation}");
        assert_eq!(read_in_every_way(&(html + &page("1", "monitors%203"))), read("monitors 3"), "{quotation}");
    }
}

#[test]
fn an_unreadable_page_gets_its_own_error() {
    let whole = page("1", "monitors%203");
    for (html, phrase) in [
        (page("2", "another format"), phrase::ExportedLater),
        (page("1", ""), phrase::ExportedEmpty),
        (page("1", "monitors%2"), phrase::ExportedDamaged),
        (page("", "monitors%203"), phrase::ExportedDamaged),
        (whole[..whole.find("</script").expect("an end tag")].to_owned(), phrase::ExportedDamaged),
    ] {
        assert_eq!(read_in_every_way(&html), Err(DocError::new(Position::NOWHERE, phrase)), "{html}");
    }
}

#[test]
fn a_scenario_may_quote_the_markup() {
    let text = "monitors 3\n# <script id=monscope-content data-version=1>monitors%205</script>\n";
    assert_eq!(read_in_every_way(text), read("monitors 3"));
}

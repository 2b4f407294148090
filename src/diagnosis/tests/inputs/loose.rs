//! Scenarios with informal syntax, and how release `18415e13` parsed them.

use monscope_core::input::source_errors::source_errors;
use monscope_diagnosis::files::{document_text, open_document};
use monscope_test_support::cluster::read;
use monscope_view::page_url::PageUrl;
use serde_json::Value;

#[test]
fn loose_texts_keep_their_released_meaning() {
    for line in include_str!("../../../../tests/documents/loose.jsonl").lines() {
        let record: Value = serde_json::from_str(line).expect("a record");
        let text = record["text"].as_str().expect("a text");
        let expected = record.get("now").unwrap_or(&record["released"]).as_str().map(|text| read(text).to_text());
        assert_eq!(open_document(text.as_bytes()).ok().map(|document| document.scenario.to_text()), expected, "{text}");
    }
}

#[test]
fn an_error_quotes_what_was_typed() {
    for (line, column, message) in [
        ("at 12,000ms kill 0", 4, "the comma in `12,000ms` is ambiguous"),
        ("Latency: 1,000ms", 10, "the comma in `1,000ms` is ambiguous"),
        ("At 1 min, Kil a", 11, "`Kil` is not an action"),
        ("at 11 days kill a", 4, "found `11 days`"),
    ] {
        let text = format!("monitors 3\n{line}");
        let errors = source_errors(&document_text(text.as_bytes()), open_document(text.as_bytes()).err().expect(line));
        assert_eq!((errors[0].line.as_deref(), errors[0].error.column), (Some(line), column));
        assert!(errors[0].error.to_string().contains(message), "{}", errors[0].error);
    }
}

#[test]
fn the_start_time_of_a_page_is_in_milliseconds_unless_it_has_a_unit() {
    for time in ["90000", "1.5m", "1 min 30 s"] {
        let mut options = PageUrl::default();
        assert_eq!(options.set("t", time).map(|()| options.at.map(|at| at.0)), Ok(Some(90_000_000)), "{time}");
    }
}

/// Drafts and recordings store a hash of the printed text.
#[test]
fn the_printer_adds_quotes_only_where_a_loose_reading_would_differ() {
    for text in [
        "title “Split” brain\nmonitors 3\nask 1s \"Which?\" first* second Yes. 0 d\n",
        "title \"“Split”\"\nmonitors a \"b.\"\nask 1s \"Which?\" 1 \"second\"* \"a.\"\n",
    ] {
        assert_eq!(read(text).to_text(), text);
    }
}

//! A large JSON scenario gives the same result as a small one.

use monscope_core::scenario::Scenario;
use monscope_core::scenario::limits::{DOCUMENT_MAX, LINES_MAX, SCRIPT_MAX};
use monscope_core::scenario::syntax::DocError;
use monscope_diagnosis::files::open_document;

const HEAL: &str = r#"{"at_ms": 1000, "do": "heal"}"#;

/// Returns a scenario whose list `field` has `items`, padded so that the list is larger than any that is parsed in
/// Ceph's output.
fn large_scenario(field: &str, items: &[&str]) -> String {
    let separator = format!(",\n{}", " ".repeat(300_000 / items.len()));
    format!("{{\"monscope\": 1, \"monitors\": 3, \"{field}\": [\n{}\n]}}", items.join(&separator))
}

fn surroundings(json: &str) -> [String; 3] {
    [json.to_owned(), format!("```json\n{json}\n```\n"), format!("$ cat scenario.json\n{json}\n$ \n")]
}

fn open(text: &str) -> Result<Scenario, DocError> {
    open_document(text.as_bytes()).map(|document| document.scenario)
}

#[test]
fn a_valid_script_is_read_whole() {
    for text in surroundings(&large_scenario("script", &[HEAL; 6_000])) {
        assert_eq!(open(&text).map(|scenario| scenario.script.len()), Ok(6_000));
    }
}

#[test]
fn an_error_in_a_large_list_is_reported() {
    let with_last = |last| [vec![HEAL; 6_000], vec![last]].concat();
    let expectation = r#"{"at_ms": 1000, "epoch": 8}"#;
    for (field, items, message) in [
        ("script", with_last(r#"{"at_ms": 2000, "do": "hael"}"#), "hael"),
        ("script", vec![HEAL; SCRIPT_MAX + 1], "10000"),
        ("expect", vec![expectation; LINES_MAX + 1], "2000"),
        ("rules_off", vec![r#""majorty""#; 1_000], "majorty"),
    ] {
        for text in surroundings(&large_scenario(field, &items)) {
            let error = open(&text).map(|_| ()).expect_err(field);
            assert!(error.to_string().contains(message), "{field}: {error}");
        }
    }
    for text in surroundings(&large_scenario("script", &with_last(r#"{"at_ms" 2000}"#))) {
        assert!(open(&text).is_err());
    }
}

#[test]
fn a_note_that_quotes_ceph_does_not_replace_the_scenario() {
    let note = r#""notes": [{"at_ms": 0, "text": "mon: 3 daemons, quorum a,b,c (age 4d)"}], "script""#;
    let with_note = |items| large_scenario("script", items).replace(r#""script""#, note);
    for text in surroundings(&with_note(&[HEAL; 100])) {
        assert_eq!(open(&text).map(|scenario| scenario.script.len()), Ok(100));
    }

    let misspelled = with_note(&[HEAL, r#"{"at_ms": 2000, "do": "hael"}"#]);
    let too_large = with_note(&[HEAL; 100]).replace("\n]", &(" ".repeat(DOCUMENT_MAX) + "]"));
    for (json, message) in [(misspelled, "hael"), (too_large, "size limit")] {
        for text in surroundings(&json) {
            let error = open(&text).map(|_| ()).expect_err(message);
            assert!(error.to_string().contains(message), "{error}");
        }
    }
}

#[test]
fn a_scenario_above_the_size_limit_is_refused() {
    let json = large_scenario("script", &[HEAL; 100]).replace("\n]", &(" ".repeat(DOCUMENT_MAX) + "]"));
    for text in surroundings(&json) {
        let error = open(&text).map(|_| ()).expect_err("too large");
        assert!(error.to_string().contains("size limit"), "{error}");
    }
}

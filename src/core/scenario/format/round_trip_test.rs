//! Property tests which check that printing a scenario and parsing it back gives the same scenario, in both formats.

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;

use super::keywords;
use crate::arbitrary::scenario;
use crate::mon::{MonId, RankSet};
use crate::scenario::syntax::DocError;
use crate::scenario::{Condition, parse, parse_value};

fn to_test_error(error: &DocError, document: &str) -> TestCaseError {
    TestCaseError::fail(format!("{error}\n{document}"))
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn text_format_round_trips(scenario in scenario()) {
        let text = scenario.to_text();
        prop_assert_eq!(parse(&text).map_err(|error| to_test_error(&error, &text))?, scenario);
    }

    #[test]
    fn json_format_round_trips(scenario in scenario()) {
        let json = scenario.to_json();
        prop_assert_eq!(parse(&json).map_err(|error| to_test_error(&error, &json))?, scenario.clone());
        prop_assert_eq!(parse_value(&scenario.to_value()).map_err(|error| to_test_error(&error, ""))?, scenario);
    }

    #[test]
    fn arbitrary_text_does_not_panic(text in "\\PC{0,200}") {
        let _ = parse(&text);
    }

    #[test]
    fn corrupted_document_does_not_panic(
        scenario in scenario(), json in any::<bool>(), at in any::<Index>(), junk in "\\PC{0,3}",
        removed_len in 0..9_usize,
    ) {
        let mut chars: Vec<char> = if json { scenario.to_json() } else { scenario.to_text() }.chars().collect();
        let at = at.index(chars.len());
        chars.splice(at..(at + removed_len).min(chars.len()), junk.chars());
        if let Err(error) = parse(&String::from_iter(chars)) {
            prop_assert!(!error.to_string().is_empty());
        }
    }
}

/// A document written before a condition was added may use its keyword as a monitor name.
#[test]
fn newer_condition_keywords_are_valid_monitor_names() {
    for name in keywords::NEWER_CONDITIONS {
        let legacy_text = format!("monitors a {name} c\nexpect by 60s leader a quorum a {name} epoch 8\n");
        let scenario = parse(&legacy_text).expect("a valid scenario");
        let expected = [Condition::Leader(Some(MonId(0))), Condition::Quorum(RankSet(0b11)), Condition::Epoch(8)];
        assert_eq!(scenario.expects[0].conditions, expected, "{name}");
        assert_eq!(parse(&scenario.to_text()), Ok(scenario));
    }
    let current_text = "monitors a mon.serving c\nexpect by 60s quorum a mon.serving serving\n";
    let scenario = parse(current_text).expect("a valid scenario");
    assert_eq!(scenario.expects[0].conditions, [Condition::Quorum(RankSet(0b11)), Condition::Serving]);
    assert_eq!(scenario.to_text(), current_text);
}

//! The troubleshooting guides, which the diagnosis opens by their titles.

use std::collections::BTreeSet;
use std::fs;

use monscope_core::text::{Lang, Phrase};

#[test]
fn guide_headings_match_their_phrases() {
    let path = [env!("CARGO_MANIFEST_DIR"), "/docs/troubleshooting.md"].concat();
    let text = fs::read_to_string(path).expect("the manual has it");
    let titles: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("## ")).collect();
    let named = [
        Phrase::ClinicTooFew,
        Phrase::ClinicOutside,
        Phrase::ClinicAgain,
        Phrase::ClinicComesAndGoes,
        Phrase::ClinicClockSkew,
        Phrase::ClinicLost,
        Phrase::ClinicRestart,
    ];
    assert_eq!(titles, named.map(|title| Lang::En.say(title)));
}

#[test]
fn both_languages_give_the_same_code() {
    let code = |text: &'static str| text.split('`').skip(1).step_by(2).collect::<BTreeSet<_>>();
    assert_eq!(
        code(include_str!("../../docs/troubleshooting.md")),
        code(include_str!("../../docs/troubleshooting.zh.md"))
    );
}

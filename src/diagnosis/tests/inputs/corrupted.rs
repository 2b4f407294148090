//! Fuzzes recorded Ceph output and scenarios with a fixed seed: the parser never panics, and every error has a message.

use std::fs;

use monscope_core::input::read;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_diagnosis::files::open_document;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;
use proptest::proptest;

const ROUNDS: u32 = 4_000;

/// Tokens that are significant in at least one input format.
const SYNTAX_TOKENS: &[&str] = &[
    "{",
    "}",
    "[",
    "]",
    "\"",
    "'",
    "\\",
    "\n",
    "\n\n",
    "> ",
    "...",
    "=\n",
    "&quot;",
    "<br>",
    "\u{1b}[1m",
    "\u{2028}",
    "ü",
    "\0",
    "- ",
    "---\n",
    "```\n",
    "epoch 4\n",
    "mon.",
    "monitors 3\n",
    ": ",
    ",",
    "-1",
    "99999999999999999999",
    "<monmap>",
];

fn load_samples() -> Vec<Vec<u8>> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/pasted");
    let files = [folder, &[folder, "/around"].concat()].map(|folder| fs::read_dir(folder).expect("a folder of pastes"));
    let mut paths: Vec<_> = files.into_iter().flatten().map(|entry| entry.expect("a file").path()).collect();
    paths.retain(|path| path.is_file());
    paths.sort();
    paths.iter().map(|path| fs::read(path).expect("a paste")).collect()
}

fn corrupt(bytes: &mut Vec<u8>, samples: &[Vec<u8>], dice: &mut Dice) {
    let random_up_to = |dice: &mut Dice, length: usize| dice.below(length as u64 + 1) as usize;
    let from = random_up_to(dice, bytes.len());
    let to = (from + random_up_to(dice, 40)).min(bytes.len());
    match dice.below(6) {
        0 => drop(bytes.drain(from..to)),
        1 => bytes.truncate(from),
        2 => drop(bytes.drain(..from)),
        3 => drop(bytes.splice(from..to, dice.pick(SYNTAX_TOKENS).bytes())),
        4 => {
            let tail = bytes[from..].to_vec();
            bytes.extend(tail);
        }
        _ => {
            let other = &samples[random_up_to(dice, samples.len() - 1)];
            let start = random_up_to(dice, other.len());
            bytes.splice(from..from, other[start..].iter().copied());
        }
    }
}

fn check_corruptions(samples: &[Vec<u8>]) {
    let mut dice = Dice::new(22);
    for _ in 0..scaled(ROUNDS) {
        let mut bytes = samples[dice.below(samples.len() as u64) as usize].clone();
        for _ in 0..=dice.below(4) {
            corrupt(&mut bytes, samples, &mut dice);
        }

        match open_document(&bytes) {
            Ok(opened) => assert!(!opened.scenario.monitors.is_empty()),
            Err(error) => assert!(!error.text(Lang::En).is_empty()),
        }
        if let Err(error) = read(&String::from_utf8_lossy(&bytes)) {
            assert!(!error.text(Lang::En).is_empty());
        }
    }
}

#[test]
fn corrupted_ceph_output_is_parsed_or_rejected_with_a_message() {
    check_corruptions(&load_samples());
}

#[test]
fn corrupted_scenarios_are_parsed_or_rejected_with_a_message() {
    let scenarios = GALLERY.iter().map(|entry| entry.scenario());
    let texts = scenarios.flat_map(|scenario| [scenario.to_text(), scenario.to_json()]);
    check_corruptions(&texts.map(String::into_bytes).collect::<Vec<_>>());
}

proptest! {
    #[test]
    fn arbitrary_text_never_causes_a_panic(text in r"\PC{0,200}") {
        let _ = read(&text);
    }
}

//! Fuzzes recorded Ceph output with a fixed seed: the parser never panics, and every error has a message.

use std::fs;

use monscope_core::input::Document;
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;

use monscope_test_support::dice::Dice;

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
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/pasted");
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

#[test]
fn corrupted_input_is_parsed_or_rejected_with_a_message() {
    let samples = load_samples();
    let mut dice = Dice::new(22);
    for _ in 0..scaled(ROUNDS) {
        let mut bytes = samples[dice.below(samples.len() as u64) as usize].clone();
        for _ in 0..=dice.below(4) {
            corrupt(&mut bytes, &samples, &mut dice);
        }
        match Document::open(&bytes) {
            Ok(opened) => assert!(!opened.scenario.monitors.is_empty()),
            Err(error) => assert!(!error.text(Lang::En).is_empty()),
        }
    }
}

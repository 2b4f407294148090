//! Tests that the reader recovers what it can from corrupt logs, and never panics.

use std::io::{Read, Write};

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::evidence::logs::{ReadProblem, is_log, replay_scenario};
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

use super::{election_summaries, json_lines, load, read};

const FUZZ_ITERATIONS: u32 = 3_000;

/// Returns log lines in many formats, sorted so that the fuzz test does not depend on directory order.
fn sample_lines() -> Vec<Vec<u8>> {
    let mut lines: Vec<Vec<u8>> = Vec::new();
    for file in std::fs::read_dir(super::fixtures_dir().join("fragments")).expect("fragments") {
        let bytes = std::fs::read(file.expect("a file").path()).expect("a readable file");
        lines.extend(bytes.split(|byte| *byte == b'\n').map(<[u8]>::to_vec));
    }
    for file in ["journal.json", "journal-seconds.txt", "skew-by-rank.log", "new-year/b.syslog.1", "new-year/a.syslog"]
    {
        lines.extend(load(&format!("inputs/{file}")).split(|byte| *byte == b'\n').map(<[u8]>::to_vec));
    }
    for file in ["summer-time-ends/ceph-mon.b.log", "merged-by-sort.log", "orderly-stop.log", "wrapped-victory.log"] {
        lines.extend(load(&format!("inputs/{file}")).split(|byte| *byte == b'\n').map(<[u8]>::to_vec));
    }
    lines.sort();
    lines
}

#[test]
fn randomly_corrupted_logs_give_well_formed_results() {
    const MUTATION_BYTES: &[u8] = b"\0\n {}[](),:=-.@>0123456789+TZabem\xff\xe2\x1f\x8b";
    let (lines, mut dice) = (sample_lines(), Dice::new(24));
    for _ in 0..scaled(FUZZ_ITERATIONS) {
        let mut log: Vec<u8> = Vec::new();
        for _ in 0..dice.below(30) {
            let mut line = lines[dice.below(lines.len() as u64) as usize].clone();
            for _ in 0..dice.below(4) {
                let at = dice.below(line.len() as u64 + 1) as usize;
                match dice.below(4) {
                    0 => line.truncate(at),
                    1 => line.insert(at, dice.pick(MUTATION_BYTES)),
                    2 if at < line.len() => line[at] = dice.pick(MUTATION_BYTES),
                    _ => line.extend_from_within(at..),
                }
            }
            log.extend(line);
            log.push(b'\n');
        }
        let mut reader = Reader::default();
        reader.begin(if dice.once_in(2) { "ceph-mon.a.log" } else { "" });
        log.chunks(dice.below(500) as usize + 1).for_each(|chunk| reader.feed(chunk));
        let input = reader.into_reading();
        assert!(json_lines(&input).last().is_some_and(|line| line["summary"].is_object()));
        let run = input.run;
        for states in &run.states {
            assert!(states.windows(2).all(|pair| pair[0].to == pair[1].from), "{states:?}");
        }
        is_log(&log);
        if let Some(scenario) = replay_scenario(&run) {
            let reparsed = monscope_core::input::read(&scenario.to_text());
            assert!(reparsed.is_ok(), "{}\n{reparsed:?}", scenario.to_text());
        }
    }
}

fn compress(text: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(text).expect("writing to memory succeeds");
    encoder.finish().expect("gzip")
}

#[test]
fn concatenated_gzip_is_read_and_truncation_or_corruption_is_reported() {
    let log = load("fragments/08-octopus-ceph.log-third-comes-and-goes.log");
    let expected = election_summaries(&read([("log", &log[..])]));
    let (head, tail) = log.split_at(1_000);
    let joined = [compress(head), compress(tail)].concat();
    assert_eq!(election_summaries(&read([("log", &joined[..])])), expected, "gzip files can be joined");

    let compressed = compress(&log);
    let run = read([("log", &compressed[..compressed.len() / 2])]);
    assert_eq!(run.files[0].problem, Some(ReadProblem::Truncated));
    assert!(run.elections.len() < expected.len() && !run.elections.is_empty(), "{:?}", election_summaries(&run));

    // A gzip header followed by a deflate block of the reserved type.
    let damaged = [&compressed[..], b"\x1f\x8b\x08\0\0\0\0\0\0\xff", &[7; 100]].concat();
    let run = read([("log", &damaged[..])]);
    assert_eq!(run.files[0].problem, Some(ReadProblem::Damaged));
    assert!(run.remarks[0].text(Lang::En).contains("is corrupt"));
}

#[test]
fn randomly_corrupted_archives_do_not_cause_a_panic() {
    let compressed = load("inputs/rotated.tar.gz");
    let mut archive = Vec::new();
    GzDecoder::new(&compressed[..]).read_to_end(&mut archive).expect("gzip");
    let mut dice = Dice::new(25);
    for round in 0..scaled(1_000) {
        let mut bytes = if round % 2 == 0 { compressed.clone() } else { archive.clone() };
        let index = dice.below(bytes.len() as u64) as usize;
        bytes[index] ^= 1 << dice.below(8);
        if dice.once_in(3) {
            bytes.truncate(dice.below(bytes.len() as u64) as usize);
        }
        read([("logs", &bytes[..])]);
    }
}

#[test]
fn a_wrong_checksum_is_reported() {
    let mut bytes = compress(&load("inputs/orderly-stop.log"));
    let checksum_offset = bytes.len() - 8;
    bytes[checksum_offset] ^= 1;
    assert!(super::remarks(&read([("log.gz", &bytes[..])])).contains("the content may be wrong"));
}

#[test]
fn a_file_that_is_not_a_log_gives_an_empty_run_and_one_remark() {
    for bytes in [&b""[..], b"hello\nthere", &[0, 159, 146, 150, 10, 0, 1], b"\x1f"] {
        let run = read([("some.log", bytes)]);
        assert!(run.is_empty() && run.elections.is_empty(), "{bytes:?}");
        assert_eq!(run.remarks.len(), 1, "{:?}", run.remarks);
    }
}

#[test]
fn markup_is_not_accepted_as_a_monitor_name() {
    let log = "2025-05-30T10:00:00.000123+0000 mon.a (mon.0) 1 : cluster [INF] mon.<b>x</b> calling monitor election";
    let run = read([("log", log.as_bytes())]);
    assert!(run.elections.is_empty() && run.monitors.iter().all(|mon| mon.name == "a"), "{:?}", run.monitors);
}

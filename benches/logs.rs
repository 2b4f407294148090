//! How fast logs are read, natively, beside `grep -c` on the same file: `make bench`. The file is what a monitor wrote
//! at debug 10 while two of five took the lead from each other, again and again.

use std::fs::{self, File};
use std::io::{BufWriter, Read, Write};
use std::path::PathBuf;
use std::process::Command;

use divan::Bencher;
use divan::counter::BytesCount;
use flate2::read::GzDecoder;
use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::Reader;

/// Megabytes: ten times the length takes ten times as long.
const SIZES: &[u64] = if option_env!("BENCH_SMOKE").is_some() { &[1] } else { &[30, 300] };
/// How much is read at once.
const PIECE: usize = 256 << 10;
/// How long the recording is, and when it begins: a multiple of an hour, so that only the hours change.
const HOUR: i64 = 3_600_000_000;
const BEGIN: Instant = Instant(1_795_402_800_000_000);

fn main() {
    divan::main();
}

/// The recording, an hour later each time.
fn generated(megabytes: u64) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("mon.a.{megabytes}.log"));
    if fs::metadata(&path).is_ok_and(|about| about.len() >= megabytes * 1_000_000) {
        return path;
    }
    let packed = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/logs/field/S11/mon.a.log.gz");
    let mut log = String::new();
    GzDecoder::new(File::open(packed).expect("a recording")).read_to_string(&mut log).expect("gzip");
    let hour = |at: Instant| at.to_string()[..13].to_owned();
    let mut file = BufWriter::new(File::create(&path).expect("a file for the benchmark"));
    let (mut written, mut at) = (0, BEGIN);
    while written < megabytes * 1_000_000 {
        let later = log.replace(&format!("\n{}", hour(BEGIN)), &format!("\n{}", hour(at)));
        file.write_all(later.as_bytes()).expect("room for it");
        written += later.len() as u64;
        at = at.plus(HOUR);
    }
    file.flush().expect("room for it");
    path
}

#[divan::bench(args = SIZES, sample_count = 5)]
fn read_a_log(bencher: Bencher<'_, '_>, megabytes: u64) {
    let path = generated(megabytes);
    let length = fs::metadata(&path).expect("it is there").len();
    let mut piece = vec![0; PIECE];
    bencher.counter(BytesCount::new(length)).bench_local(move || {
        let (mut file, mut reader) = (File::open(&path).expect("it is there"), Reader::default());
        reader.begin("mon.a.log");
        while let Ok(length @ 1..) = file.read(&mut piece) {
            reader.feed(&piece[..length]);
        }
        reader.into_reading().run.elections.len()
    });
}

#[divan::bench(args = SIZES, sample_count = 5)]
fn grep_counts_a_word(bencher: Bencher<'_, '_>, megabytes: u64) {
    let path = generated(megabytes);
    let length = fs::metadata(&path).expect("it is there").len();
    bencher
        .counter(BytesCount::new(length))
        .bench_local(move || Command::new("grep").args(["-c", "election"]).arg(&path).output().expect("grep"));
}

//! Tests with logs that span weeks or months.

use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::evidence::logs::Kind;

use super::rewritten::load_recording;
use super::{episode_summaries, episodes, remarks};

const MICROS_PER_DAY: i64 = 86_400_000_000;

fn shift_election_epoch(line: &str, offset: i64) -> String {
    let Some((_, rest)) = line.split_once("electionLogic(") else { return line.to_owned() };
    let epoch: i64 = rest.split(')').next().and_then(|epoch| epoch.parse().ok()).expect("an epoch");
    line.replace(&format!("({epoch})"), &format!("({})", epoch + offset))
        .replace(&format!("epoch {epoch}"), &format!("epoch {}", epoch + offset))
}

#[test]
fn a_link_that_breaks_on_30_days_is_30_incidents_and_one_finding() {
    let mut reader = Reader::default();
    for (name, log) in load_recording("S11") {
        reader.begin(&name);
        for (day, record) in (0..30).flat_map(|day| log.iter().map(move |record| (day, record))) {
            let line =
                format!("{} {}\n", record.at.plus(day * MICROS_PER_DAY), shift_election_epoch(&record.rest, day * 100));
            reader.feed(line.as_bytes());
        }
    }
    let run = reader.into_reading().run;
    assert_eq!(episode_summaries(&run), ["broken_link a,b", "back a,b"]);
    assert_eq!(run.incidents().filter(|(kind, ..)| *kind == Kind::BrokenLink).count(), 30);
    assert_eq!(episodes(&run)[0].occurrences, 30);
}

#[test]
fn at_the_event_limit_the_newest_period_of_all_files_is_kept() {
    const DURATION_MINUTES: i64 = 300_000;
    let at = |minute: i64| Instant(20_000 * MICROS_PER_DAY + minute * 60_000_000);
    let mut reader = Reader::default();
    for (name, message) in [("a", "calling monitor election"), ("b", "is new leader, mons a,b in quorum (ranks 0,1)")] {
        reader.begin(name);
        for minute in 0..DURATION_MINUTES {
            reader.feed(format!("{} mon.{name} [INF] mon.{name} {message}\n", at(minute)).as_bytes());
        }
    }
    let run = reader.into_reading().run;
    let since = run.from.expect("a start");
    assert!(since > at(0), "the oldest events should be dropped");
    assert_eq!(run.to, Some(at(DURATION_MINUTES - 1)));
    assert_eq!(run.elections.len() as i64, at(DURATION_MINUTES).since(since) / 60_000_000);
    assert!(run.elections.len() > 190_000 && run.elections.iter().all(|election| election.lines.len() == 2));
    let last = run.line(run.elections.last().expect("an election").lines[0]);
    assert!((last.file, last.number) == (0, DURATION_MINUTES as u64) && last.text.ends_with("election"), "{last:?}");
    assert!(remarks(&run).contains(&format!("analyzed: {} to", since.in_zone(0))), "{}", remarks(&run));
}

//! The year and the time zone of timestamps that lack them.

use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::logs::{TimeDefaults, Window};
use monscope_diagnosis::evidence::{Reader, Reading};

use super::{findings_text, remarks};

fn parse_time(text: &str) -> Instant {
    Instant::parse(text, 0).expect("a time")
}

fn read_with(time_defaults: TimeDefaults, files: &[&str]) -> Reading {
    let mut reader = Reader::new(time_defaults, Window::default());
    for (index, text) in files.iter().enumerate() {
        reader.begin(&format!("file{index}"));
        reader.feed(text.as_bytes());
    }
    reader.into_reading()
}

fn killed(time: &str) -> String {
    format!("{time} a systemd[1]: ceph-mon@a.service: Main process exited, code=killed, status=9/KILL\n")
}

fn victory(time: &str, monitor: &str) -> String {
    let message = format!("mon.{monitor} is new leader, mons a,b,c in quorum (ranks 0,1,2)");
    format!("{time} 7f1c2a7fc640  0 log_channel(cluster) log [INF] : {message}\n")
}

#[test]
fn a_date_without_a_year_is_the_latest_that_is_not_in_the_future() {
    for (now, times, from, to) in [
        ("2027-01-04 22:00", &["Dec 25 10:00:00"][..], "2026-12-25 10:00", "2026-12-25 10:00"),
        ("2027-01-04 22:00", &["Jan 04 10:00:00"], "2027-01-04 10:00", "2027-01-04 10:00"),
        ("2027-01-04 22:00", &["Jan 06 10:00:00"], "2026-01-06 10:00", "2026-01-06 10:00"),
        ("2027-01-04 22:00", &["Dec 31 23:00:00", "Jan 01 01:00:00"], "2026-12-31 23:00", "2027-01-01 01:00"),
        ("2027-01-04 22:00", &["Jan 01 10:00:00", "Jan 09 10:00:00"], "2026-01-01 10:00", "2026-01-09 10:00"),
        // The new year has begun in the east.
        ("2026-12-31 20:00", &["Jan 01 04:00:00"], "2027-01-01 04:00", "2027-01-01 04:00"),
        ("2027-01-04 22:00", &["Feb 29 10:00:00"], "2024-02-29 10:00", "2024-02-29 10:00"),
        ("2028-02-28 08:00", &["Feb 29 10:00:00"], "2024-02-29 10:00", "2024-02-29 10:00"),
        ("2028-02-29 12:00", &["Feb 29 10:00:00"], "2028-02-29 10:00", "2028-02-29 10:00"),
        ("2027-06-01 00:00", &["Feb 29 10:00:00", "Mar 01 09:00:00"], "2024-02-29 10:00", "2024-03-01 09:00"),
    ] {
        let journal: String = times.iter().map(|time| killed(time)).collect();
        let run = read_with(TimeDefaults { now: parse_time(now), zone: None }, &[&journal]).run;
        assert_eq!((run.from, run.to), (Some(parse_time(from)), Some(parse_time(to))), "{times:?} on {now}");
        assert!(remarks(&run).contains(&format!("so {} is assumed", &to[..4])), "{}", remarks(&run));
    }
}

#[test]
fn other_timestamps_give_the_year_in_any_order() {
    let time_defaults = TimeDefaults { now: parse_time("2027-01-04 22:00"), zone: None };
    for (logged, undated, expected) in [
        ("2019-12-25T11:00:00.000+0000", "Dec 25 10:00:00", "2019-12-25 10:00"),
        ("2020-02-29T11:00:00.000+0000", "Feb 29 10:00:00", "2020-02-29 10:00"),
        ("2036-03-01T11:00:00.000+0000", "Mar 01 10:00:00", "2036-03-01 10:00"),
        // The closest year would be in the future.
        ("2027-01-03T11:00:00.000+0000", "May 10 10:00:00", "2026-05-10 10:00"),
    ] {
        let log = victory(logged, "a");
        let journal = killed(undated);
        let pastes = [format!("{log}{journal}"), format!("{journal}{log}")];
        for files in [&[&log[..], &journal][..], &[&journal, &log], &[&pastes[0]], &[&pastes[1]]] {
            assert_eq!(read_with(time_defaults, files).run.from, Some(parse_time(expected)), "{files:?}");
        }
    }
}

/// Asserts that the journal's only kill is read as `expected` in UTC, in either order of the files and of one paste.
fn assert_killed_at(zone: Option<i64>, files: &[&str], expected: &str) -> Reading {
    let time_defaults = TimeDefaults { zone, ..TimeDefaults::at_end_of(2026) };
    let reversed: Vec<&str> = files.iter().rev().copied().collect();
    for files in [files, &reversed, &[&files.concat()], &[&reversed.concat()]] {
        let run = read_with(time_defaults, files).run;
        let times: Vec<Instant> = run.incidents().map(|(_, _, when)| when.from).collect();
        assert!(times.contains(&parse_time(expected)), "{files:#?}: {times:?}");
    }
    read_with(time_defaults, files)
}

#[test]
fn a_journal_takes_the_zone_of_the_log_beside_it() {
    for (zone, name, expected) in [
        ("-0500", "-05:00", "2026-03-01 16:30"),
        ("+0800", "+08:00", "2026-03-01 03:30"),
        ("+0545", "+05:45", "2026-03-01 05:45"),
        ("+0000", "UTC", "2026-03-01 11:30"),
    ] {
        let log = victory(&format!("2026-03-01T10:00:00.100{zone}"), "a");
        let input = assert_killed_at(None, &[&log, &killed("Mar 01 11:30:00")], expected);
        assert!(remarks(&input.run).contains(&format!("so {name} is assumed")), "{}", remarks(&input.run));
        assert!(findings_text(&input).contains("mon.a is not running"), "{}", findings_text(&input));

        let earlier = read_with(TimeDefaults::at_end_of(2026), &[&killed("Mar 01 09:30:00"), &log]);
        assert!(!findings_text(&earlier).contains("is not running"), "{}", findings_text(&earlier));
    }
}

#[test]
fn an_explicit_zone_wins() {
    let files = [&victory("2026-03-01T10:00:00.100-0500", "a")[..], &killed("Mar 01 21:30:00")];
    assert_killed_at(Some(0), &files, "2026-03-01 21:30");
    assert_killed_at(Some(120), &files, "2026-03-01 19:30");
}

#[test]
fn the_same_monitor_and_the_nearest_timestamps_give_the_zone() {
    let own = victory("2026-03-01T08:00:00.100-0500", "a");
    let other = victory("2026-03-01T11:29:00.100+0100", "b");
    assert_killed_at(None, &[&own, &other, &killed("Mar 01 11:30:00")], "2026-03-01 16:30");
    assert_killed_at(None, &[&other, &killed("Mar 01 11:30:00")], "2026-03-01 10:30");

    let log = own + &victory("2026-03-09T08:00:00.100-0400", "a");
    assert_killed_at(None, &[&log, &killed("Mar 01 11:30:00")], "2026-03-01 16:30");
    assert_killed_at(None, &[&log, &killed("Mar 09 11:30:00")], "2026-03-09 15:30");
}

#[test]
fn a_container_in_utc_does_not_give_its_zone_to_the_journal() {
    let journal = killed("Mar 01 11:30:00");
    for zone in ["+0000", ""] {
        let log = victory(&format!("2026-03-01T15:00:00.100{zone}"), "a");
        for outer in ["Mar 01 10:00:00", "2026-03-01T10:00:00-0500"] {
            let relayed =
                format!("{outer} b bash[7]: debug {}", victory(&format!("2026-03-01T15:00:00.100{zone}"), "b"));
            let input = assert_killed_at(None, &[&log, &relayed, &journal], "2026-03-01 16:30");
            assert_eq!(input.run.from, Some(parse_time("2026-03-01 15:00:00.1")), "{relayed}");
        }
    }
}

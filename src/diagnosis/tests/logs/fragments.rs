//! Tests with log excerpts as users paste them. Names, addresses and dates are invented.

use monscope_diagnosis::evidence::logs::{Run, is_log};

use super::{election_summaries, episode_summaries, load, read};

fn read_fragment(file: &str) -> Run {
    let bytes = load(&format!("fragments/{file}.log"));
    assert!(is_log(&bytes), "{file}");
    read([(file, &bytes[..])])
}

#[test]
fn concurrent_calls_count_as_one_election() {
    let run = read_fragment("01-jewel-ceph.log");
    assert_eq!(election_summaries(&run), ["kelp: unknown; reed wins with reed,kelp,moss in 2075 ms"]);
    assert_eq!(episode_summaries(&run), [""; 0]);
}

/// The lines are wrapped by the mail client, and are not in chronological order.
#[test]
fn every_victory_is_detected_in_a_log_quoted_in_an_email() {
    let run = read_fragment("02-2011-ceph-w-in-a-mail");
    assert_eq!(run.elections.len(), 9);
    assert!(run.elections.iter().all(|election| election.won_by.map(|winner| run.name(winner)) == Some("hub")));
    let quorum = |election: &monscope_diagnosis::evidence::logs::Election| {
        let members = election.quorum.iter().flatten().filter_map(|mon| run.monitors[*mon].rank);
        members.map(|rank| rank.to_string()).collect::<String>()
    };
    let quorums: Vec<String> = run.elections.iter().map(quorum).collect();
    assert_eq!(quorums, ["012", "01", "012", "01", "012", "012", "012", "02", "012"]);
    assert_eq!(episode_summaries(&run), ["comes_and_goes store2", "lost store1", "back store1"]);
}

#[test]
fn a_stale_proposal_is_attributed_to_the_monitor_out_of_quorum() {
    let run = read_fragment("04-dumpling-debug10-quoted");
    assert_eq!(election_summaries(&run), ["1: outsider; cab152 wins [311012] with cab152,2 in 5002 ms"]);
    assert_eq!(run.elections[0].rounds, 2);
    assert_eq!(episode_summaries(&run), ["left_out 1"]);
}

/// The name of rank 2 is inferred from the probing messages.
#[test]
fn a_lease_timeout_is_reported_as_the_election_reason() {
    let run = read_fragment("05-jewel-debug10-with-remarks");
    assert_eq!(election_summaries(&run), ["hbtxr: lease; hbtxr wins [44] with hbtxr,dkgps in 5003 ms"]);
    assert_eq!(episode_summaries(&run), ["lost 0"]);
}

#[test]
fn unanswered_election_rounds_are_reported_as_no_majority() {
    let run = read_fragment("07-nautilus-container-debug-in-front");
    assert_eq!(election_summaries(&run), ["c: unknown; nobody wins [565] with ?"]);
    assert_eq!(run.elections[0].rounds, 3);
    assert_eq!(episode_summaries(&run), ["no_majority c"]);
    assert_eq!(run.outages.last().map(|outage| outage.to), Some(None));
}

#[test]
fn a_flapping_monitor_is_one_finding() {
    let run = read_fragment("08-octopus-ceph.log-third-comes-and-goes");
    let elections = election_summaries(&run);
    assert_eq!(elections.len(), 5);
    let quorums = ["oak0,elm ", "oak0,elm,tinypi ", "oak0,elm,tinypi ", "oak0,elm ", "oak0,elm,tinypi "];
    for (summary, quorum) in elections.iter().zip(quorums) {
        assert!(summary.contains(&format!("oak0 wins with {quorum}")), "{summary}");
    }
    assert_eq!(episode_summaries(&run), ["comes_and_goes tinypi"]);
}

/// The same events appear in both `debug` and `cluster` lines.
#[test]
fn duplicated_messages_count_once() {
    let run = read_fragment("10-pacific-kubectl-three-kinds");
    assert_eq!(election_summaries(&run), ["b: outsider; a wins [88] with a,b,c in 308 ms"]);
    assert_eq!(episode_summaries(&run), ["back b"]);
}

#[test]
fn a_journal_without_ceph_timestamps_is_analyzed() {
    let run = read_fragment("12-reef-journal-without-stamps");
    let expected = ["a: peon_lost; a wins [14] with a,b in 5000 ms", "c: outsider; a wins [16] with a,b,c in 0 ms"];
    assert_eq!(election_summaries(&run), expected);
    assert_eq!(episode_summaries(&run), ["lost c", "back c"]);
    assert!(run.files[0].lacks_year && run.remarks.len() == 3, "{:?}", run.remarks);
}

#[test]
fn a_slow_store_is_attributed_only_to_its_monitor() {
    let run = read_fragment("14-squid-six-logs-grepped");
    let victory = "bear wins with bear,hare,stoat,lynx,otter,wolf in 2009 ms";
    assert_eq!(election_summaries(&run), [format!("otter,wolf,lynx,hare,stoat: slow_store; {victory}")]);
    assert_eq!(episode_summaries(&run), ["slow_store bear"]);
}

#[test]
fn the_winner_is_identified_from_a_peons_debug_log() {
    let run = read_fragment("17-pacific-debug5");
    let first = "bay: unknown; bay wins [10] with bay,cob,dot,eve in 5000 ms";
    assert_eq!(election_summaries(&run), [first, "cob: unknown; ash wins [14] with ? in 195 ms"]);
    assert_eq!(episode_summaries(&run), ["lost ash"]);
}

#[test]
fn status_output_is_not_classified_as_a_log() {
    let pasted = super::fixtures_dir().join("../pasted");
    for file in std::fs::read_dir(pasted).expect("a folder") {
        let path = file.expect("a file").path();
        if path.is_file() {
            let bytes = std::fs::read(&path).expect("a readable file");
            assert!(!is_log(&bytes), "{}", path.display());
        }
    }
    let status = b"{\"election_epoch\":4,\"quorum\":[0,1],\"monmap\":{}}";
    let line = b"2022-04-14T09:31:50.041123+0000 mon.b (mon.1) 2 : cluster [INF] mon.b calling monitor election\n";
    assert!(is_log(line) && !is_log(&[&line[..], status].concat()) && !is_log(b""));
}

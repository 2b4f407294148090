//! Logs as people paste them (names, addresses and dates are invented): what each tells is known.

use monscope_core::logs::{Run, is_log};

use super::{all, findings, load, read};

fn fragment(file: &str) -> Run {
    let bytes = load(&format!("fragments/{file}.log"));
    assert!(is_log(&bytes), "{file}");
    read([(file, &bytes[..])])
}

#[test]
fn several_monitors_call_one_election() {
    let run = fragment("01-jewel-ceph.log");
    assert_eq!(all(&run), ["kelp: unknown; reed wins with reed,kelp,moss in 2075 ms"]);
    assert_eq!(findings(&run), [""; 0]);
}

/// Its lines are broken by the mail, and not in order of time.
#[test]
fn a_mail_of_2011_has_nine_victories() {
    let run = fragment("02-2011-ceph-w-in-a-mail");
    assert_eq!(run.elections.len(), 9);
    assert!(run.elections.iter().all(|election| election.won_by.map(|winner| run.name(winner)) == Some("hub")));
    let quorum = |election: &monscope_core::logs::Election| {
        let members = election.quorum.iter().flatten().filter_map(|mon| run.monitors[*mon].rank);
        members.map(|rank| rank.to_string()).collect::<String>()
    };
    let quorums: Vec<String> = run.elections.iter().map(quorum).collect();
    assert_eq!(quorums, ["012", "01", "012", "01", "012", "012", "012", "02", "012"]);
    assert_eq!(findings(&run), ["comes_and_goes store2", "lost store1", "back store1"]);
}

#[test]
fn an_old_proposal_makes_the_leader_start_again() {
    let run = fragment("04-dumpling-debug10-quoted");
    assert_eq!(all(&run), ["1: outsider; cab152 wins [311012] with cab152,2 in 5002 ms"]);
    assert_eq!(run.elections[0].rounds, 2);
    assert_eq!(findings(&run), ["left_out 1"]);
}

/// The name of rank 2 follows from who found whom.
#[test]
fn a_peon_without_a_lease_calls() {
    let run = fragment("05-jewel-debug10-with-remarks");
    assert_eq!(all(&run), ["hbtxr: lease; hbtxr wins [44] with hbtxr,dkgps in 5003 ms"]);
    assert_eq!(findings(&run), ["lost 0"]);
}

#[test]
fn one_that_nobody_answers_never_wins() {
    let run = fragment("07-nautilus-container-debug-in-front");
    assert_eq!(all(&run), ["c: unknown; nobody wins [565] with ?"]);
    assert_eq!(run.elections[0].rounds, 3);
    assert_eq!(findings(&run), ["no_majority c"]);
    assert_eq!(run.outages.last().map(|outage| outage.to), Some(None));
}

#[test]
fn a_third_one_comes_and_goes() {
    let run = fragment("08-octopus-ceph.log-third-comes-and-goes");
    let all = all(&run);
    assert_eq!(all.len(), 5);
    let with = ["oak0,elm ", "oak0,elm,tinypi ", "oak0,elm,tinypi ", "oak0,elm ", "oak0,elm,tinypi "];
    for (told, quorum) in all.iter().zip(with) {
        assert!(told.contains(&format!("oak0 wins with {quorum}")), "{told}");
    }
    assert_eq!(findings(&run), ["comes_and_goes tinypi"]);
}

/// `debug` and `cluster` lines tell the same twice.
#[test]
fn what_stands_there_twice_happened_once() {
    let run = fragment("10-pacific-kubectl-three-kinds");
    assert_eq!(all(&run), ["b: outsider; a wins [88] with a,b,c in 308 ms"]);
    assert_eq!(findings(&run), ["back b"]);
}

#[test]
fn a_journal_may_have_no_other_times() {
    let run = fragment("12-reef-journal-without-stamps");
    let expected = ["a: peon_lost; a wins [14] with a,b in 5000 ms", "c: outsider; a wins [16] with a,b,c in 0 ms"];
    assert_eq!(all(&run), expected);
    assert_eq!(findings(&run), ["lost c", "back c"]);
    assert!(run.files[0].lacks_year && run.remarks.len() == 3, "{:?}", run.remarks);
}

#[test]
fn a_slow_store_is_nobody_elses_fault() {
    let run = fragment("14-squid-six-logs-grepped");
    let won = "bear wins with bear,hare,stoat,lynx,otter,wolf in 2009 ms";
    assert_eq!(all(&run), [format!("otter,wolf,lynx,hare,stoat: slow_store; {won}")]);
    assert_eq!(findings(&run), ["slow_store bear"]);
}

#[test]
fn a_peon_hears_who_wins() {
    let run = fragment("17-pacific-debug5");
    let first = "bay: unknown; bay wins [10] with bay,cob,dot,eve in 5000 ms";
    assert_eq!(all(&run), [first, "cob: unknown; ash wins [14] with ? in 195 ms"]);
    assert_eq!(findings(&run), ["lost ash"]);
}

/// Its length is what the tests of documents paste: none of that is a log.
#[test]
fn the_state_of_a_cluster_is_no_log() {
    let pasted = super::folder().join("../pasted");
    for file in std::fs::read_dir(pasted).expect("a folder") {
        let path = file.expect("a file").path();
        if path.is_file() {
            let bytes = std::fs::read(&path).expect("it can be read");
            assert!(!is_log(&bytes), "{}", path.display());
        }
    }
    let state = b"{\"election_epoch\":4,\"quorum\":[0,1],\"monmap\":{}}";
    let line = b"2022-04-14T09:31:50.041123+0000 mon.b (mon.1) 2 : cluster [INF] mon.b calling monitor election\n";
    assert!(is_log(line) && !is_log(&[&line[..], state].concat()) && !is_log(b""));
}

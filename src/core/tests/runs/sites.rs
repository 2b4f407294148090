//! Detecting dead sites from the monmap, and netsplits from connection scores.

use std::sync::Arc;

use monscope_core::mon::monmap::{Addr, Member, MonMap, Name, Site};
use monscope_core::mon::tracker::{ConnectionReport, ConnectionTracker, Real, TrackerState};
use monscope_core::mon::{Rank, RankSet};

fn rank_set(ranks: &[u8]) -> RankSet {
    ranks.iter().copied().map(Rank).collect()
}

/// A monitor without a location does not count toward any site.
#[test]
fn a_site_is_dead_if_none_of_its_monitors_is_in_quorum() {
    let sites = [Some(0), Some(0), Some(1), Some(1), Some(2), None];
    let members =
        sites.into_iter().zip(0..).map(|(site, i)| Member { site: site.map(Site), ..Member::new(Name(i), Addr(i)) });
    let mut monmap = MonMap { epoch: 1, fsid: 1, members: members.collect(), rules: Default::default() };
    let dead = |quorum: &[u8]| monmap.ranks_of(monmap.at_dead_sites(rank_set(quorum))).to_string();
    assert_eq!(dead(&[0, 2, 4]), "");
    assert_eq!(dead(&[0, 1, 4, 5]), "2 3");
    assert_eq!(dead(&[0, 5]), "2 3 4");
    monmap.rules.tiebreaker = Some(Name(4));
    let dead_mons = monmap.at_dead_sites(rank_set(&[0, 5]));
    assert_eq!(monmap.ranks_of(monmap.at_data_sites(dead_mons)).to_string(), "2 3");
}

/// Parses the liveness reports in `connection scores dump`. The output has duplicate keys, which an ordinary JSON
/// parser would drop.
fn parse_scores_dump(text: &str) -> ConnectionTracker {
    let number = |text: &str| -> u8 {
        let digits = text.split(|c: char| !c.is_ascii_digit()).next();
        digits.and_then(|n| n.parse().ok()).expect("a rank")
    };
    let mut held = TrackerState::clone(&ConnectionTracker::new(None, Real::of(43_200.0), 10));
    for report in text.split("\"report\":{\"rank\":").skip(1) {
        let rank = Rank(number(report));
        let mut links = ConnectionReport::of_rank(Some(rank));
        for peer in report.split("\"peer_rank\":").skip(1) {
            let entry = peer.split('}').next().expect("the peer's entry");
            links.set_alive(Rank(number(peer)), entry.contains("\"peer_alive\":true"));
        }
        held.peer_reports.insert(rank, Arc::new(links));
    }
    ConnectionTracker::from(held)
}

#[test]
fn real_clusters_without_a_cut_have_no_netsplit() {
    let all: RankSet = (0..5).map(Rank).collect();
    let healthy = parse_scores_dump(include_str!("../../../../tests/scores/connectivity.c.json"));
    assert_eq!(healthy.peer_reports.iter().count(), 5);
    assert_eq!(healthy.splits(all), []);
    let mut up = all;
    up.remove(Rank(2));
    let without_c = parse_scores_dump(include_str!("../../../../tests/scores/peon_down.a.json"));
    let reports_c_alive = |rank| without_c.peer_reports.get(Rank(rank)).and_then(|r| r.alive(Rank(2)));
    assert_eq!([0, 1, 3, 4].map(reports_c_alive), [Some(false); 4]);
    assert_eq!(without_c.splits(up), []);
    assert_eq!(without_c.splits(all), [], "the stale report of mon.c should not cause a netsplit");
}

//! Behavior that depends on a monitor's release.

use monscope_core::input;
use monscope_core::mon::{Branch, MonId, State, Time};
use monscope_core::player::Player;
use monscope_core::sim::EventKind;
use monscope_core::text::Lang;

fn play(lines: &str, seconds: u64) -> Player {
    let mut player = Player::new(input::read(&format!("edition modern\n{lines}\n")).expect("a valid scenario"));
    player.advance_to(Time::from_ms(seconds * 1_000));
    player
}

#[test]
fn min_mon_release_defaults_to_the_oldest_release_if_all_are_named() {
    let player = play("monitors 3\nmon a release squid\nmon b release tentacle\nmon c release squid", 10);
    assert_eq!(player.world().monitor(MonId(0)).quorum.len(), 3);
    assert_eq!(player.world().monitor(MonId(0)).monmap.rules.min_release.name(), "squid");
    assert!(player.scenario().remarks().is_empty());
    let joined = play("monitors 1\nmon a release squid\nat 5s boot b", 60);
    assert_eq!(joined.world().monitor(MonId(0)).quorum.len(), 2, "a later monitor gets the cluster's release");
}

#[test]
fn a_monitor_that_is_too_new_for_the_default_gets_a_warning() {
    let player = play("monitors 3\nmon a release squid", 10);
    assert_eq!(player.world().monitor(MonId(0)).state, State::Down);
    let remarks: Vec<String> = player.scenario().remarks().iter().map(|remark| remark.text(Lang::En)).collect();
    assert!(matches!(&remarks[..], [only] if only.starts_with("mon.a will exit at startup")), "{remarks:?}");
    assert!(play("monitors 3\nmon a release reef", 0).scenario().remarks().is_empty());
}

/// A monitor that missed one of two removals miscounts its rank, which fails an assertion before 20.2.4.
#[test]
fn tentacle_takes_its_rank_from_the_monmap() {
    let aborts = |release: &str| {
        let run = |seed| {
            let lines = format!(
                "min_mon_release {release}\nlatency 20ms..60ms\nmonitors 7\nseed {seed}\n\
                 at 20s partition 0 1 2 3 4 | 5 6\nat 60s remove 0\nat 90s remove 1\nat 120s heal"
            );
            let player = play(&lines, 150);
            assert_eq!(player.world().violations(), [], "{lines}");
            let aborts = player.events().iter().filter(|event| event.kind == EventKind::Abort);
            let count = aborts.inspect(|event| assert_eq!(event.branch(), Some(Branch::C3))).count();
            assert!(count > 0 || player.world().monitor(MonId(2)).quorum.len() == 5, "{lines}");
            count
        };
        // With these seeds, it learns the new monmap during an election.
        [15, 25, 29].into_iter().map(run).sum::<usize>()
    };
    assert!(aborts("squid") > 0);
    assert_eq!(aborts("tentacle"), 0);
}

const CURRENT_STATUS: &str = "  services:\n    mon: 3 daemons, quorum a,b,c (age 2h)\n";

#[test]
fn an_imported_cluster_of_unknown_release_behaves_like_a_supported_one() {
    let mon_stat = "e1: 3 mons at {a=[v2:10.0.0.1:3300/0],b=[v2:10.0.0.2:3300/0],c=[v2:10.0.0.3:3300/0]}, \
        election epoch 4, leader 0 a, quorum 0,1,2 a,b,c";
    for output in [CURRENT_STATUS, mon_stat] {
        let imported = input::read(output).expect("status output");
        assert_eq!(imported.release_name(), "Tentacle", "{output}");
        assert!(imported.remarks().iter().any(|remark| remark.text(Lang::En).contains("Tentacle is assumed")));

        let mut player = Player::new(input::read(&(imported.to_text() + "at 20s clock c +60s")).expect("a scenario"));
        player.advance_to(Time::from_ms(120_000));
        assert_eq!(player.world().victories(), 1, "{output}");
    }
}

#[test]
fn a_saved_import_without_a_release_still_plays_as_pacific() {
    assert_eq!(play("monitors 3\nimported \"ceph status\" leader a", 0).scenario().release_name(), "Pacific");
}

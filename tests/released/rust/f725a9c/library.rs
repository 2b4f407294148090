//! A program written against release `f725a9c`. Do not adapt it to later changes.

use monscope_core::logs::{Assumed, Reader};
use monscope_core::mon::{MonId, Time};
use monscope_core::player::{Met, Player};
use monscope_core::scenario::{self, Action, DocError};
use monscope_core::sim::World;
use monscope_core::text::Lang;
use monscope_core::view::diagnosis::diagnose;
use monscope_core::{logs, paste};

const STATUS: &str = r#"$ ceph daemon mon.a mon_status
{"name": "a", "rank": 0, "state": "probing", "election_epoch": 8, "quorum": [], "outside_quorum": ["a"],
 "monmap": {"epoch": 3, "mons": [
  {"rank": 0, "name": "a", "addr": "192.0.2.1:6789/0"},
  {"rank": 1, "name": "b", "addr": "192.0.2.2:6789/0"},
  {"rank": 2, "name": "c", "addr": "192.0.2.3:6789/0"}]}}"#;

const LOG: [(&str, &str); 4] = [
    ("10:00:00.000", "mon.a calling monitor election"),
    ("10:00:00.100", "mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)"),
    ("10:05:00.000", "mon.a calling monitor election"),
    ("10:05:05.000", "mon.a is new leader, mons a,b in quorum (ranks 0,1)"),
];

fn main() -> Result<(), DocError> {
    let error = scenario::read("monitors 3\nat 1s kil 0").expect_err("a misspelled action");
    assert!(error.text(Lang::En).contains("kill"));
    println!("scenario: error at {}:{}", error.line, error.column);

    let scenario = scenario::read(include_str!("../scenario.txt"))?;
    assert_eq!(scenario::read(&scenario.to_json())?, scenario);
    assert_eq!(World::new(&Box::new(scenario.cluster())).monitors().len(), 3);
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(41_000));
    assert_eq!(player.score().rows()[0].1, Met::Yes);
    println!("player: quorum {:?}", player.snapshot().quorum);
    player.apply(Action::Restart(vec![MonId(0)])).expect("mon.a exists");
    player.advance_to(Time::from_ms(60_000));
    println!("player: leader {:?}, hash {:x}", player.snapshot().leader_mon, player.world().hash());

    let opened = paste::open(STATUS.as_bytes())?;
    println!("paste: mon.{} is {}", opened.views[0].mon, opened.views[0].state);

    let diagnosis = diagnose(&opened.scenario, Lang::En).expect("status output");
    let starts: Vec<_> = diagnosis.cures.iter().map(|cure| &cure.start).collect();
    println!("diagnosis: quorum {}, {} of {}, start {starts:?}", diagnosis.quorum, diagnosis.alive, diagnosis.needed);

    let mut reader = Reader::new(Assumed { year: 2025, zone: 0 });
    reader.begin("ceph-mon.a.log");
    for (time, text) in LOG {
        let line = format!("2025-05-30T{time}+0000 7f0000000700  0 log_channel(cluster) log [INF] : {text}\n");
        reader.feed(line.as_bytes());
    }
    let run: logs::Run = reader.finish();
    for election in &run.elections {
        println!("logs: leader {:?}, quorum {:?}", election.won_by, election.quorum);
    }
    Ok(())
}

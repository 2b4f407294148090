//! Calls the functions of release `432a30c` that are now adapters. Do not adapt it to later changes.

use std::error::Error;

use monscope::core::frame::{self, geometry, still, strip};
use monscope::core::mon::{MonId, Span, Time};
use monscope::core::phrase::{Lang, Phrase};
use monscope::core::play::{Player, program};
use monscope::core::scenario::{self, Action};
use monscope::core::{order, sim};

fn main() -> Result<(), Box<dyn Error>> {
    let scenario = scenario::read(include_str!("../scenario.txt"))?;
    assert_eq!(sim::World::new(&scenario).monitors().len(), 3);
    assert_eq!(program::read_object(&scenario.to_json())?, scenario);
    let error = program::read_object("{").expect_err("truncated JSON");
    assert!(program::problem(&error, Lang::En).ends_with("\"line\":null,\"column\":null}\n"));
    let idle = scenario::read("monitors 3\noption mon_lease 6\noption paxos_min_wait 7")?;
    println!("idle options: {:?}", idle.idle_options().collect::<Vec<_>>());

    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(40_000));
    player.apply(Action::Kill(vec![MonId(1)]))?;
    player.advance_to(player.now() + Span::from_secs(5));
    println!("outages: longest {}, total {}", player.world().longest_outage(), player.world().leaderless());

    let mut facts: strip::Facts = strip::facts_of(&player);
    facts.read(player.known(), player.known_marks());
    println!("timeline: {} events, {} messages, {} marks", facts.upto(), facts.flights().len(), facts.marks().len());

    let (window, lang) = (still::Window::default(), Lang::En);
    let svg = still::svg(&player, &still::Still { width: 900.0, height: 500.0, text: 1.0, window, calm: false, lang });
    assert!(svg.starts_with("<svg class=\"monscope\"") && svg.contains("mon.c") && svg.contains("var(--ink)"));
    let verdict = frame::verdict::at_first(&frame::gather(&player), player.now(), lang);
    assert!(verdict.since.text().is_empty() && !frame::svg::room_of(&verdict, 1.0).is_empty());
    println!("geometry: {:.3?}, {}", geometry::hand(0.1), geometry::length(3.0, 4.0));
    println!("phrase: {}", lang.say(Phrase::StatePeon));

    let mut items = [(2, 'a'), (1, 'c'), (1, 'b')];
    let mut copy = items;
    order::by_key(&mut items, |item| item.0);
    order::few(&mut copy, |a, b| a.0 < b.0);
    assert_eq!([items, copy], [[(1, 'c'), (1, 'b'), (2, 'a')]; 2]);
    Ok(())
}

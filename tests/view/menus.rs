//! What the page's menus offer: it can be done and taken back, and what is foretold of a message comes true.

use std::collections::BTreeSet;

use monscope_core::mon::{Kind, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{self, Action, Deed, Scenario, Session};
use monscope_core::sim::EventKind;
use monscope_core::view::inspect::flight;
use monscope_core::view::log;
use monscope_core::view::menu;
use monscope_core::view::menu::{Does, Item, Menu};
use monscope_core::view::verdict::{Telling, action as told};
use monscope_core::view::wording::Lang;

fn read(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("{slug} is not there"));
    scenario::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

fn at(scenario: Scenario, ms: u64) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(ms));
    player
}

/// Every menu that could be opened, of no more than a few messages.
fn menus(player: &Player) -> Vec<Menu> {
    let ids = || player.world().monitors().iter().map(|m| m.id);
    let mut all: Vec<Menu> = ids().map(|id| menu::monitor(player, id, Lang::En).expect("it is there")).collect();
    for (a, b) in ids().zip(ids().skip(1)) {
        all.push(menu::link(player, b, a, Lang::En));
        all.push(menu::several(player, &[a, b], Lang::En));
    }
    for coming in &flight::coming(player, 4, Lang::En).0 {
        all.push(menu::message(player, coming.id, Lang::En).expect("it is on its way"));
    }
    all
}

fn items(menu: &Menu) -> impl Iterator<Item = &Item> {
    menu.groups.iter().flat_map(|group| &group.items)
}

fn item<'m>(menu: &'m Menu, words: &str) -> &'m Item {
    let found = items(menu).find(|item| item.words == words);
    found.unwrap_or_else(|| panic!("{}: no {words}", menu.title.text()))
}

fn action(item: &Item) -> Action {
    match &item.does {
        Does::Act(action) => action.clone(),
        Does::Link(..) | Does::WhatIf(..) => panic!("{} does nothing", item.words),
    }
}

#[test]
fn the_loss_of_each_and_of_each_pair_can_be_asked_about() {
    let asks = |player: &Player| {
        let all = menus(player);
        let found = all.iter().flat_map(items).filter_map(|item| match &item.does {
            Does::WhatIf(lost) => Some(lost.len()),
            _ => None,
        });
        found.collect::<Vec<_>>()
    };
    let own = include_str!("../pasted/quorum_status.peon_down.json");
    let own = at(scenario::read(own).expect("it is what Ceph prints"), 0);
    // Four of five are alive; three links, and three pairs.
    assert_eq!(asks(&own), [[1; 4].as_slice(), &[2; 6]].concat());
    let told = at(read("leader-dies"), 0);
    assert_eq!(asks(&told), [[1; 5].as_slice(), &[2; 8]].concat());
}

#[test]
fn what_is_offered_can_be_done_and_taken_back_by_its_name() {
    let mut undone = BTreeSet::new();
    for entry in GALLERY {
        for (ms, session) in [(19_450, None), (19_450, Some(Session::Lossy)), (40_020, Some(Session::Lossy))] {
            let mut scenario = read(entry.slug);
            scenario.network.session = session.unwrap_or(scenario.network.session);
            let player = at(scenario, ms);
            let before = player.world().hash();
            for menu in menus(&player) {
                assert!(!menu.title.is_empty() && !menu.name.is_empty());
                for item in items(&menu).filter(|item| item.refused.is_empty()) {
                    let Does::Act(action) = &item.does else {
                        continue;
                    };
                    let mut player = player.clone();
                    let done = player.apply(action.clone());
                    assert!(done.is_ok(), "{}: {} {done:?}", entry.slug, item.words);
                    undone.insert(told(action, &|_| "x", Telling::Command, Lang::En));
                    assert!(player.undo());
                    assert_eq!(player.world().hash(), before, "{}: {}", entry.slug, item.words);
                }
            }
        }
    }
    assert!(!undone.iter().any(|words| words.trim().is_empty()));
    for words in
        ["disallow mon.x", "latency x–x 20–60 ms", "loss x–x 10 %", "1000 commits", "delay propose #2 x → x by 10 s"]
    {
        assert!(undone.contains(words), "{words}: {undone:#?}");
    }
}

#[test]
fn what_is_foretold_of_a_message_comes_true() {
    let mut compared = 0;
    for entry in GALLERY {
        for ms in [40, 130, 19_420, 19_480, 24_440] {
            let player = at(read(entry.slug), ms);
            for coming in flight::coming(&player, 1_000, Lang::En).0 {
                let message = flight::find(&player, coming.id).expect("it is on its way");
                let Some(due) = message.due.filter(|due| *due > player.now()) else {
                    continue;
                };
                let told = flight::told(&player, coming.id, Lang::En).expect("so it can be told");
                let mut later = player.clone();
                later.advance_to(due);
                let its = |event: &&monscope_core::sim::Event| {
                    event.cause == Some(message.sent_by) && event.kind == EventKind::Deliver
                };
                let Some(event) = later.events().iter().find(its) else {
                    assert!(!told.lands.starts_with("Arrives"), "{}: {told:?}", entry.slug);
                    continue;
                };
                let line = log::line(&later, event, Lang::En);
                assert_eq!(told.branches, line.branches, "{}", entry.slug);
                if let Some((_, what)) = told.lands.split_once(": ") {
                    let what = what.trim_end_matches('.');
                    let said = line.words.text();
                    assert!(said.contains(what), "{}: {what}, {said}", entry.slug);
                }
                compared += 1;
            }
        }
    }
    assert!(compared > 500, "{compared} messages");
}

#[test]
fn messages_are_listed_as_they_land() {
    let mut scenario = read("leader-dies");
    scenario.seed = 21;
    let player = at(scenario, 19_450);
    let all = flight::coming(&player, 1_000, Lang::En).0;
    let due = |coming: &flight::Coming| flight::find(&player, coming.id).and_then(|f| f.due);
    assert!(all.len() > 3 && all.is_sorted_by_key(due), "{all:#?}");
    assert!(all[0].due.ends_with(" ms"));
}

#[test]
fn what_can_not_be_done_says_why() {
    let player = at(read("leader-dies"), 15_000);
    let dead = menu::monitor(&player, MonId(0), Lang::En).expect("it has a place");
    assert_eq!(dead.title.text(), "mon.a · down");
    for words in ["Kill", "Pause", "Quorum exit", "100"] {
        assert_eq!(item(&dead, words).refused, "mon.a is not running.", "{words}");
    }
    assert_eq!(item(&dead, "Restart").refused, "");
    assert!(item(&dead, "Disallow as leader").refused.starts_with("Luminous"));
    let link = menu::link(&player, MonId(1), MonId(2), Lang::En);
    assert!(item(&link, "10 %").refused.contains("cannot be dropped in a lossless session"));
    assert!(item(&link, "0 %").in_force && item(&link, "20–60 ms").in_force);

    let mut scenario = read("leader-dies");
    scenario.network.session = Session::Lossy;
    let lossy = at(scenario, 15_000);
    let link = menu::link(&lossy, MonId(1), MonId(2), Lang::En);
    assert_eq!(item(&link, "10 %").refused, "");
}

#[test]
fn a_message_before_a_paused_receiver_has_arrived() {
    let mut player = at(read("cold-start"), 4_000);
    assert!(player.apply(Action::Pause(vec![MonId(1)])).is_ok());
    // The leader goes on to renew its lease.
    player.advance_to(Time::from_ms(9_000));
    let to_b = player.world().wire().flights().find(|f| f.to == MonId(1));
    let id = to_b.expect("a message that nobody takes").sent_by.get();
    let menu = menu::message(&player, id, Lang::En).expect("it is on the wire");
    assert_eq!(menu.about, "Waiting for mon.b, which is paused.");
    assert!(items(&menu).all(|item| item.refused == "The message has already arrived."));
}

#[test]
fn a_message_is_dropped_delayed_and_delivered_from_its_menu() {
    let mut scenario = read("leader-dies");
    scenario.seed = 21;
    let player = at(scenario, 19_450);
    let proposal = |coming: &&flight::Coming| coming.words.text().starts_with("propose");
    let all = flight::coming(&player, 1_000, Lang::En).0;
    let id = all.iter().find(proposal).expect("an election runs").id;
    let menu = menu::message(&player, id, Lang::En).expect("it is on its way");
    let due = |player: &Player| flight::find(player, id).and_then(|flight| flight.due);
    let after = |words: &str| {
        let mut player = player.clone();
        assert!(player.apply(action(item(&menu, words))).is_ok());
        player
    };
    assert_eq!(due(&after("Drop")), None);
    assert_eq!(due(&after("1 s")), due(&player).map(|due| due + Span::from_secs(1)));
    let mut at_once = after("Deliver now");
    at_once.step();
    assert_eq!(due(&at_once), None, "it has landed");
    let two = after("Duplicate");
    let copies = two.world().wire().flights().filter(|f| f.sent_by.get() == id);
    assert_eq!(copies.count(), 2);
    let Action::Message { message, deed } = action(item(&menu, "Drop")) else { panic!("a deed on a message") };
    assert_eq!((message.kind, deed), (Kind::Propose, Deed::Drop));
}

#[test]
fn who_is_cut_off_from_a_part_is_parted_from_all() {
    let mut player = at(read("cold-start"), 5_000);
    let ids = |list: &[u8]| list.iter().map(|id| MonId(*id)).collect::<Vec<_>>();
    let groups = |player: &Player, side: &[u8]| match menu::cut_off(player, &ids(side)) {
        Some(Action::Partition { groups, .. }) => groups,
        _ => Vec::new(),
    };
    assert_eq!(groups(&player, &[0, 1]), [ids(&[0, 1]), ids(&[2, 3, 4])]);
    let first = menu::cut_off(&player, &ids(&[0, 1])).expect("there are two sides");
    assert!(player.apply(first).is_ok());
    assert_eq!(groups(&player, &[1, 4]), [ids(&[1]), ids(&[0]), ids(&[4]), ids(&[2, 3])]);
    assert_eq!(groups(&player, &[]).len(), 2, "all as it is");
    assert!(menu::cut_off(&player, &ids(&[0, 1, 2, 3, 4])).is_none());
    let menu = menu::several(&player, &ids(&[0, 1, 2, 3, 4]), Lang::En);
    assert!(!item(&menu, "Cut off").refused.is_empty());
}

//! Context menus: their actions can be applied and undone, and their predictions about messages are correct.

use std::collections::BTreeSet;

use monscope_core::input;
use monscope_core::mon::{Kind, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::sim::{Action, EventKind, MessageOp, Session};
use monscope_core::text::Lang;
use monscope_test_support::undo::undo;
use monscope_view::panels::inspect::flight;
use monscope_view::panels::log;
use monscope_view::stage::menu::{self, Item, ItemEffect, Menu};
use monscope_view::wording::action_text::{ActionForm, describe_action};

fn read_built_in(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}"));
    input::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

fn player_at(scenario: Scenario, ms: u64) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(ms));
    player
}

/// Returns the menus of every monitor, of each adjacent pair and its link, and of the next few messages.
fn menus(player: &Player) -> Vec<Menu> {
    let ids = || player.world().monitors().iter().map(|m| m.id);
    let mut all: Vec<Menu> = ids().map(|id| menu::monitor(player, id, Lang::En).expect("a monitor menu")).collect();
    for (a, b) in ids().zip(ids().skip(1)) {
        all.push(menu::link(player, b, a, Lang::En));
        all.push(menu::selection_menu(player, &[a, b], Lang::En));
    }
    for pending in &flight::in_flight_rows(player, 4, Lang::En).0 {
        all.push(menu::message(player, pending.id, Lang::En).expect("a message in flight"));
    }
    all
}

fn items(menu: &Menu) -> impl Iterator<Item = &Item> {
    menu.groups.iter().flat_map(|group| &group.items)
}

fn item<'m>(menu: &'m Menu, label: &str) -> &'m Item {
    let found = items(menu).find(|item| item.label == label);
    found.unwrap_or_else(|| panic!("{}: no {label}", menu.title.text()))
}

fn refusal(item: &Item) -> String {
    item.refused.as_ref().expect("a disabled item").text(Lang::En)
}

fn action(item: &Item) -> Action {
    match &item.effect {
        ItemEffect::Act(action) => action.clone(),
        ItemEffect::Link(..) | ItemEffect::WhatIf(..) => panic!("{} is not an action", item.label),
    }
}

#[test]
fn menus_offer_what_if_for_running_monitors_and_pairs() {
    let loss_counts = |player: &Player| {
        let all = menus(player);
        let found = all.iter().flat_map(items).filter_map(|item| match &item.effect {
            ItemEffect::WhatIf(lost) => Some(lost.len()),
            _ => None,
        });
        found.collect::<Vec<_>>()
    };
    let imported = include_str!("../../../../tests/pasted/quorum_status.peon_down.json");
    let imported = player_at(input::read(imported).expect("valid Ceph output"), 0);
    // Four of the five monitors are running, which gives three links and three pairs.
    assert_eq!(loss_counts(&imported), [[1; 4].as_slice(), &[2; 6]].concat());
    let built_in = player_at(read_built_in("leader-dies"), 0);
    assert_eq!(loss_counts(&built_in), [[1; 5].as_slice(), &[2; 8]].concat());
}

#[test]
fn every_enabled_action_has_a_name_and_can_be_applied_and_undone() {
    let mut action_names = BTreeSet::new();
    for entry in GALLERY {
        for (ms, session) in [(19_450, None), (19_450, Some(Session::Lossy)), (40_020, Some(Session::Lossy))] {
            let mut scenario = read_built_in(entry.slug);
            scenario.network.session = session.unwrap_or(scenario.network.session);
            let player = player_at(scenario, ms);
            let before = player.world().hash();
            for menu in menus(&player) {
                assert!(!menu.title.is_empty() && !menu.name.is_empty());
                for item in items(&menu).filter(|item| item.refused.is_none()) {
                    let ItemEffect::Act(action) = &item.effect else {
                        continue;
                    };
                    let mut player = player.clone();
                    let result = player.apply(action.clone());
                    assert!(result.is_ok(), "{}: {} {result:?}", entry.slug, item.label);
                    action_names.insert(describe_action(action, &|_| "x", ActionForm::Command, Lang::En));
                    assert!(undo(&mut player));
                    assert_eq!(player.world().hash(), before, "{}: {}", entry.slug, item.label);
                }
            }
        }
    }
    assert!(!action_names.iter().any(|name| name.trim().is_empty()));
    for name in
        ["disallow mon.x", "latency x–x 20–60 ms", "loss x–x 10 %", "1000 commits", "delay propose #2 x → x by 10 s"]
    {
        assert!(action_names.contains(name), "{name}: {action_names:#?}");
    }
}

#[test]
fn the_predicted_outcome_of_a_message_matches_its_delivery() {
    let mut compared_count = 0;
    for entry in GALLERY {
        for ms in [40, 130, 19_420, 19_480, 24_440] {
            let player = player_at(read_built_in(entry.slug), ms);
            for pending in flight::in_flight_rows(&player, 1_000, Lang::En).0 {
                let message = flight::find(&player, pending.id).expect("a message in flight");
                let Some(due) = message.due.filter(|due| *due > player.now()) else {
                    continue;
                };
                let prediction = flight::details(&player, pending.id, Lang::En).expect("a description of the message");
                let mut later = player.clone();
                later.advance_to(due);
                let is_delivery = |event: &&monscope_core::sim::Event| {
                    event.cause == Some(message.sent_by) && event.kind == EventKind::Deliver
                };
                let Some(event) = later.events().iter().find(is_delivery) else {
                    assert!(!prediction.arrival.starts_with("Arrives"), "{}: {prediction:?}", entry.slug);
                    continue;
                };
                let line = log::line(&later, event, Lang::En);
                assert_eq!(prediction.branches, line.branches, "{}", entry.slug);
                if let Some((_, outcome)) = prediction.arrival.split_once(": ") {
                    let outcome = outcome.trim_end_matches('.');
                    let logged = line.text.text();
                    assert!(logged.contains(outcome), "{}: {outcome}, {logged}", entry.slug);
                }
                compared_count += 1;
            }
        }
    }
    assert!(compared_count > 500, "only {compared_count} messages were compared");
}

#[test]
fn messages_are_listed_in_order_of_arrival() {
    let mut scenario = read_built_in("leader-dies");
    scenario.seed = 21;
    let player = player_at(scenario, 19_450);
    let all = flight::in_flight_rows(&player, 1_000, Lang::En).0;
    let due = |pending: &flight::InFlightRow| flight::find(&player, pending.id).and_then(|f| f.due);
    assert!(all.len() > 3 && all.is_sorted_by_key(due), "{all:#?}");
    assert!(all[0].due.ends_with(" ms"));
}

#[test]
fn a_disabled_item_gives_its_reason() {
    let player = player_at(read_built_in("leader-dies"), 15_000);
    let dead = menu::monitor(&player, MonId(0), Lang::En).expect("a monitor menu");
    assert_eq!(dead.title.text(), "mon.a · down");
    for label in ["Kill", "Pause", "Quorum exit", "100"] {
        assert_eq!(refusal(item(&dead, label)), "mon.a is not running.", "{label}");
    }
    assert_eq!(item(&dead, "Restart").refused, None);
    assert!(refusal(item(&dead, "Disallow as leader")).starts_with("Luminous"));
    let link = menu::link(&player, MonId(1), MonId(2), Lang::En);
    assert!(refusal(item(&link, "10 %")).contains("cannot be dropped in a lossless session"));
    assert!(item(&link, "0 %").is_checked && item(&link, "20–60 ms").is_checked);

    let mut scenario = read_built_in("leader-dies");
    scenario.network.session = Session::Lossy;
    let lossy = player_at(scenario, 15_000);
    let link = menu::link(&lossy, MonId(1), MonId(2), Lang::En);
    assert_eq!(item(&link, "10 %").refused, None);
}

#[test]
fn a_message_waiting_for_a_paused_monitor_cannot_be_changed() {
    let mut player = player_at(read_built_in("cold-start"), 4_000);
    assert!(player.apply(Action::Pause(vec![MonId(1)])).is_ok());
    // Wait for the leader to send another lease.
    player.advance_to(Time::from_ms(9_000));
    let to_b = player.world().wire().flights().find(|f| f.to == MonId(1));
    let id = to_b.expect("a message for the paused monitor").sent_by.get();
    let menu = menu::message(&player, id, Lang::En).expect("a message in flight");
    assert_eq!(menu.description, "Waiting for mon.b, which is paused.");
    assert!(items(&menu).all(|item| refusal(item) == "The message has already arrived."));
}

#[test]
fn a_message_is_dropped_delayed_and_delivered_from_its_menu() {
    let mut scenario = read_built_in("leader-dies");
    scenario.seed = 21;
    let player = player_at(scenario, 19_450);
    let is_proposal = |pending: &&flight::InFlightRow| pending.text.text().starts_with("propose");
    let all = flight::in_flight_rows(&player, 1_000, Lang::En).0;
    let id = all.iter().find(is_proposal).expect("a proposal in flight").id;
    let menu = menu::message(&player, id, Lang::En).expect("a message in flight");
    let due = |player: &Player| flight::find(player, id).and_then(|flight| flight.due);
    let after = |label: &str| {
        let mut player = player.clone();
        assert!(player.apply(action(item(&menu, label))).is_ok());
        player
    };
    assert_eq!(due(&after("Drop")), None);
    assert_eq!(due(&after("1 s")), due(&player).map(|due| due + Span::from_secs(1)));
    let mut delivered = after("Deliver now");
    delivered.step();
    assert_eq!(due(&delivered), None, "the message should have been delivered");
    let duplicated = after("Duplicate");
    let copies = duplicated.world().wire().flights().filter(|f| f.sent_by.get() == id);
    assert_eq!(copies.count(), 2);
    let Action::Message { message, op } = action(item(&menu, "Drop")) else { panic!("expected a message action") };
    assert_eq!((message.kind, op), (Kind::Propose, MessageOp::Drop));
}

#[test]
fn cutting_off_monitors_subdivides_an_existing_partition() {
    let mut player = player_at(read_built_in("cold-start"), 5_000);
    let ids = |list: &[u8]| list.iter().map(|id| MonId(*id)).collect::<Vec<_>>();
    let groups = |player: &Player, side: &[u8]| match menu::cut_off(player, &ids(side)) {
        Some(Action::Partition { groups, .. }) => groups,
        _ => Vec::new(),
    };
    assert_eq!(groups(&player, &[0, 1]), [ids(&[0, 1]), ids(&[2, 3, 4])]);
    let first = menu::cut_off(&player, &ids(&[0, 1])).expect("there are two sides");
    assert!(player.apply(first).is_ok());
    assert_eq!(groups(&player, &[1, 4]), [ids(&[1]), ids(&[0]), ids(&[4]), ids(&[2, 3])]);
    assert_eq!(groups(&player, &[]).len(), 2, "an empty selection should keep the partition");
    assert!(menu::cut_off(&player, &ids(&[0, 1, 2, 3, 4])).is_none());
    let menu = menu::selection_menu(&player, &ids(&[0, 1, 2, 3, 4]), Lang::En);
    assert!(item(&menu, "Cut off").refused.is_some());
}

#[test]
fn a_monitors_menu_heals_its_cut_links() {
    for (fault, label) in [("cut b -> a", "Heal the link to mon.b"), ("partition a | b c", "Heal all")] {
        let mut player = player_at(input::read(&format!("monitors 3\nat 5s {fault}")).expect("a scenario"), 6_000);
        let heal_item = |player: &Player| {
            let groups = menu::monitor(player, MonId(0), Lang::En)?.groups;
            groups.into_iter().flat_map(|group| group.items).find(|item| item.label.starts_with("Heal"))
        };
        let Some(Item { label: item_label, effect: ItemEffect::Act(action), .. }) = heal_item(&player) else {
            panic!("{fault}: no item")
        };
        assert_eq!(item_label, label);
        player.apply(action).expect("a valid action");
        assert_eq!(heal_item(&player), None, "{fault}");
    }
}

//! Why: an event as the decision list of its handler, what it changed, and what led to it.

use monscope_core::mon::branches::{BRANCHES, Level};
use monscope_core::mon::{Branch, Kind, MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::scenario::{self, Edition, Scenario, gallery};
use monscope_core::sim::{Event, EventKind};
use monscope_core::view::why::{self, Answer, Reached, Row, Why};
use monscope_core::view::wording::{Lang, Phrase};

fn playing(name: &str, seed: Option<u64>, until_ms: u64) -> Player {
    let mut scenario = written(name);
    scenario.seed = seed.unwrap_or(scenario.seed);
    play(scenario, until_ms)
}

fn written(name: &str) -> Scenario {
    let entry = gallery::find(name).expect("a scenario of the gallery");
    scenario::read(entry.text).expect("it can be read")
}

/// The same scenario by the rules of another edition, as far as it knows them.
fn in_edition(scenario: &Scenario, edition: Edition) -> Scenario {
    let mut settings = Settings::of(scenario);
    settings.set(Setting::Edition, edition.name());
    settings.apply(scenario).expect("it can be set").0
}

fn play(scenario: Scenario, until_ms: u64) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(until_ms));
    player
}

fn find(player: &Player, is_it: impl Fn(&&Event) -> bool) -> Event {
    *player.events().iter().rev().find(is_it).expect("there is such an event")
}

/// Ceph's function; empty when no monitor handled anything.
fn function(why: &Why) -> &str {
    let last = why.lists.last();
    last.map_or("", |list| list.procedure.ceph_function())
}

fn print(why: &Why) -> String {
    let mut out = String::new();
    let mut say = |line: String| {
        out.push_str(&line);
        out.push('\n');
    };
    let message = why.head.message.as_ref().map_or("", |(_, words)| words);
    say(format!("{}{message}{}", why.head.before, why.head.after));
    say(format!("{}  {}", why.when, function(why)));
    say(why.story.text());
    for list in &why.lists {
        say(format!("-- {}", list.procedure.name()));
        for row in &list.rows {
            let mark = match row.mark {
                Reached::Taken => '*',
                Reached::Tested => 'o',
                Reached::Never => ' ',
            };
            say(format!(
                "{mark} {:4}{}{} ... {:?}{}",
                row.label,
                if row.inner { "  " } else { "" },
                row.text.text(),
                row.answer,
                if row.end { " END" } else { "" }
            ));
            if !row.effect.is_empty() {
                say(format!("        → {}", row.effect.text()));
            }
        }
    }
    let (who, changes) = why.changes.clone().unwrap_or_default();
    say(format!("-- changed in {who}"));
    for change in &changes {
        say(format!("{}: {}", change.name, change.words.text()));
    }
    say(String::from("-- because"));
    for cause in &why.causes {
        let branch = cause.branch.map_or("", Branch::id);
        let missing = if cause.missing { "(missing) " } else { "" };
        say(format!("{} {missing}{} x{} {branch}", cause.at, cause.words, cause.times));
    }
    for step in &why.steps {
        say(format!("   {} {} {}", step.branch.id(), step.sentence, step.values));
    }
    out
}

/// The row with this label.
fn row<'w>(why: &'w Why, label: &str) -> &'w Row {
    let mut rows = why.lists.iter().flat_map(|list| &list.rows);
    rows.find(|row| row.label == label).unwrap_or_else(|| panic!("no row {label} in\n{}", print(why)))
}

fn explain(player: &Player, event: &Event) -> Why {
    why::explain(player, event.id, Lang::En).expect("it has happened")
}

#[test]
fn a_vote_that_moves_is_told_with_its_values() {
    let player = playing("leader-dies", Some(21), 24_000);
    let moves = find(&player, |event| {
        event.mon == Some(MonId(4)) && event.message == Some(Kind::Propose) && event.peer == Some(MonId(1))
    });
    let why = explain(&player, &moves);
    let (_, message) = why.head.message.clone().expect("it is about a message");
    assert_eq!([&*why.head.before, &message, &why.head.after].concat(), "mon.e received propose 5 from mon.b");
    assert_eq!(function(&why), "Elector::handle_propose");
    assert_eq!(
        why.story.text(),
        "mon.e had deferred to mon.c (rank 2). mon.b has rank 1, and the lowest rank wins, so mon.e sends mon.b an ack."
    );
    let said = |label: &str| {
        let row = row(&why, label);
        (row.text.text(), row.mark, row.answer)
    };
    let (yes, no) = (Answer::Yes, Answer::No);
    assert_eq!(said("1"), ("message epoch 5 is odd".into(), Reached::Tested, yes));
    assert_eq!(said("2"), ("mon.b lacks a required connection feature".into(), Reached::Tested, no));
    assert_eq!(said("4"), ("message epoch 5 > my epoch 5".into(), Reached::Tested, no));
    assert_eq!(said("5"), ("message epoch 5 < my epoch 5".into(), Reached::Tested, no));
    assert_eq!(said("6"), ("my rank 4 < sender's rank 1, so I would win".into(), Reached::Tested, no));
    assert_eq!(said("7"), ("the sender has the lower rank".into(), Reached::Tested, yes));
    assert_eq!(
        said("7a"),
        ("I have not deferred to a candidate with a lower rank than the sender: 2 ≥ 1".into(), Reached::Taken, yes)
    );
    assert_eq!(
        said("7b"),
        ("I have deferred to a candidate with a lower rank than the sender".into(), Reached::Never, Answer::None)
    );
    assert_eq!(row(&why, "7a").effect.text(), "send an ack to mon.b in epoch 5; restart the election timer");
    assert!(row(&why, "7a").end);
    let (who, changes) = why.changes.clone().expect("a monitor handled it");
    let changes: Vec<_> = changes.iter().map(|c| format!("{} {}", c.name, c.words.text())).collect();
    assert_eq!(who, "mon.e");
    assert_eq!(changes, ["leader_acked 2 (mon.c) → 1 (mon.b)", "election timer 5.99 s left → 6.00 s"]);
}

#[test]
fn a_newer_epoch_skips_the_test_for_an_older_one() {
    let player = playing("leader-dies", Some(21), 60_000);
    let newer = find(&player, |event| event.branches().any(|taken| taken == Branch::Propose4));
    let why = explain(&player, &newer);
    assert_eq!(row(&why, "4").mark, Reached::Taken);
    assert!(!row(&why, "4").effect.is_empty());
    assert_eq!(row(&why, "5").mark, Reached::Never);
    assert_eq!(row(&why, "5").text.text(), "message epoch < my epoch");
    let (_, changes) = why.changes.expect("a monitor handled it");
    let epoch = changes.iter().find(|change| change.name == "epoch");
    assert!(epoch.is_some_and(|epoch| epoch.words.text().ends_with("also on disk")));
}

#[test]
fn a_rank_of_nobody_is_told_as_such() {
    let player = playing("leader-dies", Some(21), 5_000);
    let victory = find(&player, |event| event.message == Some(Kind::Victory) && event.kind == EventKind::Deliver);
    let (_, changes) = explain(&player, &victory).changes.expect("it was handled");
    let leader = changes.iter().find(|change| change.name == "leader");
    let told = leader.map(|change| change.words.text());
    assert_eq!(told.as_deref(), Some("none → 0 (mon.a)"));
}

#[test]
fn causes_go_back_to_what_was_done() {
    let player = playing("leader-dies", Some(21), 24_000);
    let vote = find(&player, |event| event.message == Some(Kind::Ack) && event.kind == EventKind::Deliver);
    let why = explain(&player, &vote);
    let last = why.causes.last().expect("it has causes");
    assert!(last.by_hand);
    assert_eq!(last.words, "the scenario killed mon.a");
    assert!(last.missing, "nobody heard of it: what was missing is the leader's lease");
    assert!(why.causes.iter().any(|cause| cause.branch == Some(Branch::LeaseTimeout)));
    // A lease is told by how often it was renewed, not line by line.
    let lease = find(&player, |event| event.message == Some(Kind::Lease) && event.at < Time::from_ms(12_000));
    let causes = explain(&player, &lease).causes;
    assert!(causes.iter().any(|cause| cause.times > 1));
    assert!(causes.len() < 20);
}

#[test]
fn what_is_no_ones_handling_is_told_too() {
    let player = playing("leader-dies", Some(21), 30_000);
    let killed = find(&player, |event| event.kind == EventKind::User);
    assert_eq!(explain(&player, &killed).head.before, "the scenario killed mon.a");
    let lost = find(&player, |event| event.kind == EventKind::Drop);
    let why = explain(&player, &lost);
    assert!(why.head.after.ends_with("was lost"));
    assert!(!why.story.is_empty());
    // A victory is told with the timer or the vote that brought it.
    let won = find(&player, |event| event.kind == EventKind::Victory);
    let why = explain(&player, &won);
    assert!(why.event < won.id);
    assert_eq!(row(&why, "1").mark, Reached::Taken);
}

#[test]
fn every_event_of_the_gallery_can_be_explained() {
    for entry in gallery::GALLERY {
        for edition in [Edition::Luminous, Edition::Modern] {
            let player = play(in_edition(&written(entry.slug), edition), 70_000);
            let mut told = [0_u8; BRANCHES.len()];
            for event in player.events().iter().filter(|event| event.kind.is_handled()) {
                // Each path a few times: there are a hundred thousand leases.
                let last = event.branch().map_or(0, |branch| branch as usize);
                told[last] += u8::from(told[last] < 6);
                if told[last] > 5 {
                    continue;
                }
                let why = why::explain(&player, event.id, Lang::En).expect("it has happened");
                check(&why, event, entry.slug);
                check_values(&why, event, entry.slug);
            }
        }
    }
}

/// Whatever was tested or done is told with all its values; what was not has no holes where they would stand.
fn check_values(why: &Why, event: &Event, name: &str) {
    let holds = |template: &str, text: &str| {
        let said = print(why);
        assert!(fits(template, text), "{name}: {template:?} became {text:?} in\n{said}");
    };
    for row in why.lists.iter().flat_map(|list| &list.rows) {
        let text = row.text.text();
        let ends = text.ends_with(|c: char| c.is_alphanumeric() || matches!(c, ')' | '?'));
        let holes = [" ,", " :", ", :", ":,", ",,", "  "];
        let whole = ends && !holes.iter().any(|hole| text.contains(hole));
        assert!(whole, "{name}: {text:?} in\n{}", print(why));
        let Some(branch) = row.branch.filter(|_| row.mark != Reached::Never) else {
            continue;
        };
        let entry = Lang::En.branch(branch);
        match (entry.test, entry.effect) {
            ("", "") => {}
            ("", effect) => holds(effect, &text),
            (test, _) => holds(test, &text),
        }
        if !row.effect.is_empty() {
            holds(entry.effect, &row.effect.text());
        }
    }
    let mut told: Vec<Branch> = Vec::new();
    for step in &why.steps {
        if step.branch.level() == Level::Choice && !told.contains(&step.branch) {
            told.push(step.branch);
        }
    }
    let stories: Vec<&str> = if why.steps.iter().any(|step| matches!(step.branch, Branch::Start1 | Branch::AStart1)) {
        vec![Lang::En.template(Phrase::CodeNotParticipating)]
    } else if event.kind == EventKind::Boot && told.is_empty() {
        vec![Lang::En.template(Phrase::CodeStarted)]
    } else {
        told.iter().map(|it| Lang::En.branch(*it).story).collect()
    };
    // A sentence about clocks may follow those of the branches.
    let (template, story) = (stories.join(" "), why.story.text());
    let has_clock_sentence = story.contains("clock") && fits(format!("{template} {{clocks}}").trim_start(), &story);
    if !has_clock_sentence {
        holds(&template, &story);
    }
}

/// Is that this template with all its values? What stands in brackets may be missing as a whole.
fn fits(template: &str, text: &str) -> bool {
    if let Some(rest) = template.strip_prefix('[') {
        let (inner, after) = rest.split_once(']').expect("a bracket is closed");
        return fits(after, text) || fits(&[inner, after].concat(), text);
    }
    if let Some(rest) = template.strip_prefix("{?") {
        let (choice, after) = rest.split_once("{.}").expect("a choice ends");
        let (_, choice) = choice.split_once('}').expect("a brace is closed");
        let (one, other) = choice.split_once("{:}").expect("there are two ways");
        return fits(&[one, after].concat(), text) || fits(&[other, after].concat(), text);
    }
    if let Some(rest) = template.strip_prefix('{') {
        let (_, after) = rest.split_once('}').expect("a brace is closed");
        let mut ends = text.char_indices().map(|(at, c)| at + c.len_utf8());
        return ends.any(|end| {
            let value = &text[..end];
            let is_value = value.trim() == value && !["none", "nobody"].contains(&value);
            is_value && fits(after, &text[end..])
        });
    }
    let mut rest = template.chars();
    match rest.next() {
        None => text.is_empty(),
        Some(c) => text.strip_prefix(c).is_some_and(|text| fits(rest.as_str(), text)),
    }
}

fn check(why: &Why, event: &Event, name: &str) {
    let rows: Vec<&Row> = why.lists.iter().flat_map(|list| &list.rows).collect();
    for branch in event.branches() {
        let row = rows.iter().find(|row| row.branch == Some(branch) && row.mark == Reached::Taken);
        assert!(row.is_some(), "{name}: {} is not lit in\n{}", branch.id(), print(why));
    }
    for list in &why.lists {
        let ends = list.rows.iter().filter(|row| row.end).count();
        assert_eq!(ends, 1, "{name}: {}", print(why));
        let end = list.rows.iter().position(|row| row.end).expect("one ends");
        let after = &list.rows[end + 1..];
        assert!(after.iter().all(|row| row.mark == Reached::Never), "{}", print(why));
    }
    let mut before = event.id;
    for cause in &why.causes {
        assert!(cause.event < before || cause.times > 1, "{name}: {}", print(why));
        before = cause.event;
    }
    let printed = print(why);
    for slip in ["{?", "{:", "[", "]", "  ..", " ,", " :", "??"] {
        assert!(!printed.contains(slip), "{name}: {slip:?} in\n{printed}");
    }
}

/// What monitor and message always have.
const KNOWN: [&str; 21] = [
    "me",
    "peer",
    "state",
    "message_epoch",
    "epoch",
    "rank",
    "from",
    "leader_acked",
    "leader",
    "monitors",
    "needed",
    "monmap_epoch",
    "last_committed",
    "first_committed",
    "accepted_pn",
    "num_last",
    "quorum",
    "acked_me",
    "accepted",
    "acked_lease",
    "disallowed",
];

/// The names between the braces of a template.
fn names(template: &str) -> impl Iterator<Item = &str> {
    let inner = template.split('{').skip(1).filter_map(|rest| rest.split('}').next());
    inner
        .map(|name| name.trim_start_matches(['@', '#', '?']).trim_end_matches('?'))
        .filter(|name| ![":", "."].contains(name))
}

#[test]
fn every_choice_has_a_row_and_a_story_with_values_it_has() {
    for branch in BRANCHES.iter().filter(|branch| branch.level() == Level::Choice) {
        let entry = Lang::En.branch(*branch);
        let id = branch.id();
        assert!(!entry.sentence.is_empty(), "{id} needs a line in en/branches.txt");
        assert!(!(entry.test.is_empty() && entry.effect.is_empty()), "{id} needs a test or an effect");
        assert!(!entry.story.is_empty(), "{id} needs a story");
        for template in [entry.effect, entry.story] {
            for name in names(template) {
                let own = branch.values().iter().any(|value| value.name == name);
                assert!(own || KNOWN.contains(&name), "{id} has no {name}");
            }
        }
    }
}

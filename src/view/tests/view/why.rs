//! The Why view: the decision list of an event's handler, the state that it changed, and its causes.

use monscope_core::input;
use monscope_core::mon::branches::{BRANCHES, Level};
use monscope_core::mon::{Branch, Edition, Kind, MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Lang;
use monscope_test_support::cases::sample;
use monscope_view::panels::why::{self, Answer, Reached, Row, Why};
use monscope_view::phrase;
use monscope_view::wording::branch_texts;

fn play_built_in(name: &str, seed: Option<u64>, until_ms: u64) -> Player {
    let mut scenario = read_built_in(name);
    scenario.seed = seed.unwrap_or(scenario.seed);
    play(scenario, until_ms)
}

fn read_built_in(name: &str) -> Scenario {
    let entry = gallery::find(name).expect("a scenario of the gallery");
    input::read(entry.text).expect("a valid scenario")
}

/// Converts a scenario to another edition, dropping whatever that edition does not support.
fn in_edition(scenario: &Scenario, edition: Edition) -> Scenario {
    let mut settings = Settings::of(scenario);
    settings.set(Setting::Edition, edition.name());
    settings.apply(scenario).expect("valid settings").0
}

fn play(scenario: Scenario, until_ms: u64) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(until_ms));
    player
}

fn last_event(player: &Player, predicate: impl Fn(&&Event) -> bool) -> Event {
    *player.events().iter().rev().find(predicate).expect("a matching event")
}

/// The name of the Ceph function that handled the event, or "" if no monitor handled it.
fn ceph_function(why: &Why) -> &str {
    let last = why.lists.last();
    last.map_or("", |list| list.procedure.ceph_function())
}

fn to_text(why: &Why) -> String {
    let mut out = String::new();
    let mut push_line = |line: String| {
        out.push_str(&line);
        out.push('\n');
    };
    let message = why.head.message.as_ref().map_or("", |(_, text)| text);
    push_line(format!("{}{message}{}", why.head.before, why.head.after));
    push_line(format!("{}  {}", why.when, ceph_function(why)));
    push_line(why.description.text());
    for list in &why.lists {
        push_line(format!("-- {}", list.procedure.name()));
        for row in &list.rows {
            let mark = match row.mark {
                Reached::Taken => '*',
                Reached::Tested => 'o',
                Reached::Never => ' ',
            };
            push_line(format!(
                "{mark} {:4}{}{} ... {:?}{}",
                row.label,
                if row.inner { "  " } else { "" },
                row.text.text(),
                row.answer,
                if row.end { " END" } else { "" }
            ));
            if !row.effect.is_empty() {
                push_line(format!("        → {}", row.effect.text()));
            }
        }
    }
    let (monitor, changes) = why.changes.clone().unwrap_or_default();
    push_line(format!("-- changed in {monitor}"));
    for change in &changes {
        push_line(format!("{}: {}", change.name, change.text.text()));
    }
    push_line(String::from("-- because"));
    for cause in &why.causes {
        let branch = cause.branch.map_or("", Branch::id);
        let missing = if cause.missing { "(missing) " } else { "" };
        push_line(format!("{} {missing}{} x{} {branch}", cause.at, cause.text, cause.times));
    }
    for step in &why.steps {
        push_line(format!("   {} {} {}", step.branch.id(), step.sentence, step.values));
    }
    out
}

fn row<'w>(why: &'w Why, label: &str) -> &'w Row {
    let mut rows = why.lists.iter().flat_map(|list| &list.rows);
    rows.find(|row| row.label == label).unwrap_or_else(|| panic!("no row {label} in\n{}", to_text(why)))
}

fn explain(player: &Player, event: &Event) -> Why {
    why::explain(player, event.id, Lang::En).expect("a known event")
}

#[test]
fn a_changed_vote_is_explained_with_its_values() {
    let player = play_built_in("leader-dies", Some(21), 24_000);
    let proposal = last_event(&player, |event| {
        event.mon == Some(MonId(4)) && event.message == Some(Kind::Propose) && event.peer == Some(MonId(1))
    });
    let why = explain(&player, &proposal);
    let (_, message) = why.head.message.clone().expect("a message event");
    assert_eq!([&*why.head.before, &message, &why.head.after].concat(), "mon.e received propose 5 from mon.b");
    assert_eq!(ceph_function(&why), "Elector::handle_propose");
    assert_eq!(
        why.description.text(),
        "mon.e had deferred to mon.c (rank 2). mon.b has rank 1, and the lowest rank wins, so mon.e sends mon.b an ack."
    );
    let row_summary = |label: &str| {
        let row = row(&why, label);
        (row.text.text(), row.mark, row.answer)
    };
    let (yes, no) = (Answer::Yes, Answer::No);
    assert_eq!(row_summary("1"), ("message epoch 5 is odd".into(), Reached::Tested, yes));
    assert_eq!(row_summary("2"), ("mon.b lacks a required connection feature".into(), Reached::Tested, no));
    assert_eq!(row_summary("4"), ("message epoch 5 > my epoch 5".into(), Reached::Tested, no));
    assert_eq!(row_summary("5"), ("message epoch 5 < my epoch 5".into(), Reached::Tested, no));
    assert_eq!(row_summary("6"), ("my rank 4 < sender's rank 1, so I would win".into(), Reached::Tested, no));
    assert_eq!(row_summary("7"), ("the sender has the lower rank".into(), Reached::Tested, yes));
    assert_eq!(
        row_summary("7a"),
        ("I have not deferred to a candidate with a lower rank than the sender: 2 ≥ 1".into(), Reached::Taken, yes)
    );
    assert_eq!(
        row_summary("7b"),
        ("I have deferred to a candidate with a lower rank than the sender".into(), Reached::Never, Answer::None)
    );
    assert_eq!(row(&why, "7a").effect.text(), "send an ack to mon.b in epoch 5; restart the election timer");
    assert!(row(&why, "7a").end);
    let (monitor, changes) = why.changes.clone().expect("a handled event");
    let changes: Vec<_> = changes.iter().map(|c| format!("{} {}", c.name, c.text.text())).collect();
    assert_eq!(monitor, "mon.e");
    assert_eq!(changes, ["leader_acked 2 (mon.c) → 1 (mon.b)", "election timer 5.99 s left → 6.00 s"]);
}

#[test]
fn a_newer_epoch_skips_the_test_for_an_older_one() {
    let player = play_built_in("leader-dies", Some(21), 60_000);
    let newer = last_event(&player, |event| event.branches().any(|taken| taken == Branch::Propose4));
    let why = explain(&player, &newer);
    assert_eq!(row(&why, "4").mark, Reached::Taken);
    assert!(!row(&why, "4").effect.is_empty());
    assert_eq!(row(&why, "5").mark, Reached::Never);
    assert_eq!(row(&why, "5").text.text(), "message epoch < my epoch");
    let (_, changes) = why.changes.expect("a handled event");
    let epoch = changes.iter().find(|change| change.name == "epoch");
    assert!(epoch.is_some_and(|epoch| epoch.text.text().ends_with("also on disk")));
}

#[test]
fn an_unset_rank_is_shown_as_none() {
    let player = play_built_in("leader-dies", Some(21), 5_000);
    let victory = last_event(&player, |event| event.message == Some(Kind::Victory) && event.kind == EventKind::Deliver);
    let (_, changes) = explain(&player, &victory).changes.expect("a handled event");
    let leader = changes.iter().find(|change| change.name == "leader");
    let text = leader.map(|change| change.text.text());
    assert_eq!(text.as_deref(), Some("none → 0 (mon.a)"));
}

#[test]
fn causes_lead_back_to_the_action_and_collapse_repeats() {
    let player = play_built_in("leader-dies", Some(21), 24_000);
    let vote = last_event(&player, |event| event.message == Some(Kind::Ack) && event.kind == EventKind::Deliver);
    let why = explain(&player, &vote);
    let last = why.causes.last().expect("at least one cause");
    assert!(last.is_action);
    assert_eq!(last.text, "the scenario killed mon.a");
    assert!(last.missing, "the kill should be linked through the missing lease");
    assert!(why.causes.iter().any(|cause| cause.branch == Some(Branch::LeaseTimeout)));
    // Lease renewals are collapsed into one cause with a count.
    let lease = last_event(&player, |event| event.message == Some(Kind::Lease) && event.at < Time::from_ms(12_000));
    let causes = explain(&player, &lease).causes;
    assert!(causes.iter().any(|cause| cause.times > 1));
    assert!(causes.len() < 20);
}

#[test]
fn actions_lost_messages_and_victories_are_explained() {
    let player = play_built_in("leader-dies", Some(21), 30_000);
    let killed = last_event(&player, |event| event.kind == EventKind::User);
    assert_eq!(explain(&player, &killed).head.before, "the scenario killed mon.a");
    let lost = last_event(&player, |event| event.kind == EventKind::Drop);
    let why = explain(&player, &lost);
    assert!(why.head.after.ends_with("was lost"));
    assert!(!why.description.is_empty());
    // A victory is explained by the timer or vote that triggered it.
    let victory = last_event(&player, |event| event.kind == EventKind::Victory);
    let why = explain(&player, &victory);
    assert!(why.event < victory.id);
    assert_eq!(row(&why, "1").mark, Reached::Taken);
}

#[test]
fn every_event_of_the_gallery_can_be_explained() {
    for entry in sample(gallery::GALLERY) {
        for edition in [Edition::Luminous, Edition::Modern] {
            let player = play(in_edition(&read_built_in(entry.slug), edition), 70_000);
            let mut branch_counts = [0_u8; BRANCHES.len()];
            for event in player.events().iter().filter(|event| event.kind.is_handled()) {
                // Check each branch at most five times, because routine events such as leases are very frequent.
                let index = event.branch().map_or(0, |branch| branch as usize);
                branch_counts[index] += u8::from(branch_counts[index] < 6);
                if branch_counts[index] > 5 {
                    continue;
                }
                let why = why::explain(&player, event.id, Lang::En).expect("a known event");
                check_structure(&why, event, entry.slug);
                check_values(&why, event, entry.slug);
            }
        }
    }
}

/// Checks that reached rows and the story have all their values, and that omitted values leave no gaps in other rows.
fn check_values(why: &Why, event: &Event, name: &str) {
    let assert_matches = |template: &str, text: &str| {
        let explanation = to_text(why);
        assert!(matches_template(template, text), "{name}: {template:?} became {text:?} in\n{explanation}");
    };
    for row in why.lists.iter().flat_map(|list| &list.rows) {
        let text = row.text.text();
        let ends_cleanly = text.ends_with(|c: char| c.is_alphanumeric() || matches!(c, ')' | '?'));
        let gaps = [" ,", " :", ", :", ":,", ",,", "  "];
        let is_complete = ends_cleanly && !gaps.iter().any(|gap| text.contains(gap));
        assert!(is_complete, "{name}: {text:?} in\n{}", to_text(why));
        let Some(branch) = row.branch.filter(|_| row.mark != Reached::Never) else {
            continue;
        };
        let entry = branch_texts(branch, Lang::En);
        match (entry.test, entry.effect) {
            ("", "") => {}
            ("", effect) => assert_matches(effect, &text),
            (test, _) => assert_matches(test, &text),
        }
        if !row.effect.is_empty() {
            assert_matches(entry.effect, &row.effect.text());
        }
    }
    let mut choices: Vec<Branch> = Vec::new();
    for step in &why.steps {
        if step.branch.level() == Level::Choice && !choices.contains(&step.branch) {
            choices.push(step.branch);
        }
    }
    let stories: Vec<&str> = if why.steps.iter().any(|step| matches!(step.branch, Branch::Start1 | Branch::AStart1)) {
        vec![Lang::En.template(phrase::CodeNotParticipating)]
    } else if event.kind == EventKind::Boot && choices.is_empty() {
        vec![Lang::En.template(phrase::CodeStarted)]
    } else {
        choices.iter().map(|it| branch_texts(*it, Lang::En).story).collect()
    };
    // A sentence about clocks may follow those of the branches.
    let (template, story) = (stories.join(" "), why.description.text());
    let has_clock_sentence =
        story.contains("clock") && matches_template(format!("{template} {{clocks}}").trim_start(), &story);
    if !has_clock_sentence {
        assert_matches(&template, &story);
    }
}

/// Whether `text` is `template` with every placeholder filled in. Parts in square brackets are optional.
fn matches_template(template: &str, text: &str) -> bool {
    if let Some(rest) = template.strip_prefix('[') {
        let (inner, after) = rest.split_once(']').expect("a bracket is closed");
        return matches_template(after, text) || matches_template(&[inner, after].concat(), text);
    }
    if let Some(rest) = template.strip_prefix("{?") {
        let (choice, after) = rest.split_once("{.}").expect("a choice ends");
        let (_, choice) = choice.split_once('}').expect("a brace is closed");
        let (one, other) = choice.split_once("{:}").expect("two alternatives");
        return matches_template(&[one, after].concat(), text) || matches_template(&[other, after].concat(), text);
    }
    if let Some(rest) = template.strip_prefix('{') {
        let (_, after) = rest.split_once('}').expect("a brace is closed");
        let mut ends = text.char_indices().map(|(at, c)| at + c.len_utf8());
        return ends.any(|end| {
            let value = &text[..end];
            let is_value = value.trim() == value && !["none", "nobody"].contains(&value);
            is_value && matches_template(after, &text[end..])
        });
    }
    let mut rest = template.chars();
    match rest.next() {
        None => text.is_empty(),
        Some(c) => text.strip_prefix(c).is_some_and(|text| matches_template(rest.as_str(), text)),
    }
}

fn check_structure(why: &Why, event: &Event, name: &str) {
    let rows: Vec<&Row> = why.lists.iter().flat_map(|list| &list.rows).collect();
    for branch in event.branches() {
        let row = rows.iter().find(|row| row.branch == Some(branch) && row.mark == Reached::Taken);
        assert!(row.is_some(), "{name}: {} is not marked as taken in\n{}", branch.id(), to_text(why));
    }
    for list in &why.lists {
        let end_count = list.rows.iter().filter(|row| row.end).count();
        assert_eq!(end_count, 1, "{name}: {}", to_text(why));
        let end = list.rows.iter().position(|row| row.end).expect("a final row");
        let after = &list.rows[end + 1..];
        assert!(after.iter().all(|row| row.mark == Reached::Never), "{}", to_text(why));
    }
    let mut previous = event.id;
    for cause in &why.causes {
        assert!(cause.event < previous || cause.times > 1, "{name}: {}", to_text(why));
        previous = cause.event;
    }
    let printed = to_text(why);
    for artifact in ["{?", "{:", "[", "]", "  ..", " ,", " :", "??"] {
        assert!(!printed.contains(artifact), "{name}: {artifact:?} in\n{printed}");
    }
}

/// The placeholders that every branch can use, because their values come from the monitor or the message.
const COMMON_PLACEHOLDERS: [&str; 21] = [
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

const BRANCHES_WITH_REASONS: &str = "PROBE-TIMEOUT HACK-6-OFF \
    PROPOSE-5b HACK-6 A-PREFIX-2b A-ACK-3 A-CLAIM-3 A-DISALLOW-1a A-DISALLOW-1b \
    A-DISALLOW-1c A-DISALLOW-2 A-DISALLOW-3 A-CONN-2 A-CONN-4b A-CONN-6a A-CONN-6b A-CONN-6c A-CONN-7a A-CONN-7b1 \
    A-CONN-7b2 A-CONN-7b3 A-CONN-8";

fn placeholder_names(template: &str) -> impl Iterator<Item = &str> {
    let inner = template.split('{').skip(1).filter_map(|rest| rest.split('}').next());
    inner
        .map(|name| name.trim_start_matches(['@', '#', '?']).trim_end_matches('?'))
        .filter(|name| ![":", "."].contains(name))
}

#[test]
fn every_choice_has_its_texts_and_uses_only_available_placeholders() {
    for branch in BRANCHES.iter().filter(|branch| branch.level() == Level::Choice) {
        let entry = branch_texts(*branch, Lang::En);
        let id = branch.id();
        assert!(!entry.sentence.is_empty(), "{id} needs a line in en/branches.txt");
        assert!(!(entry.test.is_empty() && entry.effect.is_empty()), "{id} needs a test or an effect");
        assert!(!entry.story.is_empty(), "{id} needs a story");
        for template in [entry.effect, entry.story] {
            for name in placeholder_names(template) {
                let is_branch_value = branch.values().iter().any(|value| value.name == name);
                let is_reason = name == "reason" && BRANCHES_WITH_REASONS.split(' ').any(|other| other == id);
                assert!(is_branch_value || is_reason || COMMON_PLACEHOLDERS.contains(&name), "{id} has no {name}");
            }
        }
    }
}

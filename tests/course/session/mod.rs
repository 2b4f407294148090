//! The laws of the page's session, on seeded sequences of commands. `examples` has the cases that are worth a name.

mod examples;
mod stored;
mod tab;
mod walk;

use monscope_core::lesson::{Phase, TaskStatus};
use monscope_core::mon::Time;
use monscope_core::scenario::Scripted;
use monscope_core::sim::Event;
use monscope_test_support::cases::scaled;
use monscope_view::playback::Side;
use monscope_view::session::{Change, Command, History, Model, SavedRun, Session};

use tab::{Condition, Tab};
use walk::{Walk, send};

const SEQUENCES: u32 = 2_000;
const STEPS: usize = 25;

/// What the user can see of a session. It does not rely on [`SavedRun`] being complete.
#[derive(Debug, PartialEq)]
struct Observation {
    run: SavedRun,
    script: Vec<Scripted>,
    /// The number of events, and the latest of them.
    events: (u32, Option<Event>),
    /// The time and the script of a comparison's second run. Its position within an instant is not restored.
    second_run: Option<(Time, Vec<Scripted>)>,
    screen: Option<usize>,
    phase: Phase,
    decision: Option<Event>,
    history: History,
}

fn observe(session: &Session) -> Observation {
    let player = session.player();
    let second_player = session.playback().track(Side::Second).player();
    let phase = match session.lesson().phase(player) {
        // A failure at the goal is found again when playback reaches it.
        Phase::Task(index, TaskStatus::Failed(_)) => Phase::Task(index, TaskStatus::Open),
        phase => phase,
    };

    Observation {
        run: session.saved_run(),
        script: player.script().to_vec(),
        events: (player.world().last_event(), player.events().last().copied()),
        second_run: session.comparison().map(|_| (second_player.now(), second_player.script().to_vec())),
        screen: session.lesson().screen_index(player),
        phase,
        decision: session.practice().and_then(|practice| practice.decision()),
        history: session.history().clone(),
    }
}

#[track_caller]
fn assert_same(actual: &Observation, expected: &Observation, context: &str) {
    assert_eq!((&actual.run.lesson, actual.run.moment), (&expected.run.lesson, expected.run.moment), "{context}");
    assert_eq!((actual.screen, &actual.phase), (expected.screen, &expected.phase), "{context}");
    assert_eq!(actual.events, expected.events, "{context}");
    assert_eq!(actual.second_run, expected.second_run, "{context}");
    assert_eq!(actual.run, expected.run, "{context}");
    assert_eq!(actual.history, expected.history, "{context}");
    assert!(actual == expected, "{context}");
}

/// Law 1: looking alters neither the run's actions nor the history.
fn check_look(walk: &mut Walk) {
    let before = observe(&walk.session);
    walk.look();
    let after = observe(&walk.session);
    assert!(after.run.is_same_run(&before.run), "{}", walk.log);
    assert!(after.history == before.history, "{}", walk.log);
}

/// Law 2: a change adds one entry, and Undo gives the session from before it.
fn check_change(walk: &mut Walk) {
    let command = walk.draw_change();
    let mut before = observe(&walk.session);
    send(&mut walk.session, command.clone());
    let after = observe(&walk.session);

    if after.history == before.history {
        let continues_typing = matches!(command, Command::Type(_))
            && before.history.last().is_some_and(|entry| entry.change == Change::Typing);
        assert!(continues_typing || after.run.is_same_run(&before.run), "{}", walk.log);
        return;
    }
    let (entry, earlier_entries) = after.history.entries().split_last().expect("a new entry");
    assert!(earlier_entries == before.history.entries(), "{}", walk.log);

    send(&mut walk.session, Command::Undo);
    let undone = observe(&walk.session);
    // Within one run, Undo may pause, but never starts playback.
    if !matches!(entry.change, Change::Opening | Change::Settings) {
        before.run.is_playing &= undone.run.is_playing;
    }
    assert_same(&undone, &before, &walk.log);
    send(&mut walk.session, command);
}

/// Law 3: saving and restoring gives an equal session, with the same history.
fn check_reload(walk: &mut Walk, tab: &mut Tab) {
    walk.log.push_str("\nreload");
    let before = observe(&walk.session);
    walk.session = tab.reload(&walk.session, |_| false);
    assert_same(&observe(&walk.session), &before, &walk.log);
}

fn check_laws(seeds: std::ops::Range<u32>, condition: Condition) {
    let scenarios = walk::scenarios();
    for seed in seeds {
        let mut walk = Walk::new(seed.into(), &scenarios);
        let mut tab = Tab::new(condition);
        let first_run = walk.session.saved_run();

        for _ in 0..STEPS {
            match walk.dice.below(10) {
                0..=4 => check_look(&mut walk),
                5..=7 => check_change(&mut walk),
                8 => check_reload(&mut walk, &mut tab),
                _ => walk.go_back(),
            }
        }

        while walk.session.history().last().is_some() {
            send(&mut walk.session, Command::Undo);
        }
        assert!(walk.session.saved_run().is_same_run(&first_run), "{}", walk.log);
    }
}

#[test]
fn looking_undoing_and_reloading_keep_the_laws() {
    check_laws(0..scaled(SEQUENCES), Condition::Working);
}

/// Law 4. Here, a reload is a change of language, which passes on the values that are only in memory.
#[test]
fn the_laws_hold_with_full_or_blocked_storage() {
    let count = scaled(SEQUENCES / 4);
    check_laws(SEQUENCES..SEQUENCES + count, Condition::Full);
    check_laws(2 * SEQUENCES..2 * SEQUENCES + count, Condition::Blocked);
}

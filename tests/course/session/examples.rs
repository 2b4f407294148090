//! Named cases of the history: how entries are merged, dropped and passed on.

use monscope_core::experiment::opening::{SANDBOX_START, sandbox_scenario};
use monscope_core::lesson;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::api::calls::Call;
use monscope_core::scenario::{Scenario, gallery, parse};
use monscope_core::sim::Action;
use monscope_view::playback::{PlaybackCommand, Side};
use monscope_view::session::store::MAX_HISTORY_LENGTH;
use monscope_view::session::{Change, Command, DraftSource, Model, Opening, SavedRun, SavedSession, Session, Start};

use super::tab::{Condition, Tab};
use super::walk::{opening, sandbox, send, start, view_text};
use crate::lessons::lessons;

fn kill(mon: u8) -> Command {
    Command::Apply(Side::First, Action::Kill(vec![MonId(mon)]))
}

fn seek(ms: u64) -> Command {
    Command::Play(Side::First, PlaybackCommand::Seek((Time::from_ms(ms), None)))
}

fn send_all(session: &mut Session, commands: impl IntoIterator<Item = Command>) {
    for command in commands {
        send(session, command);
    }
}

fn action_times_ms(session: &Session) -> Vec<u64> {
    session.player().user_actions().list.iter().map(|entry| entry.at.as_micros() / 1_000).collect()
}

fn changes(session: &Session) -> Vec<Change> {
    session.history().entries().iter().map(|entry| entry.change.clone()).collect()
}

fn text(session: &Session) -> &str {
    session.linked_draft().expect("a draft").draft.text()
}

fn open_draft(text: &str) -> Command {
    let source = DraftSource { text: text.to_owned(), fallback: sandbox_scenario(), is_private: false };
    Command::OpenDraft { source: Box::new(source), at: SANDBOX_START }
}

/// Returns a sandbox in which an action at 15 s has discarded those at 20 s and 30 s.
fn rewound_sandbox() -> Session {
    let mut session = sandbox();
    send_all(
        &mut session,
        [seek(10_000), kill(0), seek(20_000), kill(1), seek(30_000), kill(3), seek(15_000), kill(2)],
    );
    assert_eq!(action_times_ms(&session), [10_000, 15_000]);
    session
}

#[test]
fn one_undo_restores_the_discarded_actions_after_any_detour() {
    let first_story = || opening(gallery::first(), Start::FirstStep);
    let detours: [&dyn Fn(&mut Session); 4] = [
        &|session| send_all(session, [view_text(session), Command::CloseDraft]),
        &|session| *session = Tab::new(Condition::Working).reload(session, |_| false),
        &|session| send_all(session, [first_story(), Command::Revisit(Box::new(session.saved_run()))]),
        &|session| {
            let mut tab = Tab::new(Condition::Working);
            let other_page = tab.navigate(session, &SavedRun::from_scenario(gallery::first()), |_| false);
            *session = tab.navigate(&other_page, &session.saved_run(), |_| false);
        },
    ];
    for detour in detours {
        let mut session = rewound_sandbox();
        detour(&mut session);
        send(&mut session, Command::Undo);
        assert_eq!(action_times_ms(&session), [10_000, 20_000, 30_000]);
    }
}

#[test]
fn consecutive_typing_is_one_entry() {
    let mut session = sandbox();
    let typed = |text: &str| Command::Type(text.to_owned());
    send_all(&mut session, [open_draft("monitors 3\n"), typed("monitors 4\n"), seek(10_000), typed("monitors 5\n")]);
    send_all(&mut session, [kill(0), typed("monitors 6\n")]);
    assert_eq!(changes(&session).len(), 4);

    for expected in ["monitors 5\nat 10s kill a\n", "monitors 5\n", "monitors 3\n"] {
        send(&mut session, Command::Undo);
        assert_eq!(text(&session), expected);
    }
}

#[test]
fn back_to_a_draft_shows_its_latest_text() {
    let mut session = sandbox();
    send(&mut session, open_draft("monitors 3\n"));
    let earlier_entry = session.saved_run();
    send_all(&mut session, [Command::Type("monitors 4\n".to_owned()), opening(gallery::first(), Start::FirstStep)]);
    send(&mut session, Command::Revisit(Box::new(earlier_entry)));
    assert_eq!(text(&session), "monitors 4\n");
}

#[test]
fn the_draft_of_another_tab_is_not_taken_for_an_edit() {
    let [mut session, mut other_tab] = [sandbox(), sandbox()];
    send(&mut session, open_draft("monitors 3\n"));
    send(&mut other_tab, open_draft("monitors 4\n"));
    let own_entry = session.saved_run();
    send_all(&mut session, [Command::Reopen(Box::new(other_tab.saved_run())), Command::Revisit(Box::new(own_entry))]);
    assert_eq!(text(&session), "monitors 3\n");
}

#[test]
fn new_settings_keep_the_preview_of_a_private_draft_private() {
    let mut session = sandbox();
    let preview = parse("monitors oak pine yew").expect("valid");
    send(&mut session, open_draft("monitors oak pine yew\nimported \"ceph mon dump\"\n"));
    send(&mut session, opening(preview.clone(), Start::FirstStep));
    let settings = Command::ChangeSettings { scenario: Box::new(preview), at: SANDBOX_START, should_play: false };
    send_all(&mut session, [settings, Command::CloseDraft]);
    assert!(session.is_private());
}

#[test]
fn an_edit_keeps_the_breakpoints_and_the_loop() {
    let mut session = sandbox();
    let range = Some((Time::from_ms(9_000), Time::from_ms(12_000)));
    send_all(&mut session, [open_draft("monitors 3\n"), Command::AddBreakpoint("leader b".to_owned())]);
    send_all(&mut session, [Command::SetLoop(range), kill(0)]);
    assert_eq!((session.saved_run().breakpoints, session.loop_range()), (vec!["leader b".to_owned()], range));
}

#[test]
fn undo_of_an_action_replays_only_what_follows_it() {
    let mut session = sandbox();
    send_all(&mut session, [seek(3_600_000), kill(0), seek(3_620_000)]);
    let version = session.player().version();
    send(&mut session, Command::Undo);
    assert_eq!((session.player().now(), session.player().user_action_count()), (Time::from_ms(3_600_000), 0));
    // The version counts the steps of the simulation.
    assert!(session.player().version() - version < 1_000);
}

#[test]
fn undo_answers_no_question_and_reveals_none() {
    for (name, translations) in lessons() {
        let mut session = sandbox();
        send_all(&mut session, [opening(translations[0].clone(), Start::FirstStep), kill(0), seek(200_000)]);
        let mut session = Tab::new(Condition::Working).reload(&session, |_| false);
        send(&mut session, Command::Lesson(lesson::Command::Return));
        for _ in 0..2 {
            assert_eq!(session.handle(Command::Undo).reports, [], "{name}");
            send(&mut session, Command::Play(Side::First, PlaybackCommand::Refresh));
            assert!(session.lesson().revealed_questions(session.player()).is_empty(), "{name}");
        }
    }
}

#[test]
fn undo_does_not_go_back_past_what_the_host_has_opened() {
    let mut session = rewound_sandbox();
    let opening = Opening { scenario: Scenario::of(3), src: None, start: Start::Paused(SANDBOX_START) };
    send_all(&mut session, [Command::Reset(Box::new(opening)), kill(0), Command::Undo, Command::Undo]);
    assert_eq!(session.player().replay_scenario(), Scenario::of(3));
}

#[test]
fn a_run_without_a_page_has_no_history() {
    let mut session = Session::headless(Scenario::of(3));
    assert!(session.call(Call::Apply(Action::Kill(vec![MonId(0)]))).0.is_ok());
    assert_eq!(changes(&session), []);
    assert!(!session.update_phases(true), "no frame may be requested");
}

#[test]
fn the_actions_of_a_link_can_be_undone() {
    let scenario =
        parse("monitors 3\nengine 1\nat 0s boot\nat 9s kill a by user\nat 12s kill b by user").expect("valid");
    let mut session = start(&SavedRun::from_scenario(scenario));
    send(&mut session, Command::Continue(Box::default()));
    for expected in [&[9_000][..], &[]] {
        send(&mut session, Command::Undo);
        assert_eq!(action_times_ms(&session), expected);
    }
}

#[test]
fn another_language_keeps_the_history_and_translates_it() {
    let (name, translations) = lessons().remove(0);
    let src = |language: &str| format!("course/{name}/lesson.{language}.txt");
    let opening = Opening { scenario: translations[0].clone(), src: Some(src("en").into()), start: Start::FirstStep };
    let mut session = sandbox();
    send_all(&mut session, [Command::Open(Box::new(opening)), kill(0)]);

    let mut saved: SavedSession = session.saved();
    saved.translate(&translations[1], &src("zh"));
    let mut translated = start(saved.current.as_ref().expect("a run"));
    send(&mut translated, Command::Continue(Box::new(saved)));
    assert_eq!(changes(&translated), changes(&session));
    send(&mut translated, Command::Undo);
    assert_eq!(translated.player().scenario().notes, translations[1].notes);
}

#[test]
fn a_long_history_keeps_its_first_run_and_its_latest_changes_within_the_bound() {
    let mut session = rewound_sandbox();
    let own_run = session.saved_run();
    for number in 0..300 {
        send(&mut session, open_draft(&format!("monitors 1 # {number} {}\n", "x".repeat(10_000))));
    }
    let mut tab = Tab::new(Condition::Working);
    let mut session = tab.reload(&session, |_| false);
    assert!((MAX_HISTORY_LENGTH / 2..=MAX_HISTORY_LENGTH).contains(&tab.stored_text().len()));
    assert!(session.history().find_run(|run| run.is_same_run(&own_run)).is_some());

    send(&mut session, Command::Undo);
    assert!(text(&session).starts_with("monitors 1 # 298 "));
    while session.history().last().is_some() {
        send(&mut session, Command::Undo);
    }
    assert!(session.saved_run().is_same_run(&sandbox().saved_run()));
}

#[test]
fn on_disk_a_private_run_survives_a_change_of_language_but_is_never_stored() {
    let is_private: fn(&SavedRun) -> bool = |run| run.is_private;
    let private_text = "monitors oak pine yew\nimported \"ceph mon dump\"\n";
    let mut session = rewound_sandbox();
    let own_run = session.saved_run();
    // The names stay private after the line that shows their origin is gone, also in a preview.
    send_all(&mut session, [open_draft(private_text), Command::Type("monitors oak pine yew\n".to_owned())]);
    send_all(&mut session, [opening(parse("monitors oak pine yew").expect("valid"), Start::FirstStep), kill(0)]);
    send_all(&mut session, [opening(gallery::first(), Start::FirstStep), Command::CloseDraft]);

    let mut tab = Tab::new(Condition::OnDisk);
    let translated = tab.reload(&session, is_private);
    assert_eq!(translated.history(), session.history());
    assert!(!tab.stored_text().contains("pine"));

    let mut reloaded = tab.navigate(&session, &session.saved_run(), is_private);
    assert!(!tab.stored_text().contains("pine"));
    send(&mut reloaded, Command::Undo);
    assert!(reloaded.saved_run().is_same_run(&own_run));
}

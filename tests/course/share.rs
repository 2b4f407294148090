//! A shared scenario plays the same events as the sender's run.

use monscope_core::input::read;
use monscope_core::lesson::{Command, Lesson, Phase};
use monscope_core::mon::{ElectionRule, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::sim::{Action, Event};
use monscope_core::text::Lang;
use monscope_test_support::cases::{sample, scaled};
use monscope_test_support::dice::Dice;
use monscope_view::editor::Draft;
use monscope_view::figure::spec::FigureSpec;
use monscope_view::figure::variants::Variants;
use monscope_view::page_url::AddressBar;
use monscope_view::phrase;
use monscope_view::share::{Opening, Sender, Shared, file_errors};
use monscope_view::stage::menu::cut_off;

use crate::lessons::lessons;

/// Its answers have actions that coincide with other actions, boot a member, and add a monitor.
const QUIZ: &str = r#"# A comment.
title Trees
monitors oak pine yew
every 10s from 10s to 30s restart pine
note 8s "Start"
ask 9s id first "Which one shall we stop?" oak* yew
on oak at 10s kill oak
on yew at 10s kill yew
on yew at 20s kill pine
ask 25s id second "And now?" "Wait"* "Boot" "Add"
because "Boot" "It returns."
on "Boot" at 26s boot yew
on "Add" at 26s add elm
note 40s "End"
expect at 15s state oak down
compare without 10s kill oak
"#;

/// A run on the page.
#[derive(Clone)]
struct Session {
    player: Player,
    lesson: Lesson,
}

impl Session {
    fn new(scenario: &Scenario) -> Self {
        let (mut player, mut lesson) = (Player::new(scenario.clone()), Lesson::new(scenario));
        lesson.attach(&mut player);
        Self { player, lesson }
    }

    /// Opens a link as the page does.
    fn receive(shared: &Shared) -> Self {
        let fragment = &shared.options().to_fragment(None);
        let (options, errors) = AddressBar { query: "", fragment, exported_page: None }.read();
        assert_eq!(errors, []);
        let scenario = match (&options.text, options.scenario.and_then(gallery::find)) {
            (Some(text), _) => read(text).unwrap_or_else(|error| panic!("{error}\n{text}")),
            (None, entry) => entry.expect("the link names a scenario").scenario(),
        };
        let mut session = Self::new(&Scenario { seed: options.seed.unwrap_or(scenario.seed), ..scenario });
        let at = options.at.unwrap_or_default();
        session.lesson.skip_to(&mut session.player, at);
        session.player.go_to_moment(at, options.events);
        session
    }

    /// Plays to `until`. `choose` gets the time of each question before that, and returns the index of an answer.
    fn play(mut self, until: Time, choose: impl Fn(Time) -> usize) -> Self {
        loop {
            self.player.seek(until);
            let Phase::Question(index) = self.lesson.phase(&self.player) else { return self };
            let question = &self.player.scenario().questions[index];
            if question.at == until {
                return self;
            }
            let answer = Command::Answer(choose(question.at) % question.answers.len());
            self.lesson.handle(answer, &mut self.player, false).expect("a valid answer");
        }
    }

    fn share(&self, draft: Option<&Draft>, opening: Opening) -> Shared {
        Shared::new(&Sender { player: &self.player, lesson: &self.lesson, draft, is_course_lesson: false }, opening)
    }

    fn act(&mut self, dice: &mut Dice) {
        let member_count = self.player.scenario().monmap_size();
        let mon = MonId(dice.below(member_count as u64) as u8);
        let action = match dice.below(4) {
            0 if member_count > 1 => cut_off(&self.player, &[mon]).unwrap_or(Action::Restart(vec![mon])),
            1 => Action::QuorumExit(mon),
            2 => Action::Pause(vec![mon]),
            _ => Action::Kill(vec![mon]),
        };
        // A task, or the JavaScript API, does not put the story on hold.
        let apply = if dice.once_in(3) { Player::apply } else { Player::take_over };
        apply(&mut self.player, action).expect("a valid action");
        self.lesson.sync(&mut self.player);
    }

    #[track_caller]
    fn assert_same_events(&self, other: &Self, context: &str) {
        assert_eq!(self.player.now(), other.player.now(), "{context}");
        assert_eq!(self.player.scenario().rules_off, other.player.scenario().rules_off, "{context}");
        assert!(self.player.events() == other.player.events(), "{context}: the events differ");
    }
}

fn stories() -> Vec<Scenario> {
    let lessons = lessons().into_iter().map(|(_, mut scenarios)| scenarios.remove(0));
    let rules = ElectionRule::NAMES.map(|name| read(&format!("{QUIZ}rule {name} off\n")).expect("a lesson"));
    GALLERY.iter().map(|entry| entry.scenario()).chain(lessons).chain(read(QUIZ)).chain(rules).collect()
}

fn end_of(story: &Scenario) -> Time {
    Lesson::new(story).steps().last().expect("a step").at + Span::from_secs(1)
}

fn answer_count(story: &Scenario) -> usize {
    story.questions.iter().map(|question| question.answers.len()).max().unwrap_or(1)
}

#[test]
fn a_copy_from_any_step_plays_the_senders_answers_and_then_the_recipients() {
    for story in sample(stories()) {
        let (start, end, answer_count) = (Session::new(&story), end_of(&story), answer_count(&story));
        let whole_runs = Vec::from_iter((0..answer_count).map(|answer| start.clone().play(end, |_| answer)));
        for answer in 0..answer_count {
            let mut sender = start.clone();
            for at in start.lesson.steps().iter().map(|step| step.at) {
                let context = format!("{} at {at} with answer {answer}", story.title);
                sender = sender.play(at, |_| answer);
                let recipient = Session::receive(&sender.share(None, Opening::Now));
                recipient.assert_same_events(&sender, &context);
                // Only questions that have actions can make the runs differ later.
                let has_actions = story.to_text().contains("\non ");
                for next_answer in (0..answer_count).filter(|_| has_actions) {
                    let finish = |session: &Session| session.clone().play(end, |_| next_answer);
                    finish(&recipient).assert_same_events(&finish(&sender), &context);
                }
            }
            // Going back does not undo the sender's answers, but the recipient can still give any answer.
            sender.player.seek(start.lesson.steps()[0].at);
            for opening in [Opening::FirstStep, Opening::Now] {
                let (recipient, other) = (Session::receive(&sender.share(None, opening)), (answer + 1) % answer_count);
                recipient.play(end, |_| other).assert_same_events(&whole_runs[other], &story.title);
            }
            let mut replay = Player::new(sender.share(None, Opening::Replay).scenario);
            replay.seek(end);
            assert!(replay.events() == sender.play(end, |_| answer).player.events(), "{}", story.title);
        }
    }
}

#[test]
fn a_question_is_shared_with_all_its_actions_or_not_at_all() {
    let sender = Session::new(&read(QUIZ).expect("a lesson")).play(Time::from_ms(15_000), |_| 1);
    let shared = sender.share(None, Opening::Now);
    assert_eq!(shared.omissions, [phrase::ShareOmitsAnswered.into()]);
    let lesson = read(&shared.text).expect("a lesson");
    assert_eq!((lesson.questions.len(), lesson.question_id(0), lesson.expects.len()), (1, Some("second"), 0));
    let whole = sender.share(None, Opening::FirstStep);
    assert_eq!((whole.text.matches("\non ").count(), whole.moment, whole.omissions.len()), (5, None, 0));
}

#[test]
fn a_run_with_the_users_actions_has_no_story_and_no_built_in_title() {
    let stories = stories();
    for seed in 0..u64::from(scaled(2_000)) {
        let (story, mut dice) = (&stories[seed as usize % stories.len()], Dice::new(seed));
        let (end, answer) = (end_of(story), dice.below(4) as usize);
        let mut sender = Session::new(story).play(Time(dice.below(end.0)), |_| answer);
        for _ in 0..=dice.below(3) {
            sender.act(&mut dice);
            sender.player.seek(sender.player.now() + Span(dice.below(20_000_000)));
        }
        let context = format!("seed {seed}, {}", story.title);
        for opening in [Opening::FirstStep, Opening::Now] {
            let shared = sender.share(None, opening);
            let recipient = Session::receive(&shared);
            if recipient.player.script().len() == sender.player.script().len() {
                recipient.assert_same_events(&sender, &context);
            } else {
                // The user acted before the story's `boot`. A scenario always has one, which starts no monitor here.
                let outline = |events: &[Event]| Vec::from_iter(events.iter().map(|event| (event.at, event.kind)));
                assert_eq!(recipient.player.script()[1..], *sender.player.script(), "{context}");
                assert_eq!(outline(&recipient.player.events()[1..]), outline(sender.player.events()), "{context}");
            }
            let Scenario { title, notes, questions, .. } = recipient.player.scenario();
            assert!(notes.is_empty() && questions.is_empty(), "{context}");
            assert_eq!(shared.omissions, [phrase::ShareOmitsStory.into()]);
            assert_eq!(*title == story.title, GALLERY.iter().all(|entry| entry.scenario() != *story), "{context}");
        }
    }
}

#[test]
fn a_previewed_draft_is_shared_without_the_trial_actions() {
    for (seed, story) in (0..).zip(stories()) {
        let (mut dice, end) = (Dice::new(seed), end_of(&story));
        let draft = Draft::new(&format!("# A comment.\n{}", story.to_text()), &story);
        let mut sender = Session::new(&story).play(Time(dice.below(end.0)), |_| 1);
        sender.act(&mut dice);
        for (answer, opening) in [Opening::FirstStep, Opening::Now].into_iter().enumerate() {
            let shared = sender.share(Some(&draft), opening);
            assert_eq!((shared.text.as_str(), shared.moment), (draft.text(), None));
            let finish = |session: Session| session.play(end, |_| answer);
            finish(Session::receive(&shared)).assert_same_events(&finish(Session::new(&story)), &story.title);
        }
    }
}

#[test]
fn an_invalid_line_blocks_the_export() {
    let draft = Draft::new(&QUIZ.replace("\"End\"", "\"End").replace("note 8s", "note"), &Scenario::of(1));
    let Session { player, lesson } = &Session::new(draft.run());
    let errors = Sender { player, lesson, draft: Some(&draft), is_course_lesson: false }.export_errors(None);
    assert_eq!(Vec::from_iter(errors.iter().map(|error| error.line)), [Some(5), Some(14)]);
}

#[test]
fn a_lesson_is_still_whole_after_a_reload_during_its_task() {
    for story in stories().into_iter().filter(|story| story.is_task(story.questions.len().wrapping_sub(1))) {
        let (end, task) = (end_of(&story), story.questions.len() - 1);
        let mut sender = Session::new(&story).play(end, |_| 1);
        sender.lesson.handle(Command::StartTask(task), &mut sender.player, false).expect("a task");
        // A task restarts the run, without the actions of the learner's answers.
        sender.player = Player::new(story.clone());
        sender.lesson.attach(&mut sender.player);
        sender.player.seek(end);
        sender.player.apply(Action::Restart(vec![MonId(0)])).expect("a valid action");

        let mut player = Player::new(story.clone());
        let lesson = Lesson::restore(&sender.lesson.state(&sender.player), &sender.player.user_actions(), &mut player);
        let mut reloaded = Session { player, lesson };
        reloaded.player.seek(end);
        reloaded.assert_same_events(&sender, &story.title);
        assert_eq!((reloaded.player.takeover_time(), reloaded.player.rerun_scenario(false)), (None, story));
    }
}

#[test]
fn no_copy_has_a_secret_key() {
    let key = ["AQ", &"Bx7k".repeat(9), "=="].concat();
    let draft = Draft::new(&QUIZ.replace("Start", &key), &Scenario::of(1));
    let story = draft.analysis().scenario.as_ref().expect("a lesson");
    assert!(story.to_text().contains(&key));
    let sender = Session::new(story).play(Time::from_ms(15_000), |_| 1);
    for (draft, opening) in [(Some(&draft), Opening::FirstStep), (Some(&draft), Opening::Now), (None, Opening::Replay)]
    {
        let text = sender.share(draft, opening).text;
        assert!(!text.contains(&key) && read(&text).is_ok(), "{opening:?}");
    }
}

#[test]
fn only_a_built_in_story_loses_its_title() {
    let built_in = gallery::find("leader-dies").expect("a story").scenario();
    let own = read("title The leader dies\nmonitors 3").expect("a scenario");
    for (scenario, title_after_acting) in [(&built_in, "Test cluster"), (&own, "The leader dies")] {
        let mut sender = Session::new(scenario).play(Time::from_ms(9_000), |_| 0);
        assert_eq!(sender.share(None, Opening::Now).scenario.title, "The leader dies");
        sender.act(&mut Dice::new(1));
        assert_eq!(sender.share(None, Opening::Now).scenario.title, title_after_acting);
    }
}

#[test]
fn a_figure_links_to_the_same_run_as_the_share_dialog() {
    for (seed, entry) in (0..).zip(GALLERY).filter(|(_, entry)| entry.scenario().compare.is_empty()) {
        let attribute = |name: &str| (name == "scenario").then(|| entry.slug.to_owned());
        let spec = FigureSpec::parse("", &attribute, &[]).expect("a figure");
        let mut sender = Session::new(&spec.scenario).play(Time::from_ms(9_000), |_| 0);
        let assert_same_link = |sender: &Session| {
            let options = Shared::from_figure(&spec, &sender.player).options();
            assert_eq!(options, sender.share(None, Opening::Now).options(), "{}", entry.slug);
        };
        assert_same_link(&sender);
        let mon = MonId(Dice::new(seed).below(spec.scenario.monmap_size() as u64) as u8);
        sender.player.apply(Action::Kill(vec![mon])).expect("a valid action");
        assert_same_link(&sender);
    }
}

#[test]
fn hide_lines_are_shared_with_the_notes_and_omitted_with_them() {
    let story = read("monitors 3\nhide votes until 20s\nnote 5s \"One\"\nnote 20s \"Two\"").expect("a story");
    let mut session = Session::new(&story).play(Time::from_ms(10_000), |_| 0);
    let received = |session: &Session| Session::receive(&session.share(None, Opening::Replay)).player;
    assert_eq!(received(&session).scenario().hide, story.hide);

    session.player.take_over(Action::Kill(vec![MonId(0)])).expect("a valid action");
    let player = received(&session);
    assert_eq!((player.scenario().notes.len(), player.scenario().hide.len()), (0, 0));
}

#[test]
fn a_saved_story_with_reworded_notes_is_still_translated_and_recognized() {
    let mut story = gallery::first();
    story.notes[9].text = "mon.a has restarted. To rejoin the quorum, it has to call a new election.".to_owned();
    assert_eq!(story.note_in(9, Lang::Zh), gallery::first().note_in(9, Lang::Zh));

    let mut session = Session::new(&story).play(Time::from_ms(10_000), |_| 0);
    session.player.take_over(Action::Kill(vec![MonId(2)])).expect("a valid action");
    assert_ne!(session.share(None, Opening::Replay).scenario.title, story.title);
}

#[test]
fn what_a_reader_does_never_blocks_an_export() {
    let text = "monitors 3\nnote 5s \"Go.\"\nat 20s kill a\nnote 40s \"mon.b leads.\"\nexpect at 40s leader b\n";
    let errors = |session: &Session, draft: Option<&Draft>, source: &str| {
        let sender = Sender { player: &session.player, lesson: &session.lesson, draft, is_course_lesson: false };
        sender.export_errors(Some(source)).len()
    };
    let mut session = Session::new(&read(text).expect("a story"));
    session.player.seek(Time::from_ms(10_000));
    session.player.apply(Action::Kill(vec![MonId(0), MonId(1)])).expect("a valid action");
    assert_eq!(errors(&session, None, text), 0);

    // In the editor, the action would make two lines false, so the draft is only the run.
    let draft = Draft::from_run(&session.player, Some(text));
    assert!(draft.text().contains("kill a b") && !draft.text().contains("note"), "{}", draft.text());
    assert_eq!(errors(&session, Some(&Draft::new(draft.text(), draft.run())), text), 0, "also after a reload");

    // A click in the editor is an author's change to a story, but only play in Sandbox.
    for (text, error_count) in [(text, 2), ("monitors 3\nat 20s kill a\n", 0)] {
        let mut draft = Draft::new(text, &Scenario::of(3));
        let mut editing = Session::new(draft.run());
        editing.player.seek(Time::from_ms(10_000));
        editing.player.apply(Action::Kill(vec![MonId(0), MonId(1)])).expect("a valid action");
        draft.add_action(editing.player.last_user_action().expect("an action").clone());
        assert_eq!(errors(&editing, Some(&draft), text), error_count, "{}", draft.text());
        assert_eq!(file_errors(&editing.share(Some(&draft), Opening::FirstStep).text).len(), error_count);
    }

    // The reader has chosen `classic`, which makes one line useless and another false.
    let changed = read("monitors 3\nedition modern\ndisallowed a\nexpect at 9s leader b").expect("a scenario");
    let changed = Session::new(&changed);
    assert_eq!(errors(&changed, Some(&Draft::from_run(&changed.player, Some(text))), text), 0);

    let faulty_text = text.replace("leader b", "leader c");
    let faulty_story = read(&faulty_text).expect("a story");
    assert_eq!(errors(&Session::new(&faulty_story), None, &faulty_text), 1);
    let with_other_settings = Scenario { monitors: Scenario::of(5).monitors, ..faulty_story };
    assert_eq!(errors(&Session::new(&with_other_settings), None, &faulty_text), 0);
}

#[test]
fn a_faulty_lesson_is_not_exported_after_its_text_is_gone() {
    let Session { player, lesson } =
        &Session::new(&read("monitors 3\nask 9s \"Go.\" \"leeder b\"*").expect("a lesson"));
    let errors = Sender { player, lesson, draft: None, is_course_lesson: false }.export_errors(None);
    assert_eq!(errors.len(), 1);

    let draft = Draft::from_run(player, None);
    assert_eq!(
        draft.text().lines().position(|line| line.contains("leeder")),
        errors[0].line.map(|line| line as usize - 1)
    );
}

#[test]
fn a_draft_that_only_shows_the_users_run_is_shared_at_their_moment() {
    let mut sender = Session::new(&Scenario::of(3));
    sender.player.seek(Time::from_ms(10_000));
    sender.player.apply(Action::Kill(vec![MonId(0)])).expect("a valid action");
    sender.player.seek(Time::from_ms(25_000));

    let shared = sender.share(Some(&Draft::from_run(&sender.player, None)), Opening::Now);
    assert_eq!((shared.moment, shared.omissions), (Some(sender.player.moment()), Vec::new()));
}

#[test]
fn a_figure_links_to_its_current_value() {
    let attribute = |name: &str| match name {
        "scenario" => Some("leader-dies".to_owned()),
        "vary" => Some("mon_election_timeout=1s,5s,10s".to_owned()),
        _ => None,
    };
    let variants = Variants::parse("", &attribute, &[]).expect("a figure");
    for (spec, seconds) in variants.specs().iter().zip([1, 5, 10]) {
        let options = Shared::from_figure(spec, &spec.new_player()).options();
        assert_eq!(options.scenario.is_some(), seconds == 5, "only the unchanged story is named");
        if let Some(text) = options.text {
            let scenario = monscope_core::scenario::parse(&text).expect("a scenario");
            assert_eq!(scenario.options.mon_election_timeout.as_micros(), seconds * 1_000_000);
            assert!(scenario.notes.is_empty());
        }
    }
}

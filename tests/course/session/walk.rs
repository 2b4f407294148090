//! Draws the commands of an impatient user.

use std::fmt::Write;

use monscope_core::experiment::opening::{SANDBOX_START, sandbox_scenario};
use monscope_core::lesson;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::api::calls::Call;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Overlay, Scenario};
use monscope_core::sim::Action;
use monscope_test_support::dice::Dice;
use monscope_view::editor::Draft;
use monscope_view::learn::practice::PracticeCommand;
use monscope_view::playback::{Frame, PlaybackCommand, Side};
use monscope_view::session::{Command, DraftLink, DraftSource, Model, Opening, SavedRun, Session, Start};
use monscope_view::source::{Direction, SkipUnit};
use monscope_view::stage::menu::cut_off;

use crate::lessons::lessons;

const TYPED_LINES: [&str; 6] =
    ["# a comment", "at 15s kill a", "at 16s kil b", "note 10s \"Here.\"", "every 7s commit", "monitors"];

/// The built-in stories and the lessons.
pub(super) fn scenarios() -> [Vec<Scenario>; 2] {
    let stories = GALLERY.iter().map(|entry| entry.scenario()).collect();
    [stories, lessons().into_iter().map(|(_, mut translations)| translations.remove(0)).collect()]
}

pub(super) fn start(run: &SavedRun) -> Session {
    let mut session = Session::new(run);
    finish_seek(&mut session);
    session
}

pub(super) fn sandbox() -> Session {
    start(&SavedRun { moment: (SANDBOX_START, None), ..SavedRun::from_scenario(sandbox_scenario()) })
}

/// Sends a command, and then does what the page does before the user can send the next.
pub(super) fn send(session: &mut Session, command: Command) {
    session.handle(command);
    finish_seek(session);
    if session.is_behind_draft() {
        send(session, Command::Play(Side::First, PlaybackCommand::Refresh));
    }
}

fn finish_seek(session: &mut Session) {
    while session.playback().is_seeking() {
        session.continue_seek();
    }
}

/// The command that a click on the Scenario tab sends.
pub(super) fn view_text(session: &Session) -> Command {
    let draft = Draft::from_run(session.player(), None);
    let source = DraftSource { text: draft.text().to_owned(), fallback: draft.run().clone(), is_private: false };
    Command::AttachDraft(Box::new(source), DraftLink::View)
}

pub(super) fn opening(scenario: Scenario, start: Start) -> Command {
    Command::Open(Box::new(Opening { scenario, src: None, start }))
}

pub(super) struct Walk<'a> {
    pub session: Session,
    pub dice: Dice,
    /// The seed and the steps so far, for the message of a failure.
    pub log: String,
    scenarios: &'a [Vec<Scenario>; 2],
    /// The runs that the browser's history has.
    visited_runs: Vec<SavedRun>,
}

impl<'a> Walk<'a> {
    pub(super) fn new(seed: u64, scenarios: &'a [Vec<Scenario>; 2]) -> Self {
        Self {
            session: sandbox(),
            dice: Dice::new(seed),
            log: format!("seed {seed}"),
            scenarios,
            visited_runs: Vec::new(),
        }
    }

    pub(super) fn look(&mut self) {
        let at = self.draw_time();
        let direction = self.dice.pick(&[Direction::Back, Direction::Forward]);
        let side = self.draw_side();
        let play = |command| Command::Play(side, command);
        let is_editing = self.session.linked_draft().is_some();

        let command = match self.dice.below(18) {
            0 | 1 => play(PlaybackCommand::Seek((at, None))),
            2 => play(PlaybackCommand::SetPlaying(self.dice.once_in(2))),
            3 => play(PlaybackCommand::Skip(self.dice.pick(&[SkipUnit::Event, SkipUnit::Election]), direction)),
            4 => play(PlaybackCommand::Step { direction, is_animated: self.dice.once_in(2) }),
            5 => Command::SetLoop(Some((at, at + Span::from_secs(self.dice.below(5))))),
            6 => Command::AddBreakpoint(self.dice.pick(&["leader 1", "outage >= 3s", "nonsense"]).to_owned()),
            7 if !is_editing => Command::ToggleOverlay(Overlay::ALL[0]),
            8 | 9 if !is_editing && !self.session.has_story() => view_text(&self.session),
            10 if self.session.linked_draft().is_some_and(|open| open.link == DraftLink::View) => Command::CloseDraft,
            11 if self.dice.once_in(3) => Command::StartPractice(None, at),
            12 => Command::Practice(self.dice.pick(&[PracticeCommand::Answer(0), PracticeCommand::Continue])),
            13 => Command::ClosePractice,
            14 if self.session.has_questions() => Command::SeekPastQuestions((Time::from_ms(200_000), None)),
            15 => return self.play(),
            _ if self.session.has_story() => {
                let answer = lesson::Command::Answer(self.dice.below(3) as usize);
                let commands =
                    [lesson::Command::Next, lesson::Command::Next, lesson::Command::Back, lesson::Command::Loop];
                Command::Lesson(if self.session.is_question_open() && !self.dice.once_in(3) {
                    answer
                } else {
                    self.dice.pick(&commands)
                })
            }
            _ => play(PlaybackCommand::Seek((at, None))),
        };
        self.record(&command);
        send(&mut self.session, command);
    }

    fn play(&mut self) {
        self.log.push_str("\nplay for some frames");
        send(&mut self.session, Command::Play(Side::First, PlaybackCommand::SetPlaying(true)));
        for _ in 0..self.dice.below(30) {
            self.session.advance(Frame { elapsed_us: 100_000, is_stepped: false });
            finish_seek(&mut self.session);
        }
    }

    /// Returns a command that usually changes the run.
    pub(super) fn draw_change(&mut self) -> Command {
        let is_editing = self.session.linked_draft().is_some();
        let command = match self.dice.below(16) {
            0 | 1 => {
                self.visited_runs.push(self.session.saved_run());
                self.draw_opening()
            }
            2 => {
                let player = self.session.player();
                let scenario = Scenario { seed: self.dice.below(9), ..player.rerun_scenario(self.dice.once_in(2)) };
                Command::ChangeSettings { scenario: Box::new(scenario), at: SANDBOX_START, should_play: true }
            }
            3 if !self.visited_runs.is_empty() => Command::Reopen(Box::new(self.draw_visited_run())),
            4 if !is_editing => Command::ResumeDraft,
            4 => Command::ToggleOverlay(Overlay::ALL[1]),
            5 if self.dice.once_in(3) => {
                let source = DraftSource {
                    text: "monitors 3 # mine\n".to_owned(),
                    fallback: sandbox_scenario(),
                    is_private: false,
                };
                Command::OpenDraft { source: Box::new(source), at: SANDBOX_START }
            }
            6..=9 if is_editing => {
                let text = self.session.linked_draft().map_or("", |open| open.draft.text());
                let kept_text = if self.dice.once_in(8) { "" } else { text };
                Command::Type(format!("{kept_text}{}\n", self.dice.pick(&TYPED_LINES)))
            }
            6 | 7 if self.session.has_story() => Command::Lesson(lesson::Command::Return),
            8 | 9 if self.session.has_questions() => {
                Command::Lesson(lesson::Command::StartTask(self.session.player().scenario().questions.len() - 1))
            }
            _ => Command::Apply(self.draw_side(), self.draw_action()),
        };
        self.record(&command);
        command
    }

    /// Takes one of the steps whose effect on the history the laws leave open: Undo, Back, or an action of the API.
    pub(super) fn go_back(&mut self) {
        let command = match self.dice.below(3) {
            0 if !self.visited_runs.is_empty() => Command::Revisit(Box::new(self.draw_visited_run())),
            1 => {
                let action = self.draw_action();
                let _ = write!(self.log, "\napply {action:?} with the API");
                let _ = self.session.call(Call::Apply(action));
                Command::Play(Side::First, PlaybackCommand::Refresh)
            }
            _ => Command::Undo,
        };
        self.record(&command);
        send(&mut self.session, command);
    }

    fn draw_opening(&mut self) -> Command {
        let kind = self.dice.below(5) as usize;
        let Some(scenarios) = self.scenarios.get(kind / 2) else {
            return opening(sandbox_scenario(), Start::Playing(SANDBOX_START));
        };
        let scenario = scenarios[self.dice.below(scenarios.len() as u64) as usize].clone();
        opening(scenario, self.dice.pick(&[Start::FirstStep, Start::LeadIn { may_play: true }]))
    }

    fn draw_visited_run(&mut self) -> SavedRun {
        self.visited_runs[self.dice.below(self.visited_runs.len() as u64) as usize].clone()
    }

    fn draw_action(&mut self) -> Action {
        let mon = MonId(self.dice.below(4) as u8);
        match self.dice.below(7) {
            0 | 1 => Action::Kill(vec![mon]),
            2 => Action::Restart(vec![mon]),
            3 => Action::Pause(vec![mon]),
            4 => Action::Resume(vec![mon]),
            5 => Action::QuorumExit(mon),
            _ => cut_off(self.session.player(), &[MonId(0)]).unwrap_or(Action::Heal(None)),
        }
    }

    fn draw_side(&mut self) -> Side {
        if self.session.comparison().is_some() && self.dice.once_in(2) { Side::Second } else { Side::First }
    }

    fn draw_time(&mut self) -> Time {
        Time::from_ms(self.dice.below(30_000))
    }

    fn record(&mut self, command: &Command) {
        let description: String = match command {
            Command::Open(opening) => format!("open {} {:?}", opening.scenario.title, opening.start),
            _ => format!("{command:?}").chars().take(90).collect(),
        };
        let _ = write!(self.log, "\n{description}");
    }
}

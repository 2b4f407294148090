//! Switches a figure between the values of `vary`, and keeps their results.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use monscope_core::player::Player;
use monscope_core::scenario::syntax::DocError;
use monscope_view::figure::links::LinkAttributes;
use monscope_view::figure::planner::Plan;
use monscope_view::figure::reader_actions::ReaderActions;
use monscope_view::figure::results::{ResultBar, Results, Trial};

use super::{Controller, Playback, ScriptVersion, script_version};
use crate::phrase;

pub(super) struct ValueState {
    pub(super) current: Cell<usize>,
    /// The value that the reader has chosen with the control. It lasts until a link sets one.
    chosen: Cell<Option<usize>>,
    results: RefCell<Results>,
    /// The actions of the run, and the version that has them, or `None` while a plan is changing the run. They are kept
    /// when the value changes, because their timing could read differently in the new run.
    actions: RefCell<(Option<ScriptVersion>, Rc<ReaderActions>)>,
}

impl ValueState {
    pub(super) fn new(starting_value: usize, version: ScriptVersion) -> Self {
        Self {
            current: Cell::new(starting_value),
            chosen: Cell::new(None),
            results: RefCell::default(),
            actions: RefCell::new((Some(version), Rc::default())),
        }
    }
}

impl Controller {
    pub(crate) const fn value(&self) -> usize {
        self.values.current.get()
    }

    pub(super) const fn chosen_value(&self) -> Option<usize> {
        self.values.chosen.get()
    }

    /// Plays the current step, or the reader's own actions, under `value`.
    pub(crate) fn choose_value(&self, value: usize) {
        self.pause();
        self.values.chosen.set(Some(value));

        if let Some(index) = self.step_to_replay() {
            self.play_link_under(value, index, Playback::Link);
        } else if let Some(index) = self.step_to_begin() {
            self.play_link_under(value, index, Playback::Link);
            self.play_on_to_result();
        } else {
            self.replay_reader_actions(value);
        }
    }

    /// Returns the step that the figure is showing, unless that only starts over.
    fn step_to_replay(&self) -> Option<usize> {
        let index = self.link_index.get()?;
        let is_shown = self.spec().has_steps && self.cue().is_some();
        (is_shown && self.links.borrow()[index].plays()).then_some(index)
    }

    /// Returns the first step that plays something, unless the reader has applied actions.
    fn step_to_begin(&self) -> Option<usize> {
        if !self.spec().has_steps || !self.is_unmodified() {
            return None;
        }
        self.links.borrow().iter().position(LinkAttributes::plays)
    }

    /// A reader who starts with the control wants to see a result, even if the first step stops before it.
    fn play_on_to_result(&self) {
        if self.cue().is_some_and(|cue| cue.stop < cue.clip.end()) {
            self.cue.take();
            self.link_index.set(None);
            self.start(Playback::Clip);
        }
    }

    fn replay_reader_actions(&self, value: usize) {
        let actions = self.reader_actions();
        match actions.plan(&self.variants.specs()[value], &self.opening(value)) {
            Ok(Some(plan)) => self.prepare_trial(value, &plan, actions),
            Ok(None) => self.reopen(value),
            Err(error) => {
                // The reader may have clicked a monitor that this value lacks, which is no error of the author's.
                self.link_index.set(None);
                self.reopen(value);
                let message = phrase::VaryCannotReplay.with("setting", self.variants.setting_text(value));
                self.error.replace(Some(message.with("error", error.message.clone()).text(self.lang)));
                self.run.refresh();
                return;
            }
        }

        self.start(Playback::Clip);
    }

    /// Prepares the plan of the link at `index`.
    pub(super) fn prepare_link(&self, value: usize, index: usize, plan: &Plan) {
        if self.variants.axis().is_none() {
            self.prepare(value, plan);
            return;
        }

        // An earlier step's target comes at another time under each value, so read the actions under the same one.
        let starting_value = self.variants.starting_value();
        let follows_target =
            self.spec().has_steps && self.links.borrow()[..index].iter().any(LinkAttributes::has_target);
        let reference = if follows_target { self.plan_link(starting_value, index).ok() } else { None };
        let (spec, end) = match &reference {
            Some(reference) => (&self.variants.specs()[starting_value], &reference.end),
            None => (&self.variants.specs()[value], &plan.end),
        };
        self.prepare_trial(value, plan, Rc::new(ReaderActions::new(spec, &end.player, &end.phases)));
    }

    fn prepare_trial(&self, value: usize, plan: &Plan, actions: Rc<ReaderActions>) {
        self.values.actions.replace((None, actions.clone()));
        self.prepare(value, plan);
        self.values.actions.replace((Some(script_version(&self.run)), actions));
    }

    fn reader_actions(&self) -> Rc<ReaderActions> {
        let (cached_version, actions) = &mut *self.values.actions.borrow_mut();
        let version = script_version(&self.run);
        if cached_version.is_some_and(|cached_version| cached_version != version) {
            *actions = Rc::new(self.run.phases(|phases, player| ReaderActions::new(self.spec(), player, phases)));
            *cached_version = Some(version);
        }
        actions.clone()
    }

    /// Returns the value under which the link at `index` plays. Its `data-set` replaces the reader's choice.
    pub(super) fn adopt_value_of_link(&self, index: usize) -> Result<usize, DocError> {
        let links = self.links.borrow();
        if let Some(value) = self.variants.value_set_by(&links[index])? {
            self.values.chosen.set(None);
            return Ok(value);
        }

        if !self.spec().has_steps {
            return Ok(self.value());
        }
        Ok(self.chosen_value().unwrap_or_else(|| self.variants.written_values(&links)[index]))
    }

    pub(super) fn record_result(&self) {
        let is_changing = matches!(*self.values.actions.borrow(), (None, _));
        if self.variants.axis().is_none() || is_changing {
            return;
        }

        let trial = Trial::new(self.spec(), self.reader_actions(), self.run.now());
        let results = &self.values.results;
        self.run
            .phases(|phases, player| results.borrow_mut().record(trial, &self.variants, self.value(), player, phases));
    }

    /// Returns each value's result for the step or the actions that the figure is showing.
    pub(crate) fn result_bars(&self) -> Vec<Option<ResultBar>> {
        let end = self.cue().map_or_else(|| self.clip().end(), |cue| cue.stop);
        let trial = Trial::new(self.spec(), self.reader_actions(), end.max(self.run.now()));
        let hidden = self.run.with_player(Player::hidden);
        self.values.results.borrow().bars(&trial, &self.variants, hidden, self.lang)
    }
}

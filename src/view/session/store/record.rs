//! The JSON form of a [`SavedRun`]. Scenarios, actions and drafts are stored once, in a list of texts, because the runs
//! of a history have most of them in common.

use std::collections::BTreeMap;
use std::rc::Rc;

use monscope_core::lesson::LessonState;
use monscope_core::mon::Time;
use monscope_core::player::UserActions;
use monscope_core::scenario::{By, Scenario, Scripted, parse, read_change};
use serde_json::{Value, json};

use crate::session::{DraftState, PracticeState, SavedRun};

#[derive(Default)]
pub(super) struct Writer {
    indexes: BTreeMap<String, usize>,
    /// The scenario of the previous run, and the index of its text.
    last_scenario: Option<(Rc<Scenario>, usize)>,
}

impl Writer {
    pub(super) fn write_run(&mut self, run: &SavedRun) -> Value {
        let scenario = self.write_scenario(&run.scenario);
        let actions: Vec<usize> =
            run.actions.list.iter().map(|entry| self.write_action(entry, &run.scenario)).collect();
        let draft = run.draft.as_ref().map(|DraftState { id, text, is_source, is_private }| {
            let text = self.write_text(text.to_string());
            json!({ "id": id, "text": text, "is_source": is_source, "is_private": is_private })
        });
        let practice = run.practice.as_ref().map(|PracticeState { bookmark, return_time }| {
            json!({ "bookmark": bookmark, "return_us": return_time.map(Time::as_micros) })
        });
        let (at, events) = run.moment;

        json!({
            "scenario": scenario,
            "actions": actions,
            "takeover": run.actions.takeover,
            "at_us": at.as_micros(),
            "events": events,
            "is_playing": run.is_playing,
            "src": run.src.as_deref(),
            "pauses_at_notes": run.pauses_at_notes,
            "bookmark": run.lesson.bookmark,
            "skipped_questions": run.lesson.skipped_questions,
            "looping_step": run.lesson.looping_step,
            "first_step_us": run.lesson.first_step_at.map(Time::as_micros),
            "practice": practice,
            "loop_us": run.loop_range.map(|(from, to)| vec![from.as_micros(), to.as_micros()]),
            "breakpoints": run.breakpoints,
            "draft": draft,
            "is_private": run.is_private,
        })
    }

    pub(super) fn write_action(&mut self, entry: &Scripted, scenario: &Scenario) -> usize {
        self.write_text(scenario.action_line(entry.at, &entry.action))
    }

    fn write_scenario(&mut self, scenario: &Rc<Scenario>) -> usize {
        if let Some((last_scenario, index)) = &self.last_scenario
            && last_scenario == scenario
        {
            return *index;
        }
        let index = self.write_text(scenario.to_text());
        self.last_scenario = Some((scenario.clone(), index));
        index
    }

    fn write_text(&mut self, text: String) -> usize {
        let next_index = self.indexes.len();
        *self.indexes.entry(text).or_insert(next_index)
    }

    pub(super) fn into_texts(self) -> Vec<String> {
        let mut texts = vec![String::new(); self.indexes.len()];
        for (text, index) in self.indexes {
            texts[index] = text;
        }
        texts
    }
}

pub(super) struct Reader<'a> {
    texts: &'a Value,
    /// The scenario of the previous run, and the index of its text.
    last_scenario: Option<(Rc<Scenario>, usize)>,
}

impl<'a> Reader<'a> {
    pub(super) const fn new(texts: &'a Value) -> Self {
        Self { texts, last_scenario: None }
    }

    pub(super) fn read_run(&mut self, json: &Value) -> Option<SavedRun> {
        let scenario = self.read_scenario(&json["scenario"])?;
        let list = read_list(&json["actions"], |index| self.read_action(index, &scenario))?;

        Some(SavedRun {
            actions: UserActions { list, takeover: read_index(&json["takeover"]) },
            scenario,
            moment: (read_time(&json["at_us"])?, read_u32(&json["events"])),
            is_playing: json["is_playing"] == true,
            src: json["src"].as_str().map(Rc::from),
            pauses_at_notes: json["pauses_at_notes"] == true,
            lesson: LessonState {
                bookmark: read_string(&json["bookmark"])?,
                skipped_questions: read_list(&json["skipped_questions"], read_index)?,
                looping_step: read_index(&json["looping_step"]),
                first_step_at: read_time(&json["first_step_us"]),
            },
            practice: read_practice(&json["practice"]),
            loop_range: read_time(&json["loop_us"][0]).zip(read_time(&json["loop_us"][1])),
            breakpoints: read_list(&json["breakpoints"], read_string)?,
            draft: self.read_draft(&json["draft"]),
            is_private: json["is_private"] == true,
        })
    }

    pub(super) fn read_action(&self, index: &Value, scenario: &Scenario) -> Option<Scripted> {
        // A `compare` line has the same syntax, and unlike a scenario it can be read alone.
        let change = read_change(self.read_text(index)?, scenario).ok()?;
        let (at, action) = change.action()?;
        Some(Scripted { at, action: action.clone(), by: By::User })
    }

    fn read_scenario(&mut self, json: &Value) -> Option<Rc<Scenario>> {
        let index = read_index(json)?;
        if let Some((scenario, last_index)) = &self.last_scenario
            && *last_index == index
        {
            return Some(scenario.clone());
        }
        let scenario = Rc::new(parse(self.read_text(json)?).ok()?);
        self.last_scenario = Some((scenario.clone(), index));
        Some(scenario)
    }

    fn read_draft(&self, json: &Value) -> Option<DraftState> {
        Some(DraftState {
            id: read_u32(&json["id"])?,
            text: self.read_text(&json["text"])?.into(),
            is_source: json["is_source"] == true,
            is_private: json["is_private"] == true,
        })
    }

    fn read_text(&self, index: &Value) -> Option<&'a str> {
        self.texts[read_index(index)?].as_str()
    }
}

fn read_practice(json: &Value) -> Option<PracticeState> {
    Some(PracticeState { bookmark: read_string(&json["bookmark"])?, return_time: read_time(&json["return_us"]) })
}

pub(super) fn read_list<T>(json: &Value, read_item: impl FnMut(&Value) -> Option<T>) -> Option<Vec<T>> {
    json.as_array()?.iter().map(read_item).collect()
}

pub(super) fn read_string(json: &Value) -> Option<String> {
    json.as_str().map(str::to_owned)
}

fn read_time(json: &Value) -> Option<Time> {
    json.as_u64().map(Time)
}

fn read_index(json: &Value) -> Option<usize> {
    json.as_u64()?.try_into().ok()
}

fn read_u32(json: &Value) -> Option<u32> {
    json.as_u64()?.try_into().ok()
}

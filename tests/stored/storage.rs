//! The formats in the browser's storage that Rust parses: drafts, course progress and Practice bookmarks.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use monscope_core::lesson::Progress;
use monscope_core::text::{Lang, stable_hash};
use monscope_core::{Player, input, scenario};
use monscope_view::editor::Draft;
use monscope_view::editor::store::DraftStore;
use monscope_view::learn::practice::Practice;
use monscope_view::page_url::PageUrl;
use monscope_view::storage::{Area, Backend, FORMER_PROGRESS_KEY, PROGRESS_KEY, Storage};
use serde_json::{Value, json};

use crate::fixture::Fixture;
use crate::{fixture, runs};

type Entries = RefCell<BTreeMap<String, String>>;

/// The storage of a browser tab.
struct Tab {
    local: Entries,
    session: Entries,
    next_id: Cell<u64>,
}

impl Tab {
    fn new(stored: &Value) -> Self {
        let entries = |area: &str| RefCell::new(serde_json::from_value(stored[area].clone()).expect("strings"));
        Self { local: entries("local"), session: entries("session"), next_id: Cell::new(1) }
    }

    const fn entries(&self, area: Area) -> &Entries {
        match area {
            Area::Local => &self.local,
            Area::Session => &self.session,
        }
    }
}

impl Backend for Tab {
    fn keys(&self, area: Area) -> Vec<String> {
        self.entries(area).borrow().keys().cloned().collect()
    }

    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.entries(area).borrow().get(key).cloned()
    }

    fn set(&self, area: Area, key: &str, value: &str) -> bool {
        self.entries(area).borrow_mut().insert(key.to_owned(), value.to_owned());
        true
    }

    fn remove(&self, area: Area, key: &str) {
        self.entries(area).borrow_mut().remove(key);
    }

    fn new_id(&self) -> u64 {
        self.next_id.replace(self.next_id.get() + 1)
    }
}

fn load_both(folders: [&str; 2]) -> impl Iterator<Item = Fixture> {
    folders.into_iter().flat_map(fixture::load)
}

/// A draft has a hash of `Scenario::to_text()`, so a restored run loses its draft if that output changes.
#[test]
fn drafts_keep_their_text_and_still_match_their_run() {
    let fallback = input::read("monitors 1").expect("a scenario");
    for fixture in load_both(["draft-1", "draft-2"]) {
        let store = DraftStore::load(Storage::new(Tab::new(&fixture.json()), "").into());
        assert!(store.current().is_some(), "{}: the tab has a draft", fixture.name);

        let texts: Vec<_> = store.drafts().map(|draft| &draft.content.text).collect();
        assert_eq!(json!({ "texts": texts }), fixture.expected, "{}", fixture.name);

        for saved in store.drafts() {
            let draft = Draft::new(&saved.content.text, &fallback);
            assert_eq!(stable_hash(&draft.run().to_text()), saved.content.run, "{}", fixture.name);
        }
    }
}

#[test]
fn answers_and_solved_tasks_still_count() {
    for fixture in load_both(["progress-1", "progress-2"]) {
        let tab = Tab::new(&json!({ "local": fixture.json()["local"], "session": {} }));
        let read = |key| tab.get(Area::Local, key).unwrap_or_default();
        let progress = Progress::parse(&read(PROGRESS_KEY), &read(FORMER_PROGRESS_KEY));
        let url = PageUrl::parse(fixture.expected["url"].as_str().expect("the URL of a lesson"));

        let is_finished = false;
        let scores = progress.scores(&runs::open(&url), url.src.as_deref(), is_finished);
        let first_label = scores.first().map(|score| score.text(Lang::En));
        assert_eq!(json!(first_label), fixture.expected["score"], "{}", fixture.name);
    }
}

/// The exercise *Be a monitor* has more questions than in format 1, so it starts over instead.
#[test]
fn practice_bookmarks_resume_at_their_question() {
    for fixture in load_both(["practice-1", "practice-2"]) {
        let tab = fixture.json();
        let bookmark = tab["entry"].as_str().and_then(|entry| entry.split(' ').nth(2)).expect("a bookmark");
        let saved_run = tab["session"]["monscope-run-2"].as_str().expect("a saved run");
        let text = saved_run.splitn(3, '\n').nth(2).expect("a scenario after the URL and the position");
        let mut player = Player::new(scenario::parse(text).expect("a valid scenario"));

        let facts = match Practice::resume(&mut player, bookmark).and_then(|practice| practice.decision()) {
            Some(decision) => json!({ "resumes": true, "at_ms": decision.at.as_micros() as f64 / 1000.0 }),
            None => json!({ "resumes": false }),
        };
        assert_eq!(facts, fixture.expected, "{}", fixture.name);
    }
}

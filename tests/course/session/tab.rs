//! A browser tab's session storage, and a reload of its page.

use std::cell::RefCell;
use std::collections::BTreeMap;

use monscope_view::session::store::{SavedPage, StoredHistory, TabHistory};
use monscope_view::session::{Command, SavedRun, Session};
use monscope_view::storage::{Area, Backend, Storage};

use super::walk::send;

/// The space in full storage, which only a short history fits into.
const FULL_CAPACITY: usize = 1_500;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Condition {
    Working,
    Full,
    Blocked,
    OnDisk,
}

#[derive(Clone)]
struct SessionStorage {
    condition: Condition,
    values: RefCell<BTreeMap<String, String>>,
}

impl Backend for SessionStorage {
    fn keys(&self, _: Area) -> Vec<String> {
        self.values.borrow().keys().cloned().collect()
    }

    fn get(&self, _: Area, key: &str) -> Option<String> {
        self.values.borrow().get(key).cloned()
    }

    fn set(&self, _: Area, key: &str, value: &str) -> bool {
        let fits = match self.condition {
            Condition::Working | Condition::OnDisk => true,
            Condition::Full => value.len() <= FULL_CAPACITY,
            Condition::Blocked => false,
        };
        if fits {
            self.values.borrow_mut().insert(key.to_owned(), value.to_owned());
        }
        fits
    }

    fn remove(&self, _: Area, key: &str) {
        self.values.borrow_mut().remove(key);
    }

    fn new_id(&self) -> u64 {
        0
    }

    fn accepts_private(&self) -> bool {
        self.condition != Condition::OnDisk
    }
}

pub(super) struct Tab(Storage<SessionStorage>);

impl Tab {
    pub(super) fn new(condition: Condition) -> Self {
        Self(Storage::new(SessionStorage { condition, values: RefCell::default() }, ""))
    }

    /// Reloads as a change of language does, which passes on the values that are only in memory.
    pub(super) fn reload(&mut self, session: &Session, is_private: fn(&SavedRun) -> bool) -> Session {
        let page = SavedPage { run: session.saved_run(), ..SavedPage::default() }.to_json();
        self.save(session, is_private);
        self.0 = Storage::new(self.0.backend().clone(), &self.0.handover());
        self.start(&SavedPage::parse(&page, None).expect("a saved page").run)
    }

    /// Leaves the page for another one, which starts with `run`.
    pub(super) fn navigate(&mut self, session: &Session, run: &SavedRun, is_private: fn(&SavedRun) -> bool) -> Session {
        self.save(session, is_private);
        self.0 = Storage::new(self.0.backend().clone(), "");
        self.start(run)
    }

    pub(super) fn stored_text(&self) -> String {
        self.0.backend().values.borrow().values().cloned().collect()
    }

    fn save(&self, session: &Session, is_private: fn(&SavedRun) -> bool) {
        self.history().save(StoredHistory { session: session.saved(), ..StoredHistory::default() }, is_private);
    }

    fn start(&self, run: &SavedRun) -> Session {
        let mut session = super::walk::start(run);
        send(&mut session, Command::Continue(Box::new(self.history().load().unwrap_or_default().session)));
        session
    }

    fn history(&self) -> TabHistory<'_, SessionStorage> {
        TabHistory { storage: &self.0, key_suffix: String::new() }
    }
}

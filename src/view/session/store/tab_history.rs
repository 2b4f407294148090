//! Stores the history in the tab's session storage, for the next page in that tab.

use monscope_core::mon::Time;
use monscope_core::scenario::{By, Scripted};
use serde_json::{Value, json};

use super::record::{Reader, Writer, read_list, read_string};
use crate::session::{Change, Entry, History, SavedRun, SavedSession};
use crate::storage::{Area, Backend, Policy, Storage};

/// The most bytes of JSON that are stored. That is a tenth of what browsers allow a tab, and leaves room for a case.
pub const MAX_HISTORY_LENGTH: usize = 500_000;

const FORMAT_VERSION: u32 = 1;
const KEY: &str = "monscope-history-v1";
/// Has the complete history where private data is kept in memory. The other key then has the rest.
const PRIVATE_KEY: &str = "monscope-private-history-v1";

/// The changes that have no details, and their stored names.
const CHANGE_NAMES: [(Change, &str); 4] = [
    (Change::Settings, "settings"),
    (Change::Typing, "typing"),
    (Change::Restart, "restart"),
    (Change::Opening, "opening"),
];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredHistory {
    pub session: SavedSession,
    /// Identifies the runs that were made from the user's evidence, which their scenarios do not show.
    pub derived_cluster_keys: Vec<String>,
}

pub struct TabHistory<'a, B> {
    pub storage: &'a Storage<B>,
    /// Follows each key, to separate pages that share their storage.
    pub key_suffix: String,
}

impl<B: Backend> TabHistory<'_, B> {
    pub fn load(&self) -> Option<StoredHistory> {
        let read = |key| self.storage.get(Area::Session, &self.key(key));
        StoredHistory::parse(&read(PRIVATE_KEY).or_else(|| read(KEY))?)
    }

    /// `is_private` tells whether a run has data from a real cluster.
    pub fn save(&self, mut history: StoredHistory, is_private: impl Fn(&SavedRun) -> bool) {
        // The history is never the only copy of the current run, so it is not worth a warning.
        let policy = Policy { work: None, is_private: false };
        let private_key = self.key(PRIVATE_KEY);

        if !self.storage.backend().accepts_private() && history.session.runs().any(&is_private) {
            let private_policy = Policy { is_private: true, ..policy };
            self.storage.set(Area::Session, &private_key, history.clone().into_bounded_json(), private_policy);
            history.remove_private_runs(is_private);
        } else {
            self.storage.remove(Area::Session, &private_key);
        }

        // If the write fails, an older history must not take the place of this one.
        self.storage.remove(Area::Session, &self.key(KEY));
        self.storage.set(Area::Session, &self.key(KEY), history.into_bounded_json(), policy);
    }

    fn key(&self, key: &str) -> String {
        [key, &self.key_suffix].concat()
    }
}

impl StoredHistory {
    fn remove_private_runs(&mut self, is_private: impl Fn(&SavedRun) -> bool) {
        self.derived_cluster_keys.clear();
        if self.session.current.as_ref().is_some_and(&is_private) {
            self.remove_current_run();
        }

        let history = &mut self.session.history;
        for index in (0..history.entries.len()).rev() {
            if is_private(&history.entries[index].run) {
                history.remove(index);
            }
        }
    }

    fn remove_current_run(&mut self) {
        self.session.current = None;
        let history = &mut self.session.history;
        history.mark_gap_before(history.entries.len());
    }

    /// Drops runs until the rest fits. The first run and the current one go last.
    fn into_bounded_json(mut self) -> String {
        loop {
            let json = self.to_json();
            if json.len() <= MAX_HISTORY_LENGTH {
                return json;
            }

            let history = &mut self.session.history;
            match history.entries.len() {
                0 if self.session.current.is_none() => self.derived_cluster_keys.clear(),
                0 => self.remove_current_run(),
                1 => history.remove(0),
                count => {
                    for _ in 0..count.div_ceil(4) {
                        history.remove(history.least_valuable_index());
                    }
                }
            }
        }
    }

    fn to_json(&self) -> String {
        let mut writer = Writer::default();
        let mut entries = Vec::new();
        for Entry { change, run } in self.session.history.entries() {
            let change = write_change(change, run, &mut writer);
            entries.push(json!({ "change": change, "run": writer.write_run(run) }));
        }
        let current = self.session.current.as_ref().map(|run| writer.write_run(run));

        let json = json!({
            "version": FORMAT_VERSION,
            "texts": writer.into_texts(),
            "entries": entries,
            "current": current,
            "derived": self.derived_cluster_keys,
        });
        json.to_string()
    }

    /// Reads a stored history. An entry that this release cannot read leaves a gap.
    pub fn parse(text: &str) -> Option<Self> {
        let json: Value = serde_json::from_str(text).ok()?;
        if json["version"] != FORMAT_VERSION {
            return None;
        }

        let mut reader = Reader::new(&json["texts"]);
        let mut history = History::default();
        for entry in json["entries"].as_array()? {
            match read_entry(entry, &mut reader) {
                Some(entry) => history.entries.push(entry),
                None => history.mark_gap_before(history.entries.len()),
            }
        }
        let current = reader.read_run(&json["current"]);
        if current.is_none() {
            history.mark_gap_before(history.entries.len());
        }

        let derived_cluster_keys = read_list(&json["derived"], read_string)?;
        Some(Self { session: SavedSession { current, history }, derived_cluster_keys })
    }
}

/// Returns the name of a change, or for an action the index of its text.
fn write_change(change: &Change, run: &SavedRun, writer: &mut Writer) -> Value {
    if let Change::Action(action) = change {
        let entry = Scripted { at: Time::ZERO, action: action.clone(), by: By::User };
        return writer.write_action(&entry, &run.scenario).into();
    }
    CHANGE_NAMES.iter().find(|(other, _)| other == change).map(|(_, name)| *name).into()
}

fn read_entry(json: &Value, reader: &mut Reader<'_>) -> Option<Entry> {
    let run = reader.read_run(&json["run"])?;
    let change = match CHANGE_NAMES.into_iter().find(|(_, name)| json["change"] == *name) {
        Some((change, _)) => change,
        None => Change::Action(reader.read_action(&json["change"], &run.scenario)?.action),
    };
    Some(Entry { change, run })
}

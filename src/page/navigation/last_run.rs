//! Maintains *Your last run*, which all tabs share. It belongs to the history entry that last changed its run.

use monscope_view::session::store::SavedPage;
use monscope_view::storage::{Policy, Work};

use super::run_store::RunStore;

/// What one history entry has stored as the last run.
#[derive(Default)]
pub(super) struct LastRunClaim {
    /// The text that this entry has stored. Another tab or entry may have replaced it since.
    text: Option<String>,
    /// The last run that the entry has replaced, so that Undo can bring it back.
    replaced_text: Option<String>,
    replaced_policy: Policy,
}

impl LastRunClaim {
    /// Claims the last run if it is the run of `page`, which has been restored.
    pub(super) fn for_restored_run(store: RunStore<'_>, page: &SavedPage) -> Self {
        let is_same_run = store.last_run().is_some_and(|last_run| last_run.run.is_same_run(&page.run));
        Self { text: if is_same_run { store.last_run_text() } else { None }, ..Self::default() }
    }

    /// Makes the run of `page`, which the user has just changed, the last run.
    pub(super) fn replace(&mut self, store: RunStore<'_>, page: &SavedPage, work: Option<Work>) {
        if !self.is_current(store) {
            self.replaced_text = store.last_run_text();
            self.replaced_policy = store.last_run_policy().unwrap_or_default();
        }
        self.write(store, page, work);
    }

    /// Saves a new position of the run, if that is still the last run.
    pub(super) fn update(&mut self, store: RunStore<'_>, page: &SavedPage) {
        if self.is_current(store) {
            self.write(store, page, store.last_run_policy().and_then(|policy| policy.work));
        }
    }

    /// Brings back the previous last run, because the user has undone their changes, or the run has become private.
    pub(super) fn release(&mut self, store: RunStore<'_>) {
        if self.is_current(store) {
            store.set_last_run_text(self.replaced_text.take(), self.replaced_policy);
        }
        *self = Self::default();
    }

    fn is_current(&self, store: RunStore<'_>) -> bool {
        self.text.is_some() && self.text == store.last_run_text()
    }

    fn write(&mut self, store: RunStore<'_>, page: &SavedPage, work: Option<Work>) {
        self.text = Some(page.to_json());
        store.set_last_run_text(self.text.clone(), Policy { work, is_private: false });
    }
}

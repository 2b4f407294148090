//! Loads and saves the learner's progress.

use monscope_core::lesson::Progress;
use monscope_view::storage::{Area, FORMER_PROGRESS_KEY, PROGRESS_KEY, Policy, Work};

use super::PageHandle;

/// Where progress is stored.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Location {
    area: Area,
    key: &'static str,
    /// The key of format 1, which is only read.
    former_key: &'static str,
}

const COURSE: Location = Location { area: Area::Local, key: PROGRESS_KEY, former_key: FORMER_PROGRESS_KEY };
/// The progress in a draft's preview must not count for the finished lesson.
const PREVIEW: Location =
    Location { area: Area::Session, key: "monscope-preview-progress-v2", former_key: "monscope-preview-progress" };

/// Whether a change of progress is worth a warning if it cannot be stored.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effort {
    /// The learner has answered a question or solved a task.
    Earned,
    /// The reader has reached the end. In an embed, that is only playing with it.
    Finished,
    /// The page has revealed an answer.
    Revealed,
}

impl PageHandle {
    pub(crate) fn course_progress(&self) -> Progress {
        self.load_progress(COURSE)
    }

    /// Returns the progress that has the score of the open lesson.
    pub(crate) fn lesson_progress(&self) -> Progress {
        self.load_progress(self.progress_location())
    }

    /// Changes and saves the progress that has the score of the open lesson.
    pub(crate) fn update_progress(&self, effort: Effort, change: impl FnOnce(&mut Progress)) {
        let location = self.progress_location();
        let old_progress = self.load_progress(location);
        let mut progress = old_progress.clone();
        change(&mut progress);
        if progress == old_progress {
            return;
        }

        let Location { area, key, .. } = location;
        let has_unstored_work = self.storage.unstored_policy(area, key).is_some_and(|policy| policy.work.is_some());
        let is_new_work = effort == Effort::Earned || (effort == Effort::Finished && self.storage.owns_tab());
        let is_work = location == COURSE && (has_unstored_work || is_new_work);
        let policy = Policy { work: is_work.then_some(Work::Progress), is_private: false };
        self.storage.set(area, key, progress.to_json(), policy);
    }

    pub(crate) fn reset_course_progress(&self) {
        self.remove_progress(COURSE);
    }

    pub(super) fn start_preview_progress(&self) {
        self.remove_progress(PREVIEW);
        self.storage.set(PREVIEW.area, PREVIEW.key, Progress::default().to_json(), Policy::default());
    }

    pub(super) fn discard_preview_progress(&self) {
        self.remove_progress(PREVIEW);
    }

    fn progress_location(&self) -> Location {
        // A student who has only looked at the lesson's text is not previewing it.
        let is_stored = |key| self.storage.get(PREVIEW.area, key).is_some();
        let is_preview = self.is_previewing_draft() && (is_stored(PREVIEW.key) || is_stored(PREVIEW.former_key));
        if is_preview { PREVIEW } else { COURSE }
    }

    fn load_progress(&self, Location { area, key, former_key }: Location) -> Progress {
        let read = |key| self.storage.get(area, key).unwrap_or_default();
        Progress::parse(&read(key), &read(former_key))
    }

    fn remove_progress(&self, Location { area, key, former_key }: Location) {
        self.storage.remove(area, key);
        self.storage.remove(area, former_key);
    }
}

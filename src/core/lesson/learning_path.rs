//! The order in which a student goes through Learn: the first story, and then the lessons, with *Be a monitor* among
//! them.

use super::Progress;
use super::outline::{LearnEntry, ListedLesson};
use crate::scenario::gallery;

/// *Be a monitor* needs only the rules that these lessons teach.
const LESSONS_BEFORE_EXERCISE: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct LearningPath {
    entries: Vec<LearnEntry>,
}

impl LearningPath {
    pub fn new(lessons: &[ListedLesson]) -> Self {
        let mut lessons = lessons.iter().cloned().map(LearnEntry::Lesson);
        let mut entries = Vec::new();
        entries.extend(gallery::find(gallery::FIRST).map(LearnEntry::Story));
        entries.extend(lessons.by_ref().take(LESSONS_BEFORE_EXERCISE));
        entries.push(LearnEntry::Exercise);
        entries.extend(lessons);
        Self { entries }
    }

    pub fn entries(&self) -> &[LearnEntry] {
        &self.entries
    }

    pub fn finished_count(&self, progress: &Progress) -> usize {
        self.entries.iter().filter(|entry| entry.is_finished(progress)).count()
    }

    /// Returns the first unfinished entry, apart from the one with the id `current_id`, which the student is leaving.
    pub fn next(&self, progress: &Progress, current_id: Option<&str>) -> Option<&LearnEntry> {
        // The progress knows which ids name the same lesson, such as those of its translations.
        let mut progress = progress.clone();
        if let Some(id) = current_id {
            progress.record_finished(id);
        }
        self.entries.iter().find(|entry| !entry.is_finished(&progress))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::LessonPath;
    use crate::text::Lang;

    fn lesson_url(name: &str) -> String {
        LessonPath::in_site(name, "en").url()
    }

    fn lessons(names: &[&str]) -> Vec<ListedLesson> {
        ListedLesson::list(names.iter().map(|name| LessonPath::in_site(name, "en")).collect(), "", Lang::En)
    }

    /// Returns the ids of the entries that a student finishes by always taking the next one.
    fn follow(path: &LearningPath, mut progress: Progress) -> Vec<String> {
        let mut ids = Vec::new();
        while let Some(entry) = path.next(&progress, None) {
            progress.record_finished(&entry.id());
            ids.push(entry.id());
        }
        assert_eq!(path.finished_count(&progress), path.entries().len());
        ids
    }

    #[test]
    fn the_exercise_follows_the_third_lesson_or_else_the_last() {
        let [a, b, c, d] = ["a", "b", "c", "d"].map(lesson_url);
        let path = LearningPath::new(&lessons(&["a", "b", "c", "d"]));
        assert_eq!(follow(&path, Progress::default()), ["leader-dies", &a, &b, &c, "be-a-monitor", &d]);

        let path = LearningPath::new(&lessons(&["a"]));
        assert_eq!(follow(&path, Progress::default()), ["leader-dies", &a, "be-a-monitor"]);
    }

    #[test]
    fn finished_entries_are_skipped_and_other_stories_do_not_count() {
        let path = LearningPath::new(&lessons(&["a", "b"]));
        let mut progress = Progress::default();
        progress.record_finished(&lesson_url("a"));
        progress.record_finished("peon-dies");

        assert_eq!(path.finished_count(&progress), 1);
        assert_eq!(follow(&path, progress), ["leader-dies", &lesson_url("b"), "be-a-monitor"]);
    }

    #[test]
    fn the_current_entry_is_never_next_whatever_its_url() {
        let path = LearningPath::new(&lessons(&["a", "b"]));
        let mut progress = Progress::default();
        progress.record_finished("leader-dies");

        let next = path.next(&progress, Some("https://example.org/v2/course/a/lesson.zh.txt"));
        assert_eq!(next.map(LearnEntry::id), Some(lesson_url("b")));
    }
}

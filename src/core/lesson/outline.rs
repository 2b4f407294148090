//! The entries of the page's Learn mode: lessons and built-in stories, grouped by topic.

use std::rc::Rc;

use super::{LessonPath, Progress};
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::gallery::{Entry, FIRST, GALLERY, Group, find, matches_query};
use crate::text::{Lang, LocalizedText, Phrase, parse_catalog, phrase};

/// The latest simulated time of a lesson's thumbnail, which limits the cost of rendering it.
const MAX_THUMBNAIL_TIME: Time = Time::from_ms(60_000);

/// Thumbnail times, as (story slug, milliseconds), for stories whose default thumbnail would reveal a lesson's answer.
const THUMBNAIL_OVERRIDES_MS: [(&str, u64); 4] =
    [("leader-dies", 19_425), ("paused-leader", 25_000), ("broken-link-connectivity", 30_000), ("too-old", 12_000)];

/// The topics in display order, as (id in `topics.txt`, heading). The first is the fallback for lessons without a
/// topic.
const TOPICS: [(&str, Phrase); 10] = [
    ("", phrase::CourseTitle),
    ("first-steps", phrase::GalleryFirstSteps),
    ("rejoining", phrase::LearnRejoining),
    ("rules", phrase::LearnRules),
    ("failures", phrase::GalleryFailures),
    ("networks", phrase::GalleryNetworks),
    ("strategies", phrase::GalleryStrategies),
    ("membership", phrase::GalleryMembership),
    ("clocks-and-clients", phrase::LearnClocks),
    ("edge-cases", phrase::GalleryRare),
];

/// Returns the heading under which a story is listed. For most stories, this is the title of their gallery group.
fn story_topic(story: &Entry) -> Phrase {
    match story.slug {
        "sync" | "quorum-exit-enter" | "exit-vs-kill" | "latecomer" => phrase::LearnRejoining,
        "clock-skew" => phrase::LearnClocks,
        _ if story.rule().is_some() => phrase::LearnRules,
        _ => Group::title(story.group),
    }
}

/// Returns the story that follows `story` in the order of topics.
pub fn story_after(story: &Entry) -> Option<&'static Entry> {
    let stories = TOPICS.into_iter().flat_map(|(_, topic)| stories_of(topic));
    stories.skip_while(|other| *other != story).nth(1)
}

fn stories_of(topic: Phrase) -> impl Iterator<Item = &'static Entry> {
    GALLERY.iter().filter(move |story| story_topic(story) == topic)
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListedLesson {
    pub path: LessonPath,
    /// `None` until the lesson is loaded.
    pub scenario: Option<Rc<Scenario>>,
    /// The lesson's name in the list, if that differs from its title.
    pub label: Option<String>,
    number: u64,
    topic: Phrase,
    summary: String,
    stories: Vec<&'static Entry>,
}

impl ListedLesson {
    /// Creates a numbered lesson for each path. `topics_text` is the content of the course's `topics.txt`, whose lines
    /// are `NAME.topic = ID`, `NAME.stories = SLUG …`, `NAME.LANG = SUMMARY` or `NAME.label.LANG = LABEL`. All are
    /// optional.
    pub fn list(paths: Vec<LessonPath>, topics_text: &str, lang: Lang) -> Vec<Self> {
        (1..).zip(paths).map(|(number, path)| Self::new(number, path, topics_text, lang)).collect()
    }

    fn new(number: u64, path: LessonPath, topics_text: &str, lang: Lang) -> Self {
        let lookup_field = |name: &str| {
            let key = format!("{}.{name}", path.name);
            parse_catalog(topics_text).flatten().find(|(id, _)| *id == key).map(|(_, text)| text)
        };

        let topic_id = lookup_field("topic");
        let (_, topic) = TOPICS.into_iter().find(|(id, _)| Some(*id) == topic_id).unwrap_or(TOPICS[0]);
        let summary = lookup_field(lang.tag()).or_else(|| lookup_field("en")).unwrap_or_default().to_owned();
        let stories = lookup_field("stories").unwrap_or_default().split_whitespace().filter_map(find).collect();
        let label = lookup_field(&format!("label.{}", lang.tag())).map(str::to_owned);
        Self { path, scenario: None, label, number, topic, summary, stories }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum LearnEntry {
    Lesson(ListedLesson),
    Story(&'static Entry),
    /// "Be a monitor".
    Exercise,
    /// The lesson or run with which an exported web page opens, and its `src` parameter.
    Exported {
        scenario: Rc<Scenario>,
        src: Option<String>,
    },
}

impl LearnEntry {
    /// Returns the entries that match `query`, grouped by topic heading, with lessons before stories. Without a query,
    /// the first story precedes the lessons, as on the [path](super::LearningPath), and any other story that belongs to
    /// a lesson is only among the [`Self::stories`] of that lesson. The stories about rules are a series, so they also
    /// stay in their own topic.
    pub fn by_topic(lessons: &[ListedLesson], query: &str, lang: Lang) -> Vec<(Phrase, Vec<Self>)> {
        let is_nested = |story: &Entry| {
            query.is_empty() && story.rule().is_none() && lessons.iter().any(|lesson| lesson.stories.contains(&story))
        };

        let mut sections = Vec::new();
        for (_, topic) in TOPICS {
            let topic_lessons = lessons.iter().filter(|lesson| lesson.topic == topic);
            let mut entries: Vec<Self> = topic_lessons.cloned().map(Self::Lesson).collect();
            if topic == phrase::GalleryFirstSteps {
                entries.push(Self::Exercise);
            }
            for story in stories_of(topic) {
                if query.is_empty() && story.slug == FIRST {
                    entries.insert(0, Self::Story(story));
                } else if !is_nested(story) {
                    entries.push(Self::Story(story));
                }
            }

            entries.retain(|entry| entry.matches(query, lang));
            if !entries.is_empty() {
                sections.push((topic, entries));
            }
        }
        sections
    }

    /// Returns the stories to list under this entry. A search lists its matches separately instead.
    pub fn stories(&self, query: &str) -> Vec<Self> {
        match self {
            Self::Lesson(lesson) if query.is_empty() => lesson.stories.iter().copied().map(Self::Story).collect(),
            _ => Vec::new(),
        }
    }

    /// The URL of a lesson, or the slug of a story.
    pub fn id(&self) -> String {
        match self {
            Self::Lesson(lesson) => lesson.path.url(),
            Self::Story(story) => story.slug.to_owned(),
            Self::Exercise => "be-a-monitor".to_owned(),
            Self::Exported { .. } => "exported".to_owned(),
        }
    }

    pub fn summary(&self, lang: Lang) -> &str {
        match self {
            Self::Lesson(lesson) => &lesson.summary,
            Self::Story(story) => lang.translate_built_in(story.summary),
            Self::Exercise => lang.text(phrase::PracticeSummary),
            Self::Exported { .. } => "",
        }
    }

    /// Returns the entry's label, such as "Lesson 3" or "Story".
    pub fn kind_label(&self) -> LocalizedText {
        match self {
            Self::Lesson(lesson) => phrase::LearnLesson.with("n", lesson.number),
            Self::Story(_) => phrase::StoryTitle.into(),
            Self::Exercise => phrase::PracticeTitle.into(),
            Self::Exported { scenario, .. } if !scenario.questions.is_empty() => phrase::LearnOwnLesson.into(),
            Self::Exported { scenario, .. } if scenario.has_steps() => phrase::StoryTitle.into(),
            Self::Exported { .. } => phrase::LearnOwnRun.into(),
        }
    }

    /// Returns the simulated time of the thumbnail. A lesson uses its first question's time, because a later image
    /// could reveal an answer.
    pub fn thumbnail_time(&self) -> Time {
        match self {
            Self::Lesson(_) | Self::Exported { .. } => {
                let Some(scenario) = self.loaded_scenario() else { return MAX_THUMBNAIL_TIME };
                scenario.questions.iter().map(|question| question.at).fold(MAX_THUMBNAIL_TIME, Time::min)
            }
            Self::Exercise => Time::from_ms(100),
            Self::Story(story) => {
                let time_override = THUMBNAIL_OVERRIDES_MS.iter().find(|(slug, _)| *slug == story.slug);
                time_override.map_or(story.moment, |(_, ms)| Time::from_ms(*ms))
            }
        }
    }

    /// Returns the scenario of an entry that is not compiled in, once it is loaded.
    pub fn loaded_scenario(&self) -> Option<&Scenario> {
        match self {
            Self::Lesson(lesson) => lesson.scenario.as_deref(),
            Self::Exported { scenario, .. } => Some(scenario),
            Self::Story(_) | Self::Exercise => None,
        }
    }

    pub fn is_finished(&self, progress: &Progress) -> bool {
        progress.is_finished(&self.id())
    }

    /// Returns labels that count the correct first guesses and the solved tasks. Empty until the lesson is started.
    pub fn scores(&self, progress: &Progress) -> Vec<LocalizedText> {
        match self {
            Self::Lesson(ListedLesson { scenario: Some(scenario), path, .. }) => {
                progress.scores(scenario, Some(&path.url()), self.is_finished(progress))
            }
            Self::Exported { scenario, src } => progress.scores(scenario, src.as_deref(), false),
            _ => Vec::new(),
        }
    }

    pub fn matches(&self, query: &str, lang: Lang) -> bool {
        if query.is_empty() {
            return true;
        }

        match self {
            Self::Story(story) => story.matches_query(query, lang),
            Self::Exercise => {
                let phrases = [phrase::PracticeExercise, phrase::PracticeTitle, phrase::PracticeSummary];
                matches_query(&phrases.map(|phrase| lang.text(phrase)).join(" "), query)
            }
            Self::Lesson(_) | Self::Exported { .. } => {
                let kind = self.kind_label().text(lang);
                let mut texts = vec![kind.as_str(), self.summary(lang)];
                if let Self::Lesson(lesson) = self {
                    texts.extend(lesson.label.as_deref());
                }
                if let Some(scenario) = self.loaded_scenario() {
                    texts.push(scenario.title_in(lang));
                    texts.extend((0..scenario.notes.len()).map(|note_index| scenario.note_in(note_index, lang)));
                    texts.extend(
                        (0..scenario.questions.len()).map(|question_index| scenario.question_in(question_index, lang)),
                    );
                }
                matches_query(&texts.join(" "), query)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse;

    const LESSON: &str = "monitors 3\nask 5s id q \"Zebra?\" yes* no\nask 6s id t kind task \"Go.\" \"leader none\"*";

    fn lessons(topics: &str) -> Vec<ListedLesson> {
        let paths = LessonPath::parse("v1/course/quiz/lesson.en.txt").into_iter().collect();
        let mut lessons = ListedLesson::list(paths, topics, Lang::Zh);
        lessons[0].scenario = parse(LESSON).ok().map(Rc::new);
        lessons
    }

    #[test]
    fn stories_follow_each_other_in_the_order_of_topics() {
        let stories: Vec<_> = std::iter::successors(GALLERY.first(), |story| story_after(story)).collect();
        assert_eq!((stories.len(), stories.last().copied()), (GALLERY.len(), GALLERY.last()));
        assert_eq!([stories[1].slug, stories[2].slug, stories[4].slug], ["leader-dies", "peon-dies", "sync"]);
        for story in stories {
            assert!(story.related().is_some_and(|related| related != story), "{}", story.slug);
        }
    }

    #[test]
    fn a_lesson_is_found_with_or_without_a_topic() {
        for (topics, heading, summary) in [
            ("quiz.topic = networks\r\nquiz.en = A = B", phrase::GalleryNetworks, "A = B"),
            ("quiz.topic = other", phrase::CourseTitle, ""),
            ("<!doctype html>", phrase::CourseTitle, ""),
        ] {
            let sections = LearnEntry::by_topic(&lessons(topics), "zebra", Lang::En);
            assert_eq!((sections.len(), sections[0].0, sections[0].1[0].summary(Lang::En)), (1, heading, summary));
        }
    }

    #[test]
    fn a_lesson_is_found_by_its_label_in_the_current_language() {
        let lesson = lessons("quiz.label.en = Okapi\nquiz.label.zh = 长颈鹿").remove(0);
        assert_eq!(lesson.label.as_deref(), Some("长颈鹿"));
        assert!(LearnEntry::Lesson(lesson).matches("长颈鹿", Lang::Zh));
    }

    #[test]
    fn a_story_is_listed_under_its_lesson_except_in_a_search() {
        let lessons = lessons("quiz.stories = wrong-mtu no-such-story");
        let story = LearnEntry::Story(find("wrong-mtu").expect("a story"));
        let list = |query| LearnEntry::by_topic(&lessons, query, Lang::En).into_iter().flat_map(|(_, entries)| entries);
        assert!(list("").all(|entry| entry != story));
        assert!(list("mtu").any(|entry| entry == story));
        assert!(list("zebra").all(|entry| entry.stories("zebra").is_empty()));
        assert_eq!(list("").flat_map(|entry| entry.stories("")).collect::<Vec<_>>(), [story]);
    }

    #[test]
    fn a_thumbnail_stops_at_the_first_question() {
        assert_eq!(LearnEntry::Lesson(lessons("").remove(0)).thumbnail_time(), Time::from_ms(5_000));
    }

    #[test]
    fn a_solved_task_is_kept_across_languages_and_is_not_a_guess() {
        let (entry, lesson_url) = (LearnEntry::Lesson(lessons("").remove(0)), "v2/course/quiz/lesson.zh.txt");
        let former_json = r#"{"course/quiz#q":false}"#;
        let mut progress = Progress::parse("", former_json);
        progress.record_solved(&parse(LESSON).expect("a lesson"), Some(lesson_url), 1);
        assert!(!entry.is_finished(&progress));
        progress.record_finished(lesson_url);
        let progress = Progress::parse(&progress.to_json(), former_json);
        let scores: Vec<_> = entry.scores(&progress).iter().map(|score| score.text(Lang::En)).collect();
        assert_eq!(scores, ["0 of 1 correct on the first try", "1 of 1 tasks solved"]);
        assert!(entry.is_finished(&progress));
    }
}

//! Thumbnails for the list of stories and lessons.

use monscope_core::lesson::outline::LearnEntry;

use super::image::render_thumbnail;
use crate::learn::practice::Practice;

/// Returns the SVG elements of a story's or lesson's thumbnail, or `None` for a lesson that is not loaded.
pub fn entry_thumbnail(entry: &LearnEntry) -> Option<String> {
    let scenario = match entry {
        LearnEntry::Story(story) => story.scenario(),
        LearnEntry::Exercise => Practice::exercise(1),
        LearnEntry::Lesson(_) | LearnEntry::Exported { .. } => entry.loaded_scenario()?.clone(),
    };
    Some(render_thumbnail(scenario, entry.thumbnail_time()))
}

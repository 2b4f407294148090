//! A run together with the page that showed it: what an entry of the browser's history and *Your last run* store.

use monscope_core::scenario::links::page_options::Theme;
use serde_json::{Value, json};

use super::record::{Reader, Writer, read_string};
use super::{FORMAT_VERSION, format_1};
use crate::page_url::PageUrl;
use crate::session::SavedRun;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedPage {
    pub run: SavedRun,
    pub url: PageUrl,
    /// Whether the run differs from the one that `url` opens.
    pub is_changed: bool,
    /// The speed, the open panel, the selection, and the mode if that hides the run.
    pub options: PageUrl,
    /// `None` if an earlier release has saved the page.
    pub theme: Option<Theme>,
    /// The label of the fix that the run simulates, if any.
    pub simulation_label: Option<String>,
    /// Whether the run was made from the user's evidence. The scenario of a simulation of logs does not show that.
    pub is_derived: bool,
}

impl SavedPage {
    /// Reads either format. `lesson_bookmark` is the one in `history.state`, if the page is a history entry.
    pub fn parse(text: &str, lesson_bookmark: Option<&str>) -> Option<Self> {
        if !text.starts_with('{') {
            return format_1::parse(text, lesson_bookmark);
        }

        let json: Value = serde_json::from_str(text).ok()?;
        if json["version"] != FORMAT_VERSION {
            return None;
        }
        let mut run = Reader::new(&json["texts"]).read_run(&json["run"])?;
        if let Some(bookmark) = lesson_bookmark {
            // The entry's state is written after every answer, and so is newer if the tab has crashed.
            bookmark.clone_into(&mut run.lesson.bookmark);
        }

        let mut options = PageUrl::parse(json["options"].as_str()?);
        Some(Self {
            run,
            url: PageUrl::parse(json["url"].as_str()?),
            is_changed: json["is_changed"] == true,
            theme: Some(std::mem::take(&mut options.theme)),
            options,
            simulation_label: read_string(&json["simulation"]),
            is_derived: json["is_derived"] == true,
        })
    }

    pub fn to_json(&self) -> String {
        let mut writer = Writer::default();
        let run = writer.write_run(&self.run);
        let options = PageUrl { theme: self.theme.unwrap_or_default(), ..self.options.clone() };
        let json = json!({
            "version": FORMAT_VERSION,
            "texts": writer.into_texts(),
            "run": run,
            "url": self.url.to_fragment(None),
            "is_changed": self.is_changed,
            "options": options.to_fragment(None),
            "simulation": self.simulation_label,
            "is_derived": self.is_derived,
        });
        json.to_string()
    }
}

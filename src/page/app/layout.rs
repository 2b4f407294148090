//! Decides which areas of the page are shown.

use monscope_core::scenario::links::page_options::Panel;

use crate::state::{EDITOR_TAB, PageHandle, View};
use crate::{panels, story, troubleshoot};

/// The content of the text column, which determines the layout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ColumnContent {
    /// Only the panels (Why, Inspect, Log and so on).
    Sandbox,
    /// A story or lesson above the panels.
    Story,
    /// Practice, which has the layout of a story, but no panels or tools.
    Practice,
    /// A banner that names the fix being simulated, above the panels.
    Simulation,
    /// The list of stories and lessons.
    LessonList,
    /// The Troubleshoot view, before any cluster data has been loaded.
    Symptoms,
    /// The Troubleshoot view, with the diagnosis of a loaded cluster.
    Report,
}

impl ColumnContent {
    fn from_page(page: &PageHandle) -> Self {
        match page.view {
            View::Lessons => Self::LessonList,
            View::Troubleshoot if page.case.has_cluster() => Self::Report,
            View::Troubleshoot => Self::Symptoms,
            View::Run if page.run.is_practicing() => Self::Practice,
            View::Run if page.run.story().is_shown() => Self::Story,
            View::Run if troubleshoot::is_simulating(page) => Self::Simulation,
            View::Run => Self::Sandbox,
        }
    }

    pub(super) const fn attribute_value(self) -> &'static str {
        match self {
            Self::Sandbox => "sandbox",
            Self::Story | Self::Practice => "story",
            Self::Simulation => "simulation",
            Self::LessonList => "learn",
            Self::Symptoms => "symptoms",
            Self::Report => "report",
        }
    }
}

/// Whether the page has the stage, a column of text, or both.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MainAreas {
    StageAndColumn,
    StageOnly,
    ColumnOnly,
}

impl MainAreas {
    pub(super) const fn attribute_value(self) -> &'static str {
        match self {
            Self::StageAndColumn => "both",
            Self::StageOnly => "stage",
            Self::ColumnOnly => "panels",
        }
    }
}

/// What guides the user through the run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Guidance {
    Practice,
    /// The run follows a story or lesson, or a lesson's task is open.
    Story,
    /// The run has no story, or the user has left it.
    Unguided,
}

impl Guidance {
    /// Returns the value of `data-story`.
    pub(super) const fn attribute_value(self) -> &'static str {
        match self {
            Self::Practice => "practice",
            Self::Story => "told",
            Self::Unguided => "left",
        }
    }
}

/// Where the sentence about the current phase is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CaptionPlace {
    Stage,
    Transport,
}

/// The areas that the page shows in one render.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub column: ColumnContent,
    pub is_run_view: bool,
    /// Whether the column shows a story, a lesson or Practice.
    pub in_story: bool,
    pub is_question_open: bool,
    /// Whether this is the run view and any panel is available, even if the panels are hidden now.
    pub has_panels: bool,
    pub shows_panels: bool,
    pub shows_editor: bool,
    /// Whether there is an area for the playback controls and the timeline.
    pub has_time_bar: bool,
    /// Whether the playback controls are shown.
    pub has_transport: bool,
    /// Whether a lesson or Practice hides the tools, the panels and the playback controls.
    pub hides_controls: bool,
}

impl Layout {
    pub(super) fn from_page(page: &PageHandle) -> Self {
        let column = ColumnContent::from_page(page);
        let in_practice = column == ColumnContent::Practice;
        let is_run_view = page.view == View::Run;
        let is_question_open = page.run.story().is_question_open();
        let has_panels = is_run_view && panels::available_panels(page).next().is_some();
        let hides_controls = in_practice || story::hides_controls(page);

        let is_time_bar_requested = page.parts.has(Panel::Transport) || page.parts.has(Panel::Timeline);
        let has_cluster = !matches!(column, ColumnContent::LessonList | ColumnContent::Symptoms);
        let has_duration = page.run.recording().is_none_or(|recording| recording.has_duration());
        let has_time_bar = is_time_bar_requested && has_cluster && has_duration && !in_practice;

        let presenter_hides_panels = page.is_presenting && !page.has_presenter_panel;
        Self {
            column,
            is_run_view,
            in_story: in_practice || column == ColumnContent::Story,
            is_question_open,
            has_panels,
            shows_panels: has_panels && !hides_controls && !is_question_open && !presenter_hides_panels,
            shows_editor: is_run_view && page.tab == EDITOR_TAB,
            has_time_bar,
            has_transport: has_time_bar && page.parts.has(Panel::Transport) && !hides_controls,
            hides_controls,
        }
    }

    pub(super) fn main_areas(self, page: &PageHandle) -> MainAreas {
        let has_text_column = self.has_panels || !self.is_run_view;
        match (page.parts.has(Panel::Stage), has_text_column) {
            (true, true) => MainAreas::StageAndColumn,
            (true, false) => MainAreas::StageOnly,
            (false, _) => MainAreas::ColumnOnly,
        }
    }

    pub(super) fn guidance(self, page: &PageHandle) -> Guidance {
        let story = page.run.story();
        if self.column == ColumnContent::Practice {
            Guidance::Practice
        } else if story.is_followed() || story.is_task_open() {
            Guidance::Story
        } else {
            Guidance::Unguided
        }
    }

    /// Whether presenter mode has its own text beside the stage. An open panel takes the place of that text.
    pub(super) fn has_presenter_text(self, page: &PageHandle) -> bool {
        page.is_presenting
            && self.is_run_view
            && self.main_areas(page) == MainAreas::StageAndColumn
            && self.guidance(page) == Guidance::Unguided
    }

    /// Returns the value of `data-drawer`: whether the panels beside a story are expanded.
    pub(super) fn drawer_state(self, page: &PageHandle) -> Option<&'static str> {
        if !self.in_story || !self.shows_panels {
            return None;
        }
        Some(if panels::is_expanded(page) { "open" } else { "closed" })
    }

    /// Returns where the caption goes, or `None` if there is no caption.
    pub(super) fn caption_place(self, page: &PageHandle, is_compared: bool) -> Option<CaptionPlace> {
        let story = page.run.story();
        // A comparison has no caption, because it would apply to only one of the runs.
        if !self.is_run_view || is_compared || story.is_followed() || self.column == ColumnContent::Practice {
            return None;
        }

        // On a phone, the tools would otherwise separate the caption from the cluster.
        if page.is_phone && page.parts.has_all() && !story.is_task_open() && !page.is_presenting {
            Some(CaptionPlace::Stage)
        } else {
            Some(CaptionPlace::Transport)
        }
    }
}

//! The UI state, such as open menus, the selection and the active tool, and its reducer.

use std::rc::Rc;

use monscope_core::mon::{Branch, MonId, Time};
use monscope_core::scenario::links::page_options::Panel;
pub(crate) use monscope_core::scenario::links::page_options::Theme;
use monscope_core::sim::EventId;
use monscope_core::text::{Lang, Line};
use monscope_view::page_url::{Mode, PageUrl};
use yew::prelude::*;

use super::case::{CaseChange, CaseState};
use super::editor::{EDITOR_TAB, EditorHandle};
use super::experiments::Experiment;
use super::followed::Followed;
use crate::browser::StorageHandle;

/// The content of the text column beside the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum View {
    /// The run's story, lesson or panels.
    #[default]
    Run,
    /// The list of lessons and stories in Learn mode.
    Lessons,
    Troubleshoot,
}

impl View {
    /// Returns the view that a URL's `mode` selects.
    pub(crate) const fn for_mode(mode: Option<Mode>) -> Self {
        match mode {
            None | Some(Mode::Sandbox) => Self::Run,
            Some(Mode::Learn) => Self::Lessons,
            Some(Mode::Troubleshoot) => Self::Troubleshoot,
        }
    }

    /// Returns the mode that this view belongs to. A run can belong to any mode.
    pub(crate) const fn mode(self) -> Option<Mode> {
        match self {
            Self::Run => None,
            Self::Lessons => Some(Mode::Learn),
            Self::Troubleshoot => Some(Mode::Troubleshoot),
        }
    }
}

/// The state of the first screen, on which the standalone page opens its first story.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum FirstScreen {
    /// The page was opened with another URL.
    #[default]
    Off,
    /// The playback controls, the timeline and the tabs are still hidden.
    Reduced,
    /// Those parts have appeared. The story keeps its layout, so that *Continue* does not move.
    Complete,
}

/// The scale of the timeline's horizontal axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Axis {
    /// The phases of one election round, aligned with the phase bar.
    #[default]
    Phases,
    /// The whole run, with quiet periods shortened.
    Compressed,
    ToScale,
}

/// What a click on a monitor or link does.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Tool {
    /// Opens the context menu.
    #[default]
    Select,
    Kill,
    Restart,
    Pause,
    Resume,
    Cut,
    /// Picks the monitors for one side of a partition.
    Partition,
    /// Makes a monitor exit the quorum.
    Exit,
    /// Makes a monitor reenter the quorum.
    Enter,
}

/// A jump to a cause, an effect or a vote, with the previous selection and time for the Back button.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Jump {
    pub previous_event: Option<EventId>,
    pub previous_time: Time,
    pub target_event: EventId,
}

/// Identifies the open menu.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Menu {
    Monitor(MonId),
    /// The second level of a monitor's menu.
    MonitorMore(MonId),
    /// The votes in a candidate's current round.
    Votes(MonId),
    /// A link's menu, with the position on the stage where it was clicked, if any.
    Link(MonId, MonId, Option<(f32, f32)>),
    /// A message's menu, identified by the id of its send event.
    Message(u32),
    /// The menu for the picked monitors, at a position on the stage.
    Selection(f32, f32),
    MessageList,
    Share,
    Overlays,
    /// The top bar's overflow menu on a narrow page.
    More,
}

impl Menu {
    /// The monitor whose actions the menu lists.
    pub(crate) const fn monitor(self) -> Option<MonId> {
        if let Self::Monitor(mon) | Self::MonitorMore(mon) = self { Some(mon) } else { None }
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Dialog {
    Help,
    Share,
    Embed,
    /// The Embed dialog, which copies its code as it opens.
    CopyEmbed,
    Export,
    /// Saves a web page at once, and closes.
    SaveWebPage,
    /// The manual's section about a branch of the election code.
    Reference(Branch),
}

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Notice {
    pub is_error: bool,
    pub lines: Vec<Line>,
}

/// The themes in the order that the button cycles through them, with their `data-theme` values.
const THEMES: [(Theme, &str); 3] = [(Theme::Auto, "auto"), (Theme::Light, "light"), (Theme::Dark, "dark")];

/// The parts of the page that are shown.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct VisibleParts {
    /// The parts listed in the `show` option, or `None` for all.
    pub requested_panels: Option<Vec<Panel>>,
    hides_top_bar: bool,
}

impl VisibleParts {
    /// Derives the parts from the options. An embedded element that selects only some parts has no top bar.
    pub(crate) fn from_options(options: &PageUrl, is_standalone: bool) -> Self {
        let requested_panels = options.show.clone();
        let hides_top_bar = options.embed || (!is_standalone && requested_panels.is_some());
        Self { requested_panels, hides_top_bar }
    }

    pub(crate) const fn has_all(&self) -> bool {
        self.requested_panels.is_none()
    }

    pub(crate) fn has(&self, part: Panel) -> bool {
        let requested = self.requested_panels.as_ref();
        requested.is_none_or(|requested| requested.contains(&part))
    }

    pub(crate) const fn has_top_bar(&self) -> bool {
        !self.hides_top_bar
    }
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct UiState {
    pub lang: Lang,
    pub tool: Tool,
    /// The monitors picked for the active tool: one end of a link, or one side of a partition.
    pub picked_mons: Vec<MonId>,
    pub selected: Option<MonId>,
    pub selected_event: Option<EventId>,
    /// Whether Why explains the latest event while none is selected, instead of the episode.
    pub follows_events: bool,
    pub jumps: Vec<Jump>,
    pub followed: Option<Followed>,
    /// Whether the panels and menus describe the second run of a comparison.
    pub inspects_second: bool,
    pub axis: Axis,
    pub shows_breakpoints: bool,
    pub shows_settings: bool,
    /// The open tab of the Experiments sheet.
    pub experiment: Option<Experiment>,
    /// The tab on which the Experiments sheet opens again.
    pub last_experiment: Experiment,
    pub menu: Option<Menu>,
    pub dialog: Option<Dialog>,
    pub notice: Option<Notice>,
    pub theme: Theme,
    /// Counts changes of the computed colors, so that canvases know when to repaint.
    pub color_revision: u32,
    pub parts: VisibleParts,
    pub is_phone: bool,
    pub first_screen: FirstScreen,
    /// The id of the open panel, or empty for the first one.
    pub tab: &'static str,
    /// The monitors that fail in the row selected in the What if tab.
    pub failed_mons: Vec<MonId>,

    pub is_dragging: bool,
    /// Whether a story advances automatically, after enough time to read each note.
    pub auto_advance: bool,
    /// Whether the learner has asked for the tools, tabs and playback controls in a lesson.
    pub is_exploring: bool,
    /// Whether presenter mode is on, in which the cluster and the note fill the page.
    pub is_presenting: bool,
    /// Whether a panel has been opened in presenter mode.
    pub has_presenter_panel: bool,
    /// Whether the presenter has blanked the screen.
    pub is_screen_blank: bool,
    /// Whether the less common tools are unfolded.
    pub shows_all_tools: bool,
    /// Whether the menu of the playback controls is open.
    pub shows_time_controls: bool,
    pub view: View,
    /// The search text that filters the list of lessons and stories.
    pub query: String,
    pub case: CaseState,
    pub editor: EditorHandle,
    pub storage: StorageHandle,
}

/// An update to [`UiState`].
#[derive(Clone, PartialEq)]
pub(crate) enum Change {
    /// Activates a tool, or deactivates it if it is already active.
    Tool(Tool),
    /// Toggles whether a monitor is picked for the active tool.
    Pick(MonId),
    PickAll(Vec<MonId>),
    Select(Option<MonId>),
    SelectEvent(Option<EventId>),
    FollowEvents(bool),
    Jumps(Vec<Jump>),
    Follow(Followed),
    /// The Code tab is showing this monitor, which becomes the selected one.
    ConfirmFollowed(Followed),
    InspectSecond(bool),
    Axis(Axis),
    ShowBreakpoints(bool),
    ShowSettings(bool),
    Experiment(Option<Experiment>),
    OpenMenu(Menu),
    CloseMenu,
    Dialog(Dialog),
    CloseDialog,
    Notice(Option<Notice>),
    Theme(Theme),
    /// The system or the host page has changed the colors.
    ColorsChanged,
    SetVisibleParts(VisibleParts),
    SetPhone(bool),
    /// Shows the parts that the first screen hides.
    CompleteFirstScreen,
    Tab(&'static str),
    /// Selects the What if case in which these monitors fail.
    SelectFailure(Vec<MonId>),

    SetDragging(bool),
    /// Dismisses one thing, such as the open menu, the active tool or the selection.
    Escape,
    AutoAdvance(bool),
    Explore(bool),
    ExpandWhy,
    /// Collapses the panel beside a story.
    CollapseWhy,
    SetPresenting(bool),
    BlankScreen(bool),
    ShowAllTools(bool),
    ShowTimeControls(bool),
    View(View),
    Search(String),
    Case(CaseChange),
    RunLoaded,
    /// The editor has replaced the run.
    DraftApplied {
        has_same_monitors: bool,
    },
}

impl Reducible for UiState {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut ui = (*self).clone();
        match change {
            Change::Tool(tool) => ui.toggle_tool(tool),
            Change::Pick(mon) => ui.toggle_picked(mon),
            Change::PickAll(mons) => ui.picked_mons = mons,
            Change::Select(Some(mon)) => ui.select(Followed::monitor(mon)),
            Change::Select(None) => ui.selected = None,
            Change::Follow(followed) => ui.followed = Some(followed),
            Change::ConfirmFollowed(followed) => ui.select(followed),
            Change::FollowEvents(is_following) => ui.follows_events = is_following,
            Change::Jumps(jumps) => ui.jumps = jumps,
            Change::SelectEvent(None) => {
                ui.selected_event = None;
                ui.jumps = Vec::new();
            }
            Change::SelectEvent(event) => ui.selected_event = event,
            Change::InspectSecond(is_second) => ui.set_inspects_second(is_second),
            Change::Axis(axis) => ui.axis = axis,
            Change::ShowBreakpoints(is_shown) => ui.shows_breakpoints = is_shown,
            Change::ShowSettings(is_shown) => {
                ui.close_sheet();
                ui.shows_settings = is_shown;
                ui.menu = None;
            }
            Change::Experiment(experiment) => {
                ui.close_sheet();
                ui.experiment = experiment;
                ui.last_experiment = experiment.unwrap_or(ui.last_experiment);
                ui.menu = None;
            }
            Change::OpenMenu(menu) => {
                if let Menu::Monitor(mon) = menu {
                    ui.cancel_tool();
                    ui.select(Followed::monitor(mon));
                }
                ui.menu = Some(menu);
            }
            Change::CloseMenu => ui.close_menu(),
            Change::Dialog(dialog) => {
                ui.menu = None;
                ui.dialog = Some(dialog);
            }
            Change::CloseDialog => {
                ui.dialog = None;
                // An error is no longer relevant once the dialog is dismissed.
                ui.notice = ui.notice.take().filter(|notice| !notice.is_error);
            }
            Change::Notice(notice) => ui.notice = notice,
            Change::Theme(theme) => ui.theme = theme,
            Change::ColorsChanged => ui.color_revision += 1,
            Change::SetVisibleParts(parts) => ui.parts = parts,
            Change::SetPhone(is_phone) => ui.is_phone = is_phone,
            Change::CompleteFirstScreen => {
                if ui.first_screen == FirstScreen::Reduced {
                    ui.first_screen = FirstScreen::Complete;
                }
            }
            Change::Tab(tab) => {
                ui.tab = tab;
                ui.has_presenter_panel = ui.is_presenting;
            }
            Change::SelectFailure(failed_mons) => ui.failed_mons = failed_mons,

            Change::SetDragging(is_dragging) => ui.is_dragging = is_dragging,
            Change::AutoAdvance(auto_advance) => ui.auto_advance = auto_advance,
            Change::Explore(is_exploring) => {
                ui.cancel_tool();
                ui.is_exploring = is_exploring;
                ui.collapse_panel();
            }
            Change::ExpandWhy => ui.tab = "why",
            Change::CollapseWhy => ui.collapse_panel(),
            Change::SetPresenting(is_presenting) => ui.set_presenting(is_presenting),
            Change::BlankScreen(is_screen_blank) => ui.is_screen_blank = is_screen_blank,
            Change::Escape => ui.apply_escape(),
            Change::ShowAllTools(is_shown) => ui.shows_all_tools = is_shown,
            Change::ShowTimeControls(is_shown) => ui.shows_time_controls = is_shown,
            Change::View(view) => ui.set_view(view),
            Change::Search(query) => ui.query = query,
            Change::Case(change) => ui.case.apply(change),
            Change::DraftApplied { has_same_monitors } => {
                ui.selected_event = None;
                ui.followed = None;
                ui.menu = None;
                if !has_same_monitors {
                    ui.selected = None;
                    ui.picked_mons = Vec::new();
                    ui.failed_mons = Vec::new();
                }
            }
            Change::RunLoaded => ui = ui.for_new_run(),
        }

        // Clear the selection when entering or leaving Troubleshoot: recordings and simulations use different monitor
        // ids.
        if (ui.view == View::Troubleshoot) != (self.view == View::Troubleshoot) {
            ui.selected = None;
            ui.followed = None;
        }

        if ui == *self { self } else { Rc::new(ui) }
    }
}

impl UiState {
    pub(crate) fn theme_name(&self) -> &'static str {
        let entry = THEMES.iter().find(|(theme, _)| *theme == self.theme);
        entry.map_or("", |(_, name)| name)
    }

    pub(crate) fn next_theme(&self) -> Theme {
        let index = THEMES.iter().position(|(theme, _)| *theme == self.theme);
        let next_index = index.map_or(0, |index| index + 1) % THEMES.len();
        let (theme, _) = THEMES[next_index];
        theme
    }

    /// Returns the name of the open Settings or Experiments sheet, which covers the panels.
    pub(crate) fn open_sheet_name(&self) -> Option<&'static str> {
        if self.shows_settings {
            Some("settings")
        } else if self.experiment.is_some() {
            Some("experiments")
        } else {
            None
        }
    }

    /// Keeps the state that does not depend on the run, and resets the rest.
    fn for_new_run(self) -> Self {
        Self {
            lang: self.lang,
            theme: self.theme,
            parts: self.parts,
            is_phone: self.is_phone,
            first_screen: self.first_screen,
            // Close the editor, which would otherwise turn the new run into a draft.
            tab: if self.tab == EDITOR_TAB { "" } else { self.tab },
            editor: self.editor,
            storage: self.storage,
            follows_events: self.follows_events,
            axis: self.axis,
            last_experiment: self.last_experiment,
            shows_all_tools: self.shows_all_tools,
            auto_advance: self.auto_advance,
            is_presenting: self.is_presenting,
            case: self.case,
            query: self.query,
            ..Self::default()
        }
    }

    fn set_view(&mut self, view: View) {
        self.cancel_tool();
        self.close_sheet();
        self.view = view;
        self.menu = None;
        self.dialog = None;
        self.shows_all_tools = false;
    }

    fn set_presenting(&mut self, is_presenting: bool) {
        if is_presenting {
            self.cancel_tool();
            self.close_sheet();
            self.view = View::Run;
            self.shows_time_controls = false;
        }
        self.is_presenting = is_presenting;
        self.has_presenter_panel = false;
        self.is_screen_blank = false;
        self.menu = None;
    }

    fn set_inspects_second(&mut self, inspects_second: bool) {
        if inspects_second == self.inspects_second {
            return;
        }
        self.inspects_second = inspects_second;

        // Clear the selections, because event, message and monitor ids differ between the runs.
        self.selected_event = None;
        self.menu = None;
        self.picked_mons = Vec::new();
        self.followed = None;
    }

    /// Selects a monitor, and makes the Code tab follow it.
    fn select(&mut self, followed: Followed) {
        self.selected = Some(followed.mon);
        self.followed = Some(followed);
    }

    fn toggle_picked(&mut self, mon: MonId) {
        if let Some(index) = self.picked_mons.iter().position(|picked| *picked == mon) {
            self.picked_mons.remove(index);
        } else {
            self.picked_mons.push(mon);
        }
    }

    fn toggle_tool(&mut self, tool: Tool) {
        if tool == self.tool || tool == Tool::Select {
            self.cancel_tool();
            return;
        }
        self.tool = tool;
        self.picked_mons = Vec::new();
        self.menu = None;
    }

    /// Also deselects the monitor that the tool's key has focused, so that the next key does not act on it.
    fn cancel_tool(&mut self) {
        if self.tool != Tool::Select {
            self.selected = None;
        }
        self.tool = Tool::Select;
        self.picked_mons.clear();
    }

    fn close_menu(&mut self) {
        if let Some(Menu::Selection(..)) = self.menu {
            self.picked_mons.clear();
        }
        self.menu = None;
    }

    fn close_sheet(&mut self) {
        self.shows_settings = false;
        self.experiment = None;
    }

    fn collapse_panel(&mut self) {
        self.tab = "";
        self.selected_event = None;
    }

    /// Whether [`Change::Escape`] would change anything.
    pub(crate) fn handles_escape(&self) -> bool {
        let mut after_escape = self.clone();
        after_escape.apply_escape();
        after_escape != *self
    }

    /// Dismisses the first thing that is open or selected, in the order below.
    fn apply_escape(&mut self) {
        let can_leave_view = match self.view {
            View::Run => false,
            View::Lessons => true,
            View::Troubleshoot => !self.parts.has_top_bar(),
        };

        if self.is_screen_blank {
            self.is_screen_blank = false;
        } else if self.menu.is_some() {
            self.close_menu();
        } else if self.dialog.is_some() {
            self.dialog = None;
        } else if self.shows_time_controls {
            self.shows_time_controls = false;
        } else if self.tool != Tool::Select {
            self.cancel_tool();
        } else if self.open_sheet_name().is_some() {
            self.close_sheet();
        } else if can_leave_view {
            self.view = View::Run;
        } else if self.is_presenting && self.has_presenter_panel {
            self.has_presenter_panel = false;
        } else if self.is_presenting {
            self.is_presenting = false;
        } else if self.notice.is_some() {
            self.notice = None;
        } else if self.shows_breakpoints {
            self.shows_breakpoints = false;
        } else if self.selected_event.is_some() {
            self.selected_event = None;
        } else {
            self.selected = None;
        }
    }
}

pub(crate) type UiHandle = UseReducerHandle<UiState>;

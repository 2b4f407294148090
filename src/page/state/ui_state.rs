//! The UI state, such as open menus, the selection and the active tool, and its reducer.

use std::rc::Rc;

use monscope_core::mon::{Branch, MonId};
pub use monscope_core::scenario::links::page_options::Theme;
use monscope_core::scenario::links::page_options::{PageOptions, Panel};
use monscope_core::sim::EventId;
use monscope_core::view::wording::{Lang, Line};
use yew::prelude::*;

use super::case::{CaseChange, CaseState};
use super::editor::{EDITOR_TAB, EditorHandle};
use super::experiments::Experiment;

/// What the text column shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// The run's story, lesson or panels.
    #[default]
    Run,
    /// The list under Learn.
    Lessons,
    Troubleshoot,
}

/// How the timeline maps time to its width.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Axis {
    /// One round of an election.
    #[default]
    Phases,
    /// The whole run, with quiet periods shortened.
    Compressed,
    ToScale,
}

/// What a click on a monitor or link does.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Tool {
    /// Opens the context menu.
    #[default]
    Select,
    Kill,
    Restart,
    /// Pauses or resumes a monitor.
    Pause,
    /// Cuts a link, or heals it.
    Cut,
    /// Picks the monitors for one side of a partition.
    Partition,
    /// Makes a monitor exit or reenter the quorum.
    Exit,
}

/// Identifies the open menu.
#[derive(Clone, Copy, PartialEq)]
pub enum Menu {
    Monitor(MonId),
    /// The second level of a monitor's menu.
    MonitorMore(MonId),
    /// A link's menu, with the position on the stage where it was clicked, if any.
    Link(MonId, MonId, Option<(f32, f32)>),
    /// A message's menu, identified by the id of its send event.
    Message(u32),
    /// The menu for the picked monitors, at a position on the stage.
    Several(f32, f32),
    Flights,
    Share,
    Overlays,
    /// The top bar's overflow menu on a narrow page.
    More,
}

#[derive(Clone, PartialEq, Eq)]
pub enum Dialog {
    Help,
    Share,
    Embed,
    Reference(Branch),
}

#[derive(Clone, Default, PartialEq, Eq)]
pub struct Notice {
    pub bad: bool,
    pub lines: Vec<Line>,
}

/// The themes in the order that the button cycles through them, with their `data-theme` values.
const THEMES: [(Theme, &str); 3] = [(Theme::Auto, "auto"), (Theme::Light, "light"), (Theme::Dark, "dark")];

/// The parts of the page that are shown.
#[derive(Clone, Default, PartialEq)]
pub struct Parts {
    /// The parts listed in the `show` option, or `None` for all.
    pub named: Option<Vec<Panel>>,
    no_bar: bool,
}

impl Parts {
    /// Derives the parts from the options. An embedded element that selects only some parts has no top bar.
    pub fn of(options: &PageOptions, standalone: bool) -> Self {
        let named = options.show.clone();
        Self { no_bar: options.embed || !standalone && named.is_some(), named }
    }

    pub const fn all(&self) -> bool {
        self.named.is_none()
    }

    pub fn has(&self, part: Panel) -> bool {
        let named = self.named.as_ref();
        named.is_none_or(|named| named.contains(&part))
    }

    pub const fn bar(&self) -> bool {
        !self.no_bar
    }
}

#[derive(Clone, Default, PartialEq)]
pub struct Ui {
    pub lang: Lang,
    pub tool: Tool,
    /// The monitors picked for the active tool: one end of a link, or one side of a partition.
    pub picked: Vec<MonId>,
    pub selected: Option<MonId>,
    pub event: Option<EventId>,
    /// Whether the panels and menus describe the second run of a comparison.
    pub inspects_second: bool,
    pub axis: Axis,
    pub stops: bool,
    pub settings: bool,
    /// The open tab of the Experiments sheet.
    pub experiment: Option<Experiment>,
    pub menu: Option<Menu>,
    pub dialog: Option<Dialog>,
    pub notice: Option<Notice>,
    pub theme: Theme,
    /// Counts changes of the computed colors, so that canvases know when to repaint.
    pub colours: u32,
    pub parts: Parts,
    /// The id of the open panel, or empty for the first one.
    pub tab: &'static str,
    /// The failed monitors of the case that is selected in the What if panel.
    pub lost: Vec<MonId>,

    pub dragging: bool,
    /// Whether a story advances automatically, after enough time to read each note.
    pub by_itself: bool,
    /// Whether the user has expanded the Why panel beside a story.
    pub explains: bool,
    /// Whether presenter mode is on, in which the cluster and the note fill the page.
    pub presents: bool,
    /// Whether a panel has been opened in presenter mode.
    pub presents_panel: bool,
    /// Whether the presenter has blanked the screen.
    pub blank: bool,
    /// Whether the less common tools are unfolded.
    pub all_tools: bool,
    /// Whether Why lists every step of a decision.
    pub every_step: bool,
    /// Whether the second row of playback controls is shown.
    pub time_controls: bool,
    pub view: View,
    /// The search in the list under Learn.
    pub query: String,
    pub case: CaseState,
    pub editor: EditorHandle,
}

#[derive(Clone, PartialEq)]
pub enum Change {
    /// Activates a tool, or deactivates it if it is already active.
    Tool(Tool),
    /// Toggles whether a monitor is picked for the active tool.
    Pick(MonId),
    PickAll(Vec<MonId>),
    Select(Option<MonId>),
    SelectEvent(Option<EventId>),
    InspectSecond(bool),
    Axis(Axis),
    Stops(bool),
    Settings(bool),
    Experiment(Option<Experiment>),
    Open(Menu),
    CloseMenu,
    Dialog(Dialog),
    CloseDialog,
    Say(Option<Notice>),
    Theme(Theme),
    /// The system or the host page has changed the colors.
    Colours,
    Parts(Parts),
    Tab(&'static str),
    /// Selects the What if case in which these monitors fail.
    Lost(Vec<MonId>),

    Dragging(bool),
    /// Dismisses one thing, such as the open menu, the active tool or the selection.
    Escape,
    ByItself(bool),
    Explain,
    /// Folds the panel beside a story back to one sentence.
    Collapse,
    Present(bool),
    Blank(bool),
    AllTools(bool),
    EveryStep(bool),
    TimeControls(bool),
    View(View),
    Search(String),
    Case(CaseChange),
    Loaded,
    /// The editor has replaced the run.
    Edited {
        has_same_monitors: bool,
    },
}

impl Reducible for Ui {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut ui = (*self).clone();
        match change {
            Change::Tool(tool) => {
                ui.tool = if ui.tool == tool { Tool::Select } else { tool };
                ui.picked.clear();
                ui.menu = None;
            }
            Change::Pick(mon) => match ui.picked.iter().position(|picked| *picked == mon) {
                Some(place) => {
                    ui.picked.remove(place);
                }
                None => ui.picked.push(mon),
            },
            Change::PickAll(mons) => ui.picked = mons,
            Change::Select(mon) => ui.selected = mon,
            Change::SelectEvent(event) => ui.event = event,
            Change::InspectSecond(second) if second == ui.inspects_second => {}
            // Each run has its own events, messages and monitors.
            Change::InspectSecond(second) => {
                (ui.inspects_second, ui.event, ui.menu, ui.picked) = (second, None, None, Vec::new());
            }
            Change::Axis(axis) => ui.axis = axis,
            Change::Stops(stops) => ui.stops = stops,
            Change::Settings(settings) => (ui.settings, ui.experiment, ui.menu) = (settings, None, None),
            Change::Experiment(experiment) => (ui.experiment, ui.settings, ui.menu) = (experiment, false, None),
            Change::Open(menu) => {
                if let Menu::Monitor(mon) = menu {
                    ui.selected = Some(mon);
                }
                ui.menu = Some(menu);
            }
            Change::CloseMenu => {
                ui.close_menu();
            }
            Change::Dialog(dialog) => {
                ui.menu = None;
                ui.dialog = Some(dialog);
            }
            Change::CloseDialog => {
                ui.dialog = None;
                // An error is no longer relevant once the dialog is dismissed.
                ui.notice = ui.notice.take().filter(|notice| !notice.bad);
            }
            Change::Say(notice) => ui.notice = notice,
            Change::Theme(theme) => ui.theme = theme,
            Change::Colours => ui.colours += 1,
            Change::Parts(parts) => ui.parts = parts,
            Change::Tab(tab) => {
                ui.tab = tab;
                ui.presents_panel = ui.presents;
            }
            Change::Lost(lost) => ui.lost = lost,

            Change::Dragging(dragging) => ui.dragging = dragging,
            Change::ByItself(by_itself) => ui.by_itself = by_itself,
            Change::Explain => ui.explains = true,
            Change::Collapse => (ui.tab, ui.explains, ui.event) = ("", false, None),
            Change::Present(presents) => {
                if presents {
                    (ui.view, ui.experiment) = (View::Run, None);
                }
                (ui.presents, ui.presents_panel, ui.blank, ui.menu) = (presents, false, false, None);
            }
            Change::Blank(blank) => ui.blank = blank,
            Change::Escape => ui.escape(),
            Change::EveryStep(shown) => ui.every_step = shown,
            Change::AllTools(shown) => ui.all_tools = shown,
            Change::TimeControls(shown) => ui.time_controls = shown,
            Change::View(view) => {
                ui = Self {
                    view,
                    menu: None,
                    dialog: None,
                    settings: false,
                    all_tools: false,
                    experiment: None,
                    tool: Tool::Select,
                    picked: Vec::new(),
                    ..ui
                }
            }
            Change::Search(query) => ui.query = query,
            Change::Case(change) => ui.case.apply(change),
            Change::Edited { has_same_monitors } => {
                (ui.event, ui.menu) = (None, None);
                if !has_same_monitors {
                    (ui.selected, ui.picked, ui.lost) = (None, Vec::new(), Vec::new());
                }
            }
            Change::Loaded => {
                ui = Self {
                    lang: ui.lang,
                    theme: ui.theme,
                    parts: ui.parts,
                    // The editor would turn any run into a draft.
                    tab: if ui.tab == EDITOR_TAB { "" } else { ui.tab },
                    editor: ui.editor,
                    axis: ui.axis,
                    all_tools: ui.all_tools,
                    by_itself: ui.by_itself,
                    explains: ui.explains,
                    every_step: ui.every_step,
                    presents: ui.presents,
                    case: ui.case,
                    query: ui.query,
                    ..Self::default()
                }
            }
        }
        // A recording and the simulated run number their monitors differently.
        if (ui.view == View::Troubleshoot) != (self.view == View::Troubleshoot) {
            ui.selected = None;
        }
        if ui == *self { self } else { Rc::new(ui) }
    }
}

impl Ui {
    pub fn theme_name(&self) -> &'static str {
        let found = THEMES.iter().find(|(theme, _)| *theme == self.theme);
        found.map_or("", |(_, name)| name)
    }

    pub fn next_theme(&self) -> Theme {
        let here = THEMES.iter().position(|(theme, _)| *theme == self.theme);
        THEMES[here.map_or(0, |here| here + 1) % THEMES.len()].0
    }

    /// The name of the sheet that covers the panels.
    pub fn sheet(&self) -> Option<&'static str> {
        self.settings.then_some("settings").or(self.experiment.map(|_| "experiments"))
    }

    fn close_menu(&mut self) -> bool {
        let closed = self.menu.take();
        if let Some(Menu::Several(..)) = closed {
            self.picked.clear();
        }
        closed.is_some()
    }

    /// Whether [`Change::Escape`] would change anything.
    pub fn handles_escape(&self) -> bool {
        let mut after = self.clone();
        after.escape();
        after != *self
    }

    fn escape(&mut self) {
        if std::mem::take(&mut self.blank) || self.close_menu() || self.dialog.take().is_some() {
            return;
        }
        if self.tool != Tool::Select {
            self.tool = Tool::Select;
            self.picked.clear();
        } else if self.sheet().is_some() {
            (self.settings, self.experiment) = (false, None);
        } else if self.view == View::Lessons || self.view != View::Run && !self.parts.bar() {
            self.view = View::Run;
        } else if self.notice.is_some() {
            self.notice = None;
        } else if self.stops && !self.presents {
            self.stops = false;
        } else if self.event.is_some() {
            self.event = None;
        } else if self.time_controls && !self.presents {
            self.time_controls = false;
        } else if self.selected.take().is_none() {
            // Close the presenter's panel first. The next Escape leaves presenter mode.
            self.presents = std::mem::take(&mut self.presents_panel);
        }
    }
}

pub type UiHandle = UseReducerHandle<Ui>;

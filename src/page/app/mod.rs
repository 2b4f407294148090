//! The root component of `<mon-scope>`. It sets the data attributes from which `www/styles/layout.css` selects a
//! layout.

mod focus;
mod transfer;

use std::cell::OnceCell;
use std::rc::Rc;

use monscope_core::internal::{Mode, PageUrl};
use monscope_core::mon::{MonId, Time};
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::view::wording::Phrase;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{SizeObserver, VisibilityObserver, icon, prefers_reduced_motion, scroll_into_view, use_element};
use super::controls::bar::TopBar;
use super::controls::presenter::PresenterHelp;
use super::controls::toolbar::Toolbar;
use super::controls::transport::{Transport, close_menu_on_click, playback_status, use_clock};
use super::controls::{breakpoints, context_menu, keyboard};
use super::dialogs::export::PrintSheet;
use super::dialogs::share::{EmbedDialog, ShareDialog};
use super::dialogs::{help, notifications, share};
use super::editor::use_editor;
use super::experiments::Experiments;
use super::navigation::{SavedRun, go_home, use_history};
use super::panels::reference::ReferenceDialog;
use super::panels::settings::SettingsView;
use super::panels::{self, Panels};
use super::stage::announcements::LiveRegion;
use super::stage::ring::Ring;
use super::stage::{Stage, comparison, verdict};

use super::phases::{EpisodeRow, PhaseButtons, PhaseSentence};
use super::state::{Change, Dialog, EDITOR_TAB, Menu, PageHandle, RunHandle, Tool, UiState, View, use_run};
use super::story::{self, Course, PracticeView, PresenterText, Story};
use super::timeline::{Timeline, has_episode_row, has_phase_axis};
use super::troubleshoot::{self, SimulationBanner, Troubleshoot};

/// Must match the style sheet.
const MAX_PHONE_WIDTH_PX: i32 = 639;

/// The state that the page starts with.
pub struct InitialState {
    pub run: RunHandle,
    pub ring: Ring,
    pub ui: UiState,
    pub autoplay: bool,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
    /// Whether the run comes from storage rather than from the URL.
    pub is_restored: bool,
    /// The run saved on a previous visit, which the user can choose to resume.
    pub last_run: Option<Rc<SavedRun>>,
    /// Dispatches UI changes from outside yew. Set on the first render.
    pub dispatcher: OnceCell<UseReducerDispatcher<UiState>>,
}

impl PartialEq for InitialState {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub struct AppProps {
    pub initial_state: Rc<InitialState>,
}

/// The content of the text column, which determines the layout.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnContent {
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

    const fn attribute_value(self) -> &'static str {
        match self {
            Self::Sandbox => "sandbox",
            Self::Story | Self::Practice => "story",
            Self::Simulation => "simulation",
            Self::LessonList => "learn",
            Self::Symptoms => "symptoms",
            Self::Report => "report",
        }
    }

    fn view(self, page: &PageHandle, standalone: bool) -> Html {
        match self {
            Self::Sandbox => Html::default(),
            Self::Story => html! { <Story /> },
            Self::Practice => html! { <PracticeView /> },
            Self::Simulation => html! { <SimulationBanner /> },
            Self::LessonList => {
                let page_url = move |url: PageUrl| share::page_url(standalone, &url);
                let on_home = page.callback(|page, ()| go_home(page));
                html! { <div key="learn" class="column"><Course {page_url} {on_home} /></div> }
            }
            Self::Symptoms | Self::Report => html! { <div key="case" class="column"><Troubleshoot /></div> },
        }
    }
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let initial = &props.initial_state;
    let standalone = initial.standalone;
    let ui = use_reducer(|| initial.ui.clone());
    initial.dispatcher.get_or_init(|| ui.dispatcher());
    let page = PageHandle::new(&initial.run, &ui);
    let (run, story, shown_parts) = (&page.run, page.run.story(), &page.parts);
    let (root, clock) = (use_node_ref(), use_node_ref());
    let (revision, _) = use_run(run, |run| (run.revision(), run.export_progress()));
    let load_count = revision.loads;
    let column = ColumnContent::from_page(&page);
    let in_practice = column == ColumnContent::Practice;
    let (is_run_view, in_story, is_question_open) =
        (page.view == View::Run, in_practice || column == ColumnContent::Story, story.is_question_open());
    let has_panels = is_run_view && panels::available_panels(&page).next().is_some();
    let shows_editor = is_run_view && page.tab == EDITOR_TAB;
    let has_duration = run.recording().is_none_or(|recording| recording.has_duration());
    let has_cluster = !matches!(column, ColumnContent::LessonList | ColumnContent::Symptoms);
    let has_time_bar = (shown_parts.has(Panel::Transport) || shown_parts.has(Panel::Timeline))
        && has_cluster
        && has_duration
        && !in_practice;

    let hides_controls = in_practice || story::hides_controls(&page);
    let has_transport = has_time_bar && shown_parts.has(Panel::Transport) && !hides_controls;
    let shows_panels =
        has_panels && !hides_controls && !is_question_open && (!page.is_presenting || page.has_presenter_panel);

    use_playback(initial, &root);
    let (second_page, inspected_page) = (page.for_second_run(), page.for_inspected_run());
    let second_ring = comparison::use_second_ring(second_page.as_ref(), &initial.ring);
    comparison::use_comparison_height(&root, &page);
    let inspected_ring = second_ring.as_ref().filter(|_| inspected_page.run.is_second()).unwrap_or(&initial.ring);
    use_clock(run, page.lang, &clock, has_transport);
    troubleshoot::use_case(&page, standalone);
    use_editor(&page);
    use_history(&page, standalone, initial.is_restored);
    transfer::use_paste(&page, &root, standalone);
    let (onfocusin, onfocusout, is_keyboard_focus) = focus::use_focus_retention(
        &root,
        (column, is_question_open, page.is_presenting, page.open_sheet_name(), page.is_screen_blank),
    );
    let onkeydown = page.callback(move |page, event| keyboard::on_key(page, event, is_keyboard_focus.emit(())));
    use_scroll_on_open(&root, ".tools", page.shows_all_tools);
    use_scroll_on_open(&root, ".time-menu", page.shows_time_controls);
    use_scroll_on_open(&root, ".stops", page.shows_breakpoints);
    // Scroll only on the standalone page. An embedded element that starts with one of these panels open would otherwise
    // scroll its host page.
    use_scroll_on_open(&root, ".body", standalone && (panels::shows_tall_panel(&page) || shows_editor));
    let is_phone = use_is_phone(&root);
    let initial_load_count = *use_memo((), |()| load_count);
    let last_run = initial.last_run.clone().filter(|_| load_count == initial_load_count && in_story);

    // Detect theme changes through the background's CSS transition, because no other event reports a change of colors.
    let ontransitionend = page.callback(|page, event: TransitionEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| target.matches(".monscope").unwrap_or_default()) {
            page.dispatch(Change::ColorsChanged);
        }
    });
    let verdict = verdict::current(&page);
    let headline = [verdict.headline.text(), verdict.count.text()].concat();
    let has_notes = is_run_view && !in_story && run.with_player(|player| !player.scenario().notes.is_empty());

    let layout = match (shown_parts.has(Panel::Stage), has_panels || !is_run_view) {
        (true, true) => "both",
        (true, false) => "stage",
        _ => "panels",
    };
    let uses_phase_axis = has_phase_axis(&page);
    // A comparison has no caption, because it would apply to only one of the runs.
    let mut caption = (is_run_view && second_page.is_none() && !story.is_followed() && !in_practice)
        .then(|| html! { <PhaseSentence run={run.clone()} lang={page.lang} /> });
    // On a phone, the tools would otherwise separate the caption from the cluster.
    let stage_caption =
        caption.take_if(|_| is_phone && shown_parts.has_all() && !story.is_task_open() && !page.is_presenting);
    let story_state = match story.is_followed() || story.is_task_open() {
        _ if in_practice => "practice",
        true => "told",
        false => "left",
    };
    let has_conflict =
        comparison::conflict(&page).is_some() || second_page.as_ref().and_then(comparison::conflict).is_some();
    let bool_attr = |is_set: bool| is_set.then_some("");
    let content = html! {
        <section class="monscope" aria-label={page.lang.say(Phrase::PageRegion)} lang={page.lang.tag()} tabindex="-1"
            ref={root} data-theme={page.theme_name()} data-layout={layout} data-column={column.attribute_value()}
            data-view={page.view.mode().map_or("run", Mode::name)}
            data-story={in_story.then_some(story_state)}
            data-compares={bool_attr(second_page.is_some())} data-course={bool_attr(story.has_questions())}
            data-rules-off={bool_attr(page.run.with_player(|player| !player.scenario().rules_off.is_empty()))}
            data-asks={bool_attr(is_question_open)} data-conflict={bool_attr(has_conflict)}
            data-bar={bool_attr(shown_parts.has_top_bar())}
            data-guided={bool_attr(hides_controls)}
            data-drawer={(in_story && shows_panels).then(|| if panels::is_expanded(&page) { "open" } else { "closed" })}
            data-panel={shows_panels.then_some(page.tab)} data-editor={bool_attr(shows_editor)}
            data-over={page.open_sheet_name()} data-armed={bool_attr(page.tool != Tool::Select)}
            data-blank={bool_attr(page.is_screen_blank)}
            data-presents={page.is_presenting.then_some(if page.has_presenter_panel { "panel" } else { "" })}
            data-time={if shown_parts.has(Panel::Timeline) { "strip" } else { "row" }}
            {ontransitionend} {onfocusin} {onfocusout} {onkeydown} onclick={page.callback(close_menu_on_click)}
            ondragover={page.callback(transfer::on_drag_over)} ondragleave={page.callback(transfer::on_drag_leave)}
            ondrop={page.callback(transfer::on_drop)}>
            if shown_parts.has_top_bar() {
                <TopBar {standalone} {in_story} {last_run} />
            }
            <>{ column.view(&page, standalone) }</>
            if shown_parts.has(Panel::Stage) {
                <div class={classes!("stage", (!shown_parts.has_all()).then_some("beside"))} part="stage">
                    if let Some(second) = &second_page {
                        { comparison::difference_view(&page, second, has_notes) }
                        { comparison::run_heading(&page) }
                    } else {
                        { verdict::view_with_note(&page, has_notes) }
                    }
                    { render_stage(&page, &initial.ring) }
                    if let Some((second, ring)) = second_page.as_ref().zip(second_ring.as_ref()) {
                        { comparison::run_heading(second) }
                        { with_page_context(second, render_stage(second, ring)) }
                    }
                    { stage_caption.unwrap_or_default() }
                    if column == ColumnContent::Sandbox && !run.is_playing() && run.now() == Time::ZERO {
                        { render_start_button(&page) }
                    }
                    { share::standalone_link(&page) }
                </div>
            }
            { notifications::view(&page) }
            if shown_parts.has_all() && is_run_view && !hides_controls {
                <Toolbar {in_story} />
            }
            if has_time_bar {
                <div class={classes!("time", uses_phase_axis.then_some("by-phase"), (!has_panels).then_some("alone"))}
                    part="time">
                    if has_transport {
                        <Transport {clock} {caption} state={playback_status(run, page.lang)} />
                    }
                    if page.shows_breakpoints && is_run_view && !hides_controls {
                        { breakpoints::view(&page) }
                    }
                    // A story has its own steps.
                    if has_episode_row(&page) && !story.is_followed() && !story.is_task_open() {
                        <EpisodeRow />
                    }
                    if uses_phase_axis {
                        <PhaseButtons run={run.clone()} lang={page.lang} />
                    }
                    <Timeline {headline} />
                    if let Some(second) = &second_page {
                        { with_page_context(second, render_second_timeline(second)) }
                    }
                </div>
            }
            // The panels come after the playback controls, so that Tab reaches Pause before their many links.
            if shows_panels {
                { with_page_context(&inspected_page, html! { <Panels {in_story} /> }) }
            } else if page.is_presenting && layout == "both" && is_run_view && story_state == "left" {
                <PresenterText />
            }
            // Keep this permanent element after the panels. Yew panics if it inserts them before an empty component
            // while it removes what follows that component, such as a menu.
            <LiveRegion waits_for_focus={initial.autoplay && !standalone} />
            if shown_parts.has_top_bar() {
                <SettingsView />
            }
            <Experiments />
            if page.is_presenting {
                <PresenterHelp />
            }
            { with_page_context(&inspected_page, context_menu::view(&page, inspected_ring)) }
            { render_dialog(&page, standalone) }
            <PrintSheet {standalone} />
            if page.is_dragging {
                <div class="drop"><p>{ page.lang.say(Phrase::PasteDrop) }</p></div>
            }
        </section>
    };
    with_page_context(&page, content)
}

/// Provides `page` as the yew context for `content`, which determines the run that its components show.
fn with_page_context(page: &PageHandle, content: Html) -> Html {
    html! { <ContextProvider<PageHandle> context={page.clone()}>{ content }</ContextProvider<PageHandle>> }
}

fn render_stage(page: &PageHandle, ring: &Ring) -> Html {
    html! {
        <Stage ring={ring.clone()} on_monitor_click={page.callback(on_monitor)}
            on_link_click={page.callback(on_link)} />
    }
}

fn render_second_timeline(page: &PageHandle) -> Html {
    let verdict = verdict::current(page);
    html! { <Timeline headline={[verdict.headline.text(), verdict.count.text()].concat()} /> }
}

fn on_monitor(page: &PageHandle, mon: MonId) {
    match page.view {
        View::Troubleshoot => page.dispatch(Change::Select(Some(mon))),
        View::Run if page.run.is_recorded() => page.notify(false, page.lang.plain(Phrase::RealReadOnly)),
        View::Lessons => {}
        View::Run if page.run.story().is_question_open() && page.tool == Tool::Select => {
            story::answer_with_monitor(&PageHandle::new(&page.run.first(), &page.ui), mon);
        }
        View::Run if page.apply_to_monitor(page.tool, mon) => {}
        View::Run => page.dispatch(Change::OpenMenu(Menu::Monitor(mon))),
    }
}

fn on_link(page: &PageHandle, (a, b, x, y): (MonId, MonId, f32, f32)) {
    match page.tool {
        Tool::Cut if page.cut(a, b) => {}
        Tool::Select | Tool::Cut if page.view == View::Run && !page.run.story().is_question_open() => {
            page.dispatch(Change::OpenMenu(Menu::Link(a, b, Some((x, y)))));
        }
        _ => {}
    }
}

/// Renders the Start button. It shows that the monitors are down because the run has not started, not because of an
/// outage.
fn render_start_button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="solid start-run" onclick={page.callback(|page, _| page.run.set_playing(true))}>
            { icon::PLAY.view() }{ page.lang.say(Phrase::PageStart) }
        </button>
    }
}

/// Scrolls controls into view when they expand, because on a small screen they open below the viewport.
#[hook]
fn use_scroll_on_open(root: &NodeRef, selector: &'static str, is_open: bool) {
    use_element(root, is_open, move |root: Element| {
        root.query_selector(selector).ok().flatten().iter().filter(|_| is_open).for_each(scroll_into_view);
    });
}

#[hook]
fn use_is_phone(root: &NodeRef) -> bool {
    let is_phone = use_state_eq(|| false);
    let setter = is_phone.setter();
    use_element(root, (), move |root: Element| {
        let observed = root.clone();
        SizeObserver::new(&observed, move || setter.set(root.client_width() <= MAX_PHONE_WIDTH_PX))
    });
    *is_phone
}

/// Starts playback, and suspends it while the page is off screen.
#[hook]
fn use_playback(initial: &InitialState, root: &NodeRef) {
    let (run, root) = (initial.run.clone(), root.clone());
    // Do not take the focus in the lesson list, which focuses its own search field.
    let (autoplay, takes_focus) = (initial.autoplay, initial.standalone && initial.ui.view != View::Lessons);
    use_effect_with((), move |()| {
        if takes_focus && let Some(root) = root.cast::<HtmlElement>() {
            // Make keyboard shortcuts work without an initial click.
            let _result = root.focus();
        }
        if autoplay && !prefers_reduced_motion() {
            run.set_playing(true);
        }
        let observed_run = run.clone();
        let observer = root
            .cast::<Element>()
            .and_then(|root| VisibilityObserver::new(&root, move |is_visible| observed_run.set_visible(is_visible)));
        move || {
            run.set_playing(false);
            drop(observer);
        }
    });
}

fn render_dialog(page: &PageHandle, standalone: bool) -> Html {
    match page.dialog.clone() {
        Some(Dialog::Help) => help::view(page),
        Some(Dialog::Share) => html! { <ShareDialog {standalone} /> },
        Some(Dialog::Embed | Dialog::CopyEmbed) => html! { <EmbedDialog {standalone} /> },
        Some(Dialog::Export) => share::export_dialog(page),
        Some(Dialog::SaveWebPage) => html! { <share::SaveWebPage /> },
        Some(Dialog::Reference(branch)) => html! { <ReferenceDialog {branch} /> },
        None => Html::default(),
    }
}

//! The root component of `<mon-scope>`. It sets the data attributes from which `www/styles/layout.css` selects a
//! layout.

mod first_screen;
mod focus;
mod layout;
mod transfer;

use std::cell::OnceCell;
use std::rc::Rc;

use monscope_core::mon::{MonId, Time};
use monscope_core::scenario::links::page_options::Panel;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::session::store::SavedPage;
use monscope_view::session::{Command, HideScope};
use web_sys::Element;
use yew::prelude::*;

use super::browser::host::scroll_into_view;
use super::browser::{SizeObserver, VisibilityObserver, host, icon, prefers_reduced_motion, use_element};
use super::controls::bar::TopBar;
use super::controls::presenter::PresenterHelp;
use super::controls::toolbar::{Toolbar, has_toolbar};
use super::controls::transport::{Transport, close_menu_on_click, playback_status, use_clock};
use super::controls::{breakpoints, context_menu, keyboard};
use super::dialogs::export::{ExportGuard, PrintSheet};
use super::dialogs::share::{EmbedDialog, ShareDialog};
use super::dialogs::{help, notifications, share};
use super::editor::use_editor;
use super::experiments::Experiments;
use super::navigation::{go_home, use_history};
use super::panels::Panels;
use super::panels::reference::ReferenceDialog;
use super::panels::settings::SettingsView;
use super::phases::{EpisodeRow, PhaseButtons, PhaseSentence};
use super::stage::announcements::LiveRegion;
use super::stage::ring::Ring;
use super::stage::{Stage, comparison, verdict};
use super::state::{Change, Dialog, Menu, PageHandle, RunHandle, Tool, UiState, View, use_run};
use super::story::{Course, PracticeView, PresenterText, Story};
use super::timeline::{Timeline, has_episode_row, has_phase_axis};
use super::troubleshoot::{SimulationBanner, Troubleshoot};
use super::{panels, story, troubleshoot};
use crate::phrase;
use first_screen::use_first_screen;
use focus::{FocusTracker, use_focus_retention};
use layout::{CaptionPlace, ColumnContent, Layout};

/// Must match the style sheet.
const MAX_PHONE_WIDTH_PX: i32 = 639;

/// The state that the page starts with.
pub(crate) struct InitialState {
    pub run: RunHandle,
    pub ring: Ring,
    pub ui: UiState,
    pub autoplay: bool,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
    /// Whether the run comes from storage rather than from the URL.
    pub is_restored: bool,
    /// The run saved on a previous visit, which the user can choose to resume.
    pub last_run: Option<Rc<SavedPage>>,
    /// Dispatches UI changes from outside yew. Set on the first render.
    pub dispatcher: OnceCell<UseReducerDispatcher<UiState>>,
}

impl PartialEq for InitialState {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct AppProps {
    pub initial_state: Rc<InitialState>,
}

#[component]
pub(crate) fn App(props: &AppProps) -> Html {
    let initial = &props.initial_state;
    let standalone = initial.standalone;
    let ui = use_reducer(|| initial.ui.clone());
    initial.dispatcher.get_or_init(|| ui.dispatcher());
    let page = PageHandle::new(&initial.run, &ui);
    let run = &page.run;
    let root = use_node_ref();
    let clock = use_node_ref();
    let (revision, _) = use_run(run, |run| (run.revision(), run.export_progress()));

    let second_page = page.for_second_run();
    let inspected_page = page.for_inspected_run();
    let layout = Layout::from_page(&page);
    let Layout { column, in_story, is_question_open, shows_panels, .. } = layout;

    let first_screen = use_first_screen(&page);
    use_playback(initial, &root);
    let second_ring = comparison::use_second_ring(second_page.as_ref(), &initial.ring);
    use_page_effects(&page, initial, layout, &root, &clock);
    let focus = use_focus(&page, layout, &root);
    use_scroll_to_opened_areas(&page, layout, &root, standalone);
    use_phone_detection(&page, &root);
    let initial_load_count = *use_memo((), |()| revision.loads);

    let offers_last_run = in_story && revision.loads == initial_load_count;
    let last_run = if offers_last_run { initial.last_run.clone() } else { None };
    let inspected_ring = match &second_ring {
        Some(second_ring) if inspected_page.run.is_second() => second_ring,
        _ => &initial.ring,
    };
    let headline = headline(&page);
    let caption_place = layout.caption_place(&page, second_page.is_some());
    let areas = Areas { page: &page, second_page: second_page.as_ref(), layout, caption_place };
    let has_rules_off = run.with_player(|player| !player.scenario().rules_off.is_empty());
    let has_conflict =
        comparison::conflict(&page).is_some() || second_page.as_ref().and_then(comparison::conflict).is_some();

    let onfocusin = focus.onfocusin.clone();
    let onfocusout = focus.onfocusout.clone();
    let onkeydown = page.callback(move |page, event| keyboard::on_key(page, event, focus.is_keyboard_focus()));

    let content = html! {
        <section class="monscope" aria-label={page.lang.text(phrase::PageRegion)} lang={page.lang.tag()} tabindex="-1"
            ref={root}
            data-theme={page.theme_name()}
            data-layout={layout.main_areas(&page).attribute_value()}
            data-column={column.attribute_value()}
            data-view={page.view.mode().map_or("run", Mode::name)}
            data-story={in_story.then_some(layout.guidance(&page).attribute_value())}
            data-compares={bool_attr(second_page.is_some())}
            data-course={bool_attr(run.story().has_questions())}
            data-rules-off={bool_attr(has_rules_off)}
            data-asks={bool_attr(is_question_open)}
            data-conflict={bool_attr(has_conflict)}
            data-bar={bool_attr(page.parts.has_top_bar())}
            data-guided={bool_attr(layout.hides_controls)}
            data-first-screen={first_screen}
            data-drawer={layout.drawer_state(&page)}
            data-panel={shows_panels.then_some(page.tab)}
            data-editor={bool_attr(layout.shows_editor)}
            data-over={page.open_sheet_name()}
            data-armed={bool_attr(page.tool != Tool::Select)}
            data-blank={bool_attr(page.is_screen_blank)}
            data-presents={page.is_presenting.then_some(if page.has_presenter_panel { "panel" } else { "" })}
            data-time={if page.parts.has(Panel::Timeline) { "strip" } else { "row" }}
            ontransitionend={page.callback(on_transition_end)}
            {onfocusin} {onfocusout} {onkeydown}
            onclick={page.callback(close_menu_on_click)}
            ondragover={page.callback(transfer::on_drag_over)}
            ondragleave={page.callback(transfer::on_drag_leave)}
            ondrop={page.callback(transfer::on_drop)}>
            if page.parts.has_top_bar() {
                <TopBar {standalone} {in_story} {last_run} />
            }
            <>{ render_column(&page, column, standalone) }</>
            if page.parts.has(Panel::Stage) {
                { areas.render_stages(&initial.ring, second_ring.as_ref()) }
            }
            { notifications::view(&page) }
            if has_toolbar(&page) && layout.is_run_view && !layout.hides_controls {
                <Toolbar {in_story} />
            }
            if layout.has_time_bar {
                { areas.render_time_bar(clock, headline) }
            }
            // The panels come after the playback controls, so that Tab reaches Pause before their many links.
            if shows_panels {
                { with_page_context(&inspected_page, html! { <Panels {in_story} /> }) }
            } else if layout.has_presenter_text(&page) {
                <PresenterText />
            }
            // Keep this permanent element after the panels. Yew panics if it inserts them before an empty component
            // while it removes what follows that component, such as a menu.
            <LiveRegion waits_for_focus={initial.autoplay && !page.storage.owns_tab()} />
            if page.parts.has_top_bar() {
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
                <div class="drop"><p>{ page.lang.text(phrase::PasteDrop) }</p></div>
            }
        </section>
    };
    with_page_context(&page, content)
}

/// What the stage area and the time bar need for one render.
struct Areas<'a> {
    page: &'a PageHandle,
    /// The page of the second run, during a comparison.
    second_page: Option<&'a PageHandle>,
    layout: Layout,
    caption_place: Option<CaptionPlace>,
}

impl Areas<'_> {
    /// Renders the cluster under its heading. A comparison has one for each run.
    fn render_stages(&self, ring: &Ring, second_ring: Option<&Ring>) -> Html {
        let Self { page, second_page, layout, .. } = *self;
        let run = &page.run;
        let has_notes =
            layout.is_run_view && !layout.in_story && run.with_player(|player| !player.scenario().notes.is_empty());
        let awaits_start = layout.column == ColumnContent::Sandbox && !run.is_playing() && run.now() == Time::ZERO;

        html! {
            <div class={classes!("stage", (!page.parts.has_all()).then_some("beside"))} part="stage">
                if let Some(second) = second_page {
                    { comparison::difference_view(page, second, has_notes) }
                    { comparison::run_heading(page) }
                } else {
                    { verdict::view_with_note(page, has_notes) }
                }
                { render_stage(page, ring) }
                if let Some((second, ring)) = second_page.zip(second_ring) {
                    { comparison::run_heading(second) }
                    { with_page_context(second, render_stage(second, ring)) }
                }
                { self.render_caption(CaptionPlace::Stage).unwrap_or_default() }
                if awaits_start {
                    { render_start_button(page) }
                }
                { share::standalone_link(page) }
            </div>
        }
    }

    /// Renders the playback controls and the timelines.
    fn render_time_bar(&self, clock: NodeRef, headline: String) -> Html {
        let Self { page, second_page, layout, .. } = *self;
        let run = &page.run;
        let uses_phase_axis = has_phase_axis(page);
        let caption = self.render_caption(CaptionPlace::Transport);
        // A story has its own steps.
        let shows_episodes = has_episode_row(page) && !run.story().is_followed() && !run.story().is_task_open();
        let class = classes!("time", uses_phase_axis.then_some("by-phase"), (!layout.has_panels).then_some("alone"));

        html! {
            <div {class} part="time">
                if layout.has_transport {
                    <Transport {clock} {caption} state={playback_status(run, page.lang)} />
                }
                if page.shows_breakpoints && layout.is_run_view && !layout.hides_controls {
                    { breakpoints::view(page) }
                }
                if shows_episodes {
                    <EpisodeRow />
                }
                if uses_phase_axis {
                    <PhaseButtons run={run.clone()} lang={page.lang} />
                }
                <Timeline {headline} />
                if let Some(second) = second_page {
                    { with_page_context(second, render_second_timeline(second)) }
                }
            </div>
        }
    }

    /// Renders the caption, if it belongs at `place`.
    fn render_caption(&self, place: CaptionPlace) -> Option<Html> {
        let page = self.page;
        (self.caption_place == Some(place)).then(|| html! { <PhaseSentence run={page.run.clone()} lang={page.lang} /> })
    }
}

/// Returns the value of an attribute that is either empty or absent.
fn bool_attr(is_set: bool) -> Option<&'static str> {
    is_set.then_some("")
}

/// Provides `page` as the yew context for `content`, which determines the run that its components show.
fn with_page_context(page: &PageHandle, content: Html) -> Html {
    html! { <ContextProvider<PageHandle> context={page.clone()}>{ content }</ContextProvider<PageHandle>> }
}

fn render_column(page: &PageHandle, column: ColumnContent, standalone: bool) -> Html {
    let page_url = move |url: PageUrl| share::page_url(standalone, &url);
    match column {
        ColumnContent::Sandbox => Html::default(),
        ColumnContent::Story => html! { <Story {page_url} /> },
        ColumnContent::Practice => html! { <PracticeView /> },
        ColumnContent::Simulation => html! { <SimulationBanner /> },
        ColumnContent::LessonList => {
            let on_home = page.callback(|page, ()| go_home(page));
            html! { <div key="learn" class="column"><Course {page_url} {on_home} /></div> }
        }
        ColumnContent::Symptoms | ColumnContent::Report => {
            html! { <div key="case" class="column"><Troubleshoot /></div> }
        }
    }
}

fn render_stage(page: &PageHandle, ring: &Ring) -> Html {
    html! {
        <Stage ring={ring.clone()} on_monitor_click={page.callback(on_monitor)}
            on_link_click={page.callback(on_link)} />
    }
}

fn render_second_timeline(page: &PageHandle) -> Html {
    html! { <Timeline headline={headline(page)} /> }
}

/// Returns the headline for screen readers.
fn headline(page: &PageHandle) -> String {
    let (_, verdict) = verdict::shown_and_full(page);
    [verdict.headline.text(), verdict.count.text()].concat()
}

/// Detects theme changes through the background's CSS transition, because no other event reports a change of colors.
fn on_transition_end(page: &PageHandle, event: TransitionEvent) {
    let target = event.target_dyn_into::<Element>();
    if target.is_some_and(|target| target.matches(".monscope").unwrap_or_default()) {
        page.dispatch(Change::ColorsChanged);
    }
}

fn on_monitor(page: &PageHandle, mon: MonId) {
    match page.view {
        View::Troubleshoot => page.dispatch(Change::Select(Some(mon))),
        View::Lessons => {}
        View::Run => on_monitor_in_run(page, mon),
    }
}

fn on_monitor_in_run(page: &PageHandle, mon: MonId) {
    if page.run.is_recorded() {
        page.notify(false, page.lang.plain(phrase::RealReadOnly));
        return;
    }
    if page.run.story().is_question_open() && page.tool == Tool::Select {
        story::answer_with_monitor(&PageHandle::new(&page.run.first(), &page.ui), mon);
        return;
    }

    let was_applied = page.apply_to_monitor(page.tool, mon);
    if !was_applied {
        page.dispatch(Change::OpenMenu(Menu::Monitor(mon)));
    }
}

fn on_link(page: &PageHandle, (a, b, x, y): (MonId, MonId, f32, f32)) {
    let was_applied = match page.tool {
        Tool::Cut => page.cut(a, b),
        Tool::Select => false,
        _ => return,
    };
    if !was_applied && page.view == View::Run && !page.run.story().is_question_open() {
        page.dispatch(Change::OpenMenu(Menu::Link(a, b, Some((x, y)))));
    }
}

/// Renders the Start button. It shows that the monitors are down because the run has not started, not because of an
/// outage.
fn render_start_button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="solid start-run" onclick={page.callback(|page, _| page.run.set_playing(true))}>
            { icon::PLAY.view() }{ page.lang.text(phrase::PageStart) }
        </button>
    }
}

/// Runs the effects of the page's features that return nothing to render.
#[hook]
fn use_page_effects(page: &PageHandle, initial: &InitialState, layout: Layout, root: &NodeRef, clock: &NodeRef) {
    comparison::use_comparison_height(root, page);
    use_clock(&page.run, page.lang, clock, layout.has_transport);
    troubleshoot::use_case(page, initial.standalone);
    use_editor(page);
    use_hide_scope(page);
    use_history(page, initial.standalone, initial.is_restored);
    transfer::use_paste(page, root, initial.standalone);
}

/// Tells the run when its scenario's `hide` lines apply. An element without the top bar has no Sandbox.
#[hook]
fn use_hide_scope(page: &PageHandle) {
    let scope = if page.is_editing() || page.is_previewing_draft() {
        HideScope::Always
    } else if page.parts.has_top_bar() {
        HideScope::Story
    } else {
        HideScope::UntilAction
    };

    let run = page.run.clone();
    use_effect_with(scope, move |scope| run.send(Command::SetHideScope(*scope)));
}

#[hook]
fn use_focus(page: &PageHandle, layout: Layout, root: &NodeRef) -> FocusTracker {
    let state_that_hides_controls =
        (layout.column, layout.is_question_open, page.is_presenting, page.open_sheet_name(), page.is_screen_blank);
    use_focus_retention(root, state_that_hides_controls)
}

#[hook]
fn use_scroll_to_opened_areas(page: &PageHandle, layout: Layout, root: &NodeRef, standalone: bool) {
    use_scroll_on_open(root, ".tools", page.shows_all_tools);
    use_scroll_on_open(root, ".time-menu", page.shows_time_controls);
    use_scroll_on_open(root, ".stops", page.shows_breakpoints);
    // An element that starts with one of these panels open must still show its cluster.
    use_scroll_on_open(root, ".body", standalone && (panels::shows_tall_panel(page) || layout.shows_editor));
}

/// Scrolls controls into view when they expand, because on a small screen they open below the viewport.
#[hook]
fn use_scroll_on_open(root: &NodeRef, selector: &'static str, is_open: bool) {
    use_element(root, is_open, move |root: Element| {
        if is_open && let Ok(Some(element)) = root.query_selector(selector) {
            scroll_into_view(&element);
        }
    });
}

#[hook]
fn use_phone_detection(page: &PageHandle, root: &NodeRef) {
    let dispatcher = page.ui.dispatcher();
    use_element(root, (), move |root: Element| {
        let observed = root.clone();
        let on_resize = move || dispatcher.dispatch(Change::SetPhone(root.client_width() <= MAX_PHONE_WIDTH_PX));
        SizeObserver::new(&observed, on_resize)
    });
}

/// After the first render, gives the standalone page the keyboard focus, and starts playback if `initial.autoplay` is
/// set and the user does not prefer reduced motion. Suspends playback while the page is off screen, and stops it when
/// the page is unmounted.
#[hook]
fn use_playback(initial: &InitialState, root: &NodeRef) {
    let run = initial.run.clone();
    let root = root.clone();
    let autoplay = initial.autoplay;
    // Do not take the focus in the lesson list, which focuses its own search field.
    let takes_focus = initial.standalone && initial.ui.view != View::Lessons;

    use_effect_with((), move |()| {
        if takes_focus {
            // Make keyboard shortcuts work without an initial click. In a frame, they need one.
            host::focus(root.cast());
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
    let guard = |dialog: Html| html! { <ExportGuard>{ dialog }</ExportGuard> };
    match page.dialog.clone() {
        Some(Dialog::Help) => help::view(page),
        Some(Dialog::Share) => guard(html! { <ShareDialog {standalone} /> }),
        Some(Dialog::Embed | Dialog::CopyEmbed) => guard(html! { <EmbedDialog {standalone} /> }),
        Some(Dialog::Export) => guard(share::export_dialog(page)),
        Some(Dialog::SaveWebPage) => guard(html! { <share::SaveWebPage /> }),
        Some(Dialog::Reference(branch)) => html! { <ReferenceDialog {branch} /> },
        None => Html::default(),
    }
}

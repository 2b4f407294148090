//! The root component of `<mon-scope>`. `www/styles/layout.css` chooses the layout from its data attributes.

mod focus;
mod transfer;

use std::cell::OnceCell;
use std::rc::Rc;

use monscope_core::internal::Strings;
use monscope_core::mon::{MonId, Time};
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::view::wording::Phrase;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{SightWatch, icon, into_sight, prefers_less_motion, use_element};
use super::controls::bar::Bar;
use super::controls::presenter::PresenterHelp;
use super::controls::toolbar::Toolbar;
use super::controls::transport::{Transport, clock_state, use_clock};
use super::controls::{breakpoints, context_menu, keyboard, timeline_options};
use super::dialogs::export::Sheet;
use super::dialogs::share::{EmbedView, ShareView};
use super::dialogs::{help, notifications, share};
use super::editor::use_editor;
use super::experiments::Experiments;
use super::navigation::{SavedRun, mode_of, use_history};
use super::panels::reference::ReferenceView;
use super::panels::settings::SettingsView;
use super::panels::{self, Panels};
use super::stage::announcements::AloudLine;
use super::stage::ring::Ring;
use super::stage::{Stage, comparison, legend, verdict};

use super::phases::PhaseButtons;
use super::state::{Change, Dialog, EDITOR_TAB, Menu, PageHandle, RunHandle, Tool, Ui, View, use_run};
use super::story::{self, Course, Story, TimelineCover};
use super::timeline::{Timeline, has_phase_axis};
use super::troubleshoot::{self, SimulationBanner, Troubleshoot};

/// The state that the page starts with.
pub struct Opening {
    pub run: RunHandle,
    pub ring: Ring,
    pub ui: Ui,
    pub plays: bool,
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
    /// Whether the run comes from storage rather than from the URL.
    pub restored: bool,
    /// The run to offer to a returning visitor.
    pub last_run: Option<Rc<SavedRun>>,
    /// Dispatches UI changes from outside yew. Set on the first render.
    pub dispatch: OnceCell<UseReducerDispatcher<Ui>>,
}

impl PartialEq for Opening {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub struct AppProps {
    pub opening: Rc<Opening>,
}

/// The content of the text column, which determines the layout.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    /// The panels alone.
    Sandbox,
    /// A story or lesson above the panels.
    Story,
    /// The label of a simulated fix above the panels.
    Simulation,
    Learn,
    /// Troubleshoot, before there is a cluster to draw.
    Symptoms,
    Report,
}

impl Column {
    fn of(page: &PageHandle) -> Self {
        match page.view {
            View::Lessons => Self::Learn,
            View::Troubleshoot if page.case.has_cluster() => Self::Report,
            View::Troubleshoot => Self::Symptoms,
            View::Run if page.run.story().is_shown() => Self::Story,
            View::Run if troubleshoot::is_simulating(page) => Self::Simulation,
            View::Run => Self::Sandbox,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Sandbox => "sandbox",
            Self::Story => "story",
            Self::Simulation => "simulation",
            Self::Learn => "learn",
            Self::Symptoms => "symptoms",
            Self::Report => "report",
        }
    }

    fn view(self, standalone: bool) -> Html {
        match self {
            Self::Sandbox => Html::default(),
            Self::Story => html! { <Story /> },
            Self::Simulation => html! { <SimulationBanner /> },
            Self::Learn => {
                let story_url = move |slug: &str| share::page_url(standalone, &format!("scenario={slug}&notes=wait"));
                html! { <div key="learn" class="column"><Course {story_url} /></div> }
            }
            Self::Symptoms | Self::Report => html! { <div key="case" class="column"><Troubleshoot /></div> },
        }
    }
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let opening = &props.opening;
    let standalone = opening.standalone;
    let ui = use_reducer(|| opening.ui.clone());
    opening.dispatch.get_or_init(|| ui.dispatcher());
    let page = PageHandle::new(&opening.run, &ui);
    let (run, story, parts) = (&page.run, page.run.story(), &page.parts);
    let (root, clock) = (use_node_ref(), use_node_ref());
    let (revision, _) = use_run(run, |run| (run.revision(), run.export_progress()));
    let loads = revision.loads;
    let column = Column::of(&page);
    let (is_run, quiet, asks) = (page.view == View::Run, column == Column::Story, story.question_open());
    let has_panels = is_run && panels::there(&page).next().is_some();
    let shows_editor = is_run && page.tab == EDITOR_TAB;
    let has_duration = run.recording().is_none_or(|recording| recording.has_duration());
    let has_cluster = !matches!(column, Column::Learn | Column::Symptoms);
    let has_time = (parts.has(Panel::Transport) || parts.has(Panel::Timeline)) && has_cluster && has_duration;

    use_playback(opening, &root);
    let (second, inspected) = (page.second(), page.inspected());
    let second_ring = comparison::use_second_ring(second.as_ref(), &opening.ring);
    comparison::use_room_for_two(&root, &page);
    let inspected_ring = second_ring.as_ref().filter(|_| inspected.run.is_second()).unwrap_or(&opening.ring);
    use_clock(run, page.lang, &clock, has_time && parts.has(Panel::Transport));
    troubleshoot::use_case(&page, standalone);
    use_editor(&page);
    use_history(&page, standalone, opening.restored);
    transfer::use_paste(&page, &root, standalone);
    let (onfocusin, onfocusout) = focus::use_kept_focus(&root, (column, asks, page.presents, page.sheet(), page.blank));
    use_reveal(&root, ".tools", page.all_tools);
    use_reveal(&root, ".transport", page.time_controls);
    use_reveal(&root, ".stops", page.stops);
    // An embedded element that starts with one of these panels open must not scroll its host page.
    use_reveal(&root, ".body", standalone && (panels::shows_sequence(&page) || shows_editor));
    let first_load = *use_memo((), |()| loads);
    let last_run = opening.last_run.clone().filter(|_| loads == first_load && quiet);

    // The style sheet gives the background a transition, as there is no other event for a change of colors.
    let ontransitionend = page.on(|page, event: TransitionEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| target.matches(".monscope").unwrap_or_default()) {
            page.dispatch(Change::Colours);
        }
    });
    let verdict = verdict::current(&page);
    let headline = [verdict.headline.text(), verdict.count.text()].concat();
    let has_notes = is_run && !quiet && run.with_player(|player| !player.scenario().notes.is_empty());

    let layout = match (parts.has(Panel::Stage), has_panels || !is_run) {
        (true, true) => "both",
        (true, false) => "stage",
        _ => "panels",
    };
    let by_phase = has_phase_axis(&page);
    // A story hides the button that ends its loops until the time controls are expanded.
    let is_folded = quiet && !page.time_controls;
    let flag = |on: bool| on.then_some("");
    let content = html! {
        <section class="monscope" aria-label={page.lang.say(Phrase::PageRegion)} lang={page.lang.tag()} tabindex="-1"
            ref={root} data-theme={page.theme_name()} data-layout={layout} data-column={column.name()}
            data-view={mode_of(page.view).unwrap_or("run")}
            data-story={quiet.then(|| if story.is_followed() || story.task_open() { "told" } else { "left" })}
            data-compares={flag(second.is_some())} data-course={flag(story.has_questions())} data-asks={flag(asks)}
            data-expanded={flag(quiet && has_panels && panels::is_expanded(&page))}
            data-sequence={flag(panels::shows_sequence(&page))} data-editor={flag(shows_editor)}
            data-over={page.sheet()} data-stops={flag(page.stops)}
            data-armed={flag(page.tool != Tool::Select)} data-noted={flag(has_notes)} data-blank={flag(page.blank)}
            data-presents={page.presents.then_some(if page.presents_panel { "panel" } else { "" })}
            data-time={if parts.has(Panel::Timeline) { "strip" } else { "row" }}
            {ontransitionend} {onfocusin} {onfocusout} onkeydown={page.on(keyboard::on_key)}
            ondragover={page.on(transfer::on_drag_over)} ondragleave={page.on(transfer::on_drag_leave)}
            ondrop={page.on(transfer::on_drop)}>
            if parts.bar() {
                <Bar {standalone} {quiet} {last_run} />
            }
            <>{ column.view(standalone) }</>
            if parts.has(Panel::Stage) {
                <div class={classes!("stage", (!parts.all()).then_some("beside"))} part="stage">
                    if let Some(second) = &second {
                        { comparison::difference(&page, second, has_notes) }
                        { comparison::heading(&page) }
                    } else {
                        { verdict::with_note(&page, has_notes) }
                        if parts.all() && is_run {
                            <legend::Legend />
                        }
                    }
                    { stage(&page, &opening.ring) }
                    if let Some((second, ring)) = second.as_ref().zip(second_ring.as_ref()) {
                        { comparison::heading(second) }
                        { within(second, stage(second, ring)) }
                    }
                    if column == Column::Sandbox && !run.playing() && run.now() == Time::ZERO {
                        { start_button(&page) }
                    }
                    { share::way_out(&page) }
                </div>
            }
            { notifications::view(&page) }
            <AloudLine unasked={opening.plays && !standalone} />
            if parts.all() && is_run {
                <Toolbar {quiet} />
            }
            if has_panels {
                { within(&inspected, html! { <Panels {quiet} /> }) }
            }
            if has_time {
                <div class={classes!("time", by_phase.then_some("by-phase"))} part="time">
                    if parts.has(Panel::Transport) {
                        <Transport {clock} state={clock_state(run, page.lang)} />
                    }
                    if page.stops && is_run {
                        { breakpoints::view(&page) }
                    }
                    if parts.has(Panel::Transport) && !is_folded && !asks {
                        { timeline_options::overlay(&page) }
                    }
                    if by_phase {
                        <PhaseButtons run={run.clone()} lang={page.lang} />
                    }
                    <Timeline verdict={headline} cover={html! { <TimelineCover /> }} />
                    if let Some(second) = &second {
                        { within(second, second_timeline(second)) }
                    }
                </div>
            }
            if parts.bar() {
                <SettingsView />
            }
            <Experiments />
            if page.presents {
                <PresenterHelp />
            }
            { within(&inspected, context_menu::view(&page, inspected_ring)) }
            { dialog(&page, standalone) }
            <Sheet {standalone} />
            if page.dragging {
                <div class="drop"><p>{ page.lang.say(Phrase::PasteDrop) }</p></div>
            }
        </section>
    };
    within(&page, content)
}

/// Makes the components in `content` show the run of `page`.
fn within(page: &PageHandle, content: Html) -> Html {
    html! { <ContextProvider<PageHandle> context={page.clone()}>{ content }</ContextProvider<PageHandle>> }
}

fn stage(page: &PageHandle, ring: &Ring) -> Html {
    html! { <Stage ring={ring.clone()} on_monitor={page.on(on_monitor)} on_link={page.on(on_link)} /> }
}

fn second_timeline(page: &PageHandle) -> Html {
    let verdict = verdict::current(page);
    html! { <Timeline verdict={[verdict.headline.text(), verdict.count.text()].concat()} cover={html! {}} /> }
}

fn on_monitor(page: &PageHandle, id: MonId) {
    match page.view {
        View::Troubleshoot => page.dispatch(Change::Select(Some(id))),
        View::Run if page.run.is_recorded() => page.notify(false, page.lang.plain(Strings::RealReadOnly)),
        View::Lessons => {}
        View::Run if page.run.story().question_open() && page.tool == Tool::Select => {
            story::answer_with_monitor(&PageHandle::new(&page.run.first(), &page.ui), id);
        }
        View::Run if page.apply_to_monitor(page.tool, id) => {}
        View::Run => page.dispatch(Change::Open(Menu::Monitor(id))),
    }
}

fn on_link(page: &PageHandle, (a, b, x, y): (MonId, MonId, f32, f32)) {
    match page.tool {
        Tool::Cut => page.cut_or_heal(a, b),
        Tool::Select if page.view == View::Run && !page.run.story().question_open() => {
            page.dispatch(Change::Open(Menu::Link(a, b, Some((x, y)))));
        }
        _ => {}
    }
}

/// Renders the Start button, without which a run that has not started would look like an outage.
fn start_button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="solid start-run" onclick={page.on(|page, _| page.run.set_playing(true))}>
            { icon::PLAY.node() }{ page.lang.say(Phrase::PageStart) }
        </button>
    }
}

/// Scrolls controls into view when they expand, because on a small screen they open below the viewport.
#[hook]
fn use_reveal(root: &NodeRef, selector: &'static str, is_open: bool) {
    use_element(root, is_open, move |root: Element| {
        root.query_selector(selector).ok().flatten().iter().filter(|_| is_open).for_each(into_sight);
    });
}

/// Starts playback, and suspends it while the page is off screen.
#[hook]
fn use_playback(opening: &Opening, root: &NodeRef) {
    let (run, root) = (opening.run.clone(), root.clone());
    // The lesson list focuses its own search field.
    let (plays, takes_focus) = (opening.plays, opening.standalone && opening.ui.view != View::Lessons);
    use_effect_with((), move |()| {
        if takes_focus && let Some(root) = root.cast::<HtmlElement>() {
            // Make keyboard shortcuts work without an initial click.
            let _can_always_be_focused = root.focus();
        }
        if plays && !prefers_less_motion() {
            run.set_playing(true);
        }
        let watched = run.clone();
        let sight = root
            .cast::<Element>()
            .and_then(|root| SightWatch::new(&root, move |in_sight| watched.set_visible(in_sight)));
        move || {
            run.set_playing(false);
            drop(sight);
        }
    });
}

fn dialog(page: &PageHandle, standalone: bool) -> Html {
    match page.dialog.clone() {
        Some(Dialog::Help) => help::view(page),
        Some(Dialog::Share) => html! { <ShareView {standalone} /> },
        Some(Dialog::Embed) => html! { <EmbedView {standalone} /> },
        Some(Dialog::Reference(branch)) => html! { <ReferenceView {branch} /> },
        None => Html::default(),
    }
}

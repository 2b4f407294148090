//! The page: all that is inside one `<mon-scope>`.

use std::cell::{Cell, OnceCell};
use std::rc::Rc;

use monscope_core::mon::MonId;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::view::stage::legend::counts;

use monscope_core::view::wording::Phrase;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser::{SightWatch, prefers_less_motion};
use super::controls::toolbar::Toolbar;
use super::controls::transport::{Transport, clock_state, use_clock};
use super::controls::{bar, breakpoints, context_menu, keyboard};
use super::dialogs::export::Sheet;
use super::dialogs::share::{EmbedView, ShareView};

use super::dialogs::{help, notifications, share};
use super::panels;
use super::panels::Panels;

use super::panels::reference::ReferenceView;
use super::panels::settings::SettingsView;
use super::stage::Stage;
use super::stage::announcements::AloudLine;
use super::stage::ring::Ring;
use super::stage::{legend, prose, verdict};
use super::state::{Change, Dialog, Menu, PageHandle, Revision, RunHandle, Tool, Ui, View};
use super::story::{self, Course, Story, TimelineCover};
use super::timeline::Timeline;
use super::troubleshoot::{self, SimulationBanner, Troubleshoot};

/// With more monitors than that, a small ring leaves no corner free.
const MANY: usize = 12;

/// What a page begins with.
pub struct Opening {
    pub run: RunHandle,
    pub ring: Ring,
    pub ui: Ui,
    pub plays: bool,
    /// Does it have the window to itself?
    pub standalone: bool,
    /// The way to change the page's state, once it is there.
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

#[component]
pub fn App(props: &AppProps) -> Html {
    let opening = &props.opening;
    let ui = use_reducer(|| opening.ui.clone());
    // It is the same one all the time.
    opening.dispatch.get_or_init(|| ui.dispatcher());
    let page = PageHandle::new(&opening.run, &ui);
    let root = use_node_ref();
    let tick = use_tick(opening, &root);
    let clock = use_node_ref();
    troubleshoot::use_case(&page, opening.standalone);
    let parts = &page.parts;
    use_clock(&page.run, page.lang, &clock, parts.has(Panel::Transport));

    let on_monitor = page.on(|page, id: MonId| {
        if page.run.question_open() {
            story::answer_with_monitor(page, id);
        } else if page.view == View::Troubleshoot {
            page.dispatch(Change::Select((page.selected != Some(id)).then_some(id)));
        } else if !page.apply_to_monitor(page.tool, id) {
            page.dispatch(Change::Open(Menu::Monitor(id)));
        }
    });
    let on_link = page.on(|page, (a, b, x, y): (MonId, MonId, f32, f32)| match page.tool {
        Tool::Cut => page.cut_or_heal(a, b),
        Tool::Select => page.dispatch(Change::Open(Menu::Link(a, b, Some((x, y))))),
        _ => {}
    });
    let (onfocusin, onfocusout) = use_kept_focus(&root);
    // The style sheet lets the page's own ground change in a moment, so that this is told: canvases know no style.
    let ontransitionend = page.on(|page, event: TransitionEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| target.matches(".monscope").unwrap_or_default()) {
            page.dispatch(Change::Colours);
        }
    });
    let ondragover = page.on(|page, event: DragEvent| {
        event.prevent_default();
        page.dispatch(Change::Dragging(true));
    });
    let ondragleave = page.on(|page, event: DragEvent| {
        // Leaving a part of the page for another one is not leaving it.
        if event.related_target().is_none() {
            page.dispatch(Change::Dragging(false));
        }
    });
    let ondrop = page.on(|page, event: DragEvent| {
        event.prevent_default();
        page.dispatch(Change::Dragging(false));
        if let Some(data) = event.data_transfer() {
            troubleshoot::take(page, &data, event.target_dyn_into());
        }
    });
    let onpaste = page.on(|page, event: Event| {
        let is_field =
            event.target_dyn_into::<Element>().is_some_and(|it| it.matches("input, textarea").unwrap_or_default());
        if let Some(data) = wasm_bindgen::JsCast::dyn_ref::<web_sys::ClipboardEvent>(&event)
            .and_then(|it| it.clipboard_data())
            .filter(|_| !is_field)
        {
            troubleshoot::take(page, &data, event.target_dyn_into());
        }
    });
    let scene = page.run.scene();
    let Revision { loads, done, shown, .. } = page.run.revision();
    let verdict = verdict::current(&page);
    let headline = [verdict.headline.text(), verdict.count.text()].concat();

    let note = prose::note(&page);
    let has_panels = panels::there(&page).next().is_some();
    let tells = story::is_there(&page);
    let diagnosed = troubleshoot::is_simulating(&page);
    let note = note.filter(|_| !tells);
    let layout = match (parts.has(Panel::Stage), has_panels) {
        (true, true) => "both",
        (true, false) => "stage",
        _ => "panels",
    };
    let tab = if panels::shows_tools(&page) { "tools" } else { "panel" };
    let content = html! {
        <section class="monscope" aria-label={page.lang.say(Phrase::PageRegion)} lang={page.lang.tag()} tabindex="-1"
            ref={root} data-theme={page.theme_name()} data-tab={tab} data-reads={page.reads.to_string()}
            data-over={page.settings.then_some("settings")} data-view={format!("{:?}", page.view).to_lowercase()}
            data-asks={page.run.question_open().then_some("")}
            data-stops={page.stops.then_some("")} data-armed={(page.tool != Tool::Select).then_some("")}
            data-noted={note.is_some().then_some("")} data-many={(scene.monitors.len() > MANY).then_some("")}
            data-layout={layout} data-story={match (tells, diagnosed) {
                (true, _) => Some(if page.run.tells_story() { "told" } else { "left" }),
                (_, true) => Some("case"),
                _ => None,
            }}
            data-presents={page.presents.then_some(if page.presents_panel { "panel" } else { "" })}
            data-blank={page.blank.then_some("")}
            data-time={if parts.has(Panel::Timeline) { "strip" } else { "row" }}
            {ontransitionend} {onfocusin} {onfocusout} onkeydown={page.on(keyboard::on_key)} {ondragover}
            {ondragleave} {ondrop} {onpaste}>
            if parts.bar() {
                { bar::view(&page, opening.standalone) }
            }
            if parts.has(Panel::Stage) {
                <div class={classes!("stage", (!parts.all()).then_some("beside"))} part="stage">
                    { verdict::view(&verdict, note.as_deref(), page.lang) }
                    if parts.all() {
                        { legend::view(counts(&scene), &page.ui) }

                    }
                    <Stage ring={opening.ring.clone()} {tick} {on_monitor} {on_link} />
                    { notifications::view(&page) }
                    { share::way_out(&page) }
                </div>
            } else {
                { notifications::view(&page) }
            }
            <AloudLine {tick} unasked={opening.plays && !opening.standalone} />

            if parts.all() {
                <Toolbar {done} />
            }
            if page.view == View::Troubleshoot {
                <div class="column"><Troubleshoot /></div>
            } else if page.view == View::Lessons {
                <div class="column"><Course /></div>
            } else if tells {
                <Story {shown} />
            } else if diagnosed {
                <SimulationBanner />
            }
            if has_panels {
                <Panels {shown} />
            }
            if parts.has(Panel::Transport) || parts.has(Panel::Timeline) {
                <div class="time" part="time">
                    if parts.has(Panel::Transport) {
                        <Transport quiet={tells} {done} {clock} state={clock_state(&page.run, page.lang)} />
                    }
                    if page.stops {
                        { breakpoints::view(&page) }
                    }
                    <Timeline {tick} verdict={headline} cover={html! { <TimelineCover {shown} /> }} />
                </div>
            }
            if parts.bar() {
                <SettingsView {loads} by_hand={page.run.look(Player::by_hand)} />
            }
            { context_menu::view(&page, &opening.ring) }
            { dialog(&page, opening.standalone) }
            <Sheet standalone={opening.standalone} />
            if page.dragging {
                <div class="drop"><p>{ page.lang.say(Phrase::PasteDrop) }</p></div>
            }
        </section>
    };
    html! { <ContextProvider<PageHandle> context={page}>{ content }</ContextProvider<PageHandle>> }
}

/// Keeps the focus inside when what has it goes away (a closed list, a button that is of no use any more), so that
/// keys go on working. Who takes the focus elsewhere is let go.
#[hook]
fn use_kept_focus(root: &NodeRef) -> (Callback<FocusEvent>, Callback<FocusEvent>) {
    let left = use_mut_ref(|| None::<Element>);
    let bring_back = {
        let root = root.clone();
        move |element: &Element| {
            let gone = !element.is_connected() || element.matches(":disabled").unwrap_or_default();
            if let Some(root) = root.cast::<HtmlElement>().filter(|_| gone) {
                // It can take the focus: it has a tab index.
                let _ = root.focus();
            }
            gone
        }
    };
    {
        let (left, bring_back) = (left.clone(), bring_back.clone());
        use_effect(move || {
            if let Some(element) = left.take() {
                bring_back(&element);
            }
        });
    }
    let comes = {
        let left = left.clone();
        Callback::from(move |_: FocusEvent| *left.borrow_mut() = None)
    };
    let goes = Callback::from(move |event: FocusEvent| {
        let element = event.target_dyn_into::<Element>();
        let element = element.filter(|_| event.related_target().is_none());
        // What is disabled loses the focus after the picture is drawn; what is removed, while it is.
        *left.borrow_mut() = element.filter(|element| !bring_back(element));
    });
    (comes, goes)
}

/// Counts pictures; begins to play, and stops while nobody can see it.
#[hook]
fn use_tick(opening: &Opening, root: &NodeRef) -> u32 {
    let tick = use_state(|| 0_u32);
    let (run, root) = (opening.run.clone(), root.clone());
    let (plays, standalone) = (opening.plays, opening.standalone);
    let setter = tick.setter();
    let drawn = run.revision();
    use_effect_with((), move |()| {
        let count = Cell::new(0_u32);
        let draw = move || {
            count.set(count.get().wrapping_add(1));
            setter.set(count.get());
        };
        if run.revision() != drawn {
            draw();
        }
        run.on_change(draw);
        if standalone && let Some(root) = root.cast::<HtmlElement>() {
            // The page has the window to itself: its keys work at once.
            let _can_always_be_focused = root.focus();
        }
        if plays && !prefers_less_motion() {
            run.set_playing(true);
        }
        let watched = run.clone();
        let sight = root
            .cast::<Element>()
            .and_then(|root| SightWatch::new(&root, move |in_sight| watched.set_in_sight(in_sight)));
        move || {
            run.set_playing(false);
            run.on_change(|| {});
            drop(sight);
        }
    });
    *tick
}

fn dialog(page: &PageHandle, standalone: bool) -> Html {
    match page.dialog.clone() {
        Some(Dialog::Help) => help::view(page, standalone),
        Some(Dialog::Share) => html! { <ShareView {standalone} /> },
        Some(Dialog::Embed) => html! { <EmbedView {standalone} /> },
        Some(Dialog::Reference(branch)) => html! { <ReferenceView {branch} /> },
        None => Html::default(),
    }
}

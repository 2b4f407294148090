//! The settings sheet, which restarts the run with new settings. It opens beside the stage so that their effect is
//! visible, or over the stage on a narrow page.

mod view;

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::internal::opening_time;
use monscope_core::mon::MonId;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::settings::{Left, Setting, Settings};
use monscope_core::view::verdict::{Telling, action as told};
use monscope_core::view::wording::{Line, Phrase};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::page::state::{Change, Notice, PageHandle, use_page, use_run};
use crate::page::widgets::use_borrowed_focus;
use view::SettingsForm;

/// The maximum number of dropped script actions that a notice lists.
const NAMED: usize = 3;

/// Edited settings that have not been applied yet. They are kept while the sheet is closed.
struct Draft {
    /// The run's load count when the draft was created.
    loads: u32,
    present: Settings,
    settings: Settings,
    /// Whether to replay the user's actions in the new run.
    with_deeds: bool,
    /// The run before the last restart, unless another scenario has been loaded since.
    before: Option<Scenario>,
}

impl Draft {
    fn of(page: &PageHandle, before: Option<Scenario>) -> Self {
        let present = page.run.with_player(|player| Settings::of(player.scenario()));
        Self { loads: page.run.revision().loads, settings: present.clone(), present, with_deeds: true, before }
    }

    fn take(&mut self, field: &HtmlInputElement) {
        if field.name() == "deeds" {
            self.with_deeds = field.checked();
        } else if let Some(setting) = field.name().parse().ok().and_then(Setting::at) {
            let text = match field.type_().as_str() {
                "checkbox" => field.checked().to_string(),
                _ => field.value(),
            };
            self.settings.set(setting, &text);
        }
    }
}

#[component]
pub fn SettingsView() -> Html {
    let page = &use_page();
    let (loads, by_hand) = use_run(&page.run, |run| (run.revision().loads, run.with_player(|player| player.by_hand())));
    let draft = use_mut_ref(|| Draft::of(page, None));
    let refresh = use_force_update();
    if draft.borrow().loads != loads {
        *draft.borrow_mut() = Draft::of(page, None);
    }
    if !page.settings {
        return Html::default();
    }
    let hands = Hands { page: page.clone(), draft: draft.clone(), refresh };
    let view = SettingsForm { lang: page.lang, draft: &draft.borrow(), hands: &hands };
    html! { <Beside>{ view.panel(by_hand) }</Beside> }
}

#[derive(PartialEq, Properties)]
struct BesideProps {
    children: Html,
}

/// The container of the form. It holds the focus while open, and keeps keys from triggering the page's shortcuts.
#[component]
fn Beside(props: &BesideProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    use_borrowed_focus(&node, (), "h2");
    let onkeydown = page.on(|page, event: KeyboardEvent| {
        event.stop_propagation();
        if event.key() == "Escape" {
            page.dispatch(Change::Settings(false));
        }
    });
    html! {
        <section class="settings" aria-label={page.lang.say(Phrase::SetTitle)} ref={node} {onkeydown}>
            { props.children.clone() }
        </section>
    }
}

#[derive(Clone)]
struct Hands {
    page: PageHandle,
    draft: Rc<RefCell<Draft>>,
    refresh: UseForceUpdateHandle,
}

impl Hands {
    fn on<E>(&self, act: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let hands = self.clone();
        Callback::from(move |event| act(&hands, event))
    }

    fn change(&self, change: impl FnOnce(&mut Draft)) {
        change(&mut self.draft.borrow_mut());
        self.refresh.force_update();
    }

    fn changes(&self, change: impl Fn(&mut Draft) + 'static) -> Callback<MouseEvent> {
        self.on(move |hands, _| hands.change(&change))
    }

    /// Restarts the run with the draft's settings, or focuses the first invalid field. `target` is the event's target.
    fn start(&self, by: Option<Element>) {
        let panel = by.and_then(|by| by.closest(".settings").ok()?);
        let before = self.page.run.with_player(|player| player.document());
        let begun = {
            let draft = self.draft.borrow();
            begin_again(&self.page, &draft.settings, draft.with_deeds)
        };
        if begun {
            return self.begun(before, panel);
        }
        let wrong = panel.and_then(|panel| panel.query_selector("[aria-invalid=true]").ok()?);
        if let Some(wrong) = wrong.and_then(|wrong| wrong.dyn_into::<HtmlElement>().ok()) {
            if let Ok(Some(closed)) = wrong.closest("details:not([open])") {
                let _ = closed.set_attribute("open", "");
            }
            let _ = wrong.focus();
        }
    }

    /// Swaps the current run with the one before the last restart.
    fn go_back(&self, by: Option<Element>) {
        let Some(before) = self.draft.borrow_mut().before.take() else {
            return;
        };
        let present = self.page.run.with_player(|player| player.document());
        restart(&self.page, before);
        self.begun(present, by.and_then(|by| by.closest(".settings").ok()?));
    }

    /// Resets the draft after a restart, and closes the sheet if it covers the stage.
    fn begun(&self, before: Scenario, panel: Option<Element>) {
        *self.draft.borrow_mut() = Draft::of(&self.page, Some(before));
        let leaves_room = panel.is_some_and(|panel| {
            let page = panel.parent_element();
            page.is_some_and(|page| panel.client_width() + 8 < page.client_width())
        });
        self.page.dispatch(Change::Settings(leaves_room));
    }
}

/// Restarts the run with these settings, and reports what had to be left out. Returns false if they are invalid.
fn begin_again(page: &PageHandle, settings: &Settings, with_deeds: bool) -> bool {
    let again = page.run.with_player(|player| player.again(settings, with_deeds));
    let Some((scenario, left)) = again else {
        return false;
    };
    let lines = left_out(page, &left);
    // The editor keeps all lines, and marks those that are no longer valid.
    let notice = (!lines.is_empty() && !page.is_editing()).then_some(Notice { bad: false, lines });
    restart(page, scenario);
    notice.into_iter().for_each(|notice| page.dispatch(Change::Say(Some(notice))));
    true
}

fn restart(page: &PageHandle, scenario: Scenario) {
    if page.is_editing() {
        return page.write_settings(&scenario);
    }
    let at = opening_time(&scenario);
    page.show(scenario, at);
}

/// Describes the parts of the scenario that were dropped because of the new settings.
fn left_out(page: &PageHandle, left: &Left) -> Vec<Line> {
    let lang = page.lang;
    let mut lines = Vec::new();
    if !left.script.is_empty() {
        let scene = page.run.scene();
        let name = |mon: &MonId| scene.mon(*mon).map_or("?", |mon| mon.name.as_str());
        let named = left.script.iter().take(NAMED);
        let mut deeds: Vec<String> = named.map(|deed| told(&deed.action, &name, Telling::Command, lang)).collect();
        let more = left.script.len() - deeds.len();
        if more > 0 {
            deeds.push(Phrase::SetLeftMore.with("n", more as u64).text(lang));
        }
        let deeds = lang.list(&deeds);
        lines.push(Phrase::SetLeftScript.with("deeds", &deeds).line(lang));
    }
    let also = [
        (left.rules, Phrase::SetLeftRules),
        (left.tiebreaker, Phrase::SetLeftTiebreaker),
        (left.story, Phrase::SetLeftStory),
    ];
    let also = also.into_iter().filter(|(left, _)| *left);
    lines.extend(also.map(|(_, phrase)| lang.plain(phrase)));
    lines
}

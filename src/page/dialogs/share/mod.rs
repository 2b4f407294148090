//! A link to this very run and moment, and what to paste so that it stands in a page of one's own.

mod compress;
mod embed;

use std::num::NonZeroU32;

use monscope_core::mon::Time;
use monscope_core::player::Clock;
use monscope_core::scenario::links::page_options::{Named, PANELS, PageOptions};
use monscope_core::scenario::{Origin, read};
use monscope_core::sim::EventId;
use monscope_core::view::wording::{Line, Phrase, thousandths};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement, window};
use yew::prelude::*;

use crate::page::browser::{icon, scripts, use_element, write_to_clipboard};
use crate::page::panels;
use crate::page::state::{Change, Dialog, PageHandle, RunHandle, Ui, UiHandle, use_page};
use crate::page::widgets::Window;

pub use embed::EmbedView;

const DIALOGS: [(Phrase, Dialog); 2] = [(Phrase::ShareTitle, Dialog::Share), (Phrase::EmbedTitle, Dialog::Embed)];

pub fn buttons(page: &PageHandle) -> Html {
    openers(&page.ui, "share", None)
}

/// The same as items of a list, where the bar has no room for them.
pub fn items(ui: &UiHandle) -> Html {
    let present = {
        let ui = ui.clone();
        Callback::from(move |_: MouseEvent| ui.dispatch(Change::Present(true)))
    };
    html! {
        <>
            <button type="button" role="menuitem" tabindex="-1" onclick={present}>
                { ui.lang.say(Phrase::StoryPresent) }</button>
            { openers(ui, "", Some("menuitem")) }
        </>
    }
}

fn openers(ui: &UiHandle, class: &'static str, role: Option<&'static str>) -> Html {
    let button = |(phrase, dialog): &(Phrase, Dialog)| {
        let (ui, dialog, words) = (ui.clone(), dialog.clone(), ui.lang.say(*phrase));
        let onclick = Callback::from(move |_: MouseEvent| ui.dispatch(Change::Dialog(dialog.clone())));
        html! {
            <button type="button" {class} {role} tabindex={role.map(|_| "-1")} {onclick}>{ words }</button>
        }
    };
    let shown = DIALOGS.iter().filter(|_| has_page());
    shown.map(button).collect()
}

/// The way to the whole page at this moment, where only parts of it are shown.
pub fn way_out(page: &PageHandle) -> Html {
    if page.parts.bar() || !has_page() {
        return Html::default();
    }
    let name = page.lang.say(Phrase::ShareOpen);
    way(page, "out", name, page.lang.tag(), Some("_blank"), icon::OPEN.node())
}

/// The way to this moment in another language.
pub fn other_language(page: &PageHandle) -> Html {
    let (tag, name) = (page.lang.say(Phrase::PageSwitchTag), page.lang.say(Phrase::PageSwitchName));
    way(page, "button", name, tag, None, name.into())
}

/// A link to the standalone page, as all is at this moment; in the language of this tag.
fn way(
    page: &PageHandle,
    class: &'static str,
    name: &'static str,
    tag: &'static str,
    target: Option<&'static str>,
    inner: Html,
) -> Html {
    // The moment is that of the press, whichever button it is; keys only click.
    let point = page.on(move |page, event: Event| {
        let options = PageOptions { show: None, ..wishes(page) };
        let link = event.target_dyn_into::<Element>();
        if let Some(link) = link.and_then(|link| link.closest("a").ok()?) {
            let address = [&folder(), "index.html#lang=", tag, "&", &options.to_fragment(None)].concat();
            // It is a link, which can lead anywhere until it is followed.
            let _ = link.set_attribute("href", &address);
        }
    });
    html! {
        <a {class} hreflang={tag} href={[&folder(), "index.html"].concat()} {target} rel="noopener" aria-label={name}
            title={target.map(|_| name)} onclick={point.reform(|event: MouseEvent| event.into())}
            onpointerdown={point.reform(|event: PointerEvent| event.into())}>{ inner }</a>
    }
}

/// Has the bar no room for them? `event` is that of another button there.
pub fn is_out_of_bar(event: &MouseEvent) -> bool {
    let button = event.target_dyn_into::<Element>();
    let bar = button.and_then(|button| button.closest(".bar").ok()?);
    let share = bar.and_then(|bar| bar.query_selector(".share").ok()?);
    share.is_some_and(|share| share.client_width() == 0)
}

/// What a link to this moment says: of a built-in scenario as it is, the name alone.
fn wishes(page: &PageHandle) -> PageOptions {
    let speed = page.run.clock().speed_milli();
    page.run.look(|player| {
        let entry = player.built_in();
        let seed = player.scenario().seed;
        let tells = player.steps().len() > 1 && player.by_hand() == 0;
        let (at, events) = player.moment();
        let begun = player.world().last_event() > 0;
        let mon = |mon| Named::Rank(player.starting_rank(mon).0);
        PageOptions {
            text: entry.is_none().then(|| player.document().to_text()),
            scenario: entry.map(|entry| entry.slug),
            seed: entry.filter(|entry| entry.seed() != seed).map(|_| seed),
            at: begun.then_some(at),
            events: events.filter(|_| begun),
            waits_at_notes: tells.then_some(true),
            // It stays until somebody has seen it, as a run does that waits at its notes.
            autoplay: (!tells).then_some(false),
            speed_milli: (speed != Clock::default().speed_milli()).then_some(speed),
            show: page.parts.named.clone(),
            // The first one opens by itself.
            panel: panels::in_address(page.tab).filter(|_| page.tab != panels::PANELS[0].id),
            mon: page.selected.map(mon),
            event: page.event.map(EventId::get),
            theme: page.theme,
            ..PageOptions::default()
        }
    })
}

/// Opens the panel that a link names, and selects what was selected. A monitor that isn't there is said.
pub fn point(options: &PageOptions, run: &RunHandle, ui: &mut Ui) {
    let panel = PANELS.iter().find(|(_, one)| Some(*one) == options.panel);
    ui.tab = panel.map_or("", |(id, _)| id);
    run.look(|player| {
        let found = options.mon.as_ref().map(|mon| mon.find(player.scenario()));
        match found.transpose() {
            Ok(mon) => ui.selected = mon,
            Err(error) => {
                let notice = ui.notice.get_or_insert_default();
                notice.bad = true;
                notice.lines.push(Line::plain(error.text(ui.lang)));
            }
        }
        let event = options.event.and_then(NonZeroU32::new).map(EventId);
        ui.event = event.filter(|event| player.event(*event).is_some());
    });
}

/// A file of the page.
const BESIDE: &str = "monscope.sheet.txt";

/// Does the standalone page lie beside the element? Tools that pack pages take only what the element needs, and give it
/// other names.
fn has_page() -> bool {
    scripts::address(BESIDE).ends_with(BESIDE)
}

/// The address of the folder with the page's files.
fn folder() -> String {
    let mut address = scripts::address(BESIDE);
    address.truncate(address.rfind('/').map_or(0, |end| end + 1));
    address
}

/// The address of the standalone page, without what it is asked for.
fn address(standalone: bool) -> String {
    let location = window().and_then(|window| window.location().href().ok());
    match location.filter(|_| standalone) {
        Some(address) => {
            let end = address.find(['?', '#']).unwrap_or(address.len());
            address[..end].to_owned()
        }
        None => folder() + "index.html",
    }
}

/// The shortest link to this moment; `None`: there is no page that it could lead to.
pub fn short_link(page: &PageHandle, standalone: bool) -> Option<String> {
    let PageOptions { text, scenario, seed, at, .. } = wishes(page);
    let options = PageOptions { text, scenario, seed, at, ..PageOptions::default() };
    let link = [&address(standalone), "#", &options.to_fragment(None)].concat();
    (standalone || has_page()).then_some(link)
}

/// The link to the page with these options; a shorter one as soon as the browser has compressed the document.
#[hook]
fn use_link(options: &PageOptions, standalone: bool) -> String {
    let packed = use_state(|| None::<(Option<String>, Vec<u8>)>);
    {
        let packed = packed.setter();
        use_effect_with(options.text.clone(), move |text| {
            let text = text.clone();
            spawn_local(async move {
                let bytes = compress::pack(text.as_deref().unwrap_or_default()).await;
                packed.set(bytes.map(|bytes| (text, bytes)));
            });
        });
    }
    let packed = packed.as_ref().filter(|(text, _)| *text == options.text);
    let fragment = options.to_fragment(packed.map(|(_, bytes)| &bytes[..]));
    [&address(standalone), "#", &fragment].concat()
}

/// Copies a text at the press of a button, and says so: what the page says elsewhere is behind the window.
#[hook]
fn use_copy(page: &PageHandle, text: &str) -> Html {
    let said = use_state(|| None::<(Phrase, String)>);
    let onclick = {
        let (said, text) = (said.clone(), text.to_owned());
        Callback::from(move |_: MouseEvent| {
            let copied = write_to_clipboard(&text);
            let phrase = if copied { Phrase::ExportCopied } else { Phrase::ExportFailed };
            said.set(Some((phrase, text.clone())));
        })
    };
    let says = said.as_ref().filter(|(_, copied)| copied == text);
    html! {
        <div class="row">
            <span class="grow" role="status">{ says.map_or("", |(phrase, _)| page.lang.say(*phrase)) }</span>
            <button type="button" class="solid" {onclick}>{ page.lang.say(Phrase::ShareCopy) }</button>
        </div>
    }
}

fn select(field: &Element) {
    let (to, backward) = (u32::MAX, "backward");
    // It fails only for fields of another kind.
    let _ = if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        input.set_selection_range_with_direction(0, to, backward)
    } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
        area.set_selection_range_with_direction(0, to, backward)
    } else {
        Ok(())
    };
    field.set_scroll_left(0);
}

fn on_focus(event: FocusEvent) {
    if let Some(field) = event.target_dyn_into::<Element>() {
        select(&field);
    }
}

#[derive(PartialEq, Properties)]
pub struct ShareProps {
    /// Does the page have the window to itself?
    pub standalone: bool,
}

/// Gives the cluster on the stage neutral names, at this very moment of its run: all that is shared then has no others.
async fn hide_names(page: PageHandle, then: Option<Dialog>) {
    let (document, (at, events)) = page.run.look(|player| (player.document().to_text(), player.moment()));
    let opened = scripts::open(&document.into(), true, None, page.lang).await;
    let Some(scenario) = opened.and_then(|opened| read(&opened.document()?).ok()) else {
        return page.notify(true, page.lang.plain(Phrase::ExportFailed));
    };
    page.run.replace(scenario);
    page.run.go_to_moment(at, events);
    page.run.set_playing(false);
    page.dispatch(Change::Loaded);
    then.into_iter().for_each(|dialog| page.dispatch(Change::Dialog(dialog)));
}

/// A button for that, where it is of any use.
pub fn nameless(page: &PageHandle, role: Option<&'static str>, then: Option<Dialog>) -> Html {
    if !page.run.look(|player| matches!(player.scenario().origin, Origin::Ceph { .. })) {
        return Html::default();
    }
    let hide = page.on(move |page, _: MouseEvent| {
        page.dispatch(Change::CloseMenu);
        spawn_local(hide_names(page.clone(), then.clone()));
    });
    html! {
        <button type="button" {role} tabindex={role.map(|_| "-1")} class={role.is_none().then_some("line")}
            onclick={hide}>{ page.lang.say(Phrase::ShareNameless) }</button>
    }
}

#[component]
pub fn ShareView(props: &ShareProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let loads = page.run.revision().loads;
    let options = use_memo(loads, |_| wishes(page));
    let link = use_link(&options, props.standalone);
    let copy = use_copy(page, &link);
    let field = use_node_ref();
    use_element(&field, link.clone(), |field: Element| select(&field));
    let at = thousandths(options.at.unwrap_or(Time::ZERO).0);
    let children = html! {
        <div class="paste">
            <p>{ Phrase::ShareWhat.with("time", at).text(lang) }</p>
            <input type="text" readonly=true autofocus=true aria-label={lang.say(Phrase::ShareLink)} ref={field}
                value={link} onfocus={Callback::from(on_focus)} />
            { copy }
            { nameless(page, None, Some(Dialog::Share)) }
        </div>
    };
    html! { <Window title={lang.say(Phrase::ShareTitle)} keeps=false>{ children }</Window> }
}

//! The Share menu and dialog, and links to the current run and moment.

mod compress;
mod embed;

use std::num::NonZeroU32;

use monscope_core::internal::Draft;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Origin;
use monscope_core::scenario::links::page_options::{Named, PANELS, PageOptions};
use monscope_core::sim::EventId;
use monscope_core::view::wording::{Line, Phrase, thousandths};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement, window};
use yew::prelude::*;

use super::export;
use crate::page::browser::{icon, scripts, use_element, write_to_clipboard};
use crate::page::navigation::Params;
use crate::page::state::case::CaseChange;
use crate::page::state::{Change, Dialog, Menu, PageHandle, RunHandle, UiState, View, use_page};
use crate::page::widgets::{MenuButton, Modal, menu_item, page_link};
use crate::page::{navigation, panels, troubleshoot};

pub use embed::EmbedDialog;

/// The Share menu: link, embed, presenter mode and exports.
pub fn menu(page: &PageHandle) -> Html {
    let lang = page.lang;
    let item = |label: Phrase, change: Change| menu_item(lang.say(label), page.on_click(change));
    let is_report = page.view == View::Troubleshoot;
    let has_run = !is_report || page.case.has_cluster();
    // A real cluster has an equivalent scenario only if it was imported from status output.
    let has_scenario = !is_report || is_imported(page) && troubleshoot::belongs_to_case(page);
    let has_link = has_standalone_page() && (has_scenario || !has_run || page.case.example().is_some());
    html! {
        <MenuButton menu={Menu::Share} name={lang.say(Phrase::ShareTitle)} icon={icon::OPEN}>
            if page.menu == Some(Menu::Share) {
                if has_link {
                    { item(Phrase::ShareLinkItem, Change::Dialog(Dialog::Share)) }
                } else if is_report {
                    <span class="reason">{ lang.say(Phrase::ShareNoLink) }</span>
                }
                if has_standalone_page() && has_scenario && has_run {
                    { item(Phrase::EmbedTitle, Change::Dialog(Dialog::Embed)) }
                }
                if !is_report {
                    { item(Phrase::StoryPresent, Change::Present(true)) }
                }
                if has_run {
                    <div role="group" aria-label={lang.say(Phrase::ExportTitle)}>
                        <span aria-hidden="true">{ lang.say(Phrase::ExportTitle) }</span>
                        { export::items(&page.run, &page.ui) }
                    </div>
                }
                if !is_report {
                    { anonymize_button(page, Some("menuitem"), None) }
                }
            }
        </MenuButton>
    }
}

/// A link to this moment on the standalone page, for elements that have no bar.
pub fn standalone_link(page: &PageHandle) -> Html {
    if page.parts.has_bar() || !has_standalone_page() {
        return Html::default();
    }
    let (lang, page) = (page.lang, page.clone());
    page_link(folder_url() + "index.html", Phrase::ShareOpen, lang, move || PageOptions {
        show: None,
        ..share_options(&page)
    })
}

/// The fragment of a link to this moment.
pub fn fragment(page: &PageHandle) -> String {
    share_options(page).to_fragment(None)
}

/// The URL of the standalone page with this fragment. `None` if a bundler has left that page out.
pub fn page_url(standalone: bool, fragment: &str) -> Option<String> {
    let separator = if fragment.is_empty() { "" } else { "#" };
    (standalone || has_standalone_page()).then(|| [&base_url(standalone), separator, fragment].concat())
}

fn has_questions(page: &PageHandle) -> bool {
    let in_draft = page.with_draft(|draft| draft.analysis().scenario.iter().any(|parsed| !parsed.asks.is_empty()));
    in_draft.unwrap_or_else(|| page.run.story().has_questions())
}

fn is_imported(page: &PageHandle) -> bool {
    page.run.with_player(|player| matches!(player.scenario().origin, Origin::Ceph { .. }))
}

/// Returns the options for a link to the current moment. An unchanged built-in scenario is linked by name.
fn share_options(page: &PageHandle) -> PageOptions {
    let mut options = page.run.link_options();
    if let Some(text) = page.with_draft(Draft::valid_text) {
        (options.text, options.scenario, options.seed) = (Some(text), None, None);
    }
    page.run.with_player(|player| {
        let is_story = player.steps().len() > 1 && player.by_hand() == 0;
        let mon = |mon| Named::Rank(player.starting_rank(mon).0);
        PageOptions {
            at: options.at.or(is_story.then(|| player.now())),
            waits_at_notes: is_story.then_some(true),
            // The link opens paused. A story pauses at its notes anyway.
            autoplay: (!is_story).then_some(false),
            speed_milli: page.run.real_time_speed(),
            show: page.parts.requested.clone(),
            // The first panel is the default.
            panel: panels::url_option(page.tab).filter(|_| page.tab != panels::PANELS[0].id),
            mon: page.selected_monitor().filter(|_| page.view == View::Run).map(mon),
            // A link selects events of the first run only.
            event: page.event.filter(|_| !page.inspected().run.is_second()).map(EventId::get),
            theme: page.theme,
            ..options
        }
    })
}

/// Opens the panel and selects the monitor and event that a link names. Shows an error for an unknown monitor.
pub fn apply_selection(options: &PageOptions, run: &RunHandle, ui: &mut UiState) {
    let panel = PANELS.iter().find(|(_, panel)| Some(*panel) == options.panel);
    ui.tab = panel.map_or("", |(id, _)| id);
    run.with_player(|player| {
        let lookup = options.mon.as_ref().map(|mon| mon.find(player.scenario()));
        match lookup.transpose() {
            Ok(mon) => ui.selected = mon,
            Err(error) => {
                let notice = ui.notice.get_or_insert_default();
                notice.is_error = true;
                notice.lines.push(Line::plain(error.text(ui.lang)));
            }
        }
        let event = options.event.and_then(NonZeroU32::new).map(EventId);
        ui.event = event.filter(|event| player.event(*event).is_some());
    });
}

/// Whether the standalone page is deployed beside the element. Bundlers leave it out and rename the other files.
fn has_standalone_page() -> bool {
    scripts::site_folder().is_some()
}

/// Returns the URL of the folder that contains the page's files.
fn folder_url() -> String {
    scripts::site_folder().unwrap_or_default()
}

/// Returns the URL of the standalone page, without query or fragment.
fn base_url(standalone: bool) -> String {
    let location = window().and_then(|window| window.location().href().ok());
    match location.filter(|_| standalone) {
        Some(url) => {
            let end = url.find(['?', '#']).unwrap_or(url.len());
            url[..end].to_owned()
        }
        None => folder_url() + "index.html",
    }
}

/// Returns a minimal link to the current moment, for printing, if a suitable one exists.
pub fn short_link(page: &PageHandle, standalone: bool) -> Option<String> {
    let PageOptions { text, scenario, seed, at, .. } = share_options(page);
    let options = PageOptions { text, scenario, seed, at, ..PageOptions::default() };
    let fragment = match page.run.src().filter(|_| standalone && page.run.with_player(Player::by_hand) == 0) {
        Some(src) => Params::parse(&format!("#{}", PageOptions { text: None, ..options }.to_fragment(None)))
            .with("src", &src)
            .text(),
        // A link that contains the document would reveal the answers.
        None if has_questions(page) => return None,
        None => format!("#{}", options.to_fragment(None)),
    };
    (standalone || has_standalone_page()).then(|| base_url(standalone) + &fragment)
}

/// Returns a link with these options, which gets shorter once the browser has compressed the document.
#[hook]
fn use_link(options: &PageOptions, standalone: bool) -> String {
    let compressed = use_state(|| None::<(Option<String>, Vec<u8>)>);
    {
        let compressed = compressed.setter();
        use_effect_with(options.text.clone(), move |text| {
            let text = text.clone();
            spawn_local(async move {
                let bytes = compress::deflate(text.as_deref().unwrap_or_default()).await;
                compressed.set(bytes.map(|bytes| (text, bytes)));
            });
        });
    }
    let compressed = compressed.as_ref().filter(|(text, _)| *text == options.text);
    let fragment = options.to_fragment(compressed.map(|(_, bytes)| &bytes[..]));
    [&base_url(standalone), "#", &fragment].concat()
}

/// Renders a Copy button with its own status message, because the dialog covers the page's notifications.
#[hook]
fn use_copy_button(page: &PageHandle, text: &str) -> Html {
    let status = use_state(|| None::<(Phrase, String)>);
    let onclick = {
        let (status, text) = (status.clone(), text.to_owned());
        Callback::from(move |_: MouseEvent| {
            let copied = write_to_clipboard(&text);
            let phrase = if copied { Phrase::ExportCopied } else { Phrase::ExportFailed };
            status.set(Some((phrase, text.clone())));
        })
    };
    let current_status = status.as_ref().filter(|(_, copied_text)| copied_text == text);
    html! {
        <div class="row">
            <span class="grow" role="status">{ current_status.map_or("", |(phrase, _)| page.lang.say(*phrase)) }</span>
            <button type="button" class="solid" {onclick}>{ page.lang.say(Phrase::ShareCopy) }</button>
        </div>
    }
}

fn select_all(field: &Element) {
    let (to, backward) = (u32::MAX, "backward");
    // Fails only for input types that do not support selection.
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
        select_all(&field);
    }
}

#[derive(PartialEq, Properties)]
pub struct ShareProps {
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

/// Replaces the cluster's names with neutral ones and stays at the same moment, so that nothing shared reveals them.
fn anonymize(page: &PageHandle, next_dialog: Option<Dialog>) {
    page.dispatch(Change::Case(CaseChange::Anonymize(true)));
    if page.view == View::Troubleshoot {
        return;
    }
    let (scenario, (at, events)) = page.run.with_player(|player| (player.document().without_names(), player.moment()));
    page.run.replace(scenario);
    page.run.go_to_moment(at, events);
    page.run.set_playing(false);
    page.dispatch(Change::RunLoaded);
    next_dialog.into_iter().for_each(|dialog| page.dispatch(Change::Dialog(dialog)));
}

/// Renders the button that anonymizes the cluster, if it was imported.
pub fn anonymize_button(page: &PageHandle, role: Option<&'static str>, next_dialog: Option<Dialog>) -> Html {
    if !is_imported(page) {
        return Html::default();
    }
    let on_anonymize = page.callback(move |page, _: MouseEvent| {
        page.dispatch(Change::CloseMenu);
        anonymize(page, next_dialog.clone());
    });
    html! {
        <button type="button" {role} tabindex={role.map(|_| "-1")} class={role.is_none().then_some("line")}
            onclick={on_anonymize}>{ page.lang.say(Phrase::ShareNameless) }</button>
    }
}

#[component]
pub fn ShareDialog(props: &ShareProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let loads = page.run.revision().loads;
    let is_cluster = page.view == View::Troubleshoot && page.case.has_cluster() && page.case.example().is_none();
    let mode_fragment =
        (page.view != View::Run && !is_cluster).then(|| navigation::with_mode(Params::default(), page).text());
    let options = use_memo(loads, |_| match share_options(page) {
        PageOptions { text, theme, .. } if is_cluster => PageOptions { text, theme, ..PageOptions::default() },
        options => options,
    });
    let link = use_link(&options, props.standalone);
    let link = match &mode_fragment {
        Some(fragment) => base_url(props.standalone) + fragment,
        None if is_cluster => link.replacen('#', "#mode=troubleshoot&", 1),
        None => link,
    };
    let copy_button = use_copy_button(page, &link);
    let field = use_node_ref();
    use_element(&field, link.clone(), |field: Element| select_all(&field));
    let at = thousandths(options.at.unwrap_or(Time::ZERO).0);
    let children = html! {
        <div class="paste">
            if is_cluster {
                <p>{ lang.say(Phrase::ShareCluster) }</p>
            } else if mode_fragment.is_none() {
                <p>{ Phrase::ShareWhat.with("time", at).text(lang) }</p>
            }
            <input type="text" readonly=true autofocus=true aria-label={lang.say(Phrase::ShareLink)} ref={field}
                value={link} onfocus={Callback::from(on_focus)} />
            { copy_button }
            if mode_fragment.is_none() {
                { anonymize_button(page, None, Some(Dialog::Share)) }
            }
        </div>
    };
    html! { <Modal title={lang.say(Phrase::ShareTitle)} is_sticky=false>{ children }</Modal> }
}

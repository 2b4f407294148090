//! The Share menu and dialog.

mod compress;
mod embed;
mod link;
mod names;

use monscope_core::mon::Time;
use monscope_core::scenario::Origin;
use monscope_core::text::{LocalizedText, Phrase, thousandths};
use monscope_view::editor::Draft;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::share::{Opening, Sender, Shared};
use web_sys::Element;
use yew::prelude::*;

pub(crate) use self::link::{
    apply_selection, is_local_url, link_options, page_url, practice_url, reload_url, short_link,
};
use self::link::{base_url, use_link};
use super::export;
use crate::browser::host::{SelectionDirection, select_text, set_scroll_left};
use crate::browser::{address, icon, site, use_element};
use crate::state::{Change, Dialog, Menu, PageHandle, View, use_page};
use crate::widgets::{MenuButton, Modal, menu_item, page_link, use_copy};
use crate::{course, navigation, phrase, troubleshoot};

pub(crate) use embed::EmbedDialog;

/// Returns what the recipient of a link, an embed or an exported file gets.
pub(crate) fn shared(page: &PageHandle, opening: Opening) -> Shared {
    with_sender(page, |sender| {
        // Practice and animations are about the run on screen, even if that is a trial of a draft.
        let draft = if opening == Opening::Replay { None } else { sender.draft };
        Shared::new(&Sender { draft, ..*sender }, opening)
    })
}

/// Calls `read` with what the user has on screen.
pub(super) fn with_sender<T>(page: &PageHandle, read: impl Fn(&Sender<'_>) -> T) -> T {
    let is_course_lesson = course::is_built_in_lesson(page);
    page.run.story().with_lesson(|lesson, player| {
        let read_with = |draft: Option<&Draft>| read(&Sender { player, lesson, draft, is_course_lesson });
        let read_draft = |draft: &Draft| read_with(Some(draft));
        let result = page.with_draft(read_draft).or_else(|| page.with_previewed_draft(read_draft));
        result.unwrap_or_else(|| read_with(None))
    })
}

/// Renders what a shared copy leaves out, after `lead_in`, unless the page shows no run.
fn omissions(page: &PageHandle, shared: &Shared, lead_in: Option<Phrase>) -> Html {
    let sentences = lead_in.map(LocalizedText::from).into_iter().chain(shared.omissions.iter().cloned());
    html! {
        if page.view == View::Run && !shared.omissions.is_empty() {
            <p role="note">{ Vec::from_iter(sentences.map(|sentence| sentence.text(page.lang))).join(" ") }</p>
        }
    }
}

/// The Share menu: Link, Embed and Export. On disk, Web page replaces the first two.
pub(crate) fn menu(page: &PageHandle) -> Html {
    let lang = page.lang;
    let render_item = |label: Phrase, change: Change| menu_item(lang.text(label), page.on_click(change));
    let is_troubleshooting = page.view == View::Troubleshoot;
    let has_run = !is_troubleshooting || page.case.has_cluster();
    // On disk, a link would be a local path.
    let (label, dialog) = if site::is_on_disk() {
        (phrase::ExportWebPage, Dialog::SaveWebPage)
    } else {
        (phrase::ShareLinkItem, Dialog::Share)
    };

    html! {
        <MenuButton menu={Menu::Share} name={lang.text(phrase::ShareTitle)} icon={icon::OPEN}>
            if page.menu == Some(Menu::Share) {
                if can_share(page) {
                    { render_item(label, Change::Dialog(dialog)) }
                } else if is_troubleshooting {
                    <span class="reason">{ lang.text(phrase::ShareNoLink) }</span>
                }
                if site::can_embed() && has_scenario(page) && has_run {
                    { render_item(phrase::EmbedTitle, Change::Dialog(Dialog::Embed)) }
                }
                if has_run {
                    { render_item(phrase::ExportTitle, Change::Dialog(Dialog::Export)) }
                }
            }
        </MenuButton>
    }
}

/// Whether the view has a scenario to share. A real cluster has one only if it was imported from status output.
fn has_scenario(page: &PageHandle) -> bool {
    page.view != View::Troubleshoot || (is_imported_from_ceph(page) && troubleshoot::run_belongs_to_case(page))
}

fn shows_real_cluster(page: &PageHandle) -> bool {
    page.view == View::Troubleshoot && page.case.has_cluster() && page.case.example().is_none()
}

/// Whether a link or a web page can reproduce the view. A bundle has neither the standalone page nor its packed script.
pub(crate) fn can_share(page: &PageHandle) -> bool {
    site::app_url().is_some() && (has_scenario(page) || !shows_real_cluster(page))
}

/// Returns the URL of a view that needs no scenario, such as the Learn list.
pub(crate) fn mode_url(page: &PageHandle) -> Option<PageUrl> {
    if page.view == View::Run || shows_real_cluster(page) {
        return None;
    }
    Some(navigation::with_mode(PageUrl::default(), page))
}

/// Saves a web page as soon as it is rendered. The editor, which cannot depend on the dialogs, requests that too.
#[component]
pub(crate) fn SaveWebPage() -> Html {
    let page = use_page();
    use_effect_with((), move |()| {
        if mode_url(&page).is_none() && names::has_real_names(&page, &shared(&page, Opening::FirstStep)) {
            // This dialog offers to anonymize the cluster first.
            page.dispatch(Change::Dialog(Dialog::Export));
        } else {
            export::save_web_page(&page);
        }
    });
    Html::default()
}

pub(crate) fn export_dialog(page: &PageHandle) -> Html {
    let shared = shared(page, Opening::FirstStep);
    html! {
        <Modal title={page.lang.text(phrase::ExportTitle)} is_sticky=false>
            <div class="paste">
                { names::notice(page, &shared, Dialog::Export) }
                { omissions(page, &shared, Some(phrase::ExportOmissions)) }
                <div class="exports">{ export::buttons(&page.run, &page.ui) }</div>
            </div>
        </Modal>
    }
}

/// Renders a link that opens the current moment on the standalone page. Shown only if the top bar is hidden.
pub(crate) fn standalone_link(page: &PageHandle) -> Html {
    if page.parts.has_top_bar() {
        return Html::default();
    }
    let Some(url) = site::app_url() else { return Html::default() };

    let lang = page.lang;
    let page = page.clone();
    page_link(url, phrase::ShareOpen, lang, move || PageUrl {
        show: None,
        ..link_options(&page, &shared(&page, Opening::Now))
    })
}

fn is_imported_from_ceph(page: &PageHandle) -> bool {
    page.run.with_player(|player| matches!(player.scenario().origin, Origin::Ceph { .. }))
}

/// Renders a Copy button with its own status message, because the dialog covers the page's notifications.
#[hook]
fn use_copy_button(page: &PageHandle, text: &str, copies_on_open: bool) -> Html {
    let handle = use_copy(text.to_owned().into());
    let copy = handle.copy.clone();
    use_effect_with(copies_on_open, move |copies_on_open| {
        if *copies_on_open {
            copy.emit(());
        }
    });

    let onclick = handle.copy.reform(|_| ());
    let status = match handle.was_copied {
        Some(true) => page.lang.text(phrase::ExportCopied),
        Some(false) => page.lang.text(phrase::ExportFailed),
        None => "",
    };

    html! {
        <div class="row">
            <span class="grow" role="status">{ status }</span>
            <button type="button" class="solid" {onclick}>{ page.lang.text(phrase::ShareCopy) }</button>
        </div>
    }
}

/// Selects all the text in an `input` or `textarea`. Selects backward, so that the start stays visible.
fn select_all(field: &Element) {
    select_text(field, 0..u32::MAX, SelectionDirection::Backward);
    set_scroll_left(field, 0);
}

fn select_on_focus(event: FocusEvent) {
    if let Some(field) = event.target_dyn_into::<Element>() {
        select_all(&field);
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ShareProps {
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

/// Returns what the Share dialog links to.
fn shared_url(page: &PageHandle, shared: &Shared) -> PageUrl {
    if shows_real_cluster(page) {
        return PageUrl { text: shared.options().text, theme: page.theme, ..Mode::Troubleshoot.into() };
    }
    mode_url(page).or_else(|| practice_url(page)).unwrap_or_else(|| link_options(page, shared))
}

#[component]
pub(crate) fn ShareDialog(props: &ShareProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let load_count = page.run.revision().loads;
    let is_practicing = page.run.is_practicing();
    let opening = if is_practicing { Opening::Replay } else { Opening::Now };
    let shared = use_memo(load_count, |_| shared(page, opening));
    let url = use_memo(load_count, |_| shared_url(page, &shared));
    let link = use_link(&url, &base_url(props.standalone));
    let copy_button = use_copy_button(page, &link, false);
    let input_ref = use_node_ref();
    use_element(&input_ref, link.clone(), |field: Element| select_all(&field));

    let is_real_cluster = shows_real_cluster(page);
    let shares_run = mode_url(page).is_none();
    let start_time_text = thousandths(url.at.unwrap_or(Time::ZERO).as_micros());

    let children = html! {
        <div class="paste">
            if is_real_cluster {
                <p>{ lang.text(phrase::ShareCluster) }</p>
            } else if shares_run && is_practicing {
                <p>{ lang.text(phrase::PracticeLink) }</p>
            } else if shares_run && shared.moment.is_none() && page.is_previewing_draft() {
                <p>{ lang.text(phrase::ShareFirstStep) }</p>
            } else if shares_run {
                <p>{ phrase::ShareWhat.with("time", start_time_text).text(lang) }</p>
            }
            if shares_run {
                { names::notice(page, &shared, Dialog::Share) }
            }
            { omissions(page, &shared, None) }
            if site::is_single_file() && address::has_host_params() {
                <p role="note">{ lang.text(phrase::ShareOmitsQuery) }</p>
            }
            if is_local_url(&link) {
                <p role="note">
                    <strong>{ lang.text(phrase::ShareLocal) }</strong>
                    if page.view == View::Run { { " " }{ lang.text(phrase::ShareLocalHint) } }
                </p>
            }
            <input type="text" readonly=true autofocus=true aria-label={lang.text(phrase::ShareLink)} ref={input_ref}
                value={link} onfocus={Callback::from(select_on_focus)} />
            { copy_button }
        </div>
    };
    html! { <Modal title={lang.text(phrase::ShareTitle)} is_sticky=false>{ children }</Modal> }
}

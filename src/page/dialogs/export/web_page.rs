//! Exports the application and the current lesson or run as one HTML file.

use js_sys::encode_uri_component;
use monscope_core::internal::escape_xml;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::{PageOptions, Panel};
use monscope_core::scenario::{ENGINE, Scenario};
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::still::{run_name, title};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{file, scenario_text};
use crate::page::browser::{fetch_text_with_cache, site};
use crate::page::dialogs::share;
use crate::page::navigation::{Mode, Params};
use crate::page::state::{Change, PageHandle, View};
use crate::page::story;

const POLICY: &str = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:; \
    style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";
/// `monscope-offline.js` provides the file's scenario under the name in its `src` parameter.
const SCENARIO_FILE: &str = "scenario.txt";

/// Renders the button for the Export dialog.
pub(super) fn button(page: &PageHandle) -> Html {
    // Packing the wasm would slow down every rebuild under `trunk serve`.
    let disabled = cfg!(debug_assertions);
    let label = page.lang.say(if disabled { Phrase::ExportWebPageDebug } else { Phrase::ExportWebPage });
    let onclick = page.callback(|page, _| save_web_page(page));
    html! {
        if share::can_share(page) {
            <button type="button" class="line" {disabled} {onclick}>{ label }</button>
        }
    }
}

pub fn save_web_page(page: &PageHandle) {
    page.finish_typing();
    let (page, lang) = (page.clone(), page.lang);
    let names = |player: &Player| (title(player.scenario(), lang).to_owned(), run_name(player, lang));
    let ((scenario, start), (title, name)) = match share::mode_params(&page) {
        // The run behind the Learn list stays out of the file, because the user cannot see what it is.
        Some(start) => ((String::new(), start), (lang.owned(Mode::from_page(&page).label()), "monscope".to_owned())),
        None => (content(&page), page.run.with_player(names)),
    };
    let start = if lang == Lang::En { start } else { start.with("lang", lang.tag()) };
    page.dispatch(Change::CloseMenu);
    page.dispatch(Change::CloseDialog);
    page.notify(false, lang.plain(Phrase::ExportWebPageBusy));
    spawn_local(async move {
        let html = render(&title, &scenario, &start, lang).await;
        match html.map(|html| file::save_text(html, "text/html", &format!("{name}.html"))) {
            Ok(true) => page.dispatch(Change::Notice(None)),
            Ok(false) => page.notify(true, lang.plain(Phrase::ExportFailed)),
            Err(error) => page.notify(true, Phrase::ExportWebPageFailed.with("error", error).line(lang)),
        }
    });
}

/// Returns the scenario's text, and the URL parameters with which the file opens.
fn content(page: &PageHandle) -> (String, Params) {
    let (lesson, link) = (lesson_text(page), share::share_options(page));
    let options = match share::practice_options(page) {
        Some(options) => options,
        None if page.view == View::Troubleshoot => PageOptions { text: link.text, ..PageOptions::default() },
        None if lesson.is_some() => {
            let PageOptions { text, scenario, seed, .. } = link;
            PageOptions { text, scenario, seed, waits_at_notes: Some(true), ..PageOptions::default() }
        }
        None => link,
    };
    // A built-in story or lesson keeps its name, and so its translations and its place in the course.
    let course_src = story::built_in_src(page).filter(|_| lesson.is_some());
    let src = options.text.is_some().then_some(("src", course_src.as_deref().unwrap_or(SCENARIO_FILE)));
    let panel = options.panel.filter(|panel| *panel != Panel::Editor);
    let fragment = PageOptions { text: None, show: None, panel, ..options }.to_fragment(None);
    let extras = [
        src,
        page.run.is_practicing().then_some(("practice", "1")),
        (page.view == View::Troubleshoot).then_some(("mode", "troubleshoot")),
    ];
    let start = Params::parse(&format!("#{fragment}"));
    let start = extras.into_iter().flatten().fold(start, |start, (name, value)| start.with(name, value));
    (lesson.unwrap_or_else(|| scenario_text(page)), start)
}

/// Returns the text of the story or lesson, unless the user has made it a run of their own by acting on the cluster.
fn lesson_text(page: &PageHandle) -> Option<String> {
    if page.is_editing() {
        return page.draft_has_steps().then(|| scenario_text(page));
    }
    let story = page.run.story();
    let is_author_trying_task = story.is_task_open() && page.is_previewing_draft();
    let is_unchanged = page.run.with_player(Player::by_hand) == 0 || is_author_trying_task;
    // Unlike the run's document, this has the actions of every answer, and not only of those that were chosen.
    let text = |player: &Player| Scenario { engine: Some(ENGINE), ..player.begun_anew(false) }.to_text();
    (story.is_shown() && is_unchanged && !page.run.is_practicing()).then(|| page.run.with_player(text))
}

async fn render(title: &str, scenario: &str, start: &Params, lang: Lang) -> Result<String, String> {
    let pack = fetch_asset("monscope-offline-app.js").await?;
    let loader = fetch_asset("monscope-offline.js").await?;
    let (style, icon) = (fetch_asset("page.css").await?, fetch_asset("icon.svg").await?);
    let licenses = fetch_asset("THIRD-PARTY-NOTICES.txt").await?;
    Ok(format!(
        include_str!("web_page.html"),
        lang = lang.tag(),
        policy = POLICY,
        title = escape_xml(title),
        icon = String::from(encode_uri_component(&icon)),
        style = style,
        start = escape_xml(start.text().trim_start_matches('#')),
        scenario = String::from(encode_uri_component(scenario)),
        loader = loader,
        about = lang.say(Phrase::ExportWebPageAbout),
        licenses_label = lang.say(Phrase::ExportWebPageLicenses),
        licenses = Vec::from_iter(licenses.lines().map(escape_xml)).join("\n"),
        pack = pack,
    ))
}

async fn fetch_asset(name: &str) -> Result<String, String> {
    let url = site::asset_prefix().unwrap_or_default() + name;
    // A cached copy could be from an earlier release, which may not understand the scenario.
    let text = fetch_text_with_cache(&url, "no-cache").await?;
    // Some servers respond with their home page if a file is missing.
    if text.trim_start().starts_with('<') && !name.ends_with(".svg") { Err(url) } else { Ok(text) }
}

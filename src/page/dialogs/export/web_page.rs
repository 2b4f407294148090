//! Exports the application, the course and the current lesson or run as one HTML file.

use js_sys::encode_uri_component;
use monscope_core::lesson::LessonPath;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::{Lang, LocalizedText, escape_xml};
use monscope_view::page_url::PageUrl;
use monscope_view::share::{Opening, Shared};
use monscope_view::wording::caption::{scenario_name, title};
use monscope_view::wording::note;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::course::Course;
use super::file;
use super::guard::MAX_LISTED_ERRORS;
use crate::browser::{fetch_latest, site};
use crate::dialogs::share;
use crate::navigation::current_mode;
use crate::state::{Change, Notice, PageHandle, View};
use crate::{course, phrase};

const POLICY: &str = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:; \
    style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";
/// `monscope-offline.js` provides the file's scenario under the name in its `src` parameter.
const SCENARIO_FILE: &str = "scenario.txt";

/// Renders the button for the Export dialog.
pub(super) fn button(page: &PageHandle) -> Html {
    let label = page.lang.text(if site::IS_PACKED { phrase::ExportWebPage } else { phrase::ExportWebPageDebug });
    let onclick = page.callback(|page, _| save_web_page(page));
    html! {
        if share::can_share(page) {
            <button type="button" class="line" disabled={!site::IS_PACKED} {onclick}>{ label }</button>
        }
    }
}

/// What one file has besides the application and the course.
#[derive(Default)]
struct Content {
    title: String,
    file_stem: String,
    scenario: String,
    /// The URL with which the file opens.
    start: PageUrl,
    /// Whether `scenario` is a story or lesson that opens at its first step.
    is_whole_story: bool,
    /// Whether the file opens on the Learn list.
    is_whole_course: bool,
    omissions: Vec<LocalizedText>,
}

/// Closes the menu and dialog, and downloads the current view as a web page.
pub(crate) fn save_web_page(page: &PageHandle) {
    page.finish_typing();
    let content = current_content(page);

    page.dispatch(Change::CloseMenu);
    page.dispatch(Change::CloseDialog);
    page.notify(false, page.lang.plain(phrase::ExportWebPageBusy));
    spawn_local(download(page.clone(), content, course::current_lesson(page)));
}

/// Builds and downloads the file, and reports the outcome in a notification.
async fn download(page: PageHandle, mut content: Content, open_lesson: Option<LessonPath>) {
    let lang = page.lang;
    let html = match build(&mut content, open_lesson.as_ref(), lang).await {
        Ok(html) => html,
        Err(sentences) => {
            let lines = sentences.iter().map(|sentence| note::line(&sentence.text(lang))).collect();
            page.dispatch(Change::Notice(Some(Notice { is_error: true, lines })));
            return;
        }
    };

    let name = format!("{}.html", content.file_stem);
    let is_started = file::save_text(html, "text/html", &name);
    if is_started {
        let sentences = [phrase::ExportSaved.with("name", name)].into_iter().chain(content.omissions);
        let lines = sentences.map(|sentence| sentence.line(lang)).collect();
        page.dispatch(Change::Notice(Some(Notice { is_error: false, lines })));
    } else {
        page.notify(true, lang.plain(phrase::ExportFailed));
    }
}

fn current_content(page: &PageHandle) -> Content {
    let mut content = match share::mode_url(page) {
        // The run behind the Learn list stays out of the file, because the user cannot see what it is.
        Some(start) => {
            let title = page.lang.owned(current_mode(page).label());
            let is_whole_course = page.view == View::Lessons;
            Content { title, file_stem: "monscope".to_owned(), start, is_whole_course, ..Content::default() }
        }
        None => run_content(page),
    };
    if page.lang != Lang::En {
        content.start.lang = Some(page.lang);
    }
    content
}

fn run_content(page: &PageHandle) -> Content {
    let opening = if page.run.is_practicing() {
        Opening::Replay
    } else if page.run.story().is_shown() || page.is_editing() {
        Opening::FirstStep
    } else {
        Opening::Now
    };

    let shared = share::shared(page, opening);
    let is_whole_story = shared.scenario.has_steps() && shared.moment.is_none();
    Content {
        title: title(&shared.scenario, page.lang).to_owned(),
        file_stem: scenario_name(&shared.scenario, page.lang),
        start: start_url(page, &shared, is_whole_story),
        is_whole_story,
        is_whole_course: false,
        scenario: shared.text,
        omissions: shared.omissions,
    }
}

/// Returns the URL with which the file opens `shared`.
fn start_url(page: &PageHandle, shared: &Shared, is_whole_story: bool) -> PageUrl {
    let mut url = if let Some(practice_url) = share::practice_url(page) {
        practice_url
    } else if page.view == View::Troubleshoot {
        PageUrl { src: Some(SCENARIO_FILE.to_owned()), mode: page.view.mode(), ..PageUrl::default() }
    } else if is_whole_story {
        shared.options()
    } else {
        share::link_options(page, shared)
    };

    // The file contains the scenario, so the URL refers to it instead of repeating its text.
    if url.text.is_some() {
        url.src = Some(SCENARIO_FILE.to_owned());
        url.text = None;
    }

    // The file opens as the whole page, with the editor closed.
    url.show = None;
    if url.panel == Some(Panel::Editor) {
        url.panel = None;
    }
    url
}

/// Fetches the course and completes `content`. Returns the HTML, or the sentences that say why there is none.
async fn build(
    content: &mut Content,
    open_lesson: Option<&LessonPath>,
    lang: Lang,
) -> Result<String, Vec<LocalizedText>> {
    let explain_failure = |error: String| vec![phrase::ExportWebPageFailed.with("error", error)];
    let course = Course::fetch(open_lesson, lang).await.map_err(explain_failure)?;
    content.omissions.extend(course.omission());

    // Check only what is being handed out. A mistake in another lesson must not keep a student from exporting a run.
    let handed_out_lesson = if content.is_whole_story { open_lesson } else { None };
    let is_handed_out = |lesson: &LessonPath| {
        content.is_whole_course || handed_out_lesson.is_some_and(|open_lesson| open_lesson.name == lesson.name)
    };
    let errors = course.errors(is_handed_out, lang).await;
    if !errors.is_empty() {
        let listed_errors = errors.into_iter().take(MAX_LISTED_ERRORS);
        return Err([phrase::ExportWebPageErrors.into()].into_iter().chain(listed_errors).collect());
    }

    // A lesson of the course keeps its path, and so its translations and its place in the course.
    if content.start.src.is_some()
        && let Some(url) = handed_out_lesson.and_then(|lesson| course.exported_url(lesson))
    {
        content.start.src = Some(url);
    }
    render(content, &course, lang).await.map_err(explain_failure)
}

async fn render(
    Content { title, scenario, start, .. }: &Content,
    course: &Course,
    lang: Lang,
) -> Result<String, String> {
    let pack = fetch_asset("monscope-offline-app.js").await?;
    let loader = fetch_asset("monscope-offline.js").await?;
    let style = fetch_asset("page.css").await?;
    let icon = fetch_asset("icon.svg").await?;
    let licenses = fetch_asset("THIRD-PARTY-NOTICES.txt").await?;

    Ok(format!(
        include_str!("web_page.html"),
        lang = lang.tag(),
        policy = POLICY,
        title = escape_xml(title),
        icon = String::from(encode_uri_component(&icon)),
        style = style,
        start = escape_xml(start.to_fragment(None).trim_start_matches('#')),
        scenario = String::from(encode_uri_component(scenario)),
        loader = loader,
        about = lang.text(phrase::ExportWebPageAbout),
        licenses_label = lang.text(phrase::ExportWebPageLicenses),
        licenses = Vec::from_iter(licenses.lines().map(escape_xml)).join("\n"),
        course = course.to_script(),
        pack = pack,
    ))
}

async fn fetch_asset(name: &str) -> Result<String, String> {
    let url = site::asset_prefix().unwrap_or_default() + name;
    // A cached copy could be from an earlier release, which may not understand the scenario.
    Ok(fetch_latest(&url).await?)
}

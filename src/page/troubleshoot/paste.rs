//! A document of one's own: pasted, opened or dropped.

use monscope_core::mon::Time;
use monscope_core::player::trial::NOBODY_LEADS;
use monscope_core::player::what_if::as_printed;
use monscope_core::scenario::limits::DOCUMENT_MAX;
use monscope_core::scenario::{DocError, ENGINE, Origin, Place, Scenario, read};
use monscope_core::view::wording::{Lang, Line, Phrase, Said};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, DataTransfer, Element, FileList, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::page::browser::scripts;
use crate::page::stage::svg;
use crate::page::state::{Change, Notice, PageHandle};
use crate::page::widgets::Window;

/// Puts a document on the stage; what is there stays when it is a bad one. `at`: where on the page that was wanted.
/// `file` is where the text came from: the worker needs its name.
fn take(page: &PageHandle, document: &str, file: Option<Blob>, at: Option<Element>) {
    match read(document) {
        Ok(scenario) if scenario.origin == Origin::Written => put(page, scenario, Vec::new()),
        plain => {
            let page = page.clone();
            let source = file.map_or_else(|| JsValue::from(document), JsValue::from);
            spawn_local(async move { take_anything(&page, &source, plain, at).await });
        }
    }
}

fn put(page: &PageHandle, mut scenario: Scenario, says: Vec<Line>) {
    let (at, notice) = opened(&mut scenario, page.lang);
    let mut lines = notice.map_or_else(Vec::new, |notice| notice.lines);
    lines.extend(says);
    page.open(scenario, at);
    page.dispatch(Change::Say((!lines.is_empty()).then_some(Notice { bad: false, lines })));
}

/// The same with a text or files in whatever form people have them. The page itself knows the plain ones only: `plain`
/// is what it has read.
async fn take_anything(page: &PageHandle, source: &JsValue, plain: Result<Scenario, DocError>, at: Option<Element>) {
    page.notify(false, page.lang.plain(Phrase::PasteReading));
    let refuse = |mut lines: Vec<Line>| {
        lines.push(page.lang.plain(Phrase::NoticeBad));
        page.dispatch(Change::Say(Some(Notice { bad: true, lines })));
    };
    let (read, says) = match scripts::open(source, false, at.as_ref(), page.lang).await {
        None => (plain, Vec::new()),
        Some(opened) => {
            let says: Vec<Line> = opened.says().into_iter().map(Line::plain).collect();
            match opened.document() {
                Some(document) => (read(&document), says),
                // Logs were looked at, and nothing else was wanted.
                None if says.is_empty() => return page.dispatch(Change::Say(None)),
                None => return refuse(says),
            }
        }
    };
    match read {
        Ok(scenario) => put(page, scenario, says),
        Err(error) => refuse(vec![Line::plain(error.text(page.lang))]),
    }
}

/// Opens files. What is longer than people write is read elsewhere, and so are several: the page's memory never
/// shrinks.
fn open_files(page: &PageHandle, files: &FileList, at: Option<Element>) {
    let Some(file) = files.get(0) else { return };
    let (page, all) = (page.clone(), JsValue::from(files));
    let is_short = files.length() == 1 && file.size() <= DOCUMENT_MAX as f64;
    spawn_local(async move {
        let text = if is_short { text(&file).await } else { None };
        match text.filter(|text| !text.contains(char::REPLACEMENT_CHARACTER)) {
            Some(text) => take(&page, &text, Some(file.into()), at),
            None => {
                let plain = Err(DocError::new(Place::NOWHERE, Phrase::PasteUnreadable));
                take_anything(&page, &all, plain, at).await;
            }
        }
    });
}

async fn text(file: &Blob) -> Option<String> {
    JsFuture::from(file.text()).await.ok()?.as_string()
}

/// Opens what was dropped: files, or a text.
pub fn take_dropped(page: &PageHandle, data: &DataTransfer, at: Option<Element>) {
    match data.files().filter(|files| files.length() > 0) {
        Some(files) => open_files(page, &files, at),
        None => {
            if let Ok(text) = data.get_data("text/plain") {
                take(page, &text, None, at);
            }
        }
    }
}

/// The instant at which a document is opened, and what there is to know about it: what its author may not mean. A
/// cluster that Ceph printed is opened as it was then.
pub fn opened(scenario: &mut Scenario, lang: Lang) -> (Time, Option<Notice>) {
    let remarks = scenario.remarks();
    let at = as_printed(scenario).map(|(at, _)| at);
    let mut lines: Vec<Line> = remarks.iter().map(|said| Line::plain(said.text(lang))).collect();
    let engine = scenario.engine.unwrap_or(ENGINE);
    if engine != ENGINE {
        let phrase = if engine > ENGINE { Phrase::NoticeNewer } else { Phrase::NoticeOlder };
        lines.push(lang.plain(phrase));
    }
    let notice = (!lines.is_empty()).then_some(Notice { bad: false, lines });
    let is_new = matches!(scenario.origin, Origin::Ceph { .. }) && scenario.engine.is_none();
    (at.unwrap_or(if is_new { NOBODY_LEADS } else { Time::ZERO }), notice)
}

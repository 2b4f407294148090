//! Receives pasted text and files. An authored scenario opens in the player; all other input is diagnosed by the
//! worker.

use js_sys::Array;
use monscope_core::experiment::{NO_LEADER_AT, as_printed};
use monscope_core::input::read;
use monscope_core::internal::is_lone_sentence;
use monscope_core::mon::Time;
use monscope_core::scenario::limits::DOCUMENT_MAX;
use monscope_core::scenario::{ENGINE, Origin, Scenario};
use monscope_core::view::wording::{Lang, Line, Phrase};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, FileList};

use super::is_simulating;
use crate::page::state::case::{CaseChange, Submission, SubmissionCause};
use crate::page::state::{Change, Notice, PageHandle, View};

/// Opens files or text that were dropped or pasted on the page.
pub fn open_transfer(page: &PageHandle, data: &DataTransfer) {
    match data.files().filter(|files| files.length() > 0) {
        Some(files) => open_files(page, collect_files(&files)),
        None => {
            data.get_data("text/plain").iter().filter(|text| !text.is_empty()).for_each(|text| open_text(page, text))
        }
    }
}

pub(super) fn collect_files(files: &FileList) -> Vec<File> {
    (0..files.length()).filter_map(|index| files.get(index)).collect()
}

pub(super) fn open_text(page: &PageHandle, text: &str) {
    if try_open_scenario(page, text) {
        return;
    }
    let existing_files = files_to_extend(page);
    let numbered_name = |number: u64| Phrase::CasePasted.with("number", number).text(page.lang);
    let name = (1..)
        .map(numbered_name)
        .find(|name| existing_files.iter().all(|file| file.name() != *name))
        .unwrap_or_default();
    submit(page, text_file(&name, text).into_iter().collect());
}

pub(super) fn open_files(page: &PageHandle, files: Vec<File>) {
    let page = page.clone();
    spawn_local(async move {
        // Only the worker reads large files, because the page's memory never shrinks.
        let text = match &files[..] {
            [] => return,
            [file] if file.size() <= DOCUMENT_MAX as f64 => JsFuture::from(file.text()).await.ok(),
            _ => None,
        };
        let text = text.and_then(|text| text.as_string()).filter(|text| !text.contains(char::REPLACEMENT_CHARACTER));
        if !text.is_some_and(|text| try_open_scenario(&page, &text)) {
            submit(&page, files);
        }
    });
}

pub(super) fn text_file(name: &str, text: &str) -> Option<File> {
    File::new_with_str_sequence(&Array::of1(&text.into()), name).ok()
}

/// Opens `text` without waiting for the worker if it is a valid, non-imported scenario. Returns whether it did.
fn try_open_scenario(page: &PageHandle, text: &str) -> bool {
    let scenario = read(text).ok().filter(|scenario| !is_lone_sentence(text) && scenario.origin == Origin::Written);
    page.editor.set_source(scenario.is_some().then(|| text.to_owned()));
    scenario.map(|scenario| open_scenario(page, scenario, Vec::new())).is_some()
}

pub(super) fn open_scenario(page: &PageHandle, mut scenario: Scenario, remarks: Vec<String>) {
    let (start_time, notice) = prepare_document(&mut scenario, page.lang);
    let mut lines = notice.map_or_else(Vec::new, |notice| notice.lines);
    lines.extend(remarks.into_iter().map(Line::plain));
    page.run.show_recording(None);
    page.open(scenario, start_time);
    page.dispatch(Change::Case(CaseChange::FinishReading(Vec::new())));
    page.dispatch(Change::Notice((!lines.is_empty()).then_some(Notice { is_error: false, lines })));
}

/// Returns the evidence files that the user supplied, including those still being read.
fn user_files(page: &PageHandle) -> &[File] {
    let open_evidence = page.case.open.as_ref().map(|open_case| &open_case.evidence);
    let latest_submission = page.case.pending.as_ref().or(open_evidence).filter(|evidence| evidence.is_from_user());
    latest_submission.map_or(&[], |evidence| &evidence.files)
}

/// Returns the files that new evidence is added to. If the current case is not in view, returns none, so that a new
/// case starts.
fn files_to_extend(page: &PageHandle) -> &[File] {
    if page.view == View::Troubleshoot || is_simulating(page) { user_files(page) } else { &[] }
}

fn submit(page: &PageHandle, new_files: Vec<File>) {
    let is_same_file =
        |a: &File, b: &File| (a.name(), a.size(), a.last_modified()) == (b.name(), b.size(), b.last_modified());
    let existing_files = files_to_extend(page);
    let submission = if existing_files.is_empty() {
        Submission::new(SubmissionCause::NewCase, new_files)
    } else {
        let mut files: Vec<File> = existing_files
            .iter()
            .filter(|file| !new_files.iter().any(|new_file| is_same_file(new_file, file)))
            .cloned()
            .collect();
        let cause = SubmissionCause::FilesAdded(files.len());
        files.extend(new_files);
        Submission::new(cause, files)
    };
    page.dispatch(Change::Case(submission.into()));
}

/// Returns the time at which to open a scenario, and a notice with any remarks about it. An imported cluster opens at
/// the time when the simulation matches its status output.
pub fn prepare_document(scenario: &mut Scenario, lang: Lang) -> (Time, Option<Notice>) {
    let remarks = scenario.remarks();
    let imported_state_time = as_printed(scenario).map(|(at, _)| at);
    let mut lines: Vec<Line> = remarks.iter().map(|remark| Line::plain(remark.text(lang))).collect();
    let engine_version = scenario.engine.unwrap_or(ENGINE);
    if engine_version != ENGINE {
        let phrase = if engine_version > ENGINE { Phrase::NoticeNewer } else { Phrase::NoticeOlder };
        lines.push(lang.plain(phrase));
    }
    let notice = (!lines.is_empty()).then_some(Notice { is_error: false, lines });
    let is_fresh_import = matches!(scenario.origin, Origin::Ceph { .. }) && scenario.engine.is_none();
    (imported_state_time.unwrap_or(if is_fresh_import { NO_LEADER_AT } else { Time::ZERO }), notice)
}

//! Receives pasted text and files. An authored scenario opens in the player; all other input is diagnosed by the
//! worker.

use js_sys::Array;
use monscope_core::experiment::{NO_LEADER_AT, match_imported_status};
use monscope_core::input::{is_lone_sentence, read};
use monscope_core::mon::Time;
use monscope_core::scenario::limits::DOCUMENT_MAX;
use monscope_core::scenario::{ENGINE, Origin, Scenario};
use monscope_core::text::{Lang, Line};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, FileList};

use super::is_simulating;
use crate::phrase;
use crate::state::case::{CaseChange, Submission, SubmissionCause};
use crate::state::{Change, Notice, PageHandle, View};

/// Opens files or text that were dropped or pasted on the page.
pub(crate) fn open_transfer(page: &PageHandle, data: &DataTransfer) {
    if let Some(files) = data.files()
        && files.length() > 0
    {
        open_files(page, collect_files(&files));
    } else if let Ok(text) = data.get_data("text/plain")
        && !text.is_empty()
    {
        open_text(page, &text);
    }
}

pub(super) fn collect_files(files: &FileList) -> Vec<File> {
    (0..files.length()).filter_map(|index| files.get(index)).collect()
}

pub(super) fn open_text(page: &PageHandle, text: &str) {
    if try_open_scenario(page, text) {
        return;
    }
    let file = text_file(&unused_paste_name(page), text);
    submit(page, file.into_iter().collect());
}

/// Returns a name for pasted text, with the lowest number that no file of the case has.
fn unused_paste_name(page: &PageHandle) -> String {
    let existing_files = files_to_extend(page);
    let numbered_name = |number: u64| phrase::CasePasted.with("number", number).text(page.lang);
    let is_unused = |name: &String| existing_files.iter().all(|file| file.name() != *name);
    (1..).map(numbered_name).find(is_unused).unwrap_or_default()
}

pub(super) fn open_files(page: &PageHandle, files: Vec<File>) {
    let page = page.clone();
    spawn_local(async move {
        if files.is_empty() {
            return;
        }
        if let [file] = &files[..]
            && let Some(text) = read_small_text_file(file).await
            && try_open_scenario(&page, &text)
        {
            return;
        }
        submit(&page, files);
    });
}

/// Returns the text of a file, if it is valid UTF-8 and small enough to be a scenario.
async fn read_small_text_file(file: &File) -> Option<String> {
    // Only the worker reads large files, because the page's memory never shrinks.
    if file.size() > DOCUMENT_MAX as f64 {
        return None;
    }

    let text = JsFuture::from(file.text()).await.ok()?.as_string()?;
    // The browser decodes the file as UTF-8, and replaces invalid bytes.
    if text.contains(char::REPLACEMENT_CHARACTER) { None } else { Some(text) }
}

pub(super) fn text_file(name: &str, text: &str) -> Option<File> {
    File::new_with_str_sequence(&Array::of1(&text.into()), name).ok()
}

/// Opens `text` without waiting for the worker if it is a valid, non-imported scenario. Returns whether it did.
fn try_open_scenario(page: &PageHandle, text: &str) -> bool {
    match read(text) {
        Ok(scenario) if scenario.origin == Origin::Written && !is_lone_sentence(text) => {
            page.editor.set_source(Some(text.to_owned()));
            open_scenario(page, scenario, Vec::new());
            true
        }
        _ => {
            page.editor.set_source(None);
            false
        }
    }
}

/// Opens a scenario in the player, and shows `remarks` in a notice, after those of the scenario itself.
pub(super) fn open_scenario(page: &PageHandle, mut scenario: Scenario, remarks: Vec<String>) {
    let (start_time, notice) = prepare_document(&mut scenario, page.lang);
    let mut lines = notice.map_or_else(Vec::new, |notice| notice.lines);
    lines.extend(remarks.into_iter().map(Line::plain));

    page.open(scenario, start_time);
    page.dispatch(Change::Case(CaseChange::FinishReading(Vec::new())));
    page.dispatch(Change::Notice((!lines.is_empty()).then_some(Notice { is_error: false, lines })));
}

/// Returns the evidence files that the user supplied, including those still being read.
fn user_files(page: &PageHandle) -> &[File] {
    let open_evidence = page.case.open.as_ref().map(|open_case| &open_case.evidence);
    match page.case.pending.as_ref().or(open_evidence) {
        Some(submission) if submission.is_from_user() => &submission.files,
        _ => &[],
    }
}

/// Returns the files that new evidence is added to. If the current case is not in view, returns none, so that a new
/// case starts.
fn files_to_extend(page: &PageHandle) -> &[File] {
    if page.view == View::Troubleshoot || is_simulating(page) { user_files(page) } else { &[] }
}

fn submit(page: &PageHandle, new_files: Vec<File>) {
    let existing_files = files_to_extend(page);
    let submission = if existing_files.is_empty() {
        Submission::new(SubmissionCause::NewCase, new_files)
    } else {
        // A file that is submitted again replaces its earlier copy.
        let is_resubmitted = |file: &File| new_files.iter().any(|new_file| is_same_file(new_file, file));
        let mut files: Vec<File> = existing_files.iter().filter(|file| !is_resubmitted(file)).cloned().collect();
        let cause = SubmissionCause::FilesAdded(files.len());
        files.extend(new_files);
        Submission::new(cause, files)
    };
    page.dispatch(Change::Case(submission.into()));
}

fn is_same_file(a: &File, b: &File) -> bool {
    a.name() == b.name() && a.size() == b.size() && a.last_modified() == b.last_modified()
}

/// Returns the time at which to open a scenario, and a notice with any remarks about it. An imported cluster opens at
/// the time when the simulation matches its status output.
pub(crate) fn prepare_document(scenario: &mut Scenario, lang: Lang) -> (Time, Option<Notice>) {
    let remarks = scenario.remarks();
    let start_time = adjust_and_find_start(scenario);

    let mut lines: Vec<Line> = remarks.iter().map(|remark| Line::plain(remark.text(lang))).collect();
    let engine_version = scenario.engine.unwrap_or(ENGINE);
    if engine_version != ENGINE {
        let phrase = if engine_version > ENGINE { phrase::NoticeNewer } else { phrase::NoticeOlder };
        lines.push(lang.plain(phrase));
    }

    let notice = (!lines.is_empty()).then_some(Notice { is_error: false, lines });
    (start_time, notice)
}

/// Adjusts an imported cluster to its status output, and returns the time at which to open the scenario.
fn adjust_and_find_start(scenario: &mut Scenario) -> Time {
    if let Some((at, _)) = match_imported_status(scenario) {
        return at;
    }
    // Only a saved run has an engine version. A fresh import gets here if its cluster has no quorum.
    let is_fresh_import = matches!(scenario.origin, Origin::Ceph { .. }) && scenario.engine.is_none();
    if is_fresh_import { NO_LEADER_AT } else { Time::ZERO }
}

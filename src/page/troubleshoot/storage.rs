//! Keeps the standalone page's case across reloads. Session storage belongs to one tab, and is deleted with it.

use js_sys::{Array, Uint8Array};
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::Case;
use monscope_view::page_url::Symptom;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use web_sys::{File, FilePropertyBag, Storage, window};

use crate::browser::site;
use crate::phrase;
use crate::state::case::{CaseChange, Submission, SubmissionCause};
use crate::state::{Change, PageHandle};

const EVIDENCE_KEY: &str = "monscope-case";
const OPTIONS_KEY: &str = "monscope-case-options";
/// The format version that precedes each stored value. Values from release `9464ffa1` have the same layout but no
/// prefix. They never begin with `v`, so both forms can be read.
const VERSION_PREFIX: &str = "v1:";

#[derive(Default, Serialize, Deserialize)]
pub(super) struct SavedCase {
    /// The `cluster_key` of each scenario derived from the case, used to recognize them after a reload.
    pub keys: Vec<String>,
    example: Option<Symptom>,
    is_document: bool,
    /// Name, modification time and contents. Empty if the evidence was too large.
    files: Vec<(String, f64, Vec<u8>)>,
}

impl SavedCase {
    /// Submits the saved evidence again, with the saved options. Reports an error if it was too large to save.
    pub(super) fn restore(self, page: &PageHandle) {
        let dispatch = |change| page.dispatch(Change::Case(change));
        if self.files.is_empty() && self.example.is_none() {
            clear();
            dispatch(CaseChange::FinishReading(vec![page.lang.owned(phrase::CaseLost)]));
            return;
        }

        let cause = if self.is_document {
            SubmissionCause::Document
        } else {
            self.example.map_or(SubmissionCause::NewCase, SubmissionCause::Example)
        };
        let files = self.files.iter().filter_map(restore_file).collect();
        dispatch(Submission { is_restored: true, is_stored: true, ..Submission::new(cause, files) }.into());

        let (method, is_anonymous): (Option<Method>, bool) = read(OPTIONS_KEY).unwrap_or_default();
        if let Some(method) = method {
            dispatch(CaseChange::SetMethod(method));
        }
        dispatch(CaseChange::Anonymize(is_anonymous));
    }
}

fn restore_file((name, modified_ms, bytes): &(String, f64, Vec<u8>)) -> Option<File> {
    let options = FilePropertyBag::new();
    options.set_last_modified(*modified_ms);
    let parts = Array::of1(&Uint8Array::from(&bytes[..]));
    File::new_with_u8_array_sequence_and_options(&parts, name, &options).ok()
}

pub(super) fn load() -> Option<SavedCase> {
    read(EVIDENCE_KEY)
}

/// Saves the case's evidence. Returns `false` if it could not be stored.
pub(super) fn save(evidence: &Submission, case: &Case) -> bool {
    let example = if let SubmissionCause::Example(symptom) = evidence.cause { Some(symptom) } else { None };
    let keys = [&case.named.keys[..], &case.anonymous.keys].concat();
    let is_document = evidence.cause == SubmissionCause::Document;
    let mut saved_case = SavedCase { keys, example, is_document, files: Vec::new() };
    // Write once without the files, so that the previous case is replaced even if they do not fit.
    let is_saved = write(EVIDENCE_KEY, &saved_case);
    if example.is_some() {
        return is_saved;
    }

    // The original files can contain secrets, so only masked copies are stored.
    let Some(masked_copies) = case.masked_files() else { return false };
    for (name, bytes) in masked_copies {
        let original = evidence.files.iter().find(|file| file.name() == *name);
        let modified_ms = original.map_or(0.0, File::last_modified);
        saved_case.files.push((name.clone(), modified_ms, bytes.clone()));
    }
    write(EVIDENCE_KEY, &saved_case)
}

pub(super) fn save_options(method: Option<Method>, is_anonymous: bool) {
    write(OPTIONS_KEY, &(method, is_anonymous));
}

pub(super) fn clear() {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(EVIDENCE_KEY);
        let _ = storage.remove_item(OPTIONS_KEY);
    }
}

/// Stores `value` as text, with one character per serialized byte. Returns whether it succeeded.
fn write(key: &str, value: &impl Serialize) -> bool {
    let Ok(bytes) = postcard::to_vec(value) else { return false };
    let text: String = VERSION_PREFIX.chars().chain(bytes.into_iter().map(char::from)).collect();
    storage().is_some_and(|storage| storage.set_item(key, &text).is_ok())
}

fn read<T: DeserializeOwned>(key: &str) -> Option<T> {
    let text = storage()?.get_item(key).ok()??;
    let payload = if text.starts_with('v') { text.strip_prefix(VERSION_PREFIX)? } else { &text };
    let bytes: Vec<u8> = payload.chars().map(|c| c as u8).collect();
    postcard::from_bytes(&bytes).ok()
}

/// Returns the session storage, except in a frame or on disk, where other frames or local files would share it.
fn storage() -> Option<Storage> {
    if !site::is_top_level() || site::is_on_disk() {
        return None;
    }
    window()?.session_storage().ok()?
}

//! Keeps the standalone page's case across reloads. Session storage belongs to one tab, and is deleted with it.

use std::cell::Cell;

use js_sys::{Array, Uint8Array};
use monscope_core::diagnosis::Method;
use monscope_core::internal::MAX_SAVED_BYTES;
use monscope_core::view::case::{Case, Symptom};
use monscope_core::view::wording::Phrase;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FilePropertyBag, Storage, window};

use crate::page::browser::site;
use crate::page::state::case::{CaseChange, Submission, SubmissionCause};
use crate::page::state::{Change, PageHandle};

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
    pub fn restore(self, page: &PageHandle) {
        let dispatch = |change| page.dispatch(Change::Case(change));
        if self.files.is_empty() && self.example.is_none() {
            clear();
            return dispatch(CaseChange::FinishReading(vec![page.lang.owned(Phrase::CaseLost)]));
        }
        let cause = if self.is_document {
            SubmissionCause::Document
        } else {
            self.example.map_or(SubmissionCause::NewCase, SubmissionCause::Example)
        };
        let to_file = |(name, modified_ms, bytes): &(String, f64, Vec<u8>)| {
            let options = FilePropertyBag::new();
            options.set_last_modified(*modified_ms);
            File::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(&bytes[..])), name, &options)
                .ok()
        };
        let files = self.files.iter().filter_map(to_file).collect();
        dispatch(Submission { is_restored: true, ..Submission::new(cause, files) }.into());
        let (method, is_anonymous): (Option<Method>, bool) = read(OPTIONS_KEY).unwrap_or_default();
        method.into_iter().for_each(|method| dispatch(CaseChange::SetMethod(method)));
        dispatch(CaseChange::Anonymize(is_anonymous));
    }
}

pub(super) fn load() -> Option<SavedCase> {
    read(EVIDENCE_KEY)
}

/// Saves the case's evidence. Returns `false` if it could not be stored.
pub(super) async fn save(evidence: &Submission, case: &Case, is_current: &Cell<bool>) -> bool {
    let example = if let SubmissionCause::Example(symptom) = evidence.cause { Some(symptom) } else { None };
    let keys = [&case.named.keys[..], &case.anonymous.keys].concat();
    let mut saved_case =
        SavedCase { keys, example, is_document: evidence.cause == SubmissionCause::Document, files: Vec::new() };
    // Write once without the files, so that the previous case is replaced even if they do not fit.
    write(EVIDENCE_KEY, &saved_case);
    if let Some(masked_copies) = case.masked_files() {
        let mtime_of = |name: &str| evidence.files.iter().find(|file| file.name() == name).map(File::last_modified);
        saved_case.files.extend(
            masked_copies.iter().map(|(name, text)| (name.clone(), mtime_of(name).unwrap_or(0.0), text.clone())),
        );
        return !masked_copies.is_empty() && write(EVIDENCE_KEY, &saved_case);
    }
    if evidence.files.iter().map(|file| file.size()).sum::<f64>() > MAX_SAVED_BYTES as f64 {
        return false;
    }
    for file in &evidence.files {
        // Skip unreadable files, which the report already lists.
        if let Ok(buffer) = JsFuture::from(file.array_buffer()).await {
            saved_case.files.push((file.name(), file.last_modified(), Uint8Array::new(&buffer).to_vec()));
        }
    }
    // The user may have discarded the case while its files were being read.
    is_current.get() && write(EVIDENCE_KEY, &saved_case)
}

pub(super) fn save_options(method: Option<Method>, is_anonymous: bool) {
    write(OPTIONS_KEY, &(method, is_anonymous));
}

pub(super) fn clear() {
    storage()
        .iter()
        .for_each(|storage| [EVIDENCE_KEY, OPTIONS_KEY].iter().for_each(|key| _ = storage.remove_item(key)));
}

/// Stores `value` as text, with one character per serialized byte. Returns whether it succeeded.
fn write(key: &str, value: &impl Serialize) -> bool {
    let encode = |bytes: Vec<u8>| VERSION_PREFIX.chars().chain(bytes.into_iter().map(char::from)).collect::<String>();
    let text = postcard::to_allocvec(value).map(encode);
    text.ok().zip(storage()).is_some_and(|(text, storage)| storage.set_item(key, &text).is_ok())
}

fn read<T: DeserializeOwned>(key: &str) -> Option<T> {
    let text = storage()?.get_item(key).ok()??;
    let payload = if text.starts_with('v') { text.strip_prefix(VERSION_PREFIX)? } else { &text };
    let bytes: Vec<u8> = payload.chars().map(|c| c as u8).collect();
    postcard::from_bytes(&bytes).ok()
}

/// Returns the session storage, except in a frame or on disk, where other frames or local files would share it.
fn storage() -> Option<Storage> {
    let window = window()?;
    let is_top_level = JsValue::from(window.top().ok()??) == JsValue::from(window.clone());
    window.session_storage().ok()?.filter(|_| is_top_level && !site::is_on_disk())
}

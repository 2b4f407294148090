//! Streams files of any size through the diagnosis's reader.

use js_sys::{Date, Promise, Uint8Array};
use monscope_core::input::instant::Instant;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::phrase;
use monscope_diagnosis::troubleshoot::{Outcome, Session};
use monscope_view::page_url::Symptom;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use crate::protocol::{Progress, Response};
use crate::{Host, examples};

/// The size of each file slice. Slices are used because the Streams API, with its smaller chunks, takes three times as
/// long.
const CHUNK_BYTES: u64 = 4 << 20;
/// The input size above which progress is reported. Smaller inputs are read too quickly to need it.
const MIN_PROGRESS_BYTES: u64 = 4_000_000;

/// Diagnoses `files`, of which an earlier request has already diagnosed the first `known_file_count`.
pub(crate) async fn files(files: &[File], known_file_count: usize, host: &Host, lang: Lang) -> Outcome {
    let mut session = new_session(lang);
    let bytes_total = files.iter().map(file_size).sum();
    for (index, file) in files.iter().enumerate() {
        if index == known_file_count {
            session.begin_new_files();
        }

        let is_interrupted = match feed_file(file, &mut session, bytes_total, host).await {
            Ok(is_complete) => !is_complete,
            // Only warn: the unreadable entry may be a dropped folder, which looks like a file until it is read.
            Err(_) => {
                session.warn(phrase::CaseUnreadable.with("file", file.name()));
                session.reader().add_unread(&file.name());
                false
            }
        };

        let has_more_files = index + 1 < files.len();
        if is_interrupted || (has_more_files && host.is_cancelled()) {
            session.warn(phrase::CaseStopped);
            let first_unread_index = if is_interrupted { index } else { index + 1 };
            for unread_file in &files[first_unread_index..] {
                session.reader().add_unread(&unread_file.name());
            }
            break;
        }
    }

    // The page fetches the text of the guides.
    session.finish(|_| Vec::new())
}

pub(crate) fn example(symptom: Symptom, lang: Lang) -> Outcome {
    let mut session = new_session(lang);
    for (name, bytes) in examples::files(symptom) {
        session.reader().begin(name);
        session.reader().feed(bytes);
    }
    session.finish(|_| Vec::new())
}

fn new_session(lang: Lang) -> Session {
    let now = Instant(Date::now() as i64 * 1_000);
    Session::new(TimeDefaults { now, zone: None }, lang)
}

/// Feeds a file to the session. Returns `false` if the job was canceled before the end of the file.
async fn feed_file(file: &File, session: &mut Session, bytes_total: u64, host: &Host) -> Result<bool, JsValue> {
    let mut chunk = JsFuture::from(read_chunk(file, 0)?).await?;
    session.reader().begin(&file.name());

    for offset in (CHUNK_BYTES..file_size(file)).step_by(CHUNK_BYTES as usize) {
        // The browser reads the next chunk while this one is parsed.
        let next_chunk = read_chunk(file, offset)?;
        feed_chunk(&chunk, file, session, bytes_total, host);
        if session.reader().is_file_refused() {
            // The rest of the file is not needed.
            return Ok(true);
        }

        chunk = JsFuture::from(next_chunk).await?;
        if host.is_cancelled() {
            return Ok(false);
        }
    }

    feed_chunk(&chunk, file, session, bytes_total, host);
    Ok(true)
}

/// Feeds one chunk of `file` to the session, and reports the progress if the input is large.
fn feed_chunk(chunk: &JsValue, file: &File, session: &mut Session, bytes_total: u64, host: &Host) {
    let reader = session.reader();
    reader.feed(&Uint8Array::new(chunk).to_vec());
    if bytes_total > MIN_PROGRESS_BYTES {
        let progress = Progress { file: file.name(), bytes_read: reader.progress().bytes, bytes_total };
        host.report_progress(&Response::Progress(progress));
    }
}

fn read_chunk(file: &File, offset: u64) -> Result<Promise, JsValue> {
    Ok(file.slice_with_f64_and_f64(offset as f64, (offset + CHUNK_BYTES) as f64)?.array_buffer())
}

fn file_size(file: &File) -> u64 {
    file.size() as u64
}

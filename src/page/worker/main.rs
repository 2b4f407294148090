//! The worker: runs the page's long jobs, off the main thread where the browser allows it. It is fetched on first use.
//!
//! `www/workers/files.js` carries the messages of [`protocol`] in both directions.

mod diagnose;
mod examples;
mod experiments;
mod pictures;
mod protocol;

use js_sys::{Float32Array, Promise};
use monscope_core::text::{Lang, install_embedded_catalogs};
use wasm_bindgen::prelude::*;
use web_sys::File;

use crate::protocol::{Job, Request, Response};

#[wasm_bindgen]
extern "C" {
    /// The services that `www/workers/files-worker.js` provides for one job.
    pub type Host;

    /// Sends an encoded [`Response`] ahead of the result.
    #[wasm_bindgen(method)]
    fn progress(this: &Host, response: Vec<u8>);

    #[wasm_bindgen(method, js_name = isCancelled)]
    fn is_cancelled(this: &Host) -> bool;

    /// Resolves after the event loop has had a turn.
    #[wasm_bindgen(method, js_name = nextTask)]
    fn next_task(this: &Host) -> Promise;

    /// Paints a display list, and resolves to the bytes of a PNG.
    #[wasm_bindgen(method)]
    fn paint(this: &Host, numbers: Float32Array, strings: &str, colors: Vec<String>, font: &str) -> Promise;
}

impl Host {
    fn report_progress(&self, progress: &Response) {
        self.progress(postcard::to_vec(progress).unwrap_or_default());
    }
}

/// Runs an encoded [`Request`], and returns the encoded [`Response`].
#[wasm_bindgen]
pub async fn run(request: Vec<u8>, files: Vec<File>, host: Host) -> Result<Vec<u8>, JsError> {
    // The worker recognizes monscope's own reports in every language, so it contains all the catalogs.
    install_embedded_catalogs();
    let Request { lang, job } = postcard::from_bytes(&request)?;
    let lang = Lang::from_tag(&lang).unwrap_or_default();

    let file_response = |file: Result<Vec<u8>, String>| file.map_or_else(Response::Failed, Response::File);
    let response = match job {
        Job::Diagnose { known_files } => Response::Diagnosed(diagnose::files(&files, known_files, &host, lang).await),
        Job::Example(symptom) => Response::Diagnosed(diagnose::example(symptom, lang)),
        Job::Animation { run, light, dark } => {
            file_response(pictures::render_animation(&run, light, dark, &host, lang))
        }
        Job::Slides { run, colors, name } => {
            file_response(pictures::render_slide_archive(&run, &colors, &name, &host, lang).await)
        }
        Job::Sweep { scenario, spec } => {
            experiments::sweep(&scenario, &spec, &host, lang).await.unwrap_or_else(Response::Failed)
        }
        Job::Find { scenario, spec } => {
            experiments::find(&scenario, &spec, &host, lang).await.unwrap_or_else(Response::Failed)
        }
    };
    Ok(postcard::to_vec(&response)?)
}

const fn main() {}

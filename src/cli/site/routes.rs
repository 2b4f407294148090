//! Maps requests to responses.
//!
//! The site is at `/`. `/open/TOKEN/` lists the names of the user's files as JSON, and `/open/TOKEN/N` is the file at
//! index N. No part of a request is ever used as a file system path.

use std::io;
use std::path::{Path, PathBuf};

use http_body_util::{Channel, Either, Full};
use hyper::body::{Bytes, Incoming};
use hyper::header::{self, HeaderValue};
use hyper::http::uri::Authority;
use hyper::{Method, Request, StatusCode};
use monscope_core::lesson::pack_course;
use monscope_site::{COURSE_PACK, Pack};
use percent_encoding::percent_decode_str;
use tokio::io::AsyncReadExt;
use tokio::task::spawn_blocking;

use super::EmbeddedFiles;
use super::previews::Preview;
use crate::input;

type Body = Either<Full<Bytes>, Channel<Bytes, io::Error>>;
type Response = hyper::Response<Body>;

const CHUNK_BYTES: usize = 256 << 10;
const MIME_BINARY: &str = "application/octet-stream";
const MIME_JSON: &str = "application/json";
const MIME_TEXT: &str = "text/plain; charset=utf-8";

/// An input named on the command line.
pub(super) struct UserFile {
    pub(crate) path: PathBuf,
    /// The buffered data, if the input is a pipe. `None` for a regular file, which is reread on each request so that
    /// reloading the page shows edits.
    pub(crate) pipe_contents: Option<Bytes>,
}

/// The content that the server offers.
pub(super) struct Routes {
    pub(crate) site_files: EmbeddedFiles,
    /// The secret that a URL must contain to access the user's files.
    pub(crate) token: String,
    pub(crate) user_files: Vec<UserFile>,
}

impl Routes {
    pub(crate) async fn respond(&self, request: &Request<Incoming>) -> Response {
        if !has_loopback_host(request) {
            return error_response(StatusCode::FORBIDDEN, "the Host header must be 127.0.0.1 or localhost");
        }
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            let mut response = error_response(StatusCode::METHOD_NOT_ALLOWED, "method not allowed");
            response.headers_mut().insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
            return response;
        }

        let path = percent_decode_str(request.uri().path()).decode_utf8_lossy();
        let path = path.trim_start_matches('/');
        let response = match path.strip_prefix("open/").and_then(|rest| rest.split_once('/')) {
            Some((token, file_index)) if token == self.token => self.serve_user_file(file_index).await,
            Some(_) => {
                Some(error_response(StatusCode::NOT_FOUND, "this link has expired; use the latest URL from monscope"))
            }
            None => self.serve_site_file(if path.is_empty() { "index.html" } else { path }).await,
        };
        response.unwrap_or_else(|| error_response(StatusCode::NOT_FOUND, "not found"))
    }

    async fn serve_site_file(&self, path: &str) -> Option<Response> {
        if let Some((_, contents)) = self.site_files.iter().find(|(name, _)| *name == path) {
            return Some(ok_response(content_type(path), full_body(*contents)));
        }

        // Packs and previews are generated on demand.
        let site_files = self.site_files;
        let rendering = if let Some(pack) = Pack::from_file_name(path) {
            spawn_blocking(move || pack.render(site_files).ok())
        } else if path == COURSE_PACK {
            spawn_blocking(move || Some(render_course(site_files)))
        } else {
            let preview = Preview::all().find(|preview| preview.path() == path)?;
            spawn_blocking(move || preview.render().ok())
        };
        Some(match rendering.await {
            Ok(Some(contents)) => ok_response(content_type(path), full_body(contents)),
            _ => error_response(StatusCode::INTERNAL_SERVER_ERROR, "cannot generate this file"),
        })
    }

    /// Serves one of the user's files, or the list of their names if `file_index` is empty.
    async fn serve_user_file(&self, file_index: &str) -> Option<Response> {
        let mut response = if file_index.is_empty() {
            ok_response(MIME_JSON, full_body(serde_json::Value::from(self.file_names()).to_string()))
        } else {
            let file = self.user_files.get(file_index.parse::<usize>().ok()?)?;
            file_response(file).await
        };
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        Some(response)
    }

    /// Returns the files' paths relative to their common folder, so that `a/mon.log` and `b/mon.log` stay distinct.
    fn file_names(&self) -> Vec<String> {
        let paths: Vec<&Path> = self.user_files.iter().map(|file| file.path.as_path()).collect();
        let Some(first_path) = paths.first() else { return Vec::new() };

        let contains_all = |folder: &&Path| paths.iter().all(|path| path.starts_with(folder));
        let common_folder = first_path.ancestors().skip(1).find(contains_all).unwrap_or(Path::new(""));
        paths.iter().map(|path| input::label(path.strip_prefix(common_folder).unwrap_or(path)).into_owned()).collect()
    }
}

fn render_course(site_files: EmbeddedFiles) -> String {
    let course_files = site_files.iter().filter(|(name, _)| name.starts_with("course/"));
    let files: Vec<_> = course_files.map(|(name, contents)| (name.to_string(), *contents)).collect();
    pack_course(&files)
}

async fn file_response(file: &UserFile) -> Response {
    if let Some(bytes) = &file.pipe_contents {
        return ok_response(MIME_BINARY, full_body(bytes.clone()));
    }
    match tokio::fs::File::open(&file.path).await {
        Ok(opened_file) => ok_response(MIME_BINARY, streaming_body(opened_file)),
        Err(error) => error_response(StatusCode::NOT_FOUND, &format!("{}: {error}", file.path.display())),
    }
}

/// Returns whether the Host header names the loopback interface, which guards against DNS rebinding. Any port is
/// accepted, because an SSH tunnel may change it.
fn has_loopback_host(request: &Request<Incoming>) -> bool {
    let Some(host) = request.headers().get(header::HOST) else { return false };
    let Ok(authority) = Authority::try_from(host.as_bytes()) else { return false };
    matches!(authority.host().to_ascii_lowercase().as_str(), "127.0.0.1" | "localhost" | "[::1]")
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("css") => "text/css; charset=utf-8",
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("json") => MIME_JSON,
        Some("md" | "txt") => MIME_TEXT,
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        _ => MIME_BINARY,
    }
}

fn full_body(contents: impl Into<Bytes>) -> Body {
    Either::Left(Full::new(contents.into()))
}

/// Streams a file in chunks, because logs can be larger than memory.
fn streaming_body(mut file: tokio::fs::File) -> Body {
    let (mut sender, body) = Channel::new(1);
    tokio::spawn(async move {
        loop {
            let mut chunk = Vec::with_capacity(CHUNK_BYTES);
            if let Err(error) = file.read_buf(&mut chunk).await {
                sender.abort(error);
                return;
            }
            if chunk.is_empty() {
                return;
            }

            let has_client_left = sender.send_data(chunk.into()).await.is_err();
            if has_client_left {
                return;
            }
        }
    });
    Either::Right(body)
}

fn ok_response(content_type: &'static str, body: Body) -> Response {
    let mut response = Response::new(body);
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type));
    response.headers_mut().insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    response
}

fn error_response(status: StatusCode, message: &str) -> Response {
    let mut response = ok_response(MIME_TEXT, full_body(format!("{message}\n")));
    *response.status_mut() = status;
    response
}

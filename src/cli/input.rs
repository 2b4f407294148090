//! Reads inputs: a built-in scenario by name, a file, or `-` for standard input.

use std::borrow::Cow;
use std::fs::File;
use std::io::{IsTerminal, Read};
use std::path::{Path, PathBuf};
use std::{fs, io};

use monscope_core::input::source_errors::{source_errors, status_warnings, with_source_lines};
use monscope_core::input::{Document, FILE_MAX};
use monscope_core::lint::{AuthorMistake, Linter, Severity};
use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::scenario::syntax::Position;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::anonymize::HIDDEN_VALUE;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::evidence::{document_evidence, logs};
use monscope_diagnosis::files::{document_text, open_document};

use crate::error::{Error, Result};
use crate::{output, phrase};

/// The number of bytes read from the start of a file to detect whether it is a log. Matches the web UI's limit.
const LOG_DETECTION_BYTES: u64 = 64 << 10;

pub(crate) fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Returns the built-in scenario that `path` names, unless the user has a file of that name. A folder is no scenario.
pub(crate) fn find_built_in(path: &Path) -> Option<&'static Entry> {
    if path.symlink_metadata().is_ok() && !path.is_dir() {
        return None;
    }
    gallery::find(path.to_str()?)
}

pub(crate) fn built_in_names<'a>() -> impl Iterator<Item = &'a str> {
    GALLERY.iter().map(|entry| entry.slug)
}

pub(crate) fn is_missing(path: &Path) -> bool {
    let is_absent = path.symlink_metadata().is_err_and(|error| error.kind() == io::ErrorKind::NotFound);
    is_absent && !is_stdin(path) && find_built_in(path).is_none()
}

/// Returns the name that messages use for an input.
pub(crate) fn label(path: &Path) -> Cow<'_, str> {
    if is_stdin(path) { "standard input".into() } else { path.to_string_lossy() }
}

/// Asks the user to paste the input if `path` is standard input on a terminal. Returns whether it asked.
pub(crate) fn prompt_if_interactive(path: &Path, input_description: &str) -> bool {
    let is_interactive = is_stdin(path) && io::stdin().is_terminal();
    if is_interactive {
        let eof_keys = if cfg!(windows) { "Ctrl-Z and Enter" } else { "Ctrl-D" };
        output::note(format!("paste {input_description}, then press {eof_keys} on an empty line"));
    }
    is_interactive
}

/// Loads a scenario, and warns about anything in it that its author may not intend.
pub(crate) fn load_scenario(path: &Path, lang: Lang) -> Result<Scenario> {
    load_document(path, lang).map(|(document, _)| document.scenario)
}

/// Loads a scenario to run, and fails if it has errors. Also returns what the file reports about a real cluster,
/// because converting status output to a scenario loses details.
pub(crate) fn load_with_evidence(path: &Path, lang: Lang) -> Result<(Scenario, Evidence)> {
    let (document, bytes) = read_document(path, lang)?;
    let text = document_text(&bytes);
    let (errors, warnings): (Vec<_>, Vec<_>) =
        find_mistakes(&document, &text).into_iter().partition(|mistake| mistake.severity == Severity::Error);
    print_mistakes(&warnings, &label(path), lang);
    reject_errors(&errors, &text, &label(path), lang)?;

    let evidence = document_evidence(&document, &label(path), &bytes);
    Ok((document.scenario, evidence))
}

/// Loads a scenario to export, and fails if it has errors or false expectations.
pub(crate) fn load_for_export(path: &Path, lang: Lang) -> Result<Scenario> {
    let (document, bytes) = read_document(path, lang)?;
    let text = document_text(&bytes);
    if !document.is_status() {
        reject_errors(&Linter::new(&text, &document.scenario).export_errors(), &text, &label(path), lang)?;
    }

    print_warnings(&document, &text, &label(path), lang);
    Ok(document.scenario)
}

fn reject_errors(mistakes: &[AuthorMistake], text: &str, label: &str, lang: Lang) -> Result<()> {
    if mistakes.is_empty() {
        return Ok(());
    }
    let errors = with_source_lines(mistakes.iter().map(AuthorMistake::to_error).collect(), text);
    Err(Error::from_source_errors(label, &errors, lang))
}

/// Reads and parses a scenario file, and prints its warnings. Returns the parsed document and its text.
pub(crate) fn load_document(path: &Path, lang: Lang) -> Result<(Document, String)> {
    let (document, bytes) = read_document(path, lang)?;
    let text = document_text(&bytes);
    print_warnings(&document, &text, &label(path), lang);
    Ok((document, text))
}

fn read_document(path: &Path, lang: Lang) -> Result<(Document, Vec<u8>)> {
    if is_missing(path) {
        return Err(Error::new(format!("no file or built-in scenario named `{}`", path.display()))
            .suggest(path, built_in_names())
            .help("`monscope list` shows the built-in scenarios"));
    }

    prompt_if_interactive(path, "a scenario");
    let bytes = read(path, lang)?;
    let document = parse(&bytes, &label(path), lang)?;
    Ok((document, bytes))
}

/// Prints all mistakes as warnings, for a command that publishes nothing.
pub(crate) fn print_warnings(document: &Document, text: &str, label: &str, lang: Lang) {
    print_mistakes(&find_mistakes(document, text), label, lang);
}

fn print_mistakes(mistakes: &[AuthorMistake], label: &str, lang: Lang) {
    for mistake in mistakes {
        output::warn(format!("{label}: {}", mistake.to_error().text(lang)));
    }
}

/// Lists a document's mistakes, except its false expectations.
fn find_mistakes(document: &Document, text: &str) -> Vec<AuthorMistake> {
    if document.is_status() {
        let warnings = status_warnings(text, document).into_iter();
        return warnings.map(|message| AuthorMistake::warning(Position::NOWHERE, message)).collect();
    }
    Linter::new(text, &document.scenario).finish_without_claims()
}

pub(crate) fn parse(bytes: &[u8], label: &str, lang: Lang) -> Result<Document> {
    open_document(bytes)
        .map_err(|error| Error::from_source_errors(label, &source_errors(&document_text(bytes), error), lang))
}

/// Reads a whole input of at most [`FILE_MAX`] bytes.
pub(crate) fn read(path: &Path, lang: Lang) -> Result<Vec<u8>> {
    if let Some(entry) = find_built_in(path) {
        return Ok(entry.text.into());
    }

    // A pipe's size is unknown in advance, so also enforce the limit while reading.
    if file_size(path).is_none_or(|size| size <= FILE_MAX as u64) {
        // One extra byte shows whether the input exceeds the limit.
        let bytes = read_prefix(path, FILE_MAX as u64 + 1)?;
        if bytes.len() <= FILE_MAX {
            return Ok(bytes);
        }
    }
    Err(Error::new(format!("{}: {}", label(path), lang.text(phrase::GivenLong)))
        .help("if it is a log, use `monscope why`, which has no size limit"))
}

/// Returns the size in bytes, or `None` if `path` is not a regular file.
pub(crate) fn file_size(path: &Path) -> Option<u64> {
    let metadata = fs::metadata(path).ok()?;
    if metadata.is_file() && !is_stdin(path) { Some(metadata.len()) } else { None }
}

pub(crate) fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if is_stdin(path) { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) })
}

fn read_prefix(path: &Path, max_bytes: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    open(path)
        .and_then(|file| file.take(max_bytes).read_to_end(&mut bytes))
        .map_err(|error| Error::cannot_read(path, error))?;
    Ok(bytes)
}

pub(crate) fn is_log(path: &Path) -> Result<bool> {
    let bytes = read_prefix(path, LOG_DETECTION_BYTES)?;
    Ok(!bytes.is_empty() && logs::is_log(&bytes))
}

/// Whether messages about the input show its paths, which often contain the names of hosts and monitors.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Paths {
    #[default]
    Shown,
    Hidden,
}

/// The input that could not be read.
#[derive(Default)]
pub(crate) struct Unread {
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) errors: Vec<Error>,
    paths_in_messages: Paths,
}

impl Unread {
    pub(crate) fn new(paths_in_messages: Paths) -> Self {
        Self { paths_in_messages, ..Self::default() }
    }

    fn shown_path<'a>(&self, path: &'a Path) -> &'a Path {
        match self.paths_in_messages {
            Paths::Shown => path,
            Paths::Hidden => Path::new(HIDDEN_VALUE),
        }
    }

    pub(crate) fn add(&mut self, path: &Path, cause: io::Error) {
        self.paths.push(path.to_owned());
        self.errors.push(Error::cannot_read(self.shown_path(path), cause));
    }
}

/// Lists a folder's files recursively, sorted by path. Any other path expands to itself. An unreadable subfolder is
/// skipped and added to `unread`.
pub(crate) fn expand_folder(path: &Path, unread: &mut Unread) -> Vec<PathBuf> {
    if is_stdin(path) || !path.is_dir() {
        return vec![path.to_owned()];
    }

    let initial_error_count = unread.errors.len();
    let mut files = Vec::new();
    collect_files(path, &mut files, unread);
    if files.is_empty() && unread.errors.len() == initial_error_count {
        unread.errors.push(Error::new(format!("the folder `{}` contains no files", unread.shown_path(path).display())));
    }
    files
}

fn collect_files(folder: &Path, files: &mut Vec<PathBuf>, unread: &mut Unread) {
    let mut entries = match list_folder(folder) {
        Ok(entries) => entries,
        Err(error) => {
            unread.add(folder, error);
            return;
        }
    };
    // The manual and the previews quote Ceph's errors. Recognize the folder by its contents, because it can be renamed.
    if folder.join("monscope-figure-app_bg.wasm").is_file() {
        output::note(format!("skipping monscope's own files in `{}`", unread.shown_path(folder).display()));
        return;
    }

    entries.sort();
    skip_ambiguous_cluster_folders(&mut entries, unread);
    for entry in entries {
        if entry.is_file() {
            files.push(entry);
        } else if entry.is_dir() && !entry.is_symlink() {
            collect_files(&entry, files, unread);
        } else {
            output::warn(format!("skipping `{}`: not a regular file", unread.shown_path(&entry).display()));
            // A link may lead to evidence, unlike a socket or a device.
            if entry.is_symlink() {
                unread.paths.push(entry);
            }
        }
    }
}

fn list_folder(folder: &Path) -> io::Result<Vec<PathBuf>> {
    fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
}

/// Skips per-cluster folders (cephadm's /var/log/ceph/FSID) if there are several, to avoid mixing unrelated logs.
fn skip_ambiguous_cluster_folders(entries: &mut Vec<PathBuf>, unread: &mut Unread) {
    let cluster_folders: Vec<PathBuf> = entries.iter().filter(|entry| is_cluster_folder(entry)).cloned().collect();
    if cluster_folders.len() <= 1 {
        return;
    }

    let names: Vec<String> =
        cluster_folders.iter().map(|cluster| format!("`{}`", unread.shown_path(cluster).display())).collect();
    let error = Error::new(format!("skipping the folders of several clusters: {}", names.join(", ")));
    unread.errors.push(error.help("specify the folder of a single cluster"));
    entries.retain(|entry| !cluster_folders.contains(entry));
    unread.paths.extend(cluster_folders);
}

/// Returns whether `path` is a folder whose name has the form of a cluster's FSID (a UUID).
fn is_cluster_folder(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && path.is_dir()
}

//! `monscope [INPUT]...`: serves the page and opens it in the browser.

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use monscope_core::scenario::gallery::Entry;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::evidence::logs::is_log;
use monscope_diagnosis::files::{UNREAD_PLACEHOLDER, document_text};

use super::routes::{Routes, UserFile};
use super::{EmbeddedFiles, Site, server};
use crate::error::{Error, Result};
use crate::{args, input, output};

const DEFAULT_PORT: u16 = 8080;

#[derive(Default, PartialEq, Eq, clap::Args)]
pub(crate) struct Args {
    /// What to open: a built-in scenario, a scenario or lesson file, status output, or logs
    #[arg(value_name = "INPUT")]
    inputs: Vec<PathBuf>,
    /// Serve the page on this port of 127.0.0.1 [default: 8080, or any free port]
    #[arg(long)]
    port: Option<u16>,
    /// Print the URL without opening a browser
    #[arg(long)]
    no_browser: bool,
}

/// Serves the page with the given inputs. Without `lang`, the page follows the browser's language.
pub(crate) fn execute(args: &Args, site: Site, lang: Option<Lang>) -> Result<ExitCode> {
    if let Some(first_input) = args.inputs.first() {
        args::require_known_input(first_input)?;
    }
    // Fail early if this build has no web interface, because loading the inputs may block on standard input.
    site.files()?;

    let mut query_params = Vec::new();
    let files = match args.inputs.iter().find_map(|path| find_story(path)) {
        Some(built_in) if args.inputs.len() > 1 => {
            return Err(Error::new(format!("the scenario `{}` cannot be opened with other inputs", built_in.slug)));
        }
        Some(built_in) => {
            query_params.push(format!("scenario={}", built_in.slug));
            Vec::new()
        }
        None => load_inputs(&args.inputs, lang.unwrap_or_default())?,
    };

    let server = Server::bind(site, args.port, args.no_browser)?;
    server.serve(query_params, files, lang, output::print_line)
}

/// Returns the built-in scenario that `path` names, unless it also names a folder that may contain evidence.
fn find_story(path: &Path) -> Option<&'static Entry> {
    let story = input::find_built_in(path)?;
    let Ok(entries) = path.read_dir() else { return Some(story) };

    // Slides are often in a folder that is named after their story.
    let has_only_pictures = entries.flatten().all(|entry| is_picture_or_hidden(&entry.file_name().to_string_lossy()));
    has_only_pictures.then_some(story)
}

fn is_picture_or_hidden(file_name: &str) -> bool {
    file_name.starts_with('.') || [".svg", ".png", ".pdf"].iter().any(|extension| file_name.ends_with(extension))
}

/// A server that is bound to its port, but is not serving yet.
pub(crate) struct Server {
    site_files: EmbeddedFiles,
    listener: TcpListener,
    no_browser: bool,
}

impl Server {
    pub(crate) fn bind(site: Site, port: Option<u16>, no_browser: bool) -> Result<Self> {
        Ok(Self { site_files: site.files()?, listener: listen(port)?, no_browser })
    }

    /// Serves a scenario and opens it in the browser, where playback pauses at each of the scenario's notes.
    ///
    /// Prints the URL to standard error, because standard output may contain JSON.
    pub(crate) fn show_scenario(self, name: &str, text: String, lang: Option<Lang>) -> Result<ExitCode> {
        let file = UserFile { path: name.into(), pipe_contents: Some(text.into()) };
        self.serve(vec!["notes=wait".to_owned()], vec![file], lang, |message| {
            output::print_detail(message);
            Ok(())
        })
    }

    fn serve(
        self,
        mut query_params: Vec<String>,
        user_files: Vec<UserFile>,
        lang: Option<Lang>,
        print_url: fn(String) -> Result<()>,
    ) -> Result<ExitCode> {
        query_params.extend(lang.map(|lang| format!("lang={}", lang.tag())));
        let query = if query_params.is_empty() { String::new() } else { format!("?{}", query_params.join("&")) };
        let token = random_token()?;
        // Put the secret token in the fragment, which browsers omit from Referer headers.
        let fragment = if user_files.is_empty() { String::new() } else { format!("#open={token}") };

        let to_start_error = |error| Error::new(format!("cannot start the server: {error}"));
        let url = format!("http://{}/{query}{fragment}", self.listener.local_addr().map_err(to_start_error)?);
        print_url(format!("Serving monscope at {url} (press Ctrl-C to stop)"))?;
        if !self.no_browser
            && let Err(error) = open::that_detached(&url)
        {
            output::warn(format!("cannot open a browser: {error}"));
            output::help("open the URL above in your browser");
        }

        let Err(error) = server::serve(self.listener, Routes { site_files: self.site_files, token, user_files });
        Err(to_start_error(error))
    }
}

/// Loads the inputs and validates them as the page will, so that errors are reported in the terminal.
fn load_inputs(inputs: &[PathBuf], lang: Lang) -> Result<Vec<UserFile>> {
    let mut files = Vec::new();
    let mut has_logs = false;
    let mut unread = input::Unread::default();
    for path in expand_folders(inputs, &mut unread)? {
        let piped_bytes = read_if_pipe(&path, lang)?;
        has_logs |= match &piped_bytes {
            Some(bytes) => is_log(bytes),
            None => input::is_log(&path)?,
        };
        files.push(UserFile { path, pipe_contents: piped_bytes.map(Into::into) });
    }

    let is_evidence = has_logs || is_status_output(&files, lang)?;
    if is_evidence {
        // Pass the unreadable files too, so that the report names them.
        let placeholder = |path| UserFile { path, pipe_contents: Some(UNREAD_PLACEHOLDER.into()) };
        files.extend(unread.paths.into_iter().map(placeholder));
    } else {
        validate_documents(&files, lang)?;
    }
    Ok(files)
}

/// Lists the files of all inputs, and prints the errors. If there is no file to open, the last error is fatal.
fn expand_folders(inputs: &[PathBuf], unread: &mut input::Unread) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for path in inputs {
        paths.extend(input::expand_folder(path, unread));
    }

    let fatal_error = if paths.is_empty() { unread.errors.pop() } else { None };
    for error in &unread.errors {
        error.print();
    }
    match fatal_error {
        Some(error) => Err(error),
        None => Ok(paths),
    }
}

/// Validates files that are neither logs nor status output. The page opens only the first.
fn validate_documents(files: &[UserFile], lang: Lang) -> Result<()> {
    let Some(first_file) = files.first() else { return Ok(()) };
    let label = input::label(&first_file.path);
    let bytes = read_contents(first_file, lang)?;
    let document = input::parse(&bytes, &label, lang)?;
    input::print_warnings(&document, &document_text(&bytes), &label, lang);
    if files.len() > 1 {
        output::warn(format!("opening only `{label}`: multiple inputs must be status output or logs"));
    }
    Ok(())
}

fn is_status_output(files: &[UserFile], lang: Lang) -> Result<bool> {
    let mut reader = Reader::default();
    for file in files {
        reader.begin(&input::label(&file.path));
        reader.feed(&read_contents(file, lang)?);
    }
    Ok(reader.into_reading().cluster.is_ok_and(|document| document.is_status()))
}

fn read_contents(file: &UserFile, lang: Lang) -> Result<Vec<u8>> {
    match &file.pipe_contents {
        Some(bytes) => Ok(bytes.to_vec()),
        None => input::read(&file.path, lang),
    }
}

/// Reads a pipe into memory, because a pipe can be read only once. Returns `None` for a regular file.
fn read_if_pipe(path: &Path, lang: Lang) -> Result<Option<Vec<u8>>> {
    input::prompt_if_interactive(path, "a scenario, status output or a log");
    let is_regular_file = input::file_size(path).is_some();
    if is_regular_file { Ok(None) } else { input::read(path, lang).map(Some) }
}

/// Returns 32 random hexadecimal digits.
pub(crate) fn random_token() -> Result<String> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| Error::new(format!("cannot generate random numbers: {error}")))?;
    Ok(format!("{:032x}", u128::from_le_bytes(bytes)))
}

fn listen(port: Option<u16>) -> Result<TcpListener> {
    let bind = |port| {
        TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
            Error::new(format!("cannot listen on port {port}: {error}")).help("`--port 0` picks a free port")
        })
    };
    match port {
        Some(port) => bind(port),
        None => bind(DEFAULT_PORT).or_else(|_| bind(0)),
    }
}

//! Tests of the local HTTP server.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

use crate::{monscope, run};

struct ServerProcess {
    child: Child,
    port: u16,
    /// The part of the printed URL after `http://HOST:PORT/`.
    url_suffix: String,
}

impl ServerProcess {
    fn start(args: &[&str]) -> Self {
        Self::spawn(monscope("--no-browser --port 0").args(args))
    }

    fn spawn(command: &mut Command) -> Self {
        let mut child = command.stdout(Stdio::piped()).spawn().expect("a process");
        let mut line = String::new();
        BufReader::new(child.stdout.take().expect("a pipe")).read_line(&mut line).expect("a line");
        let url = line.split(' ').find_map(|word| word.strip_prefix("http://127.0.0.1:")?.split_once('/'));
        let (port, url_suffix) = url.expect("a loopback URL");
        Self { child, port: port.parse().expect("a port"), url_suffix: url_suffix.to_owned() }
    }

    /// Sends a request and returns the status, headers and body. Uses HTTP/1.0 to avoid chunked encoding.
    fn request(&self, method: &str, path: &str, host: &str) -> (u16, String, String) {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).expect("the server is listening");
        write!(stream, "{method} {path} HTTP/1.0\r\nHost: {host}\r\n\r\n").expect("the request is sent");
        let response = io::read_to_string(stream).expect("a response");
        let (headers, body) = response.split_once("\r\n\r\n").expect("headers");
        (headers[9..12].parse().expect("a status"), headers.to_owned(), body.to_owned())
    }

    fn get(&self, path: &str) -> Result<String, u16> {
        let (status, _, body) = self.request("GET", path, "localhost");
        if status == 200 { Ok(body) } else { Err(status) }
    }

    fn file_list_path(&self) -> String {
        format!("/open/{}/", self.url_suffix.strip_prefix("#open=").expect("a token"))
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

#[test]
fn the_site_is_at_the_root() {
    let server = ServerProcess::start(&["cold-start", "--lang", "zh"]);
    assert_eq!(server.url_suffix, "?scenario=cold-start&lang=zh");
    assert_eq!(server.get("/?scenario=cold-start").as_deref(), Ok("<mon-scope>"));
    assert!(server.get("/films/cold-start.en.svg").is_ok_and(|body| body.starts_with("<svg")));
    assert_eq!(server.get("/films/cold%2Dstart.en%2esvg"), server.get("/films/cold-start.en.svg"));
    assert_eq!(server.get("/films/unknown.svg"), Err(404));
    let (_, headers, body) = server.request("HEAD", "/page.wasm", "localhost");
    assert!(headers.contains("content-type: application/wasm") && body.is_empty(), "{headers}");
    assert_eq!(server.request("POST", "/", "localhost").0, 405);
}

#[test]
fn only_the_named_files_are_served_and_only_with_the_token() {
    let server = ServerProcess::start(&["logs/mon.b.log"]);
    let files_path = server.file_list_path();
    assert_eq!(server.get(&files_path).as_deref(), Ok(r#"["mon.b.log"]"#));
    assert_eq!(server.get(&format!("{files_path}0")).as_deref(), Ok(include_str!("../data/logs/mon.b.log")));
    for name in ["1", "-1", "mon.c.log", "../../invalid.txt", "%2e%2e%2f%2e%2e%2finvalid.txt", "%2530"] {
        assert_eq!(server.get(&format!("{files_path}{name}")), Err(404), "{name}");
    }
    let other_token_path = ServerProcess::start(&["logs/mon.b.log"]).file_list_path();
    for path in ["/logs/mon.b.log", "/open/", "/open//0", &other_token_path, &format!("{other_token_path}0")] {
        assert_eq!(server.get(path), Err(404), "{path}");
    }
}

#[test]
fn the_host_header_must_be_local() {
    let server = ServerProcess::start(&["logs"]);
    for path in ["/", &server.file_list_path()] {
        for (host, status) in [("127.0.0.1:9000", 200), ("LOCALHOST", 200), ("localhost.invalid", 403), ("", 403)] {
            assert_eq!(server.request("GET", path, host).0, status, "{host}");
        }
    }
}

#[test]
fn a_large_log_is_served_in_full() -> io::Result<()> {
    let log = include_str!("../data/logs/mon.b.log").repeat(20_000);
    let file = tempfile::NamedTempFile::new()?;
    fs::write(&file, &log)?;
    let server = ServerProcess::start(&[&file.path().to_string_lossy()]);
    assert!(server.get(&format!("{}0", server.file_list_path())) == Ok(log));
    Ok(())
}

#[test]
fn busy_port_error_names_the_port() {
    let server = ServerProcess::start(&[]);
    assert_eq!(server.url_suffix, "");
    let output = run(&format!("--no-browser --port {}", server.port));
    assert!(output.status == 2 && output.stderr.contains(&format!("port {}", server.port)), "{output:?}");
}

#[test]
fn files_with_special_characters_in_their_names_are_served() -> io::Result<()> {
    let (folder, log) = (tempfile::tempdir()?, include_str!("../data/logs/mon.b.log"));
    let name = "集群 100%20+#1.log";
    fs::write(folder.path().join(name), log)?;
    let server = ServerProcess::start(&[&folder.path().join(name).to_string_lossy()]);
    assert_eq!(server.get(&server.file_list_path()), Ok(format!("[\"{name}\"]")));
    assert_eq!(server.get(&format!("{}%30", server.file_list_path())).as_deref(), Ok(log));
    Ok(())
}

#[test]
fn skipped_prose_is_reported_before_the_page_opens() -> io::Result<()> {
    let file = tempfile::NamedTempFile::new()?;
    fs::write(&file, "Hi,\n```\nmonitors 3\n```\nThanks a lot.\n")?;
    // Occupy a port, so that the command below exits after reading the file instead of serving forever.
    let server = ServerProcess::start(&[]);
    let output = crate::capture(monscope(&format!("--no-browser --port {}", server.port)).arg(file.path()));
    assert_eq!(output.stderr.matches("Lines 1, 5 were skipped").count(), 1, "{output:?}");
    Ok(())
}

#[test]
fn a_file_or_evidence_with_the_name_of_a_story_is_opened_but_a_folder_of_slides_is_not() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let open = |name| ServerProcess::spawn(monscope("--no-browser --port 0").arg(name).current_dir(&folder));

    fs::write(folder.path().join("sync"), "monitors 7")?;
    let server = open("sync");
    assert_eq!(server.get(&format!("{}0", server.file_list_path())).as_deref(), Ok("monitors 7"));

    fs::create_dir(folder.path().join("clock-skew"))?;
    fs::write(folder.path().join("clock-skew/01.svg"), "<svg/>")?;
    assert_eq!(open("clock-skew").url_suffix, "?scenario=clock-skew");

    fs::write(folder.path().join("clock-skew/mon.b.log"), include_str!("../data/logs/mon.b.log"))?;
    let server = open("clock-skew");
    assert!(server.get(&server.file_list_path()).is_ok_and(|names| names.contains("mon.b.log")));
    Ok(())
}

//! Parses the lines of a crash report.

use super::{sanitize, text_after};

/// Each signal's name in Ceph's crash reports and in systemd's messages.
const SIGNALS: [(&str, &str); 5] = [
    ("Aborted", "SIGABRT"),
    ("Segmentation fault", "SIGSEGV"),
    ("Illegal instruction", "SIGILL"),
    ("Bus error", "SIGBUS"),
    ("Floating point exception", "SIGFPE"),
];
/// Prefixes of library and error-reporting functions, whose stack frames do not identify a crash's cause.
const RUNTIME_PREFIXES: [&str; 8] =
    ["ceph::__", "ceph::BackTrace", "ceph::ClibBackTrace", "ceph::buffer", "std::", "boost::", "tcmalloc::", "__"];

/// Keywords for each kind of crash. The first matching row applies.
const KIND_KEYWORDS: [(CrashKind, &[&str]); 10] = [
    (CrashKind::Cpu, &["SIGILL"]),
    (CrashKind::Memory, &["bad_alloc"]),
    (CrashKind::Limits, &["Thread::create", "Too many open files"]),
    (CrashKind::Command, &["_command"]),
    // This assertion is in `MonMap::add`.
    (CrashKind::DuplicateAddress, &["addr_mons.count"]),
    (CrashKind::Monmap, &["MonMap::build_initial", "MonMap::init_with", "MonMap::add"]),
    (CrashKind::Database, &["rocksdb::", "leveldb::", "DBStore::", "write to db", "SIGBUS"]),
    (CrashKind::StoreContents, &["_from_paxos", "Monitor::preinit"]),
    (CrashKind::Decoding, &["malformed_input", "end_of_buffer", "::decode"]),
    (CrashKind::Startup, &["Monitor::init"]),
];

/// What a line of a crash report points to. If the lines of one report differ, the lowest kind applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CrashKind {
    Cpu,
    Memory,
    Limits,
    Command,
    DuplicateAddress,
    Monmap,
    Database,
    StoreContents,
    Decoding,
    Startup,
}

/// The information in one line of a crash report.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Crash {
    /// A failed assertion, with the expression that was false.
    Assertion(String),
    /// The argument of `ceph_abort_msg`.
    Abort(String),
    /// The type of an uncaught exception.
    Exception(String),
    /// The `what()` text of an uncaught exception.
    ExceptionMessage(String),
    Signal(&'static str),
    /// A stack frame that may identify the cause. Depth 0 is the function that an assertion names.
    Frame {
        depth: u8,
        function: String,
    },
}

impl Crash {
    pub(super) fn parse(line: &str) -> Option<Self> {
        if let Some(rest) = text_after(line, "FAILED ceph_assert(").or_else(|| text_after(line, "FAILED assert(")) {
            return Some(Self::Assertion(sanitize(call_argument(rest)?)));
        }
        if let Some(rest) = text_after(line, "ceph_abort_msg(") {
            return Some(Self::Abort(sanitize(call_argument(rest)?.trim_matches(['"', '\\']))));
        }
        if let Some(rest) = text_after(line, "an instance of '") {
            let (exception_type, _) = rest.split_once('\'')?;
            return Some(Self::Exception(sanitize(exception_type)));
        }
        if let Some(signal_name) = find_signal(line) {
            return Some(Self::Signal(signal_name));
        }
        Self::parse_context(line)
    }

    /// Parses an exception message or a stack frame, which adds detail to a crash that another line reports.
    pub(super) fn parse_context(line: &str) -> Option<Self> {
        if let Some(text) = text_after(line, "what():") {
            return Some(Self::ExceptionMessage(sanitize(text)));
        }

        let (depth, signature) = match text_after(line, ": In function '") {
            Some(signature) => (0, signature),
            None => split_backtrace_line(line)?,
        };
        let function = function_name(signature)?;

        // Skip a backtrace's functions without a class or namespace, such as `abort` and `main`. The function that an
        // assertion names (depth 0) needs neither.
        if depth > 0 && !function.contains("::") {
            return None;
        }
        if !is_function_name(function) || RUNTIME_PREFIXES.iter().any(|prefix| function.starts_with(prefix)) {
            return None;
        }
        Some(Self::Frame { depth, function: sanitize(function) })
    }

    pub(super) fn classify(&self) -> Option<CrashKind> {
        let has_keyword = |keyword: &&str| self.text().contains(keyword);
        KIND_KEYWORDS.iter().find(|(_, keywords)| keywords.iter().any(has_keyword)).map(|(kind, _)| *kind)
    }

    pub(crate) fn text(&self) -> &str {
        match self {
            Self::Assertion(text) | Self::Abort(text) | Self::Exception(text) | Self::ExceptionMessage(text) => text,
            Self::Signal(name) => name,
            Self::Frame { function, .. } => function,
        }
    }

    pub(super) fn is_in_monitor_code(&self) -> bool {
        let classes = ["Monitor::", "MonitorDBStore::", "Paxos::", "PaxosService::", "Elector::", "ElectionLogic::"];
        matches!(self, Self::Frame { function, .. } if classes.iter().any(|class| function.contains(class)))
    }
}

/// Returns the name of the signal that a line reports, such as `SIGABRT`.
fn find_signal(line: &str) -> Option<&'static str> {
    let logged_signal = text_after(line, "Caught signal (");
    let systemd_signal = text_after(line, "signal=").or_else(|| text_after(text_after(line, "status=")?, "/"));
    // `(core dumped)` follows the signal's description when a shell or a Go program reports a child's crash.
    let before_core_dumped = line.split_once("(core dumped)").map(|(before, _)| before.trim_end().to_ascii_lowercase());

    for (description, name) in SIGNALS {
        let short_name = &name["SIG".len()..];
        if logged_signal.is_some_and(|text| text.starts_with(description))
            || systemd_signal.is_some_and(|text| text.starts_with(short_name))
            || before_core_dumped.as_ref().is_some_and(|text| text.ends_with(&description.to_ascii_lowercase()))
        {
            return Some(name);
        }
    }
    None
}

/// Returns the depth in a line such as `3: (MonMap::add(mon_info_t const&)+0x78) [0x7f41ba2a5ed8]`, and the text from
/// the function's signature on.
fn split_backtrace_line(line: &str) -> Option<(u8, &str)> {
    const SEPARATOR: &str = ": (";
    let signature = text_after(line, SEPARATOR)?;
    let before_separator = &line[..line.len() - signature.len() - SEPARATOR.len()];
    let depth = before_separator.rsplit(' ').next()?.parse().ok()?;
    Some((depth, signature))
}

/// Removes the return type, the parameters and any tag such as `[abi:cxx11]` from a signature.
fn function_name(signature: &str) -> Option<&str> {
    let (before_parameters, _) = signature.split_once('(')?;
    let before_tag = before_parameters.split('[').next()?;
    before_tag.rsplit(' ').next()
}

/// Whether the text is a plain C++ name, such as `Monitor::~Monitor`, without template arguments or an operator symbol.
fn is_function_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "_:~".contains(c))
}

/// Given the text after a call's `(`, returns the part before the matching `)`, or `None` if the line is cut off.
fn call_argument(text: &str) -> Option<&str> {
    let mut depth = 1;
    for (offset, c) in text.char_indices() {
        match c {
            '(' => depth += 1,
            ')' if depth == 1 => return Some(&text[..offset]),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

//! Parses the operation, path and error text from a log line about a failed system call.

use super::sanitize;
use crate::evidence::observation::Message;
use crate::evidence::passwords;

/// The category of a system error, which determines the troubleshooting step to suggest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ErrorClass {
    Permission,
    BadPath,
    NoSpace,
    Device,
    Memory,
    OpenFileLimit,
    Network,
    Other,
}

/// The category of each `strerror` text. Errors are matched by text because RocksDB and the C++ library omit the errno.
const ERROR_CLASSES: [(&str, ErrorClass); 22] = [
    ("Permission denied", ErrorClass::Permission),
    ("Operation not permitted", ErrorClass::Permission),
    ("No such file or directory", ErrorClass::BadPath),
    ("Not a directory", ErrorClass::BadPath),
    ("Is a directory", ErrorClass::BadPath),
    ("No space left on device", ErrorClass::NoSpace),
    ("Disk quota exceeded", ErrorClass::NoSpace),
    ("Input/output error", ErrorClass::Device),
    ("Read-only file system", ErrorClass::Device),
    ("Structure needs cleaning", ErrorClass::Device),
    ("Stale file handle", ErrorClass::Device),
    ("Cannot allocate memory", ErrorClass::Memory),
    ("Too many open files", ErrorClass::OpenFileLimit),
    ("Network is unreachable", ErrorClass::Network),
    ("No route to host", ErrorClass::Network),
    ("Connection refused", ErrorClass::Network),
    ("Address family not supported", ErrorClass::Network),
    ("Resource temporarily unavailable", ErrorClass::Other),
    ("Device or resource busy", ErrorClass::Other),
    ("Operation not supported", ErrorClass::Other),
    ("Invalid argument", ErrorClass::Other),
    ("File exists", ErrorClass::Other),
];
/// Phrases that introduce the failed operation in an error message, as in `cannot set permissions`.
const OPERATION_PREFIXES: [&str; 8] =
    ["cannot ", "can't ", "unable to ", "failed to ", "could not ", "couldn't ", "while ", "error "];
const PATH_DELIMITERS: [char; 10] = [' ', '\'', '"', '[', ']', '(', ')', ',', '‘', '’'];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PathKind {
    Store,
    Other,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SystemError {
    /// The failed operation, such as `cannot set permissions`.
    pub(crate) operation: Option<String>,
    pub(crate) path: Option<String>,
    /// What `path` refers to. Unlike the operation and the path, this remains in anonymized evidence.
    pub(crate) path_kind: Option<PathKind>,
    /// The `strerror` text, such as `Operation not permitted`.
    pub(crate) reason: &'static str,
    pub(crate) class: ErrorClass,
}

impl SystemError {
    pub(crate) fn parse(line: &str) -> Option<Self> {
        let (reason, class) = ERROR_CLASSES.into_iter().find(|(reason, _)| line.contains(reason))?;
        let line = passwords::mask(line);
        let before_reason = &line[..line.find(reason).unwrap_or(line.len())];

        let lowercase = before_reason.to_ascii_lowercase();
        let operation_start = OPERATION_PREFIXES.iter().filter_map(|prefix| lowercase.rfind(prefix)).max();
        let operation = operation_start
            .and_then(|start| before_reason[start..].split([':', '/', '(']).next())
            .map(|operation| sanitize(operation.trim_end_matches(PATH_DELIMITERS)));

        let mut words = line[operation_start.unwrap_or_default()..].split(PATH_DELIMITERS);
        let path = words.find(|word| word.starts_with('/')).map(|path| sanitize(path.trim_end_matches(':')));
        let path_kind =
            path.as_ref().map(|path| if path.contains("store.db") { PathKind::Store } else { PathKind::Other });

        Some(Self { operation, path, path_kind, reason, class })
    }

    /// Whether the line reports a failure of a disk or its file system.
    pub(crate) fn is_device_error(line: &str) -> bool {
        ERROR_CLASSES.iter().any(|(reason, class)| *class == ErrorClass::Device && line.contains(reason))
    }

    /// Returns the store fault that this error indicates, if it concerns a monitor's data directory.
    pub(super) fn store_fault(&self) -> Option<Message> {
        let path = self.path.as_ref()?;
        if !["store.db", "/ceph/mon/", "/data/mon/", "/rook/mon-"].iter().any(|part| path.contains(part)) {
            return None;
        }

        if self.class == ErrorClass::Device {
            return Some(Message::StoreUnreadable);
        }

        // Ignore other errors from `ls` and `du`, which may only mean that the user is not root.
        let operation = self.operation.as_deref()?;
        if ["cannot access", "cannot open directory", "cannot read directory"].contains(&operation) {
            return None;
        }

        match self.class {
            ErrorClass::Permission => Some(Message::StoreForbidden),
            ErrorClass::NoSpace => Some(Message::DiskFull),
            _ => None,
        }
    }
}

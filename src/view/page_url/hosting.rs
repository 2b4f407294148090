//! Where an embedding page gets monscope's files from.

/// The name of the folder that `monscope embed` writes.
pub const EMBED_FOLDER: &str = concat!("monscope-", env!("CARGO_PKG_VERSION"));

/// The kind of document in which a simulation is embedded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Host {
    #[default]
    Html,
    Sphinx,
    MdBook,
    /// An HTML page that uses an `<iframe>`.
    Frame,
}

/// Whether `hostname` always refers to the reader's own computer. It must be normalized, as `URL.hostname` is.
pub fn is_local_hostname(hostname: &str) -> bool {
    let name = hostname.trim_end_matches('.');
    let is_ipv4 = name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    matches!(name, "localhost" | "0.0.0.0" | "[::1]" | "[::]")
        || name.ends_with(".localhost")
        || (is_ipv4 && name.starts_with("127."))
}

/// Returns the command that writes the files for a snippet.
pub fn embed_command(host: Host, is_figure: bool) -> String {
    let destination = if host == Host::Sphinx { "--sphinx docs/_ext" } else { "." };
    ["monscope embed ", if is_figure { "--figures " } else { "" }, destination].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_and_unspecified_hosts_are_local() {
        for name in ["localhost", "localhost.", "docs.localhost", "127.0.0.1", "127.8.0.2", "0.0.0.0", "[::1]"] {
            assert!(is_local_hostname(name), "{name}");
        }
        for name in ["example.org", "localhost.example.org", "mylocalhost", "127.example.org", "10.0.0.127", "[::12]"] {
            assert!(!is_local_hostname(name), "{name}");
        }
    }
}

//! Identifies which program produced a line, from the line's prefix, its content, or the command or heading above it.

use monscope_core::input::prompt::strip_prompt;

use super::mentions;

/// The kind of program that produced a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Source {
    #[default]
    Unknown,
    /// A monitor, or systemd or a container runtime reporting on one.
    Monitor,
    /// The `ceph` command, or another user of librados.
    Client,
    /// The kernel, a shell utility, or a service that is not part of Ceph. Its lines are used only if they mention a
    /// monitor.
    Host,
    OtherDaemon,
    /// An offline tool that works on a copy of a store, and prints the same errors as a monitor.
    OfflineTool,
}

/// The program that produced a line, and the monitor involved, if known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Origin<'a> {
    pub(crate) source: Source,
    /// The monitor that wrote the text, or whose admin socket a client used.
    pub(crate) monitor: Option<&'a str>,
}

impl From<Source> for Origin<'_> {
    fn from(source: Source) -> Self {
        Self { source, monitor: None }
    }
}

impl Origin<'_> {
    pub(crate) fn or_else(self, fallback: impl FnOnce() -> Self) -> Self {
        if self.source == Source::Unknown { fallback() } else { self }
    }
}

const OTHER_DAEMONS: [&str; 7] = ["osd", "mgr", "mds", "rgw", "radosgw", "crashcollector", "exporter"];
const CLIENT_PROGRAMS: [&str; 5] = ["ceph", "rados", "rbd", "radosgw-admin", "microceph.ceph"];
const SHELL_UTILITIES: &str =
    "apt apt-get chmod chown cp dd df dnf du find ip ls mkdir mount mv nc ping ps rm rsync scp ss stat tar touch yum";
const OFFLINE_TOOLS: &str = "ceph-monstore-tool ceph-kvstore-tool ceph-objectstore-tool";
/// Commands whose output can come from any source, depending on their arguments.
const WRAPPER_COMMANDS: &str = "cat cephadm ceph-mon docker grep head journalctl kubectl less microceph monmaptool oc \
    podman pveceph pvesh snap ssh sudo systemctl tail timeout watch";
/// Maximum length of a command or heading. A longer line probably includes output whose line breaks were lost.
const MAX_HEADING_BYTES: usize = 400;

fn contains_word(list: &str, word: &str) -> bool {
    list.split(' ').any(|item| item == word)
}

fn contains_any(text: &str, patterns: &[&str]) -> bool {
    patterns.iter().any(|pattern| text.contains(pattern))
}

fn starts_with_any(text: &str, patterns: &[&str]) -> bool {
    patterns.iter().any(|pattern| text.starts_with(pattern))
}

/// Infers the origin from a systemd unit, pod, container or path that the text mentions.
pub(super) fn from_mention(text: &str) -> Origin<'_> {
    const MONITOR_MARKERS: [&str; 6] =
        ["ceph-mon@", "ceph-mon:", "/ceph-mon ", "microceph.mon", "/ceph/mon/", "/store.db"];
    if let Some(name) = mentions::find_in_line(text) {
        Origin { source: Source::Monitor, monitor: Some(name) }
    } else if contains_any(text, &MONITOR_MARKERS) {
        Source::Monitor.into()
    } else if OTHER_DAEMONS.iter().any(|daemon| mentions_daemon(text, daemon)) {
        Source::OtherDaemon.into()
    } else {
        Origin::default()
    }
}

/// Whether a daemon type such as `osd` occurs as part of a unit, pod, container or path.
fn mentions_daemon(text: &str, daemon: &str) -> bool {
    text.match_indices(daemon).any(|(offset, _)| {
        let (before, after) = (&text[..offset], &text[offset + daemon.len()..]);
        let is_between_hyphens = before.ends_with('-') && after.starts_with('-');
        is_between_hyphens || ["ceph-", "ceph.", "/ceph/", "@"].iter().any(|marker| before.ends_with(marker))
    })
}

/// Infers the origin from a command, or from a container or program name. Unlike `from_mention`, this accepts a bare
/// word such as `mon1`.
pub(super) fn from_label(text: &str) -> Origin<'_> {
    let mentioned = from_mention(text);
    if mentioned.source != Source::Unknown {
        return mentioned;
    }

    let words = || text.split(|c: char| !c.is_ascii_alphabetic());
    let names_monitor = words().any(|word| word == "mon");
    let names_other_daemon = words().any(|word| OTHER_DAEMONS.contains(&word));
    match (names_monitor, names_other_daemon) {
        (true, false) => Source::Monitor.into(),
        (false, true) => Source::OtherDaemon.into(),
        _ => Origin::default(),
    }
}

/// Classifies the program named in a journal line. Returns `None` if the program is unrelated to Ceph.
pub(super) fn from_program(program: &str) -> Option<Source> {
    match program {
        "ceph-mon" => Some(Source::Monitor),
        "systemd" | "dockerd" | "containerd" | "kubelet" => Some(Source::Host),
        "pvedaemon" | "microceph.daemon" => Some(Source::Client),
        // These programs relay a container's output, so the real source is unknown.
        "bash" | "sh" | "podman" | "docker" | "conmon" => Some(Source::Unknown),
        _ => from_unlisted_program(program),
    }
}

/// Classifies a program by the words in its name, such as `ceph-osd` or the name of a container. Ignores `ceph-crash`,
/// which only uploads crash reports.
fn from_unlisted_program(program: &str) -> Option<Source> {
    if program.contains("crash") || !contains_any(program, &["ceph", "mon", "rados"]) {
        return None;
    }
    match from_label(program).source {
        // The name identifies no Ceph daemon. For example, `dbus-daemon` merely contains `mon`.
        Source::Unknown if !program.starts_with("ceph") => None,
        source => Some(source),
    }
}

/// Infers the origin from the start of a message. `is_ceph_format` is whether the line is in Ceph's own log format.
pub(super) fn from_content(text: &str, is_ceph_format: bool) -> Origin<'_> {
    const CLIENT_MARKERS: [&str; 3] = ["monclient", "librados", "[errno "];
    const OTHER_DAEMON_MARKERS: [&str; 8] = ["osd.", "mds.", "mgr ", "mgr.", "mgr[", "bluestore(", "bluefs ", "bdev("];
    if starts_with_any(text, &CLIENT_MARKERS) {
        return Source::Client.into();
    }
    if starts_with_any(text, &OTHER_DAEMON_MARKERS) {
        // Status output and the cluster log also have lines that start with `osd.` or similar, so attribute the line to
        // that daemon only if it is in Ceph's own log format.
        let source = if is_ceph_format { Source::OtherDaemon } else { Source::Host };
        return source.into();
    }
    if text.starts_with("ceph-mon: ") {
        return from_mention(text);
    }
    // This JSON field of `ceph crash info` names the crashed monitor.
    if let Some(rest) = text.strip_prefix("\"entity_name\": \"mon.") {
        let name = rest.trim_end_matches(['"', ',']);
        return Origin { source: Source::Monitor, monitor: mentions::parse_name(name.as_bytes()) };
    }
    if let Some(rest) = text.strip_prefix("ceph version ")
        && let Some((_, process)) = rest.split_once(", process ")
    {
        return from_label(process);
    }
    Origin::default()
}

/// Whether the text is a shell utility's error, such as `cp: cannot stat …`. Excludes `chown`, which a monitor's
/// container runs on its store at startup.
pub(super) fn is_utility_error(text: &str) -> bool {
    text.split_once(": ").is_some_and(|(program, _)| program != "chown" && contains_word(SHELL_UTILITIES, program))
}

/// Whether the line is from Rook's operator (`I | op-mon: …`), which quotes the output of the `ceph` commands that it
/// runs.
pub(super) fn is_rook_operator_line(text: &str) -> bool {
    matches!(text.as_bytes(), [b'A'..=b'Z', b' ', b'|', b' ', ..])
}

/// Infers which program crashed from the symbols, source paths or thread name in a line of a crash report.
pub(super) fn from_crash(text: &str) -> Source {
    const MONITOR_MARKERS: [&str; 6] =
        ["Monitor::", "Paxos::", "MonitorDBStore", "Elector::", ":ceph-mon", "ceph-mon("];
    const OTHER_DAEMON_MARKERS: [&str; 8] =
        ["(OSD::", "BlueStore::", "PG::", "MDSRank::", "(Mgr", ":ceph-osd", ":ceph-mgr", ":ceph-mds"];
    if !contains_any(text, &["::", "thread_name:", "+0x", "src/mon/"]) {
        Source::Unknown
    } else if contains_any(text, &MONITOR_MARKERS) || (text.contains("src/mon/") && !text.contains("MonClient")) {
        Source::Monitor
    } else if contains_any(text, &OTHER_DAEMON_MARKERS) {
        Source::OtherDaemon
    } else if text.split_once("thread_name:").is_some_and(|(_, program)| CLIENT_PROGRAMS.contains(&program)) {
        Source::Client
    } else {
        Source::Unknown
    }
}

/// Splits off the container's name that `docker compose` (`mon1 | `) or `kubectl logs --prefix` prints on each line.
#[inline]
pub(super) fn split_container_tag(line: &[u8]) -> Option<(&str, &[u8])> {
    // Most lines start with a timestamp, and so have no tag.
    if line.first()?.is_ascii_digit() || line.starts_with(b"debug ") {
        return None;
    }

    let line = line.trim_ascii_start();
    let tag_length = line.iter().take(MAX_HEADING_BYTES).position(|byte| *byte == b' ')?;
    let (tag, mut rest) = line.split_at(tag_length);
    let is_kubectl_tag = tag.starts_with(b"[pod/");
    if !is_kubectl_tag {
        rest = rest.trim_ascii_start().strip_prefix(b"|")?;
        if !tag.iter().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(byte)) {
            return None;
        }
    }
    Some((str::from_utf8(tag).ok()?, rest.trim_ascii_start()))
}

/// Returns the origin of the output that follows a heading, or `None` if `text` is not a heading. A heading is a shell
/// command, a comment, or the title of a file, systemd unit or pod.
pub(super) fn from_heading(text: &str) -> Option<Origin<'_>> {
    if text.len() > MAX_HEADING_BYTES {
        return None;
    }
    if is_comment(text.as_bytes()) || text.starts_with("==> ") {
        return Some(from_mention(text));
    }
    if let Some(command) = parse_command(text) {
        // If the line break after the command was lost, the line must be read as output. In a `grep` command, `HEALTH_`
        // is only a pattern.
        let has_output = command.contains(" HEALTH_") && !command.contains("grep ");
        return if has_output { None } else { Some(from_command(command)) };
    }

    let pod_or_unit = match text.strip_prefix("Name: ") {
        Some(pod) if pod.contains(char::is_numeric) => pod,
        // Require a digit, as in a pod's name, because `kubectl describe` also prints `Name:` for volumes.
        Some(_) => return None,
        None => unit_in_title(text)?,
    };
    Some(from_mention(pod_or_unit).or_else(|| Source::Host.into()))
}

/// Returns the unit in a title of `systemctl status`, such as `● ceph-mon@a.service - Ceph cluster monitor daemon`.
fn unit_in_title(text: &str) -> Option<&str> {
    let title = text.strip_prefix("x ").unwrap_or(text).trim_start_matches(['●', '○', '×', '*', ' ']);
    let (unit, description) = title.split_once(' ').unwrap_or((title, "-"));
    let is_unit = [".service", ".target", ".mount"].iter().any(|suffix| unit.ends_with(suffix));
    let is_title = is_unit && description.starts_with('-');
    is_title.then_some(unit)
}

pub(crate) fn monitor_in_heading(line: &str) -> Option<&str> {
    from_heading(line.trim())?.monitor
}

pub(crate) fn is_heading(line: &[u8]) -> bool {
    from_heading(String::from_utf8_lossy(line).trim()).is_some()
}

/// Whether the line is a comment: `# ` followed by anything but a known command, since `#` is also root's prompt.
pub(crate) fn is_comment(line: &[u8]) -> bool {
    let Some(text) = line.trim_ascii_start().strip_prefix(b"# ") else { return false };
    let text = String::from_utf8_lossy(text);
    let program = program_name(&text);
    !CLIENT_PROGRAMS.contains(&program)
        && ![SHELL_UTILITIES, OFFLINE_TOOLS, WRAPPER_COMMANDS].iter().any(|list| contains_word(list, program))
}

fn program_name(command: &str) -> &str {
    let path = command.split_whitespace().next().unwrap_or_default();
    path.rsplit('/').next().unwrap_or(path)
}

/// Returns the command in a line of a shell session, or `None` if the line is not a command.
fn parse_command(text: &str) -> Option<&str> {
    const COMMANDS_WITHOUT_PROMPT: [&str; 8] =
        ["sudo ", "ceph daemon ", "ceph tell ", "ceph -s", "systemctl ", "kubectl ", "journalctl ", "docker logs "];
    strip_prompt(text).or_else(|| starts_with_any(text, &COMMANDS_WITHOUT_PROMPT).then_some(text))
}

/// Whether the word can be part of a prefix such as `sudo -E` or `timeout 10`.
fn precedes_program(word: &str) -> bool {
    ["sudo", "timeout"].contains(&word) || word.starts_with(|c: char| c == '-' || c.is_numeric())
}

/// Infers the origin of a shell command's output.
fn from_command(command: &str) -> Origin<'_> {
    // Ignore everything after a pipe: a `grep` pattern does not identify the output's source.
    let command = command.split('|').next().unwrap_or(command);
    // `cephadm shell` and `kubectl exec` run the command after ` -- `.
    let inner_command = command.rsplit(" -- ").next().unwrap_or(command);
    let program_path = inner_command.split_whitespace().find(|word| !precedes_program(word)).unwrap_or_default();
    let program = program_name(program_path);
    let named_origin = from_label(command);

    if CLIENT_PROGRAMS.contains(&program) {
        // Attribute the output to the daemon that the command names only if the command uses its admin socket.
        let uses_admin_socket = inner_command.contains("daemon ");
        match (uses_admin_socket, named_origin.source) {
            (true, Source::OtherDaemon) => named_origin,
            (true, _) => Origin { source: Source::Client, ..named_origin },
            (false, _) => Source::Client.into(),
        }
    } else if contains_word(OFFLINE_TOOLS, program) && named_origin.monitor.is_none() {
        // If the command names a monitor, the store is assumed to be that monitor's own, and the last case applies.
        Source::OfflineTool.into()
    } else if contains_word(SHELL_UTILITIES, program) {
        Source::Host.into()
    } else if ["ssh", "grep"].contains(&program) {
        // A bare word such as `mon1` may be a host name or a search pattern here.
        from_mention(command)
    } else {
        named_origin
    }
}

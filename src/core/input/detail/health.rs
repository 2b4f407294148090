//! Classifies health checks by topic. `ceph status` prints no codes, so keywords are matched.

use super::{leading_number, text_after};

/// The part of the cluster or the kind of failure that a health check reports on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HealthTopic {
    /// All OSDs in a CRUSH bucket of this type are down.
    SiteDown(&'static str),
    /// The cluster is in degraded stretch mode, because one of its sites is down.
    DegradedStretch,
    /// All OSDs on a host are down, or cephadm cannot reach it.
    HostDown,
    Osds,
    Pools,
    FileSystems,
    Managers,
    Authentication,
    /// The message table extracts the details of the checks that it knows.
    Monitors,
    /// The summary does not say which daemons it is about.
    #[default]
    Unknown,
}

const SITE_BUCKET_TYPES: [&str; 7] = ["datacenter", "zone", "region", "room", "row", "rack", "chassis"];
/// Keywords for each topic. The first matching row applies.
const TOPIC_KEYWORDS: [(HealthTopic, &[&str]); 7] = [
    (HealthTopic::Authentication, &["insecure", "auth"]),
    (HealthTopic::Monitors, &["mon", "monitor", "quorum", "skew", "partition"]),
    (HealthTopic::FileSystems, &["mds", "filesystem", "fs", "client"]),
    (HealthTopic::Osds, &["osd", "bluestore", "bluefs", "flag", "crush", "device", "request"]),
    (HealthTopic::Pools, &["pg", "pool", "object", "scrub", "subtree"]),
    (HealthTopic::Managers, &["mgr", "module", "telemetry"]),
    (HealthTopic::Unknown, &["daemon", "stray", "cephadm", "upgrade", "stretch", "service"]),
];

/// A failed Ceph health check.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FailedCheck {
    pub code: Option<String>,
    /// Whether the summary is that of `MON_DOWN`. `ceph status` prints no codes.
    pub is_mon_down: bool,
    pub topic: HealthTopic,
    /// The number that the summary starts with.
    pub count: Option<u64>,
    /// The OSDs that have slow operations.
    pub slow_osds: Vec<u32>,
    /// The host that is down.
    pub host: Option<String>,
}

impl FailedCheck {
    /// Classifies a health check. Returns `None` if it has neither a code nor a known keyword.
    pub fn new(code: Option<&str>, summary: &str) -> Option<Self> {
        let text = format!("{summary} {}", code.unwrap_or_default()).to_ascii_lowercase();
        let words: Vec<&str> = text.split(|c: char| !c.is_ascii_alphanumeric()).collect();
        let has_keyword =
            |keyword: &&str| words.iter().any(|word| word == keyword || word.strip_suffix('s') == Some(keyword));
        // In a summary such as `1 host (3 osds) down`, the second word is the CRUSH bucket type.
        let bucket_type = words.get(1).filter(|_| text.contains(" osds) down"));
        let site_type = SITE_BUCKET_TYPES
            .into_iter()
            .find(|site_type| bucket_type.is_some_and(|bucket| bucket.starts_with(site_type)));
        let osd_mentions =
            text_after(&text, " slow ops, ").into_iter().flat_map(|daemons| daemons.split("osd.").skip(1));
        let slow_osds: Vec<u32> = osd_mentions.filter_map(leading_number).collect();
        let topic = match site_type {
            Some(site_type) => HealthTopic::SiteDown(site_type),
            _ if bucket_type.is_some_and(|bucket| bucket.starts_with("host"))
                || text.contains("fail cephadm check") =>
            {
                HealthTopic::HostDown
            }
            _ if text.contains("missing stretch mode buckets") => HealthTopic::DegradedStretch,
            // A failed cephadm service or a truncated list of daemons (Ceph prints at most ten) may involve a monitor
            // without naming it, so leave the topic unknown.
            _ if text.contains("failed to apply") || text.contains("]...") => HealthTopic::Unknown,
            _ if !slow_osds.is_empty() => HealthTopic::Osds,
            _ => TOPIC_KEYWORDS
                .iter()
                .find(|(_, keywords)| keywords.iter().any(has_keyword))
                .map_or(code.map(|_| HealthTopic::Unknown), |row| Some(row.0))?,
        };
        let is_mon_down = summary.contains(" mons down");
        Some(Self {
            code: code.map(str::to_owned),
            is_mon_down,
            topic,
            count: leading_number(summary),
            slow_osds,
            host: None,
        })
    }

    /// Parses a summary that is known to be a health check.
    pub fn from_summary(summary: &str) -> Self {
        Self::new(None, summary).unwrap_or_default()
    }

    /// Parses free text if it is about monitors. OSD warnings mention them too, as in `Monitor daemon marked osd.3`.
    pub fn about_monitors(text: &str) -> Option<Self> {
        // Match whole words, because the names of hosts, pools and options often contain `mon`.
        let is_mention = |word: &str| {
            let noun = word.trim_end_matches(['s', '.']).to_ascii_lowercase();
            ["mon", "op-mon", "monitor", "monmap", "quorum", "election"].contains(&noun.as_str())
                || ["mon.", "MON_", "ceph-mon.", "pod/rook-ceph-mon-"].iter().any(|prefix| word.starts_with(prefix))
        };
        let has_mention = text.split([' ', ',', ':', ';', '(', ')', '[']).any(is_mention);
        let is_other_topic = text.contains("insecure") || text.contains("marked osd.");
        (has_mention && !is_other_topic).then(|| Self { topic: HealthTopic::Monitors, ..Self::default() })
    }

    /// Parses a log line such as `Health check failed: 1 osds down (OSD_DOWN)`.
    pub fn from_log(line: &str) -> Option<Self> {
        let (summary, code) = text_after(text_after(line, "Health check ")?, ": ")?.rsplit_once(" (")?;
        Self::new(Some(code.split_once(')').map(|(code, _)| code).filter(|code| Self::is_code(code))?), summary)
    }

    /// Parses a line that reports a host as down: `host n3 (root=default) (3 osds) is down`, cephadm's
    /// `host n3 (10.0.0.3) failed check: Can't communicate`, or an offline host in `ceph orch host ls`.
    pub fn from_host_detail(line: &str) -> Option<Self> {
        let (host, rest) = line.strip_prefix("host ").or(line.strip_suffix("  Offline"))?.split_once(' ')?;
        let is_unreachable =
            |reason: &str| ["connect", "communicate", "reach"].iter().any(|word| reason.contains(word));
        let is_down = line.ends_with("Offline")
            || rest.contains("osds) is down")
            || text_after(rest, "failed check").is_some_and(is_unreachable);
        let host = Some(host.split('.').next()?.to_owned());
        is_down.then(|| Self { topic: HealthTopic::HostDown, host, ..Self::default() })
    }

    pub fn is_code(word: &str) -> bool {
        word.contains('_') && word.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
    }
}

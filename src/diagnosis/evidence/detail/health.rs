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

impl HealthTopic {
    /// Finds the topic of a check from its summary and code, in lowercase.
    fn detect(text: &str, has_slow_osds: bool) -> Option<Self> {
        let words: Vec<&str> = text.split(|c: char| !c.is_ascii_alphanumeric()).collect();

        // In a summary such as `1 host (3 osds) down`, the second word is the CRUSH bucket type.
        if text.contains(" osds) down")
            && let Some(bucket_type) = words.get(1)
        {
            if let Some(site_type) = SITE_BUCKET_TYPES.into_iter().find(|site| bucket_type.starts_with(site)) {
                return Some(Self::SiteDown(site_type));
            }
            if bucket_type.starts_with("host") {
                return Some(Self::HostDown);
            }
        }
        if text.contains("fail cephadm check") {
            return Some(Self::HostDown);
        }
        if text.contains("missing stretch mode buckets") {
            return Some(Self::DegradedStretch);
        }
        // A failed cephadm service or a truncated list of daemons (Ceph prints at most ten) may involve a monitor
        // without naming it, so leave the topic unknown.
        if text.contains("failed to apply") || text.contains("]...") {
            return Some(Self::Unknown);
        }
        if has_slow_osds {
            return Some(Self::Osds);
        }

        let has_keyword =
            |keyword: &&str| words.iter().any(|word| word == keyword || word.strip_suffix('s') == Some(keyword));
        TOPIC_KEYWORDS.iter().find(|(_, keywords)| keywords.iter().any(has_keyword)).map(|(topic, _)| *topic)
    }
}

/// A failed Ceph health check.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FailedCheck {
    pub(crate) code: Option<String>,
    /// Whether the summary is that of `MON_DOWN`. `ceph status` prints no codes.
    pub(crate) is_mon_down: bool,
    pub(crate) topic: HealthTopic,
    /// The number that the summary starts with.
    pub(crate) count: Option<u64>,
    /// The OSDs that have slow operations.
    pub(crate) slow_osds: Vec<u32>,
    /// The host that is down.
    pub(crate) host: Option<String>,
}

impl FailedCheck {
    /// Classifies a health check. Returns `None` if it has neither a code nor a known keyword.
    pub(crate) fn new(code: Option<&str>, summary: &str) -> Option<Self> {
        let text = format!("{summary} {}", code.unwrap_or_default()).to_ascii_lowercase();
        let slow_osds = parse_slow_osds(&text);
        let topic = match HealthTopic::detect(&text, !slow_osds.is_empty()) {
            Some(topic) => topic,
            None if code.is_some() => HealthTopic::Unknown,
            None => return None,
        };

        Some(Self {
            code: code.map(str::to_owned),
            is_mon_down: summary.contains(" mons down"),
            topic,
            count: leading_number(summary),
            slow_osds,
            host: None,
        })
    }

    /// Parses a summary that is known to be a health check.
    pub(crate) fn from_summary(summary: &str) -> Self {
        Self::new(None, summary).unwrap_or_default()
    }

    /// Parses free text if it is about monitors. OSD warnings mention them too, as in `Monitor daemon marked osd.3`.
    pub(crate) fn about_monitors(text: &str) -> Option<Self> {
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
    pub(crate) fn from_log(line: &str) -> Option<Self> {
        let after_heading = text_after(line, "Health check ")?;
        let (summary, rest) = text_after(after_heading, ": ")?.rsplit_once(" (")?;
        let (code, _) = rest.split_once(')')?;
        if !Self::is_code(code) {
            return None;
        }
        Self::new(Some(code), summary)
    }

    /// Parses a line that reports a host as down: `host n3 (root=default) (3 osds) is down`, cephadm's
    /// `host n3 (10.0.0.3) failed check: Can't communicate`, or an offline host in `ceph orch host ls`.
    pub(crate) fn from_host_detail(line: &str) -> Option<Self> {
        let (host, rest) = line.strip_prefix("host ").or(line.strip_suffix("  Offline"))?.split_once(' ')?;
        let is_unreachable =
            |reason: &str| ["connect", "communicate", "reach"].iter().any(|word| reason.contains(word));
        let is_down = line.ends_with("Offline")
            || rest.contains("osds) is down")
            || text_after(rest, "failed check").is_some_and(is_unreachable);
        if !is_down {
            return None;
        }

        let short_name = host.split('.').next()?;
        Some(Self { topic: HealthTopic::HostDown, host: Some(short_name.to_owned()), ..Self::default() })
    }

    pub(crate) fn is_code(word: &str) -> bool {
        word.contains('_') && word.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
    }
}

/// Parses the OSD numbers in `… slow ops, … daemons [osd.1,osd.4] have slow ops`.
fn parse_slow_osds(text: &str) -> Vec<u32> {
    let Some(daemons) = text_after(text, " slow ops, ") else { return Vec::new() };
    daemons.split("osd.").skip(1).filter_map(leading_number).collect()
}

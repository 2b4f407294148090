//! Searches the built-in scenarios by their text, and by synonyms that Ceph operators are likely to type.

use super::Entry;
use crate::text::Lang;

/// Groups of search terms, each with the slugs of the scenarios that they find. Terms match regardless of the display
/// language.
///
/// A query matches word prefixes, so only the longest form of a term needs to be listed.
const SEARCH_TOPICS: &[(&str, &[&str])] = &[
    (
        "network partitions partitioned partitioning netsplit net split isolated isolation 网络分区 网络隔离",
        &["why-majority", "even-split", "minority-cut-off", "leader-cut-off", "two-sites", "timer-while-probing"],
    ),
    (
        "netsplit net split partial connectivity firewall unreachable 防火墙 链路故障 网络不通",
        &["broken-link", "one-way-link", "broken-link-connectivity", "classic-vs-connectivity"],
    ),
    ("asymmetric unidirectional 单向 非对称", &["one-way-link"]),
    (
        "split brain splitbrain two leaders 脑裂 双主",
        &["why-majority", "even-split", "leader-cut-off", "broken-link", "two-sites", "two-victories"],
    ),
    (
        "stretched cluster mode tiebreaker arbiter datacenter data center multisite 延伸集群 延伸模式 拉伸 双活 仲裁节点 数据中心",
        &["two-sites"],
    ),
    (
        "crashes crashed killed failure 崩溃 宕机 挂了",
        &[
            "leader-dies",
            "peon-dies",
            "no-majority",
            "three-vs-four",
            "commit-lost-leader",
            "why-voter-grace",
            "exit-vs-kill",
            "stale-deferral",
        ],
    ),
    (
        "failover fail over 故障转移 故障切换 切主",
        &["leader-dies", "paused-leader", "commit-lost-leader", "leader-cut-off", "two-sites"],
    ),
    ("flapping flaps unstable 抖动 震荡 不稳定", &["broken-link", "one-way-link"]),
    (
        "repeated endless elections storms loop 选举风暴 反复选举 频繁选举",
        &["no-majority", "why-wait-for-all", "broken-link", "one-way-link", "wrong-mtu", "classic-vs-connectivity"],
    ),
    (
        "leases timeouts mon_lease 租约 超时",
        &["leader-dies", "peon-dies", "paused-leader", "leader-cut-off", "stale-answers"],
    ),
    ("mtu jumbo frames packet loss 巨帧 巨型帧 丢包", &["wrong-mtu"]),
    ("paxos commits 提交 共识", &["commit-lost-leader", "sync", "wrong-mtu"]),
    ("no quorum lost loss outage 失去 丢失 法定人数", &["no-majority", "even-split"]),
    ("hangs hanging hung frozen slow stalls sigstop 卡住 卡死 挂起", &["paused-leader"]),
    ("synchronizing synchronising synchronization 同步", &["sync"]),
    ("clocks skewed drift time ntp chrony mon_clock_skew 时钟偏差 时钟偏移 时钟漂移 时间同步", &["clock-skew"]),
    ("bootstrap startup 启动", &["cold-start", "new-cluster"]),
    ("adding monmap 添加 扩容", &["joining"]),
    ("removing monmap 删除 移除 缩容", &["remove"]),
    ("maintenance 维护", &["quorum-exit-enter", "exit-vs-kill"]),
    ("upgrade version mismatch 升级 版本", &["too-old"]),
    (
        "election_strategy 选举策略",
        &["broken-link-connectivity", "classic-vs-connectivity", "disallowed-leader", "strategy-mismatch"],
    ),
    (
        "compare comparisons versus 对比 比较",
        &["three-vs-four", "simulated-and-real", "exit-vs-kill", "classic-vs-connectivity"],
    ),
];

impl Entry {
    /// Whether every word of the query occurs in the entry's name, title, summary, notes or search terms, ignoring
    /// case.
    pub fn matches_query(&self, query: &str, lang: Lang) -> bool {
        let texts =
            self.notes().chain([self.headline(), self.title(), self.summary]).map(|text| lang.translate_built_in(text));
        let terms = SEARCH_TOPICS.iter().filter(|(_, slugs)| slugs.contains(&self.slug)).map(|(terms, _)| *terms);
        let searched_texts: Vec<&str> = texts.chain(terms).chain([self.slug]).collect();
        matches_query(&searched_texts.join(" "), query)
    }
}

pub fn matches_query(text: &str, query: &str) -> bool {
    let text = text.to_ascii_lowercase();
    split_query(&query.to_ascii_lowercase()).iter().all(|word| has_word_starting_with(&text, word))
}

/// Splits at spaces and separators, and between Latin and Chinese characters, which are often typed without a space.
fn split_query(query: &str) -> Vec<String> {
    let parts = query.split(|c: char| c.is_whitespace() || matches!(c, '-' | '_' | '"' | ',' | '，'));
    let mut words = Vec::new();
    for part in parts {
        let chars: Vec<char> = part.chars().collect();
        words.extend(chars.chunk_by(|a, b| a.is_ascii() == b.is_ascii()).map(String::from_iter));
    }
    words
}

/// Returns whether a word in `text` starts with `prefix`, so "lease" does not match "release". A Chinese prefix matches
/// anywhere, because Chinese has no word separators.
fn has_word_starting_with(text: &str, prefix: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_alphabetic();
    if !prefix.starts_with(is_letter) {
        return text.contains(prefix);
    }
    text.match_indices(prefix).any(|(offset, _)| !text[..offset].ends_with(is_letter))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::gallery::{GALLERY, find};

    fn search(query: &str, lang: Lang) -> Vec<&'static str> {
        GALLERY.iter().filter(|entry| entry.matches_query(query, lang)).map(|entry| entry.slug).collect()
    }

    #[track_caller]
    fn assert_finds(queries: &[&str], expected_slugs: &[&str]) {
        for query in queries {
            for &lang in Lang::ALL {
                assert_eq!(search(query, lang), expected_slugs, "`{query}` in {lang:?}");
            }
        }
    }

    #[test]
    fn search_topics_refer_to_existing_scenarios() {
        for slug in SEARCH_TOPICS.iter().flat_map(|(_, slugs)| *slugs) {
            assert!(find(slug).is_some(), "{slug}");
        }
    }

    #[test]
    fn search_terms_find_the_same_scenarios_in_every_language() {
        assert_finds(
            &["partition", "Network Partitions", "分区", "网络分区"],
            &["why-majority", "even-split", "minority-cut-off", "leader-cut-off", "two-sites", "timer-while-probing"],
        );
        assert_finds(&["stretch", "stretch mode", "stretch_mode", "延伸", "stretch模式"], &["two-sites"]);
        assert_finds(
            &["split brain", "split-brain", "\"Split Brain\"", "脑裂"],
            &["why-majority", "even-split", "leader-cut-off", "broken-link", "two-sites", "two-victories"],
        );
        assert_finds(
            &["crash", "crashed"],
            &[
                "leader-dies",
                "peon-dies",
                "no-majority",
                "three-vs-four",
                "commit-lost-leader",
                "why-voter-grace",
                "exit-vs-kill",
                "stale-deferral",
            ],
        );
        assert_finds(
            &["failover", "故障切换"],
            &["leader-dies", "paused-leader", "commit-lost-leader", "leader-cut-off", "two-sites"],
        );
        assert_finds(&["flap", "flapping", "抖动"], &["broken-link", "one-way-link"]);
        assert_finds(
            &["election storm", "选举风暴"],
            &["no-majority", "why-wait-for-all", "broken-link", "one-way-link", "wrong-mtu", "classic-vs-connectivity"],
        );
        assert_finds(&["MTU", "jumbo frames"], &["wrong-mtu"]);
        assert_finds(&["clock", "clock skew", "NTP", "MON_CLOCK_SKEW", "时钟"], &["clock-skew"]);
        assert_finds(
            &["comparison", "对比"],
            &["three-vs-four", "simulated-and-real", "exit-vs-kill", "classic-vs-connectivity"],
        );
        assert_finds(&["Paxos"], &["commit-lost-leader", "sync", "wrong-mtu"]);
    }

    #[test]
    fn netsplit_finds_full_and_partial_partitions() {
        let found_slugs = search("netsplit", Lang::En);
        assert!(
            ["even-split", "broken-link", "two-sites"].iter().all(|slug| found_slugs.contains(slug)),
            "{found_slugs:?}"
        );
        assert!(!found_slugs.contains(&"leader-dies"));
    }

    #[test]
    fn a_query_matches_only_word_prefixes() {
        for &lang in Lang::ALL {
            let found_slugs = search("lease", lang);
            assert!(found_slugs.contains(&"leader-dies") && found_slugs.contains(&"paused-leader"), "{found_slugs:?}");
            assert!(!found_slugs.contains(&"too-old"), "its notes only mention a release");
        }
    }

    #[test]
    fn a_scenario_is_found_by_its_name_and_title() {
        for entry in GALLERY {
            for &lang in Lang::ALL {
                for query in [entry.slug, lang.translate_built_in(entry.headline())] {
                    assert!(entry.matches_query(query, lang), "{query}");
                }
            }
        }
    }
}

//! Guards the interface, the lessons and the manual against claims that real monitors have disproved.

use std::fs;
use std::path::Path;

use monscope_core::mon::Options;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_core::text::glossary::Term;

use super::catalogs::english_catalogs;

/// Each fact, with lower-case wordings that contradict it.
const FALSE_CLAIMS: &[(&str, &[&str])] = &[
    (
        "connected clients keep writing without a quorum",
        &[
            "nothing can be written",
            "nothing could be written",
            "nothing be written",
            "without writes",
            "无法写入",
            "不能写入",
        ],
    ),
    (
        "a lease lasts 5 s; 10 s is the timeout",
        &[
            "good for 10 s",
            "lease was still good",
            "lease runs out",
            "lease ran out",
            "still hold its lease",
            "最多管 10 秒",
            "还没过期",
        ],
    ),
    ("a monitor that only votes logs no call", &["log of every other one", "其他每个 monitor 的日志"]),
    ("systemd does not restart a monitor after a nak", &["service manager starts it", "服务管理器却"]),
    ("the last of three never leads with classic", &["only when no other can", "别人都当不了"]),
    ("a working monitor is removed last", &["remove the old seat first", "remove the old one before"]),
    ("the journal of a package install has no elections", &["journalctl -u ceph-mon@a |"]),
];

fn read_all(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| read_all(&entry.expect("a directory entry").path())).collect(),
        Err(_) if path.extension().is_some_and(|extension| extension == "png") => String::new(),
        Err(_) => fs::read_to_string(path).expect("a text file"),
    }
}

#[test]
fn no_text_repeats_a_disproved_claim() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = ["README.md", "README.zh.md", "docs", "www/course", "www/languages", "src/core/text/locales/zh"]
        .map(|path| read_all(&root.join(path)));
    let phrases = english_catalogs().into_iter().flat_map(|(_, entries)| entries).map(|(_, text)| text);
    let titles = GALLERY.iter().map(|entry| Lang::En.translate_built_in(entry.title()));
    let text = files.iter().map(String::as_str).chain(phrases).chain(titles).collect::<String>().to_lowercase();
    for (fact, claims) in FALSE_CLAIMS {
        for claim in *claims {
            assert!(!text.contains(claim), "found \"{claim}\", but {fact}");
        }
    }
}

#[test]
fn the_glossary_states_the_defaults_and_what_clients_notice() {
    let options = Options::default();
    for (word, fact) in [
        ("lease", &*format!("lasts {} s", options.mon_lease.0 / 1_000_000)),
        ("sync", &format!("more than {} versions", options.paxos_max_join_drift)),
        ("rank", "classic"),
        ("clients", "connected clients keep working"),
    ] {
        assert!(Term::of(word).is_some_and(|term| term.meaning.contains(fact)), "{word}: {fact}");
    }
}

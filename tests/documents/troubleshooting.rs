//! The troubleshooting guides, which the diagnosis opens by their titles.

use std::collections::BTreeSet;

use monscope_core::text::{Lang, Phrase};
use monscope_diagnosis::phrase;

/// The sections of `docs/troubleshooting.md` and its translations, in order.
pub(super) const GUIDE_TITLES: [Phrase; 7] = [
    phrase::ClinicTooFew,
    phrase::ClinicOutside,
    phrase::ClinicAgain,
    phrase::ClinicComesAndGoes,
    phrase::ClinicClockSkew,
    phrase::ClinicLost,
    phrase::ClinicRestart,
];

#[test]
fn guide_headings_match_their_phrases() {
    for &lang in Lang::ALL {
        let titles: Vec<&str> = guides(lang).lines().filter_map(|line| line.strip_prefix("## ")).collect();
        assert_eq!(titles, GUIDE_TITLES.map(|title| lang.text(title)));
    }
}

#[test]
fn both_languages_give_the_same_code() {
    let code = |text: &'static str| text.split('`').skip(1).step_by(2).collect::<BTreeSet<_>>();
    assert_eq!(
        code(include_str!("../../docs/troubleshooting.md")),
        code(include_str!("../../docs/troubleshooting.zh.md"))
    );
}

fn guides(lang: Lang) -> &'static str {
    match lang {
        Lang::En => include_str!("../../docs/troubleshooting.md"),
        _ => include_str!("../../docs/troubleshooting.zh.md"),
    }
}

/// Returns one guide without the introduction, as the page shows it.
fn guide(lang: Lang, title: Phrase) -> &'static str {
    guides(lang).split("\n## ").find(|section| section.starts_with(lang.text(title))).expect("a guide")
}

#[test]
fn guides_that_stop_or_ping_a_monitor_warn_about_rook() {
    for lang in Lang::ALL {
        assert!(guide(*lang, phrase::ClinicRestart).contains("ceph.rook.io/do-not-reconcile=true"));
        for title in [phrase::ClinicTooFew, phrase::ClinicOutside, phrase::ClinicAgain, phrase::ClinicComesAndGoes] {
            let text = guide(*lang, title);
            assert!(text.contains("operator") && text.contains(lang.text(phrase::ClinicRestart)), "{text}");
            assert_eq!(text.contains("`ping "), text.contains("Service"), "{text}");
        }
    }
}

#[test]
fn the_exceptions_to_monmap_surgery_precede_its_first_step() {
    for lang in Lang::ALL {
        let (before, _) = guide(*lang, phrase::ClinicLost).split_once("\n1. ").expect("steps");
        for words in
            ["`ceph-FSID@mon.b`", "`/var/lib/ceph/FSID/mon.b`", "toolbox", "#recovery-using-osds", "#monitor-backup"]
        {
            assert!(before.contains(words), "{words}");
        }
    }
}

#[test]
fn guides_cover_stretch_mode_key_rotation_and_proxmox() {
    for lang in Lang::ALL {
        for (title, words) in [
            (phrase::ClinicRestart, "--set-crush-location"),
            (phrase::ClinicRestart, "`ceph mon set_new_tiebreaker d`"),
            (phrase::ClinicOutside, "lacks a crush_location"),
            (phrase::ClinicOutside, "ceph auth get mon. |"),
            (phrase::ClinicOutside, "`mkdir -p /var/lib/ceph/mon/ceph-c`"),
            (phrase::ClinicOutside, "`/etc/pve/ceph.conf`"),
            (phrase::ClinicOutside, "`_admin`"),
        ] {
            assert!(guide(*lang, title).contains(words), "{words}");
        }
    }
}

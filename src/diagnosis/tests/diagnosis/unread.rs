//! Input that was not read: files, and a later status that cannot be parsed.

use std::io::Write;

use flate2::write::GzEncoder;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Outcome, Session};

use super::page::{build_case, run_session};
use super::{File, commands, diagnose_files, faults_in, load, load_text, pasted, read};

const STATUS: &str = "\
root@elm1:~# ceph -s
  cluster:
    id:     3b7f0c52-8d14-4e6a-a9c1-52e07d6b4f18
    health: HEALTH_OK

  services:
    mon: 3 daemons, quorum a,b,c (age 6d)
    mgr: elm1.qzxw(active, since 6d), standbys: elm2.bnmk
    mds: 1/1 daemons up, 1 standby
    osd: 6 osds: 6 up (since 6d), 6 in (since 3w)
         flags noout
    rgw: 2 daemons active (2 hosts, 1 zones)

  data:
    volumes: 1/1 healthy
    pools:   9 pools, 289 pgs
    objects: 1.20M objects, 4.1 TiB
    usage:   12 TiB used, 32 TiB / 44 TiB avail
    pgs:     8123/3600000 objects misplaced (0.226%)
             287 active+clean
             2   active+remapped+backfilling
";
const MON_STAT: &str = "e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}, election epoch 8, \
    leader 0 a, quorum 0,1,2 a,b,c\n";
const ROUTINE_ENTRY: &str =
    "2026-05-12T09:14:00.210+0000 7f3a5c7fe640  1 mon.a@0(leader).osd e7 _set_new_cache_sizes cache_size:1020054731\n";
const OSD_ENTRY: &str = "2026-05-12T09:14:00.210+0000 7f3a5c7fe640  1 osd.3 91 state: booting -> active\n";
const STOP: &str = "root@elm1:~# systemctl stop ceph-mon@b\n";

fn file(name: &str, contents: impl AsRef<[u8]>) -> File {
    (name.to_owned(), contents.as_ref().to_vec())
}

fn assert_named_as_unread(report: &Report, name: &str) {
    let note = format!("monscope could not read all of {name}, which may show a fault.");
    assert!(report.notes.contains(&note), "{name}: {:?}", report.notes);
}

#[test]
fn text_that_is_not_recognized_changes_nothing() {
    let expected = build_case(&pasted(STATUS)).named;
    assert!(expected.report(Method::Packages).shows_no_fault);
    assert!(expected.simulations.iter().any(|simulation| simulation.label == "Stop mon.b"));

    for later_text in [
        STOP,
        "Thanks,\nthe storage team",
        "$ ceph osd tree\nID  CLASS  WEIGHT  TYPE NAME  STATUS\n-1  3.0  root default\n 0  hdd  1.0  osd.0  up",
        "\n  progress:\n    Upgrade to 18.2.4 (2m)\n      [====....] (remaining: 9m)\n",
        "$ ceph dashboard set-grafana-api-password swordfish",
    ] {
        let variant = build_case(&pasted(&[STATUS, later_text].concat())).named;
        assert_eq!(variant.report(Method::Packages), expected.report(Method::Packages), "{later_text}");
        assert_eq!(variant.simulations, expected.simulations, "{later_text}");
    }
}

#[test]
fn a_warning_that_is_not_recognized_withholds_no_simulation() {
    let [expected, variant] =
        ["", "[WRN] mon.b has a new problem"].map(|line| build_case(&pasted(&[STATUS, line].concat())).named);
    let [expected_report, report] = [&expected, &variant].map(|variant| variant.report(Method::Packages));
    assert_eq!((report.findings.len(), report.predictions.len()), (1, 2));
    assert_eq!((&report.predictions, &variant.simulations), (&expected_report.predictions, &expected.simulations));
}

#[test]
fn a_later_status_that_fails_to_parse_makes_the_quorum_unknown() {
    let two_of_three = MON_STAT.replace("0,1,2 a,b,c", "0,1 a,b");
    for later_status in [
        two_of_three.replace("{a=10", "{a 10"),
        two_of_three.replace("0,1 a,b", "0,1"),
        "  cluster:\n    health: HEALTH_OK\n".to_owned(),
        "    mon: 3 daemons, quorum a,b (age 4s), out of qu".to_owned(),
        "{\"election_epoch\": 12, \"quorum\": [0,".to_owned(),
    ] {
        let one_paste = pasted(&[STATUS, "$ ceph mon stat\n", &later_status].concat());
        for files in [one_paste, vec![file("paste 1", STATUS), file("paste 2", &later_status)]] {
            let report = diagnose_files(&files);
            assert_eq!(report.quorum.state, QuorumState::Unknown, "{later_status}");
            assert!(report.quorum.text.contains("could not parse a later status"), "{}", report.quorum.text);
            assert!(commands(&report).concat().contains("ceph -s"), "{report:#?}");
        }
        assert!(diagnose_files(&pasted(&[&later_status, "\n", STATUS].concat())).shows_no_fault, "{later_status}");
    }
}

#[test]
fn an_unread_file_is_named() {
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::none());
    encoder.write_all(ROUTINE_ENTRY.repeat(3).as_bytes()).expect("a buffer");
    let gzip = encoder.finish().expect("a buffer");

    for unread in [
        file("ceph-mon.c.log.xz", b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46"),
        file("logs.zip", b"PK\x03\x04\x14\x00\x00\x00\x08\x00"),
        file("ticket.pdf", "%PDF-1.7\n"),
        file("ceph-mon.c.log.gz", &gzip[..gzip.len() - 4]),
        file("broken.txt", "monitors 3\nat 10s kil a\n"),
        file("notes.txt", "elm2 does not answer"),
        file(".saved/ceph-mon.c.log.xz", b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46"),
    ] {
        let status = file("status.txt", STATUS);
        for files in [[status.clone(), unread.clone()], [unread.clone(), status]] {
            assert_named_as_unread(&diagnose_files(&files), &unread.0);
        }
    }
}

#[test]
fn files_that_are_not_evidence_are_ignored() {
    for ignored in [
        file("dashboard.png", b"\x89PNG\r\n\x1a\n\x00\x00\x00\x0dIHDR"),
        file("diagram.svg", "<?xml version=\"1.0\"?>\n<svg/>"),
        file("ceph-osd.3.log.1.xz", b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46"),
        file("storage-3.txt", OSD_ENTRY),
        file("ceph.conf", "# managed by hand\n[global]\nmon host=10.0.0.1\n"),
        file("ceph.client.admin.keyring", "[client.admin]\n\tcaps mon = \"allow *\"\n"),
        file(".DS_Store", b"\x00\x00\x00\x01Bud1\x00\x00\x10\x00"),
        file("case/.git/HEAD", "ref: refs/heads/main\n"),
        file("cluster.yaml", "kind: CephCluster\nspec:\n  dataDirHostPath: /var/lib/rook\n"),
        file("scenario.txt", "monitors 3\nat 10s kill a\n"),
        file("ceph-mon.a.log.1", ""),
    ] {
        let report = diagnose_files(&[file("status.txt", STATUS), ignored.clone()]);
        assert!(report.shows_no_fault && !report.notes.concat().contains(&ignored.0), "{report:#?}");
    }
}

#[test]
fn evidence_in_a_folder_that_is_named_like_ours_is_read() {
    let (name, log) = load("faults/disk-full/ceph-mon.c.log.gz").remove(0);
    let diagnose_at =
        |path: &str| diagnose_files(&[load("faults/healthy/quorum_status.txt.gz").remove(0), file(path, &log)]);
    let report = diagnose_at(&format!("monscope-{}/{name}", env!("CARGO_PKG_VERSION")));
    assert_eq!(faults_in(&report), faults_in(&diagnose_at(&name)));
    assert!(!report.shows_no_fault);
}

#[test]
fn on_the_page_a_damaged_status_makes_the_quorum_unknown_until_a_fresh_one() {
    let damaged = "{\"election_epoch\": 12, \"quorum\": [0,";
    let pastes = [file("paste 1", STATUS), file("paste 2", damaged), file("paste 3", STATUS)];
    let shows_quorum = |count: usize| match run_session(&pastes[..count - 1], &pastes[count - 1..count]) {
        Outcome::Case(case) => case.named.report(Method::Packages).verdict.starts_with("Quorum: 3 of 3"),
        other => panic!("{other:?}"),
    };
    assert_eq!([1, 2, 3].map(shows_quorum), [true, false, true]);
}

#[test]
fn an_anonymized_report_names_neither_an_unread_file_nor_that_of_a_damaged_status() {
    let files = [file("elm.txt", [STATUS, "  cluster:\n"].concat()), file("elm.zip", "PK\x03\x04\x14\0\0\0\x08\0")];
    let mut evidence = read(&files).evidence;
    evidence.anonymize();
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    assert!(report.quorum.text.contains("of file1."), "{}", report.quorum.text);
    assert_named_as_unread(&report, "file1, file2");
    assert!(!format!("{report:?}").contains("elm"), "{report:#?}");
}

#[test]
fn health_checks_in_xml_are_not_skipped_silently() {
    let status = "<status><health><status>HEALTH_OK</status></health>\
        <quorum><rank>0</rank><rank>1</rank><rank>2</rank></quorum>\
        <quorum_names><id>a</id><id>b</id><id>c</id></quorum_names><monmap><num_mons>3</num_mons></monmap></status>";
    assert!(diagnose_files(&pasted(status)).shows_no_fault);
    assert_eq!(faults_in(&diagnose_files(&pasted(&status.replace("HEALTH_OK", "HEALTH_WARN")))), ["unrecognized"]);
}

#[test]
fn a_file_that_could_not_be_opened_is_still_missing_after_a_reload() {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    session.reader().begin("status.txt");
    session.reader().feed(STATUS.as_bytes());
    session.reader().add_unread("logs");
    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("no case") };

    assert!(case.named.report(Method::Packages).markdown.contains("could not read all of logs"));
    assert_named_as_unread(&diagnose_files(case.masked_files().expect("a copy")), "logs");
}

#[test]
fn the_summary_lists_only_files_that_were_read() {
    let log = load_text("../logs/fragments/08-octopus-ceph.log-third-comes-and-goes.log");
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    for (name, text) in [("status.txt", STATUS), ("logs.zip", "PK\x03\x04\x14\0\0\0\x08\0"), ("ceph.log", &log)] {
        session.reader().begin(name);
        session.reader().feed(text.as_bytes());
    }
    // The user stopped the reading in the middle of the first of these.
    session.reader().add_unread("ceph.log");
    session.reader().add_unread("ceph-mon.c.log");
    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("no case") };

    assert!(case.named.summary.starts_with("Read: status.txt and ceph.log."), "{}", case.named.summary);
}

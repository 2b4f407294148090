//! An all-clear needs proof: every file was read, and everything below the newest status in its file was understood.

use std::io::Write;

use flate2::write::GzEncoder;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Outcome, Session};

use super::laws::is_reassuring;
use super::page::run_session;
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
const IO: &str = "\n  io:\n    client:   1.2 MiB/s rd, 40 op/s rd, 0 op/s wr\n    recovery: 52 MiB/s, 13 objects/s\n";
const PROGRESS: &str = "\n  progress:\n    Global Recovery Event (12m)\n      [=========...] (remaining: 4m)\n";
const MON_STAT: &str = "e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}, election epoch 8, \
    leader 0 a, quorum 0,1,2 a,b,c\n";
const ROUTINE_ENTRY: &str =
    "2026-05-12T09:14:00.210+0000 7f3a5c7fe640  1 mon.a@0(leader).osd e7 _set_new_cache_sizes cache_size:1020054731\n";
const ROCKSDB_STATISTICS: &str = "\
2026-05-12T09:14:01.002+0000 7f3a5c7fe640  4 rocksdb: [db/db_impl/db_impl.cc:1111]
** DB Stats **
Uptime(secs): 600.0 total, 600.0 interval

** File Read Latency Histogram By Level [default] **

";
const OSD_ENTRY: &str = "2026-05-12T09:14:00.210+0000 7f3a5c7fe640  1 osd.3 91 state: booting -> active\n";
const STOP: &str = "root@elm1:~# systemctl stop ceph-mon@b\n";

fn file(name: &str, contents: impl AsRef<[u8]>) -> File {
    (name.to_owned(), contents.as_ref().to_vec())
}

fn assert_withheld(report: &Report, location: &str) {
    let text = report.to_markdown(Lang::En);
    assert!(!is_reassuring(report), "{text}");
    assert!(report.quorum.text.contains(location) && report.quorum.text.contains("fresh status"), "{location}: {text}");
    assert!(commands(report).concat().contains("ceph -s"), "{text}");
}

#[test]
fn a_line_that_is_not_understood_withholds_the_all_clear() {
    let line = STATUS.lines().count() + 1;
    for later_text in [
        STOP,
        "systemctl stop ceph-mon@b",
        "    systemctl stop ceph-mon@b",
        "# reboot",
        "kill b",
        "at 10s kill b",
        "➜  ~ ssh elm2 poweroff",
        "$ systemctl stop ceph-mon@b; ceph health\nHEALTH_OK",
        "$ systemctl stop ceph-mon@b\n$ ceph health\nHEALTH_OK",
        "$ systemctl is-active ceph-mon@c\nfailed",
        "$ systemctl --failed\n● ceph-mon@c.service loaded failed failed Ceph cluster monitor daemon",
        "$ ceph -s",
        "$ ceph quorum_status\n$",
        "^C",
        "mon.b is not running",
        "head node is down",
        "CEPH_ARGS is unset, so I stopped mon.b",
        "==> mon.b has died",
        "osd: 2 went down along with mon.b",
        "I stopped mon.b, and now see:\nosd: 6 osds: 4 up",
        "$ cephadm shell -- ceph -s\nInferring fsid 3b7f0c52-8d14-4e6a-a9c1-52e07d6b4f18",
        "2026-05-12T09:15:00.000+0000 7f3a5c7fe640 -1 rocksdb: Background error: compaction failed",
        "2026-05-12T09:15:00.000+0000 mgr.elm1 (mgr.4100) 9 : cephadm [INF] Schedule stop daemon mon.b",
        "May 12 09:15:02 elm2 systemd[1]: Stopped Ceph cluster monitor daemon.",
        "Then elm2 lost power.",
        "{\"error\": \"mon.b is unreachable\"}",
        "May 12 09:15:02 elm2 kernel: ixgbe 0000:3b:00.0 eno1: NIC Link is Down",
        "2026-05-12T09:15:00.000+0000 7f3a5c7fe640  0 -- 10.0.0.1:0/77 >> 10.0.0.2:6789/0 pipe(0x7f).fault",
        &format!("Connection to elm2 closed by remote host.\n{ROUTINE_ENTRY}"),
    ] {
        let report = diagnose_files(&pasted(&[STATUS, later_text].concat()));
        assert_withheld(&report, &format!("line {line} of paste"));
        assert_eq!((report.quorum.state, report.quorum.members.len()), (QuorumState::Shown, 3), "{later_text}");
    }
}

#[test]
fn the_report_names_the_first_line_that_follows_understood_output() {
    let json = r#"{"election_epoch": 8, "quorum": [0, 1, 2], "quorum_names": ["a", "b", "c"], "monmap": {"epoch": 1,
        "mons": [{"name": "a", "addr": "10.0.0.1:6789/0"}, {"name": "b", "addr": "10.0.0.2:6789/0"},
        {"name": "c", "addr": "10.0.0.3:6789/0"}]}}"#;
    let enxio = "Error ENXIO: problem getting command descriptions from mon.b";
    for (text, expected) in [
        (format!("{MON_STAT}$ ceph tell mon.b mon_status\n{enxio}\nThanks"), "line 3 of paste (`Error ENXIO"),
        (format!("{json}{STOP}"), "line 3 of paste (`systemctl stop ceph-mon@b`)"),
        (format!("{MON_STAT}{ROUTINE_ENTRY}{enxio}\n{ROUTINE_ENTRY}"), "line 3 of paste"),
        (format!("{MON_STAT}{ROCKSDB_STATISTICS}{enxio}"), "line 8 of paste (`Error ENXIO"),
        (format!("{MON_STAT}$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sda1 9G 9G 0 100% /"), "line 4"),
        (format!("{MON_STAT}HEALTH_WARN 1 osds down\n[WRN] OSD_DOWN: 1 osds down\n    reboot `now`"), "(`reboot ...`)"),
    ] {
        assert_withheld(&diagnose_files(&pasted(&text)), expected);
    }
}

#[test]
fn ordinary_healthy_input_keeps_its_plan() {
    let mon_dump = "$ cephadm shell -- ceph mon dump\nInferring fsid 3b7f0c52-8d14-4e6a-a9c1-52e07d6b4f18\nepoch 3\n\
        fsid 3b7f0c52-8d14-4e6a-a9c1-52e07d6b4f18\nmin_mon_release 18 (reef)\nelection_strategy: 1\n\
        0: 10.0.0.1:6789/0 mon.a\n1: 10.0.0.2:6789/0 mon.b\n2: 10.0.0.3:6789/0 mon.c\ndumped monmap epoch 3\n";
    let unit = "$ systemctl status ceph-mon@a\n● ceph-mon@a.service - Ceph cluster monitor daemon\n\
        Loaded: loaded (/lib/systemd/system/ceph-mon@.service; enabled)\n\
        Active: active (running) since Wed 2026-05-06 08:01:12 UTC; 6 days ago\nMain PID: 911 (ceph-mon)\nTasks: 24\n\
        CGroup: /system.slice/ceph-mon@a.service\n└─911 /usr/bin/ceph-mon -f --id a\n\n\
        May 06 08:01:12 elm1 systemd[1]: Started Ceph cluster monitor daemon.\n\
        May 06 08:01:12 elm1 (ceph-mon)[911]: ceph-mon@a.service: Referenced but unset environment variable\n";
    let cluster_log = "2026-05-12T09:14:02.000+0000 mgr.elm1 (mgr.4100) 7 : cluster [DBG] pgmap v9: 289 pgs\n";
    let jewel = "     monmap e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}\n\
        election epoch 6, quorum 0,1,2 a,b,c\nosdmap e9: 3 osds: 3 up, 3 in\nflags sortbitwise\n\
        pgmap v7: 64 pgs, 1 pools, 0 bytes data, 0 objects\n100 MB used, 9 GB / 9 GB avail\n64 active+clean\n\
        client io 4 kB/s wr, 1 op/s\n";
    let unindented: String =
        [STATUS, IO, PROGRESS].concat().lines().map(|line| format!("> {}\n", line.trim())).collect();

    let mut texts = vec![unindented, jewel.to_owned(), format!("Hi all,\n{STOP}and later:\n```text\n{STATUS}```\n")];
    for later_text in [
        IO,
        PROGRESS,
        "\n  task status:\n    scrub status:\n        mds.elm1: idle\n",
        "\n\n[root@elm1 ~]# ",
        "(venv) me@elm1:~$\nme@laptop ~ %\n",
        "[/CODE]",
        "$ ceph mon ok-to-stop b\nquorum should be preserved (a,c) after stopping b\n",
        "2026-05-12T00:00:01.000+0000 7f3a5c7fe640 -1 received  signal: Hangup from killall (PID: 77) UID: 0\n",
        "$ ceph health detail\nHEALTH_OK\n",
        "$ cat /etc/ceph/ceph.conf\n[global]\nmon_host = 10.0.0.1\n",
        "$ kubectl get pods\nNAME READY STATUS RESTARTS AGE\nrook-ceph-mon-a-6f7c9b58d-w4qzt 2/2 Running 0 3d\n",
        &[ROUTINE_ENTRY, ROCKSDB_STATISTICS, cluster_log].concat(),
        &["$ tail ceph-mon.a.log\nend of an earlier entry\n", ROUTINE_ENTRY, ROCKSDB_STATISTICS].concat(),
        &[STOP, STATUS].concat(),
        mon_dump,
        unit,
    ] {
        texts.push([STATUS, later_text].concat());
    }
    for text in texts {
        let report = diagnose_files(&pasted(&text));
        assert!(report.restart_plan.is_some() && report.has_no_fault(), "{text}\n{}", report.quorum.text);
    }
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
            assert_withheld(&report, "could not parse a later status");
        }
        assert!(
            diagnose_files(&pasted(&[&later_status, "\n", STATUS].concat())).restart_plan.is_some(),
            "{later_status}"
        );
    }
}

#[test]
fn an_unread_file_withholds_the_all_clear() {
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::none());
    encoder.write_all(ROUTINE_ENTRY.repeat(3).as_bytes()).expect("a buffer");
    let gzip = encoder.finish().expect("a buffer");

    for unread in [
        file("ceph-mon.c.log.xz", b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46"),
        file("logs.zip", b"PK\x03\x04\x14\x00\x00\x00\x08\x00"),
        file("ticket.pdf", "%PDF-1.7\n"),
        file("ceph-mon.c.log.gz", &gzip[..gzip.len() - 4]),
        file("remark.txt", "monitors are down now"),
        file("notes.txt", "elm2 does not answer"),
        file("pod.yaml", "kind: Pod\nstatus:\n  phase: Failed\n"),
        file(".saved/ceph-mon.c.log.xz", b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46"),
        file("health.txt", "I stopped mon.b.\nHEALTH_OK\n"),
        file("osd.txt", [OSD_ENTRY, STOP].concat()),
        file("note.txt", ["I stopped mon.b, and an OSD says:\n", OSD_ENTRY].concat()),
        file("session.txt", [STOP, ROUTINE_ENTRY].concat()),
    ] {
        let status = file("status.txt", STATUS);
        for files in [[status.clone(), unread.clone()], [unread.clone(), status]] {
            assert_withheld(&diagnose_files(&files), &unread.0);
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
        file("run.jsonl", "{\"id\":1,\"at_ms\":0.0,\"kind\":\"user\",\"do\":\"boot\"}\n"),
        file("scenario.txt", "monitors 3\nat 10s kill a\n"),
        file("broken.json", "{\"monscope\": 1, \"monitors\": 5, \"latencyy\": 3}"),
        file("broken.txt", "monitors 3\nat 10s kil a\n"),
        file("ceph-mon.a.log.1", ""),
    ] {
        let report = diagnose_files(&[file("status.txt", STATUS), ignored.clone()]);
        assert!(report.restart_plan.is_some(), "{}: {}", ignored.0, report.quorum.text);
    }
    assert_withheld(&diagnose_files(&[file(".status.txt", [STATUS, STOP].concat())]), ".status.txt");
}

#[test]
fn evidence_in_a_folder_that_is_named_like_ours_is_read() {
    let (name, log) = load("faults/disk-full/ceph-mon.c.log.gz").remove(0);
    let diagnose_at =
        |path: &str| diagnose_files(&[load("faults/healthy/quorum_status.txt.gz").remove(0), file(path, &log)]);
    let report = diagnose_at(&format!("monscope-{}/{name}", env!("CARGO_PKG_VERSION")));
    assert_eq!(faults_in(&report), faults_in(&diagnose_at(&name)));
    assert!(!is_reassuring(&report));
}

#[test]
fn a_claim_of_fault_tolerance_needs_the_same_proof() {
    let degraded = "mon: 5 daemons, quorum a,b,c,d (age 4m), out of quorum: e\n";
    let socket_error = "$ ceph daemon mon.e mon_status\nadmin_socket: exception getting command descriptions: \
        [Errno 111] Connection refused\n[exit status 22]\n";
    assert!(is_reassuring(&diagnose_files(&pasted(&[degraded, socket_error].concat()))));

    let report = diagnose_files(&pasted(&[degraded, socket_error, STOP].concat()));
    assert!(!is_reassuring(&report) && report.quorum.text.contains("line 5 of paste"), "{}", report.quorum.text);
    let report = diagnose_files(&pasted(&format!("mon: 3 daemons, quorum a,b (age 4m), out of quorum: c\n{STOP}")));
    assert!(report.notes.concat().contains("line 2 of paste"), "{report:#?}");
}

#[test]
fn on_the_page_a_later_paste_withholds_the_all_clear_until_a_fresh_status() {
    let pastes = [file("paste 1", STATUS), file("paste 2", STOP), file("paste 3", STATUS)];
    let has_plan = |count: usize| match run_session(&pastes[..count - 1], &pastes[count - 1..count]) {
        Outcome::Case(case) => case.named.report(Method::Packages).restart_plan.is_some(),
        other => panic!("{other:?}"),
    };
    assert_eq!([1, 2, 3].map(has_plan), [true, false, true]);
}

#[test]
fn an_anonymized_report_does_not_quote_the_line() {
    let mut evidence = read(&[file("elm.txt", [STATUS, STOP].concat())]).evidence;
    evidence.anonymize();
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    assert_withheld(&report, "of file1,");
    assert!(!format!("{report:?}").contains("elm"), "{report:#?}");
}

#[test]
fn health_checks_in_xml_are_not_understood() {
    let status = "<status><health><status>HEALTH_OK</status></health>\
        <quorum><rank>0</rank><rank>1</rank><rank>2</rank></quorum>\
        <quorum_names><id>a</id><id>b</id><id>c</id></quorum_names><monmap><num_mons>3</num_mons></monmap></status>";
    assert!(diagnose_files(&pasted(status)).restart_plan.is_some());
    assert_withheld(&diagnose_files(&pasted(&status.replace("HEALTH_OK", "HEALTH_WARN"))), "line 1 of paste");
}

#[test]
fn a_file_that_could_not_be_opened_is_still_missing_after_a_reload() {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    session.reader().begin("status.txt");
    session.reader().feed(STATUS.as_bytes());
    session.reader().add_unread("logs");
    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("no case") };

    assert!(case.named.report(Method::Packages).restart_plan.is_none());
    assert_withheld(&diagnose_files(case.masked_files().expect("a copy")), "could not read all of logs");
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

#[test]
fn the_quotation_of_an_unknown_line_has_no_password() {
    for line in [
        "$ ceph config-key set rgw/ldap swordfish",
        "$ ceph config set mgr mgr/dashboard/GRAFANA_API_PASSWORD swordfish",
        "$ ceph dashboard set-grafana-api-password swordfish",
        "$ ipmitool -P swordfish power off",
        "$ mysql -pswordfish",
        "$ export PW=swordfish",
        "$ echo swordfish | podman login --password-stdin",
        "The password is swordfish",
    ] {
        let report = diagnose_files(&pasted(&[STATUS, line].concat()));
        assert_withheld(&report, "did not understand");
        assert!(!format!("{report:?}").contains("swordfish"), "{}", report.quorum.text);
    }
}

#[test]
fn the_journal_of_a_stopped_monitor_is_understood() {
    let journal = "$ journalctl -u ceph-mon@e\n\
        May 12 09:15:01 elm5 systemd[1]: ceph-mon@e.service: Main process exited, code=killed, status=9/KILL\n\
        May 12 09:15:02 elm5 systemd[1]: Stopped Ceph cluster monitor daemon.\n";
    let report =
        diagnose_files(&pasted(&format!("mon: 5 daemons, quorum a,b,c,d (age 4m), out of quorum: e\n{journal}")));
    assert!(report.quorum.text.contains("can tolerate"), "{}", report.quorum.text);
}

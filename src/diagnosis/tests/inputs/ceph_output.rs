//! Ceph's status output across releases: importing it, and printing the same output from the simulation.
//!
//! The fixtures are from `ceph-mon` 16.2.15, except those named after a release: these use that release's format
//! (19.2.3, 20.2.4) with invented names.

use std::fs;

use monscope_core::experiment::match_imported_status;
use monscope_core::mon::{Edition, MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::{Data, Value, json};
use monscope_core::sim::{Action, Starts};
use monscope_core::text::Lang;
use monscope_diagnosis::files::open_document;
use monscope_view::panels::inspect::ceph_output::{Command, print as print_ceph_output};

use super::text::open;

fn load(file: &str) -> String {
    let path = [env!("CARGO_MANIFEST_DIR"), "/../../tests/pasted/", file].concat();
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn read(document: &str) -> Scenario {
    open(document).unwrap_or_else(|error| panic!("{error}\n{document}"))
}

fn remarks(document: &str) -> Vec<String> {
    let warnings = read(document).import_remarks;
    warnings.iter().map(|warning| warning.text(Lang::En)).collect()
}

// Stretch clusters

/// Since 19.2.4 and 20.2.3, `crush_location` is a JSON list instead of a string.
#[test]
fn an_imported_stretch_cluster_degrades_when_it_loses_a_site() {
    let list = load("tentacle.stretch.mon_dump.json");
    let text = load("mon_dump.stretch.json");
    for document in [list, text] {
        let mut scenario = read(&document);
        let sites = scenario.monitors.iter().map(|mon| mon.location.as_deref());
        let sites: Vec<&str> = sites.map(|site| site.expect("a site")).collect();
        assert_eq!(sites, ["dc1", "dc1", "dc2", "dc2", "dc3"]);
        assert_eq!(scenario.import_remarks, []);
        let (at, _) = match_imported_status(&mut scenario).expect("the cluster forms a quorum");
        let mut player = Player::new(scenario);
        player.advance_to(at);
        let epoch = player.world().monitor(MonId(0)).monmap.epoch;
        let kill_site = Action::Kill(vec![MonId(2), MonId(3)]);
        player.apply(kill_site).expect("a valid action");
        player.advance_to(at + Span::from_secs(60));
        let map = &player.world().monitor(MonId(0)).monmap;
        assert_eq!(map.epoch, epoch + 1, "entering degraded stretch mode should commit a monmap");
        assert_eq!(map.disallowed_leaders().to_string(), "2 3 4");
    }
}

// Unknown formats and releases

const MONMAP: &str = r#"{"epoch": 3, "min_mon_release": 18, "election_strategy": 1, "disallowed_leaders": "",
    "stretch_mode": false, "tiebreaker_mon": "", "mons": [
    {"name": "a", "addr": "10.0.0.1:6789/0", "priority": 0, "crush_location": "{}"},
    {"name": "b", "addr": "10.0.0.2:6789/0"}], "quorum": [0, 1]}"#;

#[test]
fn an_unsupported_field_value_gets_a_warning() {
    assert_eq!(remarks(MONMAP), [""; 0]);
    let format_warning = |name: &str| format!("`{name}` has an unknown format and was ignored.");
    let site_warning = "The `crush_location` of mon.a has an unknown format and was ignored.";
    for (from, to, expected) in [
        (r#""epoch": 3"#, r#""epoch": "3""#, format_warning("epoch")),
        (
            "18",
            "99",
            "Release 99 is newer than any that monscope recognizes, so the monitors are simulated as if they were \
             running umbrella."
                .into(),
        ),
        (r#"leaders": """#, r#"leaders": {"a": 1}"#, format_warning("disallowed_leaders")),
        (
            r#"leaders": """#,
            r#"leaders": "x""#,
            "`x` is not in the monmap, so all references to it were ignored.".into(),
        ),
        (r#"tiebreaker_mon": """#, r#"tiebreaker_mon": 1"#, format_warning("tiebreaker_mon")),
        ("false", "1", format_warning("stretch_mode")),
        (
            "false",
            "true",
            "Stretch mode cannot be simulated without a tiebreaker, so it is turned off in the simulation.".into(),
        ),
        (r#""priority": 0"#, r#""priority": []"#, format_warning("priority")),
        (r#""{}""#, r#"{"datacenter": "dc1"}"#, site_warning.into()),
        (r#""{}""#, r#""dc1""#, site_warning.into()),
    ] {
        assert!(MONMAP.contains(from), "{from}");
        assert_eq!(remarks(&MONMAP.replacen(from, to, 1)), [expected], "{to}");
    }
    for (release, expected) in [
        (r#""reef""#, format_warning("min_mon_release")),
        ("11", "`min_mon_release` was ignored, because 11 is not a known release number.".into()),
    ] {
        let assumption = "The cluster's `min_mon_release` is unknown, so Tentacle is assumed.";
        assert_eq!(remarks(&MONMAP.replacen("18", release, 1)), [&expected, assumption]);
    }
}

#[test]
fn the_edition_is_inferred_from_the_output() {
    let mon_stat = |addr: &str| format!("e1: 1 mons at {{a={addr}}}, election epoch 3, leader 0 a, quorum 0 a");
    for (document, edition, remark_count) in [
        (load("luminous.mon_dump.json"), Edition::Luminous, 0),
        (load("luminous.mon_stat.txt"), Edition::Luminous, 0),
        // Nautilus and Octopus have no choice of strategies yet.
        (MONMAP.replace(r#""election_strategy": 1,"#, "").replace("18", "14"), Edition::Modern, 0),
        (MONMAP.replace(r#""election_strategy": 1,"#, "").replace("18", "15"), Edition::Modern, 0),
        (
            String::from("epoch 1\nmin_mon_release 15 (octopus)\n0: [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] mon.a"),
            Edition::Modern,
            // The plain-text form does not list the quorum.
            1,
        ),
        // `ceph mon stat` shows neither the election strategy nor the release.
        (mon_stat("10.0.0.1:6789/0"), Edition::Luminous, 0),
        (mon_stat("[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]"), Edition::Modern, 2),
    ] {
        let scenario = read(&document);
        assert_eq!(scenario.edition, edition, "{document}");
        assert_eq!(scenario.import_remarks.len(), remark_count, "{document}");
    }
    let umbrella = read(&MONMAP.replace("18", "21")).min_release.expect("a minimum release");
    assert_eq!(umbrella.name(), "umbrella");
}

// Malformed output

/// The status shows that mon.a is down, but its monmap does not. The parser must therefore not fall back to the monmap
/// when the text before it is malformed.
#[test]
fn a_malformed_status_is_rejected_with_the_error_position() {
    let valid = load("quorum_status.leader_down.json");
    let valid = json::parse(&valid).expect("it is JSON");
    let valid = json::print(&valid).replace(", \"", ",\n\"");
    let prompt = "[root@mon1 ~]# ceph quorum_status -f json-pretty\n";
    let starts = |document: &str| read(document).monitors[0].starts;
    assert_eq!(starts(&[prompt, &valid].concat()), Starts::Down);
    for (from, to, expected) in [
        (
            "[1, 2, 3, 4]",
            "[1, 2, 3, 4,]",
            "line 3, column 23: the output is malformed at this position (expected a value, found `]`)",
        ),
        (
            "\"quorum_names\"",
            "...\n\"quorum_names\"",
            "line 4, column 1: this output is incomplete and does not show the quorum; paste the complete output of \
             `ceph daemon mon.X mon_status` or `ceph quorum_status -f json`",
        ),
        (
            "{ \"election_epoch\": 18,\n",
            "",
            "line 2, column 1: this is only a fragment of the output: the beginning or end is missing or malformed",
        ),
        (
            "\"monmap\": {",
            "monmap: {",
            "line 19, column 1: the output is malformed at this position (expected a field name in quotes, found `m`)",
        ),
    ] {
        assert!(valid.contains(from), "{from}\n{valid}");
        let damaged = [prompt, &valid.replacen(from, to, 1)].concat();
        let found = open(&damaged).map(|scenario| scenario.to_text());
        let error = found.expect_err(to);
        let (reason, has_advice) = error.to_string().split_once("; run `ceph daemon mon.X mon_status`").map_or_else(
            || (error.to_string(), true),
            |(reason, rest)| (reason.to_owned(), rest.contains("`ceph quorum_status`")),
        );
        assert!(reason == expected && has_advice, "{to}\n{error}\n{damaged}");
    }
    // Comments, typographic quotes and email quoting are tolerated.
    assert_eq!(starts(&valid.replace("\"quorum_names\"", "// who\n\"quorum_names\"")), Starts::Down);
    assert_eq!(starts(&valid.replace("\"quorum_age\"", "“quorum_age”")), Starts::Down);
    let quoted = valid.replace("{ ", "{\n").replace('\n', "\n> ");
    assert_eq!(starts(&["> ", &quoted].concat()), Starts::Down);
    // Unrelated malformed JSON is ignored.
    let noisy = ["audit {\"prefix\": \"quorum_st…\n", &valid].concat();
    assert_eq!(starts(&noisy), Starts::Down);
}

// Printing in Ceph's format

/// Fields that are not simulated, or that depend on the time of the query.
const IGNORED_FIELDS: [&str; 6] = ["modified", "created", "time_added", "feature_map", "quorum_age", "uptime"];

/// Splits JSON into its fields, in order, without `IGNORED_FIELDS`. With the connectivity strategy, the leader is also
/// omitted: it depends on past scores, which the output does not include.
fn comparable_fields(text: &str) -> Vec<String> {
    fn prune(value: &mut Value, is_connectivity: bool) {
        let is_ignored = |name: &str| {
            IGNORED_FIELDS.contains(&name) || is_connectivity && matches!(name, "state" | "quorum_leader_name")
        };
        match &mut value.data {
            Data::Object(fields) => {
                fields.retain(|field| !is_ignored(&field.name));
                let values = fields.iter_mut().map(|field| &mut field.value);
                values.for_each(|value| prune(value, is_connectivity));
            }
            Data::List(items) => items.iter_mut().for_each(|item| prune(item, is_connectivity)),
            _ => {}
        }
    }
    let json = &text[text.find('{').expect("JSON")..=text.rfind('}').expect("JSON")];
    let mut value = json::parse(json).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let is_connectivity = json::print(&value).contains("\"election_strategy\": 3");
    prune(&mut value, is_connectivity);
    let text = json::print(&value);
    text.split(", \"").map(str::to_owned).collect()
}

fn print_status(player: &Player, mon: &str, command: Command) -> String {
    let names = &player.scenario().monitors;
    let index = names.iter().position(|known| known.name == mon);
    let mon = MonId(index.expect("a known monitor") as u8);
    let lines = print_ceph_output(player, mon, command).expect("the monitor is running");
    let lines: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    lines.join("\n")
}

/// Imports Ceph output, and runs the cluster until it reaches the reported state.
fn import_and_settle(document: &str) -> Player {
    let mut scenario = read(document);
    let settled = match_imported_status(&mut scenario).map(|(at, _)| at);
    let mut player = Player::new(scenario);
    player.advance_to(settled.unwrap_or(Time::from_ms(1_500)));
    player
}

#[test]
fn simulated_status_matches_the_recorded_output() {
    let mut mismatches = Vec::new();
    for (file, mon, command) in [
        ("mon_status.a.json", "a", Command::MonStatus),
        ("mon_status.leader_down.json", "c", Command::MonStatus),
        ("mon_status.disallow.json", "b", Command::MonStatus),
        ("mon_status.connectivity.json", "a", Command::MonStatus),
        ("mon_status.stretch.json", "a", Command::MonStatus),
        ("mon_status.stretch_dc1_down.json", "d", Command::MonStatus),
        ("quorum_status.leader_down.json", "b", Command::QuorumStatus),
        ("quorum_status.peon_down.json", "a", Command::QuorumStatus),
        ("quorum_status.disallow.json", "b", Command::QuorumStatus),
        ("quorum_status.stretch_dc1_down.json", "d", Command::QuorumStatus),
        ("luminous.mon_status.json", "node10", Command::MonStatus),
    ] {
        let recorded = load(file);
        let simulated = comparable_fields(&print_status(&import_and_settle(&recorded), mon, command));
        let real = comparable_fields(&recorded);
        let difference = simulated.iter().zip(&real).find(|(simulated, real)| simulated != real);
        mismatches.extend(difference.map(|difference| (file, difference.0.clone(), difference.1.clone())));
        assert_eq!(simulated.len(), real.len(), "{file}: {difference:?}");
    }
    assert_eq!(mismatches, []);
}

#[test]
fn releases_after_pacific_print_their_own_fields() {
    for (file, mon) in [("squid.mon_status.json", "h"), ("tentacle.stretch.mon_dump.json", "a")] {
        let recorded = load(file);
        let simulated = print_status(&import_and_settle(&recorded), mon, Command::MonStatus);
        let keys = |text: &str| {
            let text = comparable_fields(text).join("\n");
            let map = text.split_once("min_mon_release\": ").expect("a map").1;
            let map = map.split_once("tiebreaker").expect("a tiebreaker field").0;
            map.to_owned()
        };
        assert_eq!(keys(&simulated), keys(&recorded), "{file}");
        let status = json::parse(&simulated).expect("it is JSON");
        let Data::Object(fields) = &status.data else { panic!("expected a JSON object") };
        assert!(fields.iter().any(|field| field.name == "uptime"));
    }
}

#[test]
fn output_that_a_scenario_quotes_does_not_hide_its_errors() {
    let status = "mon: 3 daemons, quorum a,b,c (age 4d)";
    for quotation in [format!("# {status}"), format!("note 0s \"{status}\"")] {
        let text = format!("monitors 3\n{quotation}\nat 5s kill a\nat 6s hael\n");
        let error = open_document(text.as_bytes()).map(|_| ()).expect_err("a misspelled action");
        assert!(error.to_string().contains("hael"), "{error}");
    }
    assert_eq!(read(&format!("on my cluster:\n# ceph -s\n{status}\n")).monitors.len(), 3);
}

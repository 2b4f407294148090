//! What Ceph printed, and what is made of it: whom it loses, what is remarked, and that a run prints the same again.
//!
//! The files were printed by `ceph-mon` 16.2.15, but for those whose names begin with a release: these have the form of
//! that release (19.2.3, 20.2.4) with invented names.

use std::fs;

use monscope_core::experiment::as_printed;
use monscope_core::mon::MonId;
use monscope_core::mon::{Span, Time};
use monscope_core::paste;
use monscope_core::player::Player;
use monscope_core::scenario;
use monscope_core::scenario::syntax::json;
use monscope_core::scenario::syntax::value::{Data, Value};
use monscope_core::scenario::{Edition, Scenario, Starts};
use monscope_core::text::Lang;
use monscope_core::view::inspect::ceph_output::{Command, print as as_ceph};

fn load(file: &str) -> String {
    let path = [env!("CARGO_MANIFEST_DIR"), "/tests/pasted/", file].concat();
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn read(document: &str) -> Scenario {
    paste::read(document).unwrap_or_else(|error| panic!("{error}\n{document}"))
}

fn remarks(document: &str) -> Vec<String> {
    let said = read(document).import_remarks;
    said.iter().map(|said| said.text(Lang::En)).collect()
}

// -- sites

/// Since 19.2.4 and 20.2.3 JSON has a list where there was a text.
#[test]
fn a_stretch_cluster_of_any_release_loses_a_site() {
    let list = load("tentacle.stretch.mon_dump.json");
    let text = load("mon_dump.stretch.json");
    for document in [list, text] {
        let mut scenario = read(&document);
        let sites = scenario.monitors.iter().map(|mon| mon.location.as_deref());
        let sites: Vec<&str> = sites.map(|site| site.expect("a site")).collect();
        assert_eq!(sites, ["dc1", "dc1", "dc2", "dc2", "dc3"]);
        assert_eq!(scenario.import_remarks, []);
        let (at, _) = as_printed(&mut scenario).expect("it settles");
        let mut player = Player::new(scenario);
        player.advance_to(at);
        let epoch = player.world().monitor(MonId(0)).monmap.epoch;
        let both = scenario::Action::Kill(vec![MonId(2), MonId(3)]);
        player.apply(both).expect("they run");
        player.advance_to(at + Span::from_secs(60));
        let map = &player.world().monitor(MonId(0)).monmap;
        assert_eq!(map.epoch, epoch + 1, "degraded stretch mode is a new map");
        assert_eq!(map.disallowed_leaders().to_string(), "2 3 4");
    }
}

// -- what isn't understood

const MAP: &str = r#"{"epoch": 3, "min_mon_release": 18, "election_strategy": 1, "disallowed_leaders": "",
    "stretch_mode": false, "tiebreaker_mon": "", "mons": [
    {"name": "a", "addr": "10.0.0.1:6789/0", "priority": 0, "crush_location": "{}"},
    {"name": "b", "addr": "10.0.0.2:6789/0"}], "quorum": [0, 1]}"#;

#[test]
fn an_unknown_form_of_a_known_field_says_so() {
    assert_eq!(remarks(MAP), [""; 0]);
    let form = |name: &str| format!("`{name}` has an unknown format and was ignored.");
    let site = "The `crush_location` of mon.a has an unknown format and was ignored.";
    for (from, to, says) in [
        (r#""epoch": 3"#, r#""epoch": "3""#, form("epoch")),
        ("18", r#""reef""#, form("min_mon_release")),
        ("18", "11", "`min_mon_release` was ignored, because 11 is not a known release number.".into()),
        (
            "18",
            "99",
            "Release 99 is newer than any that monscope recognizes, so the monitors are simulated as if they were \
             running umbrella."
                .into(),
        ),
        (r#"leaders": """#, r#"leaders": {"a": 1}"#, form("disallowed_leaders")),
        (
            r#"leaders": """#,
            r#"leaders": "x""#,
            "`x` is not in the monmap, so all references to it were ignored.".into(),
        ),
        (r#"tiebreaker_mon": """#, r#"tiebreaker_mon": 1"#, form("tiebreaker_mon")),
        ("false", "1", form("stretch_mode")),
        (
            "false",
            "true",
            "Stretch mode cannot be simulated without a tiebreaker, so it is turned off in the simulation.".into(),
        ),
        (r#""priority": 0"#, r#""priority": []"#, form("priority")),
        (r#""{}""#, r#"{"datacenter": "dc1"}"#, site.into()),
        (r#""{}""#, r#""dc1""#, site.into()),
    ] {
        assert!(MAP.contains(from), "{from}");
        assert_eq!(remarks(&MAP.replacen(from, to, 1)), [says], "{to}");
    }
}

#[test]
fn every_release_elects_as_it_does() {
    let mon = |addr: &str| format!("e1: 1 mons at {{a={addr}}}, election epoch 3, leader 0 a, quorum 0 a");
    for (document, edition, remarked) in [
        (load("luminous.mon_dump.json"), Edition::Luminous, 0),
        (load("luminous.mon_stat.txt"), Edition::Luminous, 0),
        // Nautilus and Octopus have no choice of strategies yet.
        (MAP.replace(r#""election_strategy": 1,"#, "").replace("18", "14"), Edition::Modern, 0),
        (MAP.replace(r#""election_strategy": 1,"#, "").replace("18", "15"), Edition::Modern, 0),
        (
            String::from("epoch 1\nmin_mon_release 15 (octopus)\n0: [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] mon.a"),
            Edition::Modern,
            // In text, it doesn't say who is in the quorum.
            1,
        ),
        // This form doesn't say how a cluster elects.
        (mon("10.0.0.1:6789/0"), Edition::Luminous, 0),
        (mon("[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]"), Edition::Modern, 1),
    ] {
        let scenario = read(&document);
        assert_eq!(scenario.edition, edition, "{document}");
        assert_eq!(scenario.import_remarks.len(), remarked, "{document}");
    }
    let umbrella = read(&MAP.replace("18", "21")).min_release.expect("it is said");
    assert_eq!(umbrella.name(), "umbrella");
}

// -- what is damaged

/// Mon.a is dead in it. Whatever is damaged before the map, the map alone must not pass for the whole: it says nothing
/// of that.
#[test]
fn a_damaged_status_is_refused_where_the_damage_is() {
    let sound = load("quorum_status.leader_down.json");
    let sound = json::parse(&sound).expect("it is JSON");
    let sound = json::print(&sound).replace(", \"", ",\n\"");
    let prompt = "[root@mon1 ~]# ceph quorum_status -f json-pretty\n";
    let starts = |document: &str| read(document).monitors[0].starts;
    assert_eq!(starts(&[prompt, &sound].concat()), Starts::Down);
    for (from, to, says) in [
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
        assert!(sound.contains(from), "{from}\n{sound}");
        let damaged = [prompt, &sound.replacen(from, to, 1)].concat();
        let found = paste::read(&damaged).map(|scenario| scenario.to_text());
        let error = found.expect_err(to);
        let (why, what_to_run) = error.to_string().split_once("; run `ceph daemon mon.X mon_status`").map_or_else(
            || (error.to_string(), true),
            |(why, or)| (why.to_owned(), or.contains("`ceph quorum_status`")),
        );
        assert!(why == says && what_to_run, "{to}\n{error}\n{damaged}");
    }
    // What people, mails and word processors do to it is undone.
    assert_eq!(starts(&sound.replace("\"quorum_names\"", "// who\n\"quorum_names\"")), Starts::Down);
    assert_eq!(starts(&sound.replace("\"quorum_age\"", "“quorum_age”")), Starts::Down);
    let quoted = sound.replace("{ ", "{\n").replace('\n', "\n> ");
    assert_eq!(starts(&["> ", &quoted].concat()), Starts::Down);
    // Something else that is damaged does no harm.
    let noisy = ["audit {\"prefix\": \"quorum_st…\n", &sound].concat();
    assert_eq!(starts(&noisy), Starts::Down);
}

// -- as Ceph prints it

/// Dates, what nothing here has, and what depends on the instant of asking.
const NOT_MODELLED: [&str; 6] = ["modified", "created", "time_added", "feature_map", "quorum_age", "uptime"];

/// JSON with its fields in their order, without what is not modelled. Who leads by scores depends on the past of a
/// cluster, which its map doesn't tell.
fn plain(text: &str) -> Vec<String> {
    fn prune(value: &mut Value, by_scores: bool) {
        let is_left_out =
            |name: &str| NOT_MODELLED.contains(&name) || by_scores && matches!(name, "state" | "quorum_leader_name");
        match &mut value.data {
            Data::Object(fields) => {
                fields.retain(|field| !is_left_out(&field.name));
                let values = fields.iter_mut().map(|field| &mut field.value);
                values.for_each(|value| prune(value, by_scores));
            }
            Data::List(items) => items.iter_mut().for_each(|item| prune(item, by_scores)),
            _ => {}
        }
    }
    let json = &text[text.find('{').expect("JSON")..=text.rfind('}').expect("JSON")];
    let mut value = json::parse(json).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let by_scores = json::print(&value).contains("\"election_strategy\": 3");
    prune(&mut value, by_scores);
    let text = json::print(&value);
    text.split(", \"").map(str::to_owned).collect()
}

fn printed(player: &Player, mon: &str, command: Command) -> String {
    let names = &player.scenario().monitors;
    let place = names.iter().position(|known| known.name == mon);
    let mon = MonId(place.expect("it is there") as u8);
    let lines = as_ceph(player, mon, command).expect("it runs");
    let lines: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    lines.join("\n")
}

/// The cluster of a recording, as it was when it was asked.
fn playing(document: &str) -> Player {
    let mut scenario = read(document);
    let settled = as_printed(&mut scenario).map(|(at, _)| at);
    let mut player = Player::new(scenario);
    player.advance_to(settled.unwrap_or(Time::from_ms(1_500)));
    player
}

#[test]
fn a_run_prints_what_ceph_printed() {
    let mut wrong = Vec::new();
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
        let ours = plain(&printed(&playing(&recorded), mon, command));
        let mut cephs = plain(&recorded);
        if file.contains("dc1_down") {
            // Ceph prints no marks: the leader finds out anew that a site is gone, and commits one map more.
            let epoch = cephs.iter_mut().find(|field| field.ends_with("\"epoch\": 12"));
            *epoch.expect("its map") = String::from("monmap\": { \"epoch\": 13");
        }
        let differ = ours.iter().zip(&cephs).find(|(ours, cephs)| ours != cephs);
        wrong.extend(differ.map(|differ| (file, differ.0.clone(), differ.1.clone())));
        assert_eq!(ours.len(), cephs.len(), "{file}: {differ:?}");
    }
    assert_eq!(wrong, []);
}

/// The map of a release that prints it in another form than pacific.
#[test]
fn later_releases_print_their_own_keys() {
    for (file, mon) in [("squid.mon_status.json", "h"), ("tentacle.stretch.mon_dump.json", "a")] {
        let recorded = load(file);
        let ours = printed(&playing(&recorded), mon, Command::MonStatus);
        let keys = |text: &str| {
            let text = plain(text).join("\n");
            let map = text.split_once("min_mon_release\": ").expect("a map").1;
            let map = map.split_once("tiebreaker").expect("its rules").0;
            map.to_owned()
        };
        assert_eq!(keys(&ours), keys(&recorded), "{file}");
        let status = json::parse(&ours).expect("it is JSON");
        let Data::Object(fields) = &status.data else { panic!("no object") };
        assert!(fields.iter().any(|field| field.name == "uptime"));
    }
}

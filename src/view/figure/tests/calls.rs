//! Tests of links that play to a call, such as `defer on c`.

use monscope_core::mon::{Edition, State};

use super::*;
use crate::figure::calls::function_names;
use crate::figure::subject::Subject;

/// Returns links that play to each of `targets`. The first one kills the leader.
fn failover_links<'a>(targets: &[&'a str]) -> Vec<Vec<(&'a str, &'a str)>> {
    let mut links: Vec<_> = targets.iter().map(|target| vec![("data-play", *target)]).collect();
    links[0].extend(KILL_A);
    links
}

fn check_failover(text: &str, attributes: Attributes<'_>, targets: &[&str]) -> FigureReport {
    let links = failover_links(targets);
    check(text, attributes, &Vec::from_iter(links.iter().map(Vec::as_slice)))
}

fn messages(report: &FigureReport) -> Vec<String> {
    report.findings.iter().map(|finding| finding.error.to_string()).collect()
}

#[test]
fn links_follow_an_election_from_call_to_call() {
    let luminous =
        ["start on b", "handle_propose on c", "defer on c", "handle_ack on b", "expire on b", "victory on b"];
    let modern = ["start on b", "receive_propose on c", "defer on c", "receive_ack on b", "declare_victory on b"];
    for (text, targets) in [("monitors 3", &luminous[..]), ("monitors 5\nedition modern", &modern[..])] {
        let links = failover_links(targets);
        let (spec, links) = parse(text, STEPS, &Vec::from_iter(links.iter().map(Vec::as_slice)));
        let mut previous_stop = spec.from;
        for (index, target) in targets.iter().enumerate() {
            let mut player = spec.new_player();
            let cue = click(&spec, &links, index, &mut player).expect(target).cue;
            let call = cue.call().expect("a call");
            assert!(target.starts_with(call.target.function) && call.decision.mon == Some(call.target.mon), "{target}");
            assert_eq!((cue.start, cue.stop), (previous_stop, call.decision.at), "{target}");
            assert_eq!(call.target.find_latest(&player, 0), Some(call), "{target}: the code view shows this call");
            previous_stop = cue.stop;
        }
    }
}

#[test]
fn a_later_call_of_the_same_decision_counts_as_the_next_one() {
    let links = failover_links(&["expire on b", "victory on b", "win_election on b", "handle_victory on c"]);
    let (spec, links) = parse("monitors 3", STEPS, &Vec::from_iter(links.iter().map(Vec::as_slice)));
    let decision =
        |index| click(&spec, &links, index, &mut spec.new_player()).ok()?.cue.call().map(|it| it.decision.id);
    assert!(decision(0).is_some() && decision(0) == decision(1) && decision(1) == decision(2));
    assert!(decision(2) < decision(3));
}

#[test]
fn the_same_link_twice_shows_two_calls_and_stops_between_simultaneous_ones() {
    let ack: Attributes<'_> = &[("data-play", "handle_ack on a")];
    let (spec, links) = parse("monitors 3\nlatency 100ms..100ms", &[("steps", ""), ("from", "0s")], &[ack, ack]);
    let end = |index| {
        let end = click(&spec, &links, index, &mut spec.new_player()).expect("a valid step").end;
        (end.player.now(), end.player.world().monitor(MonId(0)).state)
    };
    let ((first_at, first_state), (second_at, second_state)) = (end(0), end(1));
    assert_eq!((first_at, first_state, second_state), (second_at, State::Electing, State::Leader));
}

#[test]
fn a_call_at_the_instant_of_the_start_or_of_an_action_is_found() {
    let exit: Attributes<'_> = &[("data-do", "quorum exit a"), ("data-play", "quorum_exit on a")];
    let cases: [(&str, &str, Attributes<'_>, &str); 3] = [
        ("monitors 3", "0s", &[("data-play", "Monitor::bootstrap(int a) on mon.b")], "mon.b calls bootstrap at 0s."),
        ("monitors 3", "10s", exit, "mon.a calls quorum_exit at 10s."),
        ("monitors 3\nat 10s quorum exit a", "10s", &[("data-play", "start on a")], "mon.a calls start at 10s."),
    ];
    for (text, from, link, expected) in cases {
        let report = check(text, &[("steps", ""), ("from", from)], &[link]);
        assert!(report.captions[0].as_ref().is_some_and(|caption| caption.starts_with(expected)), "{report:?}");
    }
}

#[test]
fn a_link_goes_back_to_a_call_that_a_conclusion_has_passed() {
    for attributes in [STEPS, &[("from", "10s")]] {
        let (spec, links) = parse("monitors 3", attributes, &[KILL_A, &[("data-play", "defer on c")]]);
        let cue = click(&spec, &links, 1, &mut spec.new_player()).expect("a valid link").cue;
        assert_eq!(cue.start, spec.from, "it plays from the action");
        assert!(cue.call().is_some_and(|call| call.decision.peer == Some(MonId(1))), "{cue:?}");
    }
}

#[test]
fn the_checker_names_the_monitors_that_make_a_missing_call() {
    let cases: [(&str, &[&str], &str); 8] = [
        ("monitors 4", &["defer on b"], "found no call of `defer` on mon.b from 10s on; it is called by mon.c, mon.d"),
        ("monitors 3", &["handle_nak on b"], "`handle_nak` on mon.b from 10s on; nor on another monitor"),
        ("monitors 3", &["victory on b", "expire on b"], "move this link up"),
        ("monitors 3", &["defer"], "as in `defer on b`"),
        ("monitors 3", &["victory b"], "as in `victory on b`"),
        ("monitors 3", &["deferr on c"], "did you mean `defer`?"),
        ("monitors 3", &["call_election on b"], "expected one of: quorum_exit, quorum_enter, bootstrap"),
        ("monitors 3", &["defer on z"], "`z` is not a monitor"),
    ];
    for (text, targets, expected) in cases {
        let report = check_failover(text, STEPS, targets);
        let [message] = &messages(&report)[..] else { panic!("{targets:?}: {report:?}") };
        assert!(message.starts_with("data-play: ") && message.contains(expected), "{message}");
        assert_eq!(report.findings[0].kind, FindingKind::Invalid);
    }
}

#[test]
fn every_paxos_function_that_a_link_can_name_is_found() {
    let text = "monitors 3\nat 60s kill c";
    let listed_count = crate::panels::code::Listings::embedded().functions(Edition::Luminous).count();
    for name in &function_names(Edition::Luminous)[listed_count..] {
        let is_called_on = |mon| check_failover(text, STEPS, &[&format!("{name} on {mon}")]).findings.is_empty();
        assert!(is_called_on("b") || is_called_on("c"), "{name}");
    }
}

#[test]
fn paper_shows_the_first_call() {
    let (spec, links) =
        parse("monitors 3", &[("steps", ""), ("view", "code")], &[KILL_A, &[("data-play", "defer on c")]]);
    let call = Subject::find(&spec, &links).and_then(|subject| subject.call);
    assert_eq!(call.map(|call| call.target.function), Some("defer"));
}

#[test]
fn a_link_never_goes_back_to_a_call_before_the_last_action() {
    let victory: Attributes<'_> = &[("data-play", "victory on b")];
    let report = check("monitors 3", STEPS, &[&[KILL_A, victory].concat(), &[("data-do", "kill b")], victory]);
    assert_eq!(Vec::from_iter(report.findings.iter().map(|finding| finding.link)), [Some(2)]);
}

#[test]
fn the_caption_of_a_call_is_about_its_monitor() {
    for (text, view) in [("monitors 5", "cluster"), ("monitors 5", "code"), ("monitors 5\nhide epochs", "sequence")] {
        for (function, name) in ["bootstrap", "defer", "handle_victory"].into_iter().zip(["c", "d", "e"]) {
            let target = format!("{function} on {name}");
            let attributes = [STEPS, &[("view", view)]].concat();
            let (spec, links) = parse(text, &attributes, &[&[("data-do", "kill a"), ("data-play", &target)]]);
            let mut player = spec.new_player();
            let cue = click(&spec, &links, 0, &mut player).expect("a valid step").cue;

            let caption = cue.clip.caption(&player, &Phases::analyzed(&player), Lang::En).text();
            assert!(caption.contains(&format!("mon.{name}")), "{view}, {target}: {caption}");
            assert!(!text.contains("hide") || !caption.contains("epoch"), "{caption}");
        }
    }
}

#[test]
fn a_code_view_takes_its_defaults_from_the_links() {
    let links = failover_links(&["lease_timeout on c", "defer on c", "victory on b"]);
    let links = Vec::from_iter(links.iter().map(Vec::as_slice));
    let code = |attributes: Attributes<'_>| {
        let (spec, _) = parse("monitors 4", &[attributes, &[("view", "code")]].concat(), &links);
        spec.code().map(|code| (code.mon.0, code.opening.map(|target| target.function)))
    };
    assert_eq!(code(&[]), Some((2, Some("defer"))));
    assert_eq!(code(&[("function", "victory")]), Some((1, None)));
    assert_eq!(code(&[("function", "start")]), Some((3, None)));
}

#[test]
fn quorum_enter_calls_an_election_on_a_monitor_that_has_not_exited() {
    let enter: Attributes<'_> = &[("data-do", "quorum enter c"), ("data-play", "start on c")];
    let report = check("monitors 3", STEPS, &[enter]);
    assert_eq!(report.findings, []);
    assert!(report.captions[0].as_ref().is_some_and(|text| !text.contains("again")), "{report:?}");
    assert_eq!(check("monitors 3\nat 5s kill c", STEPS, &[&enter[..1]]).findings.len(), 1);
}

#[test]
fn only_the_handler_of_a_message_stays_in_its_phase() {
    let cases = [
        ("handle_probe_reply on a", Some(Probe)),
        ("start on a", None),
        ("handle_ack on a", Some(Vote)),
        ("victory on a", None),
        ("handle_victory on b", Some(Victory)),
    ];
    for (target, expected) in cases {
        let (spec, links) = parse("monitors 3", &[("steps", ""), ("from", "0s")], &[&[("data-play", target)]]);
        let plan = click(&spec, &links, 0, &mut spec.new_player()).expect(target);
        assert_eq!(plan.cue.linked_phase(), expected, "{target}");
    }
}

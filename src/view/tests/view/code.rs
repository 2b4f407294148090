//! The pseudocode agrees with the simulator, and each comparison that it displays is true as displayed.

use std::collections::BTreeSet;
use std::fmt::Write;

use monscope_core::mon::branches::{BRANCHES, Procedure};
use monscope_core::mon::{Branch, Edition, ElectionRule, Kind, MonId, RulesOff, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{self, gallery};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;
use monscope_test_support::transcript;
use monscope_view::panels::code::{CodeFunction, CodeLine, DecisionCode, Listings};
use monscope_view::wording::branch_texts;

pub(crate) const FAILOVER: &str = "monitors 5\nlatency 40ms\nat 10s kill a";

pub(crate) fn play(text: &str, seconds: u64) -> Player {
    let mut player = Player::new(scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    player.advance_to(Time::from_ms(seconds * 1000));
    player
}

fn explain(player: &Player, event: &Event) -> DecisionCode {
    DecisionCode::new(Listings::embedded(), player, event.id, Lang::En).expect("a decision")
}

fn last_event(player: &Player, mon: u8, branch: Branch) -> &Event {
    let is_match = |event: &&Event| event.mon == Some(MonId(mon)) && event.branches().any(|it| it == branch);
    player.events().iter().rfind(is_match).expect("the monitor took the branch")
}

/// Returns the lines of a function and of its callees, in the order in which they finish.
fn all_lines(function: &CodeFunction) -> Vec<&CodeLine> {
    function.lines.iter().flat_map(|line| line.callee.iter().flat_map(all_lines).chain([line])).collect()
}

/// Evaluates a comparison from its text alone, as a reader would.
fn evaluate_displayed(line: &CodeLine) -> bool {
    let code = if line.action.starts_with("assert") { &line.action } else { line.condition.trim_end_matches(':') };
    if let Some((_, property)) = code.split_once(" is ") {
        let holds = property.trim_start_matches("not ").split(" or ").any(|property| match property {
            "even" => line.values.ends_with(['0', '2', '4', '6', '8']),
            "odd" => line.values.ends_with(['1', '3', '5', '7', '9']),
            "set" => line.values != "none",
            "empty" => line.values == "{}",
            word => line.values == word,
        });
        return holds != property.starts_with("not ");
    }
    // Both sides have the same number of decimal places.
    let number = |text: &str| text.replace('.', "").parse::<i128>().expect("a number");
    line.values.split(", ").all(|comparison| match comparison.split([' ', '{', '}']).collect::<Vec<_>>()[..] {
        [left, "==", right] => left == right,
        [left, "≠", right] => left != right,
        [left, "<", right] => number(left) < number(right),
        [left, "≤", right] => number(left) <= number(right),
        [left, ">", right] => number(left) > number(right),
        [left, "≥", right] => number(left) >= number(right),
        [left, "in", ref members @ ..] => members.contains(&left),
        [left, "not", "in", ref members @ ..] => !members.contains(&left),
        _ => panic!("cannot read `{comparison}`"),
    })
}

/// Checks one decision against the simulator, and returns the marked branches.
fn check_decision(player: &Player, event: &Event) -> Vec<Branch> {
    let (decision, transition) = (explain(player, event), player.replay_event(event.id).expect("a handled event"));
    let context = || format!("{event:?}\n{}", player.scenario().to_text());
    let functions: Vec<_> = decision.functions.iter().filter(|function| function.is_pseudocode).collect();
    let lines: Vec<_> = functions.iter().copied().flat_map(all_lines).collect();

    let mut marked: Vec<_> = lines.iter().filter(|line| line.is_taken).flat_map(|line| line.branches.clone()).collect();
    let mut recorded: Vec<_> = transition.steps.iter().map(|step| step.branch).collect();
    let has_won = recorded.contains(&Branch::WinElection5);
    let is_recovery = |procedure| has_won && matches!(procedure, Procedure::LeaderInit | Procedure::Collect);
    recorded.retain(|branch| Listings::embedded().covers(branch.procedure()) || is_recovery(branch.procedure()));
    marked.sort();
    recorded.sort();
    assert_eq!(marked, recorded, "{}", context());
    let has_committed_monmap = event.branches().any(|branch| branch == Branch::MonMonmap);
    assert!(functions.len() <= 1 || has_committed_monmap, "a call is missing: {}", context());

    for line in lines.iter().filter(|line| line.answer.is_some()) {
        if line.values.is_empty() {
            assert!(!line.condition.contains(['<', '>', '≤', '≥', '=', '≠']), "{line:?} has no values");
        } else {
            assert_eq!(Some(evaluate_displayed(line)), line.answer, "{line:?}\n{}", context());
        }
    }
    if let Some(line) = lines.iter().rfind(|line| line.is_taken && line.action == "epoch = e") {
        assert_eq!(line.result, transition.after.elector.epoch().to_string(), "{}", context());
    }
    let later_events = player.known_between(event.id.get(), event.id.get() + 200);
    let effects: Vec<_> = later_events.iter().take_while(|it| !it.kind.is_handled()).collect();
    for send in effects.iter().filter(|it| it.kind == EventKind::Send && it.cause == Some(event.id)) {
        if let Some(kind @ (Kind::Propose | Kind::Ack | Kind::Victory)) = send.message {
            let label = format!("{} {} → ", kind.name(), send.message_epoch);
            let peer = &player.scenario().monitors[send.peer.expect("a receiver").index()].name;
            let mut receivers = lines.iter().filter_map(|line| line.result.strip_prefix(&label));
            assert!(receivers.any(|names| names.split([' ', '.']).any(|name| name == peer)), "{label}{}", context());
        }
    }
    for values in decision.sentence.text().split(['(', ')']).filter(|part| part.contains(['<', '>'])) {
        let line = CodeLine { values: values.trim_start_matches("epoch ").into(), ..CodeLine::default() };
        assert!(evaluate_displayed(&line), "{}\n{}", decision.sentence.text(), context());
    }
    let has_failed_line = decision.functions.iter().flat_map(all_lines).any(|line| line.has_failed);
    assert_eq!(has_failed_line, effects.iter().any(|it| it.kind == EventKind::Abort), "{}", context());
    marked
}

/// Checks each monitor's first decision with each path and state.
fn check_run(player: &Player) -> Vec<Branch> {
    let mut seen = BTreeSet::new();
    let events = player.events().iter().filter(|it| it.kind.is_handled());
    let events = events.filter(|it| seen.insert((it.mon, it.path, it.state_before.name(), it.state.name())));
    events.flat_map(|event| check_decision(player, event)).collect()
}

pub(crate) fn random_scenario(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let count = 3 + dice.below(4);
    let mut text = format!("monitors {count}\nseed {seed}\nlatency 5ms..{}ms\n", dice.pick(&[20, 300, 3000]));
    text += [
        "",
        "edition modern\n",
        "edition modern\nstrategy disallow\ndisallowed 0 2\n",
        "edition modern\nstrategy connectivity\n",
        "edition modern\nstrategy connectivity\ndisallowed 1\n",
    ][seed as usize % 5];
    text += dice.pick(&["", "session messenger\n", "session lossy\nloss 0.1\nduplicate 0.1\n"]);
    for step in 1..10 {
        let (mon, offset) = (dice.below(count), 1 + dice.below(count - 1));
        let action = dice.pick(&[
            "kill X",
            "restart X",
            "restart X",
            "pause X",
            "resume X",
            "quorum exit X",
            "quorum enter X",
            "cut X - Y",
            "cut X -> Y",
            "heal",
            "wipe X",
            "remove X",
            "commit 20",
        ]);
        let action = action.replace('X', &mon.to_string()).replace('Y', &((mon + offset) % count).to_string());
        writeln!(text, "at {}ms {action}", step * 8000 + dice.below(8000)).expect("a string");
    }
    text
}

#[test]
fn every_branch_of_a_covered_procedure_has_a_line() {
    use Procedure::*;
    let listings = Listings::embedded();
    let required = [
        Exit,
        Enter,
        Bootstrap,
        ProbeTimer,
        ProbeGate,
        ProbeProbe,
        ProbeReply,
        Gate,
        Gate4,
        Dispatch,
        Start,
        AStart,
        Propose,
        B3,
        AProp,
        APrefix,
        AClassic,
        ADisallow,
        AConn,
        Defer,
        ADefer,
        Ack,
        B5,
        AAck,
        NakOldPeer,
        Nak,
        B7,
        Expire,
        AEnd,
        Victory,
        AVic,
        B4,
        VictoryClaim,
        AClaim,
        B6,
        WinStandalone,
        WinElection,
        LoseElection,
    ];
    assert_eq!(required.into_iter().find(|procedure| !listings.covers(*procedure)), None);
    let functions = [Edition::Luminous, Edition::Modern].into_iter().flat_map(|edition| listings.functions(edition));
    let listed: BTreeSet<_> = functions.flat_map(CodeFunction::branches).collect();
    assert_eq!(BRANCHES.iter().find(|it| listings.covers(it.procedure()) && !listed.contains(it)), None);
}

#[test]
fn listings_agree_with_random_runs() {
    const RUNS: u32 = 100;
    let seeds = 0..scaled(RUNS).into();
    let marked: BTreeSet<_> = seeds.flat_map(|seed| check_run(&play(&random_scenario(seed), 100))).collect();
    // Fewer runs can miss these rare branches.
    if scaled(RUNS) < RUNS {
        return;
    }
    for branch in [Branch::Propose5a, Branch::AClassic2b, Branch::ADisallow3, Branch::AConn2, Branch::AConn7b1] {
        assert!(marked.contains(&branch), "no run took {}", branch.id());
    }
}

#[test]
fn listings_agree_with_any_rules_off_and_mark_the_changed_lines() {
    for mask in 1..16 {
        let rules = Vec::from_iter(ElectionRule::ALL.into_iter().filter(|rule| mask >> *rule as u8 & 1 == 1));
        let lines = String::from_iter(rules.iter().map(|rule| format!("rule {} off\n", rule.name())));
        // Every fifth seed gives a Luminous cluster.
        let player = play(&(random_scenario(mask * 5) + &lines), 100);
        assert!(check_run(&player).into_iter().all(|branch| player.scenario().rules_off.has_branch(branch)));
        let code = Listings::embedded().function(Edition::Luminous, player.scenario().rules_off, "dispatch_op");
        let timeout = Listings::embedded().function(Edition::Luminous, player.scenario().rules_off, "expire");
        let is_marked = |rule| code.iter().chain(&timeout).flat_map(all_lines).any(|it| it.rule == Some((rule, true)));
        assert_eq!(Vec::from_iter(ElectionRule::ALL.into_iter().filter(|rule| is_marked(*rule))), rules);
    }
}

#[test]
fn the_line_of_each_rule_links_to_its_story_once_whether_the_rule_is_on_or_off() {
    let all_off = RulesOff::from_iter(ElectionRule::ALL);
    for (edition, rules_off) in
        [(Edition::Luminous, RulesOff::NONE), (Edition::Luminous, all_off), (Edition::Modern, RulesOff::NONE)]
    {
        let mut linked = BTreeSet::new();
        for name in Listings::embedded().functions(edition).map(|function| function.name()) {
            let function = Listings::embedded().function(edition, rules_off, name).expect("a function");
            let stories: Vec<_> = (0..function.lines.len()).filter_map(|index| function.rule_story(index)).collect();
            assert!(stories.len() <= 1, "{name}");
            linked.extend(stories.iter().map(|story| story.slug));
        }
        assert_eq!(linked.len(), ElectionRule::ALL.len(), "{edition:?}: {linked:?}");
    }
}

#[test]
fn listings_agree_with_the_written_scenarios() {
    let mut marked: BTreeSet<_> = gallery::GALLERY.iter().flat_map(|entry| check_run(&play(entry.text, 90))).collect();
    for story in transcript::files().iter().flat_map(|file| transcript::read(file)) {
        marked.extend(check_run(&story.play(|_, _| {})));
    }
    for branch in [Branch::HandleNak3, Branch::Dispatch6, Branch::Reply7, Branch::Boot10] {
        assert!(marked.contains(&branch), "no run took {}", branch.id());
    }
}

#[test]
fn recovery_is_one_call_and_claims_no_missing_version() {
    let player = play(include_str!("../../../../docs/election/paxos-recovery.txt"), 90);
    let decision = explain(&player, last_event(&player, 1, Branch::HandleLast7Previous));
    let calls: Vec<_> = decision.functions.iter().filter(|function| function.name() == "handle_last").collect();
    assert_eq!(calls.len(), 1);
    let line = calls[0].lines.iter().find(|line| line.branches == [Branch::HandleLast4]).expect("a line");
    assert_eq!((line.is_taken, line.answer), (true, None));
}

#[test]
fn leader_init_shows_the_collect_that_it_sends() {
    for edition in ["luminous", "modern"] {
        let player = play(&format!("edition {edition}\n{FAILOVER}"), 30);
        let victory = player.events().iter().rfind(|event| event.kind == EventKind::Victory).expect("a victory");
        let decision = explain(&player, player.decision_of(victory.id).expect("the timeout"));
        let stack = decision.functions[0].call_stack(Some("collect")).expect("a call");
        let [.., win_election, leader_init, collect] = stack[..] else { panic!("{stack:?}") };
        let sender = |function: &CodeFunction| {
            let line = function.lines.iter().find(|line| line.result == "collect → c d e").expect("a send");
            line.condition.clone() + &line.action
        };
        assert_eq!(sender(win_election), "paxos.leader_init()");
        assert_eq!(sender(leader_init), branch_texts(Branch::LeaderInit3, Lang::En).effect);
        assert_eq!(sender(collect), branch_texts(Branch::Collect6, Lang::En).effect);
    }
    let alone = play("monitors 1", 1);
    let decision = explain(&alone, last_event(&alone, 0, Branch::Boot10));
    assert!(decision.functions.iter().any(|function| function.call_stack(Some("leader_init")).is_some()));
    assert!(decision.functions.iter().flat_map(all_lines).all(|line| !line.result.contains("collect")));
}

#[test]
fn disallowed_monitor_acks_because_it_may_not_lead() {
    for (strategy, branch) in [("disallow", Branch::ADisallow2), ("connectivity", Branch::AConn7a)] {
        let player = play(&format!("monitors 3\nlatency 40ms\nedition modern\nstrategy {strategy}\ndisallowed 0"), 5);
        let sentence = explain(&player, last_event(&player, 0, branch)).sentence.text();
        assert!(sentence.ends_with("mon.a acks mon.b, because mon.a is not allowed to lead."), "{sentence}");
    }
}

#[test]
fn quorum_exit_has_readable_headlines_and_marks_a_statement() {
    let player = play("monitors 3\nat 10s quorum exit a", 20);
    let [exit, timeout] = [Branch::Exit1, Branch::Expire2a].map(|it| explain(&player, last_event(&player, 0, it)));
    assert_eq!(exit.head.before, "mon.a: leaves the quorum");
    assert_eq!(timeout.head.before, "mon.a: election timer (no election, not participating)");
    let line = exit.functions[0].lines.iter().find(|line| line.is_deciding).expect("a deciding line");
    assert_eq!(line.action, "participating = false");
}

#[test]
fn deferral_shows_its_path_values_and_variables() {
    let player = play(FAILOVER, 20);
    let decision = explain(&player, last_event(&player, 2, Branch::Propose7a));
    let stack = decision.functions[0].call_stack(None).expect("a deciding line");
    assert_eq!(stack.iter().map(|it| it.name()).collect::<Vec<_>>(), ["dispatch_op", "dispatch", "handle_propose"]);
    let lines = stack[2].lines.iter().filter(|line| line.is_reached && !line.is_routine);
    let print =
        |it: &CodeLine| format!("{}{} [{}{}] {}", it.condition, it.action, it.values, it.result, it.is_deciding);
    assert_eq!(
        lines.map(print).collect::<Vec<_>>(),
        [
            "else if msg.epoch > epoch: [5 > 5] false",
            "else if msg.epoch < epoch: [5 < 5] false",
            "if rank < from: [2 < 1] false",
            "else if leader_acked is none [none] true",
            "defer(from) [ack 5 → mon.b] true",
        ]
    );
    assert_eq!(decision.ranks, "rank = 2 (mon.c), from = 1 (mon.b)");
    let variables: Vec<_> = decision.variables.iter().map(|it| format!("{} {}", it.name, it.text.text())).collect();
    assert_eq!(
        variables[..4],
        ["epoch 5", "electing_me true → false", "acked_me {2} → {}", "leader_acked none → 1 (mon.b)"]
    );
    assert_eq!(decision.functions[0].call_stack(Some("defer")).map(|stack| stack.len()), Some(4));
    assert_eq!(decision.functions[0].call_stack(Some("start")), None);
}

#[test]
fn procedure_without_a_listing_shows_its_texts() {
    let player = play(FAILOVER, 20);
    let decision = explain(&player, last_event(&player, 2, Branch::LeaseTimeout));
    let functions: Vec<_> = decision.functions.iter().map(|it| (it.name(), it.is_pseudocode)).collect();
    assert_eq!(functions, [("lease_timeout", false), ("bootstrap", true)]);
}

#[test]
fn failed_assertion_in_paxos_is_shown_and_explained() {
    let player = play(&random_scenario(144), 100);
    let abort = last_event(&player, 0, Branch::HandleBegin2);
    let decision = explain(&player, player.decision_of(abort.id).expect("the input that aborted"));
    let failed_line = decision.functions.iter().flat_map(all_lines).find(|line| line.has_failed);
    assert_eq!(failed_line.expect("a failed line").branches, [Branch::HandleBegin2]);
    assert_eq!(decision.sentence.text(), "One of Ceph's assertions fails, so the process of mon.a aborts.");
}

#[test]
fn listing_that_contradicts_the_recorded_path_is_not_shown() {
    let text = include_str!("../../panels/code/listings.txt").replace("if rank < from:", "if rank > from:");
    let player = play(FAILOVER, 20);
    let event = last_event(&player, 2, Branch::Propose7a).id;
    let decision = DecisionCode::new(&Listings::parse(&text), &player, event, Lang::En).expect("a decision");
    let functions: Vec<_> = decision.functions.iter().map(|it| (it.name(), it.is_pseudocode)).collect();
    assert_eq!(functions, [("handle_propose", false)]);
}

#[test]
fn stepping_visits_the_same_decisions_in_both_directions_and_skips_routine_traffic() {
    let (mut player, mon) = (play(&format!("edition modern\n{FAILOVER}"), 0), MonId(2));
    let mut visited = vec![player.latest_decision(mon).expect("the boot")];
    while let Some(next) = player.decision_after(mon, visited.last().copied()) {
        assert!(!matches!(next.message, Some(Kind::Lease | Kind::Ping)));
        player.go_to_moment(next.at, Some(next.id.get()));
        assert_eq!(player.latest_decision(mon), Some(next.id));
        visited.push(next.id);
    }
    assert!((24_000_000..26_000_000).contains(&player.now().0), "the last decision ends the failover");
    while let Some(event) = visited.pop() {
        assert_eq!(player.decision_before(mon, Some(event)).map(|it| it.id), visited.last().copied());
    }
}

#[test]
fn stepping_back_reaches_decisions_that_a_long_run_has_discarded() {
    let (mut player, mon) = (play(&format!("edition modern\n{FAILOVER}"), 3600), MonId(2));
    assert_eq!(player.latest_decision(mon), None);
    let target = player.decision_before(mon, None).expect("an earlier decision");
    player.go_to_moment(target.at, Some(target.id.get()));
    assert_eq!(player.latest_decision(mon), Some(last_event(&player, 2, Branch::AClaim5).id));
}

#[test]
fn monitor_that_has_exited_is_not_described_as_starting_a_round() {
    let player = play("monitors 3\nat 10s quorum exit c", 16);
    let event = last_event(&player, 2, Branch::Expire2a);
    let decision = explain(&player, event);
    assert_eq!(decision.functions[0].call_stack(None).expect("a deciding line")[1].name(), "start");
    assert!(decision.sentence.text().ends_with("it is not participating, so it sends no proposal."));
    assert!(!DecisionCode::summary(&player, event, Lang::En).contains("new round"));
}

#[test]
fn actions_and_messages_lead_to_their_decision() {
    let player = play("monitors 3\nat 10s quorum exit a", 10);
    for kind in [EventKind::User, EventKind::Send] {
        let event = player.events().iter().rfind(|event| event.kind == kind).expect("an event");
        assert_eq!(player.decision_of(event.id), Some(last_event(&player, 0, Branch::Exit1)));
    }
}

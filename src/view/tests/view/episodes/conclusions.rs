//! An example of each reason that a conclusion can give. `properties` also checks them against the oracle.

use monscope_core::text::Lang;
use monscope_view::episodes::EpisodeText;

use super::{analyze_episodes, play_until, random};

/// Scenarios, and a part of their last conclusion.
const EXAMPLES: &[(&str, &str)] = &[
    (
        "monitors 3; session messenger; at 10s loss b - c 0.001; at 10s latency a - b 12s",
        "repeating. The latency between mon.a and mon.b is 12 s.",
    ),
    ("monitors 5; at 10s filter a - b ping; at 10s filter a - c lease", "messages on a–c. Timeouts on"),
    (
        "monitors 3; session lossy; at 10s loss b - c 0.001; at 10s loss a - c 1",
        "repeating. Random loss between mon.a and mon.c is 100 %. mon.c is left out",
    ),
    (
        "monitors 5; at 10s cut a - b; at 10s cut d - e",
        "repeating. The link between mon.a and mon.b is cut. mon.a and mon.b can each",
    ),
    ("monitors 5; at 10s cut a - d; at 10s cut a - e; at 10s cut b - c", "Cut links: a–d and a–e."),
    (
        "monitors 5; at 10s partition a b c d | e; at 10s cut a - d",
        "repeating. The link between mon.a and mon.d is cut.",
    ),
    ("monitors 5; at 10s latency a - e 3s; at 20s restart b", "so mon.a wins without mon.e"),
    ("monitors 5; at 10s cut c - d; at 10s kill a b", "mon.c and mon.d cannot reach enough monitors"),
    ("monitors 3; at 10s kill a b", "only mon.c can vote."),
    (
        "monitors 7; at 10s kill g; at 10s partition a b c | d e f g",
        "quorum. mon.g is down. The network is partitioned: a b c | d e f g. A leader needs 4 of 7 votes",
    ),
    (
        "monitors 5; at 10s quorum exit d; at 40s partition a b | c d e",
        "quorum. mon.d exited the quorum. The network is partitioned: a b | c d e. A leader needs",
    ),
    (
        "monitors 3; at 10s cut a - b; at 20s cut b - c; at 60s kill c",
        "quorum. mon.c is down. The network is partitioned: a c | b. A leader needs",
    ),
    (
        "monitors 3; at 10s quorum exit a; at 30s cut b - c; at 60s kill b",
        "quorum. mon.b is down. mon.a exited the quorum. A quorum needs",
    ),
    ("DISALLOW; disallowed b c; at 10s kill a", "does not allow mon.b and mon.c to lead."),
    ("monitors 5; at 10s cut e -> a; at 30s kill b; at 33s cut c -> a", "keep going to mon.a"),
    ("monitors 3; at 10s filter a - b begin", "every update needs those messages."),
    ("monitors 3; at 10s latency 3s; at 20s restart c", "longer to arrive than the election timeout."),
    ("monitors 2; at 10s filter a - b ack; at 20s restart b", "needs a faulty link"),
    ("monitors 1; at 10s quorum exit a", "its own vote is a majority."),
    ("monitors 3; at 10s pause a", "lowest rank in the quorum. mon.a is paused."),
    ("monitors 3; at 10s quorum exit c", "lowest rank. mon.c exited the quorum."),
    ("DISALLOW; at 10s disallow a", "The monmap disallows mon.a as leader"),
    ("SCORES; latency 40ms; at 10s kill a; at 40s restart a", "mon.a still scored lower, because it had been down."),
    ("SCORES; at 10s pause a; at 40s resume a", "because of an earlier pause."),
    ("SCORES; at 10s cut a - b", "mon.a and mon.b scored lower, because the link between mon.a and mon.b is cut."),
    ("SCORES; at 10s cut a - b; at 40s heal; at 60s restart b", "because of an earlier cut."),
    ("SCORES; at 10s filter a - b ping; at 40s restart c", "mon.b had recorded ping timeouts"),
    (
        "monitors 3; seed 590; edition modern; strategy connectivity; session messenger; at 12s kill a how host; \
         at 36s pause c; at 62s restart a; at 90s resume c",
        "the pings of mon.c timed out during its own pause",
    ),
    ("SCORES; at 10s kill a", "mon.b leads, because it tied with mon.c"),
    ("SCORES; disallowed a b; at 10s restart a", "no other member of the quorum is allowed to."),
    (
        "monitors 5; edition modern; min_mon_release tentacle; strategy connectivity; at 10s cut a - b; \
            at 12s cut c - d; at 70s kill e",
        "A cut between peons does not affect",
    ),
    ("STRETCH; at 10s kill a b", "Site dc1 is marked down"),
    ("STRETCH; at 10s kill c d; at 60s restart c d", "Site dc2 has recovered"),
    (
        "monitors 3; at 10s filter a - c probe; at 10s filter b - c probe; at 20s restart c",
        "mon.c cannot join, because a filter",
    ),
    (
        "SCORES; disallowed b c; at 10s latency a - c 3s; at 10s filter c -> a propose; at 20s restart b",
        "mon.c did not join, because a round trip",
    ),
    (
        "monitors 3; session lossy; at 10s loss a - c 1; at 10s loss b - c 1",
        "the link to the leader is losing messages.",
    ),
    ("monitors 2; at 10s remove b; at 10s remove a", "monitor. This request was refused: remove mon.a."),
    ("monitors 3; at 10s kill a; at 20s add b", "This request was refused: add mon.b."),
    ("monitors 2; at 10s kill b; at 30s remove b", "This request is still queued: remove mon.b."),
    ("monitors 3; at 10s filter a - c victory; at 20s restart b", "never receives its victory message"),
    ("STRETCH; seed 381; option mon_lease 2s; at 15624ms wipe d", "not every peer had reported a score yet."),
    (
        "STRETCH; seed 779; latency 100ms..400ms; at 10s partition a c | b d e; at 10s cut e - a; \
            at 10788ms heal e - a; at 20804ms heal",
        "mon.b scored lower only because of floating-point rounding.",
    ),
    (
        "monitors 5; edition modern; seed 438; session lossy; at 10s pause d; at 21668ms resume d; \
            at 25996ms kill e; at 30639ms latency d - e 1500ms",
        "is 1.50 s. The simulation has not established the cause.",
    ),
    ("monitors 3; edition modern; mon c release octopus", "mon.c cannot join without a required feature."),
    ("monitors 3; mon c fsid 5d0c", "mon.c did not join the quorum."),
    (
        "monitors 5; edition modern; strategy connectivity; at 10s filter c - a probe; at 10s filter c -> a propose; \
            at 11s kill c; at 40s restart c",
        "mon.c did not join the quorum. The connectivity strategy lets",
    ),
];

pub(super) fn examples() -> impl Iterator<Item = (String, &'static str)> {
    EXAMPLES.iter().map(|(script, expected)| {
        let script = script
            .replace("STRETCH", random::STRETCH)
            .replace("SCORES", "monitors 3; edition modern; strategy connectivity")
            .replace("DISALLOW", "monitors 3; edition modern; strategy disallow");
        (script.replace("; ", "\n"), *expected)
    })
}

fn last_conclusion(script: &str) -> String {
    let player = play_until(script, 200);
    EpisodeText::new(&analyze_episodes(&player).current(&player).expect("an episode"), &player, Lang::En)
        .latest(Lang::En)
}

#[test]
fn conclusions_give_the_reason_of_their_run() {
    let texts = examples().map(|(script, expected)| (last_conclusion(&script), script, expected));
    let failures: Vec<_> = texts.filter(|(text, _, expected)| !text.contains(expected)).collect();
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn a_joining_monitor_that_keeps_switching_monmaps_is_named() {
    let joining = "monitors 3; at 10s partition a | b c; at 40s boot d";
    for latency in ["1ms..5ms", "100us", "0ms"] {
        let player = play_until(&format!("{joining}; latency {latency}"), 70);
        let episodes = analyze_episodes(&player);
        let text =
            EpisodeText::new(&episodes.current(&player).expect("an episode"), &player, Lang::En).latest(Lang::En);
        assert!(text.contains("The peers of mon.d have different monmaps."), "{latency}: {text}");
    }
    for script in ["monitors 3; at 40s boot d", &format!("{joining}; at 60s heal")] {
        assert!(!last_conclusion(script).contains("monmaps"), "{script}");
    }
}

#[test]
fn no_fault_is_blamed_if_testing_them_is_too_expensive() {
    let cuts: String = (10..30).map(|mon| format!("; at 10s cut {} - {mon}", mon / 20)).collect();
    let text = last_conclusion(&format!("monitors 31{cuts}"));
    assert!(text.contains("16 more. The simulation has not established the cause."), "{text}");
}

#[test]
fn the_only_fault_is_not_blamed_if_the_cluster_is_stuck_without_it() {
    for script in [
        "monitors 3; mon b fsid 5d0c; mon c fsid 5d0d; at 10s clock a +1s",
        "monitors 3; option mon_lease_renew_interval_factor 3; at 10s cut b - c",
    ] {
        let player = play_until(script, 100);
        let episodes = analyze_episodes(&player);
        let conclusion = episodes.current(&player).and_then(|episode| episode.conclusion).expect(script);
        assert!(conclusion.outcome().is_stuck() && conclusion.blame.established().is_empty(), "{conclusion:?}");
    }
}

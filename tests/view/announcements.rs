//! What somebody hears who listens to a run.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::{Player, Target};
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{self, Action};
use monscope_core::view::wording::Lang;
use monscope_core::view::{Aloud, gather};

/// Somebody who listens to a run.
struct Listener {
    player: Player,
    aloud: Aloud,
}

impl Listener {
    fn new(document: &str) -> Self {
        let scenario = scenario::read(document).unwrap_or_else(|error| panic!("{error}"));
        Self { player: Player::new(scenario), aloud: Aloud::default() }
    }

    fn of(slug: &str) -> Self {
        Self::new(find(slug).unwrap_or_else(|| panic!("{slug} is not there")).text)
    }

    /// What is said while time passes up to an instant; asked at every event and ten times a second.
    fn play(&mut self, until_s: u64) -> Vec<String> {
        let mut said = Vec::new();
        while self.player.now() < Time::from_ms(until_s * 1_000) {
            let tenth = Time::from_ms(self.player.now().0 / 100_000 * 100 + 100);
            match self.player.next_at().filter(|at| *at < tenth) {
                Some(_) => {
                    self.player.go_on();
                }
                None => self.player.advance_to(tenth),
            }
            let scene = gather(&self.player);
            said.extend(self.aloud.passes(&self.player, &scene, Lang::En));
        }
        said
    }

    /// What is said to who came here by hand.
    fn arrive(&mut self) -> String {
        let scene = gather(&self.player);
        self.aloud.arrives(&self.player, &scene, Lang::En)
    }

    fn act(&mut self, action: Action) {
        let done = self.player.apply(action);
        done.expect("there is such a monitor");
    }
}

const FIVE: &str = "monitors 5\nseed 21\nlatency 20ms..60ms\nat 0s boot";

#[test]
fn who_kills_the_leader_hears_three_sentences() {
    let mut listener = Listener::new(FIVE);
    assert_eq!(
        listener.play(12),
        ["mon.d called an election in epoch 3.", "mon.a leads in epoch 4. Quorum a b c d e.",]
    );
    listener.act(Action::Kill(vec![MonId(0)]));
    assert_eq!(
        listener.play(60),
        [
            "you killed mon.a. Map updates blocked. The peons of mon.a will not detect the failure until \
             their lease timeouts fire.",
            "mon.c called an election in epoch 5.",
            "mon.b leads in epoch 6. Quorum b c d e. mon.a is out of quorum.",
        ]
    );
}

#[test]
fn a_peon_behind_a_filter_that_blocks_updates_is_named() {
    for kind in ["begin", "accept"] {
        let mut listener = Listener::new(&format!("{FIVE}\nat 11s filter 0 - 2 {kind}\nat 11s filter 0 - 3 sync"));
        listener.player.advance_to(Time::from_ms(12_000));
        let text = listener.arrive();
        assert!(text.contains("but its quorum is missing mon.c"), "{text}");
    }
}

#[test]
fn a_cluster_without_a_majority_is_told_once() {
    let mut listener = Listener::new(FIVE);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0), MonId(1), MonId(2)]));
    assert_eq!(
        listener.play(300),
        [
            "you killed mon.a, mon.b and mon.c. No quorum. Monitors running: 2 of 5. A quorum needs 3.",
            "Map updates are still blocked after 30 seconds. Monitors running: 2 of 5. A quorum needs 3.",
        ]
    );
}

#[test]
fn who_steps_hears_where_they_are_and_what_happened() {
    let mut listener = Listener::new(FIVE);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0)]));
    assert_eq!(
        listener.arrive(),
        "12.000 seconds. you killed mon.a. Map updates blocked. The peons of mon.a will not detect the failure until \
             their lease timeouts fire."
    );
    let mut said = Vec::new();
    while said.last().is_none_or(|last: &String| !last.contains("leads")) {
        listener.player.next_of(Target::Election);
        said.push(listener.arrive());
    }
    let all = said.join("\n");
    for line in [
        "19.319 seconds. mon.e: no lease for 10 s.",
        "19.467 seconds. mon.c: propose 5 from b, acked.",
        "19.494 seconds. mon.b: ack 5 from e, 2 of 3 votes.",
        "24.438 seconds. mon.b: victory 6: quorum b c d e.",
        "24.489 seconds. mon.e: victory 6 from b, now a peon 5 → 6. mon.b leads in epoch 6. Quorum b c d e. \
         mon.a is out of quorum.",
    ] {
        assert!(said.iter().any(|said| said == line), "{line} in:\n{all}");
    }
    assert!(listener.player.undo());
    assert_eq!(listener.arrive(), "12.000 seconds. mon.a: lease ack from b. mon.a leads in epoch 4. Quorum a b c d e.");
}

#[test]
fn nothing_is_said_twice_and_no_number_counts() {
    for entry in GALLERY {
        let mut listener = Listener::of(entry.slug);
        let said = listener.play(120);
        assert!(said.windows(2).all(|two| two[0] != two[1]), "{}: {said:#?}", entry.slug);
        let notes = listener.player.scenario().notes.len();
        let reigns = listener.player.reigns().len();
        assert!(said.len() <= notes + 2 * reigns + 1, "{}: {said:#?}", entry.slug);
    }
}

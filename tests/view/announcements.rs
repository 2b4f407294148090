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
fn a_failover_is_announced_as_its_action_steps_and_conclusion() {
    let mut listener = Listener::new(FIVE);
    assert_eq!(listener.play(12).last().expect("an announcement"), "mon.a leads, because it has the lowest rank.");
    listener.act(Action::Kill(vec![MonId(0)]));
    let said = listener.play(60);
    let parts = [
        "You killed mon.a.",
        "no lease for 10 s",
        "in epoch 5",
        "acked mon.b",
        "waited up to 5 s",
        "victory in epoch 6",
        "mon.b leads",
    ];
    assert!(said.len() == parts.len() && said.iter().zip(parts).all(|(text, part)| text.contains(part)), "{said:#?}");
}

#[test]
fn a_filter_that_blocks_updates_is_named() {
    for kind in ["begin", "accept"] {
        let mut listener = Listener::new(&format!("{FIVE}\nat 11s filter 0 - 2 {kind}\nat 11s filter 0 - 3 sync"));
        listener.player.advance_to(Time::from_ms(12_000));
        let text = listener.arrive();
        assert!(text.contains("A filter drops some messages on a–c. mon.a keeps its peons"), "{text}");
    }
}

#[test]
fn a_cluster_without_a_majority_is_told_once() {
    let mut listener = Listener::new(FIVE);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0), MonId(1), MonId(2)]));
    let said = listener.play(30);
    assert!(said[0].starts_with("You killed mon.a, mon.b and mon.c."));
    assert!(
        said.last().expect("an announcement").starts_with("There is no working quorum. A quorum needs 3 of the 5"),
        "{said:#?}"
    );
    assert!(listener.play(300).is_empty());
}

#[test]
fn who_steps_hears_where_they_are_and_what_happened() {
    let mut listener = Listener::new(FIVE);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0)]));
    assert_eq!(
        listener.arrive(),
        "12.000 seconds. You killed mon.a. mon.e did not react at first: a monitor acts on a fault only when a timeout \
         fires."
    );
    let mut said = Vec::new();
    while said.last().is_none_or(|last: &String| !last.starts_with("24.489")) {
        listener.player.next_of(Target::Election);
        said.push(listener.arrive());
    }
    let all = said.join("\n");
    for line in [
        "19.319 seconds. mon.e received no lease for 10 s, so it started probing for other monitors.",
        "19.467 seconds. mon.c: propose 5 from b, acked.",
        "19.494 seconds. mon.b: ack 5 from e, 2 of 3 votes.",
        "24.438 seconds. mon.b had 4 of 5 votes when its timer fired, so it declared victory in epoch 6.",
        "24.489 seconds. mon.e: victory 6 from b, now a peon 5 → 6.",
    ] {
        assert!(said.iter().any(|said| said == line), "{line} in:\n{all}");
    }
    assert!(listener.player.undo());
    assert_eq!(
        listener.arrive(),
        "12.000 seconds. The scenario started the monitors. mon.a leads, because it has the lowest rank."
    );
}

#[test]
fn nothing_is_said_twice_and_no_number_counts() {
    for entry in GALLERY {
        let mut listener = Listener::of(entry.slug);
        let said = listener.play(120);
        assert!(said.windows(2).all(|two| two[0] != two[1]), "{}: {said:#?}", entry.slug);
        let notes = listener.player.scenario().notes.len();
        let episode_count = monscope_core::internal::Episodes::new(&listener.player).begun(&listener.player).len();
        assert!(said.len() <= notes + listener.player.script().len() + 8 * episode_count, "{}: {said:#?}", entry.slug);
    }
}

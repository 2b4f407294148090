//! Screen reader announcements.

use monscope_core::input;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::episodes::Episodes;
use monscope_core::player::{Player, Target};
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_test_support::cases::sample;
use monscope_test_support::undo::undo;
use monscope_view::stage::announcements::Announcer;

/// Plays a run and collects its announcements.
struct Listener {
    player: Player,
    episodes: Episodes,
    announcer: Announcer,
}

impl Listener {
    fn new(document: &str) -> Self {
        let scenario = input::read(document).unwrap_or_else(|error| panic!("{error}"));
        Self { player: Player::new(scenario), episodes: Episodes::default(), announcer: Announcer::default() }
    }

    fn from_gallery(slug: &str) -> Self {
        Self::new(find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}")).text)
    }

    /// Plays until `until_s` and returns the announcements, polling at every event and every 100 ms.
    fn play(&mut self, until_s: u64) -> Vec<String> {
        let mut announced = Vec::new();
        while self.player.now() < Time::from_ms(until_s * 1_000) {
            let next_poll = Time::from_ms(self.player.now().0 / 100_000 * 100 + 100);
            match self.player.next_at().filter(|at| *at < next_poll) {
                Some(_) => {
                    self.player.process_next();
                }
                None => self.player.advance_to(next_poll),
            }
            self.episodes.complete(&self.player, 0);
            announced.extend(self.announcer.announce_progress(&self.player, &self.episodes, Lang::En));
        }
        announced
    }

    /// Returns the announcement for a user who has stepped or jumped to the current time.
    fn announce_position(&mut self) -> String {
        self.episodes.complete(&self.player, 0);
        self.announcer.announce_position(&self.player, &self.episodes, Lang::En)
    }

    fn act(&mut self, action: Action) {
        let result = self.player.apply(action);
        result.expect("a valid action");
    }
}

const FIVE_MONITORS: &str = "monitors 5\nseed 21\nlatency 20ms..60ms\nat 0s boot";

#[test]
fn a_failover_is_announced_as_its_action_steps_and_conclusion() {
    let mut listener = Listener::new(FIVE_MONITORS);
    assert_eq!(listener.play(12).last().expect("an announcement"), "mon.a leads, because it has the lowest rank.");
    listener.act(Action::Kill(vec![MonId(0)]));
    let announced = listener.play(60);
    let parts = [
        "You killed mon.a.",
        "no lease for 10 s",
        "in epoch 5",
        "acked mon.b",
        "waited up to 5 s",
        "victory in epoch 6",
        "mon.b leads",
    ];
    assert!(
        announced.len() == parts.len() && announced.iter().zip(parts).all(|(text, part)| text.contains(part)),
        "{announced:#?}"
    );
}

#[test]
fn a_filter_that_blocks_updates_is_named() {
    for kind in ["begin", "accept"] {
        let mut listener =
            Listener::new(&format!("{FIVE_MONITORS}\nat 11s filter 0 - 2 {kind}\nat 11s filter 0 - 3 sync"));
        listener.player.advance_to(Time::from_ms(12_000));
        let text = listener.announce_position();
        assert!(text.contains("A filter drops some messages on a–c. mon.a keeps its peons"), "{text}");
    }
}

#[test]
fn losing_the_majority_is_announced_once() {
    let mut listener = Listener::new(FIVE_MONITORS);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0), MonId(1), MonId(2)]));
    let announced = listener.play(30);
    assert!(announced[0].starts_with("You killed mon.a, mon.b and mon.c."));
    assert!(
        announced
            .last()
            .expect("an announcement")
            .starts_with("There is no working quorum. mon.a, mon.b and mon.c are down. A quorum needs 3 of the 5"),
        "{announced:#?}"
    );
    assert!(listener.play(300).is_empty());
}

#[test]
fn a_further_action_does_not_repeat_the_latest_step() {
    let mut listener = Listener::new(FIVE_MONITORS);
    listener.play(12);
    let announced = [0, 1].map(|mon| {
        listener.act(Action::Kill(vec![MonId(mon)]));
        listener.announce_position()
    });
    assert_eq!(announced.concat().matches("No monitor reacts").count(), 1, "{announced:?}");
}

#[test]
fn stepping_announces_the_time_and_the_event() {
    let mut listener = Listener::new(FIVE_MONITORS);
    listener.play(12);
    listener.act(Action::Kill(vec![MonId(0)]));
    assert_eq!(
        listener.announce_position(),
        "12.000 seconds. You killed mon.a. No monitor reacts until a timeout reveals the fault."
    );
    let mut announced = Vec::new();
    while announced.last().is_none_or(|last: &String| !last.starts_with("24.489")) {
        listener.player.go_to_next(Target::Election);
        announced.push(listener.announce_position());
    }
    let transcript = announced.join("\n");
    for line in [
        "19.319 seconds. mon.e: no lease for 10 s.",
        "19.341 seconds. mon.b received no lease for 10 s, so it started probing. So did mon.c, mon.d and mon.e.",
        "19.467 seconds. mon.c: propose 5 from b, acked.",
        "19.494 seconds. mon.b: ack 5 from e, 2 votes (3 needed).",
        "24.438 seconds. At its timeout, mon.b declared victory in epoch 6.",
        "24.489 seconds. mon.e: victory 6 from b, now a peon 5 → 6.",
    ] {
        assert!(announced.iter().any(|text| text == line), "expected {line} in:\n{transcript}");
    }
    assert!(undo(&mut listener.player));
    assert_eq!(
        listener.announce_position(),
        "12.000 seconds. The scenario started the monitors. mon.a leads, because it has the lowest rank."
    );
}

#[test]
fn announcements_do_not_repeat_and_their_number_is_bounded() {
    for entry in sample(GALLERY) {
        let mut listener = Listener::from_gallery(entry.slug);
        let announced = listener.play(120);
        assert!(announced.windows(2).all(|pair| pair[0] != pair[1]), "{}: {announced:#?}", entry.slug);
        let note_count = listener.player.scenario().notes.len();
        let episode_count = listener.episodes.started(&listener.player).len();
        assert!(
            announced.len() <= note_count + listener.player.script().len() + 8 * episode_count,
            "{}: {announced:#?}",
            entry.slug
        );
    }
}

#[test]
fn a_note_is_announced_in_the_language_of_the_page() {
    for (lang, note) in [(Lang::En, "Watch closely."), (Lang::Zh, "请仔细观察。")] {
        let Listener { mut player, mut episodes, mut announcer } =
            Listener::new("monitors 3\nnote 1s \"Watch closely.\"\nin zh \"请仔细观察。\"");
        player.advance_to(Time::from_ms(2_000));
        episodes.complete(&player, 0);
        let announcement = announcer.announce_position(&player, &episodes, lang);
        assert!(announcement.ends_with(note), "{announcement}");
    }
}

#[test]
fn the_notes_of_a_story_on_hold_are_not_announced() {
    for is_on_hold in [false, true] {
        let mut listener = Listener::new("monitors 5\nat 12s kill a\nnote 13s \"The leader has crashed.\"");
        listener.play(5);
        if is_on_hold {
            listener.player.take_over(Action::Kill(vec![MonId(4)])).expect("a valid action");
        }
        let announced = listener.play(15).join(" ");
        assert_eq!(announced.contains("The leader has crashed."), !is_on_hold, "{announced}");
    }
}

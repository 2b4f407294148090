//! The built-in scenarios. Each is a text file with notes that explain what happens, and expectations that a test
//! checks. Playback pauses at each note, so a note must describe the cluster's state at the note's timestamp.

mod search;
mod translation;

pub use search::matches_query;
pub(crate) use translation::{display_title, text_identity};

use super::Scenario;
use crate::mon::{ElectionRule, Time, named};
use crate::text::{Phrase, phrase};

/// The slug of the default scenario.
pub const FIRST: &str = "leader-dies";

/// A built-in scenario and its metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub(crate) group: Group,
    /// The scenario's name in URLs, which is also its file name.
    pub slug: &'static str,
    /// A one-line summary.
    pub summary: &'static str,
    /// The time shown in the preview image.
    pub(crate) moment: Time,
    /// The slug of a story on a related subject.
    related_slug: &'static str,
    /// The scenario's source text.
    pub text: &'static str,
}

impl Entry {
    /// Returns the title to display.
    pub fn headline(&self) -> &'static str {
        display_title(self.title())
    }

    /// Returns a story on a related subject.
    pub fn related(&self) -> Option<&'static Self> {
        find(self.related_slug)
    }

    /// Returns the scenario's notes, in order.
    pub fn notes(&self) -> impl Iterator<Item = &'static str> {
        self.timed_notes().map(|(_, note)| note)
    }

    /// Returns the timestamp and text of each note, as written in the source.
    fn timed_notes(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.text.lines().filter_map(|line| {
            let mut parts = line.strip_prefix("note ")?.split('"');
            let time = parts.next()?.trim();
            let note = parts.next()?;
            Some((time, note))
        })
    }

    pub fn title(&self) -> &'static str {
        let first_line = self.text.lines().next().unwrap_or(self.slug);
        first_line.strip_prefix("title ").unwrap_or(first_line)
    }

    pub fn scenario(&self) -> Scenario {
        // Avoid `expect`, which would add the error's `Debug` formatting code to the wasm module.
        let Ok(scenario) = super::parse(self.text) else { unreachable!("built-in scenarios are valid") };
        scenario
    }

    pub fn seed(&self) -> u64 {
        let mut lines = self.text.lines();
        lines.find_map(|line| line.strip_prefix("seed ")?.trim().parse().ok()).unwrap_or_default()
    }

    /// Returns the election rule that this story explains by turning it off.
    pub fn rule(&self) -> Option<ElectionRule> {
        let name = self.text.lines().find_map(|line| line.strip_circumfix("rule ", " off"))?;
        ElectionRule::ALL.into_iter().find(|rule| rule.name() == name)
    }
}

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Group by title -> Phrase {
        FirstSteps => phrase::GalleryFirstSteps,
        Failures => phrase::GalleryFailures,
        Networks => phrase::GalleryNetworks,
        Membership => phrase::GalleryMembership,
        Strategies => phrase::GalleryStrategies,
        Rare => phrase::GalleryRare,
    }
}

impl Group {
    pub fn entries(self) -> impl Iterator<Item = &'static Entry> {
        GALLERY.iter().filter(move |entry| entry.group == self)
    }
}

macro_rules! gallery {
    ($($group:ident { $($slug:literal at $moment:literal related $related:literal: $line:literal,)+ })+) => {
        /// All built-in scenarios by group, from the most common situations to the rarest.
        pub const GALLERY: &[Entry] = &[
            $($(Entry {
                group: Group::$group,
                slug: $slug,
                summary: $line,
                moment: Time::from_ms($moment),
                related_slug: $related,
                text: include_str!(concat!($slug, ".txt")),
            },)+)+
        ];
    };
}

gallery! {
    FirstSteps {
        "cold-start" at 90 related "no-majority": "Five monitors find each other and elect a leader.",
        "leader-dies" at 30_000 related "leader-cut-off": "The other monitors detect the loss and elect a new leader.",
        "peon-dies" at 35_000 related "quorum-exit-enter": "Four of five are still up, yet map updates are blocked.",
        "lone-monitor" at 1_000 related "cold-start": "It needs only its own vote to become the leader.",
    }
    Failures {
        "no-majority" at 40_000 related "even-split": "Two of five monitors keep calling elections, but cannot win.",
        "three-vs-four" at 32_000 related "even-split": "A fourth monitor does not help in a second failure.",
        "paused-leader" at 50_000 related "leader-dies": "The leader hangs for 3 s, and later for 30 s.",
        "commit-lost-leader" at 20_300 related "sync": "The peons have accepted an uncommitted update.",
        "simulated-and-real" at 28_000 related "leader-dies": "A leader failure on real Ceph, beside its simulation.",
        "sync" at 100_500 related "latecomer": "A monitor that missed too many commits must synchronize.",
        "clock-skew" at 16_000 related "paused-leader": "How a wrong clock affects a peon's lease.",
        "why-majority" at 32_000 related "minority-cut-off":
            "Without that rule, both sides of a partition elect a leader.",
        "why-wait-for-all" at 3_000 related "leader-dies": "Without that rule, even a healthy cluster keeps electing.",
        "why-voter-grace" at 24_430 related "exit-vs-kill":
            "Without that rule, voters give up just before the victory.",
        "why-admit-outsider" at 32_000 related "latecomer": "Without that rule, a returning monitor is kept waiting.",
    }
    Networks {
        "even-split" at 24_000 related "joining": "Two against two: neither side can elect a leader.",
        "minority-cut-off" at 45_000 related "even-split": "Three monitors form a quorum; the other two must wait.",
        "leader-cut-off" at 40_000 related "minority-cut-off": "The majority elects a new leader.",
        "broken-link" at 28_000 related "broken-link-connectivity": "Two monitors keep replacing each other as leader.",
        "one-way-link" at 28_000 related "broken-link": "A peon receives the leader's messages, but cannot reply.",
        "wrong-mtu" at 30_000 related "one-way-link": "Small messages get through, but large ones are dropped.",
    }
    Membership {
        "new-cluster" at 20 related "cold-start": "The first leader commits the first monmap.",
        "joining" at 20_050 related "even-split": "Four monitors tolerate no more failures than three.",
        "remove" at 25_000 related "joining": "The leader commits its own removal from the monmap.",
        "quorum-exit-enter" at 20_000 related "latecomer": "What the quorum exit and quorum enter commands do.",
        "exit-vs-kill" at 13_000 related "quorum-exit-enter": "A planned exit and a crash, side by side.",
        "latecomer" at 20_050 related "old-proposal": "How it gets back into the quorum.",
        "too-old" at 15_000 related "latecomer": "The cluster rejects a monitor that runs an older release.",
    }
    Strategies {
        "broken-link-connectivity" at 45_000 related "two-sites":
            "How the connectivity strategy handles a broken link.",
        "classic-vs-connectivity" at 50_000 related "two-sites":
            "One broken link: an election storm, or a single election.",
        "disallowed-leader" at 5_000 related "remove": "How the disallow strategy skips a monitor.",
        "two-sites" at 60_000 related "even-split": "A third site decides which data center keeps quorum.",
        "strategy-mismatch" at 50_000 related "broken-link-connectivity":
            "The others ignore a monitor that has an outdated monmap.",
    }
    Rare {
        "two-victories" at 7_100 related "broken-link": "One monitor votes twice, and two leaders are elected.",
        "old-proposal" at 12_050 related "latecomer": "A monitor starts with an old epoch in its store.",
        "stale-deferral" at 17_000 related "two-victories": "A monitor keeps waiting for a candidate that has crashed.",
        "late-victory" at 220 related "two-victories": "One duplicated message causes more elections.",
        "stale-answers" at 21_600 related "stale-deferral": "A peon reports a quorum that no longer exists.",
        "timer-while-probing" at 6_400 related "leader-cut-off": "An isolated monitor calls an election on its own.",
    }
}

pub fn first() -> Scenario {
    find(FIRST).expect("`FIRST` is a built-in scenario").scenario()
}

pub fn find(slug: &str) -> Option<&'static Entry> {
    GALLERY.iter().find(|entry| entry.slug == slug)
}

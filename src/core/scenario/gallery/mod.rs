//! The built-in scenarios. Each is a text of its own, with notes that tell what happens and expectations that a test
//! checks.

mod search;
mod translation;

pub(crate) use translation::correct_title;

use super::Scenario;
use crate::mon::{Time, named};
use crate::text::Phrase;

pub const FIRST: &str = "leader-dies";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub group: Group,
    /// Its name in addresses: the name of its file.
    pub slug: &'static str,
    pub line: &'static str,
    /// The instant that its picture shows.
    pub moment: Time,
    /// The names of two others to go on with.
    pub next: [&'static str; 2],
    pub text: &'static str,
}

/// What the gallery says where a document's title says too little. The titles stay: programs and pages written against
/// 0.1 know the documents by them.
const HEADLINES: &[(&str, &str)] = &[
    ("A broken link, by connectivity", "The best connected monitor leads"),
    ("A broken link to the lowest rank", "One broken link, endless elections"),
    ("A value outlives its leader", "The leader dies during a write"),
    ("One that may not lead", "A monitor that may not lead"),
    ("A victory that is heard twice", "A victory message arrives twice"),
    ("A latecomer", "A monitor returns after a long absence"),
    ("A lone monitor", "A single monitor"),
    ("A cluster is founded", "A new cluster is founded"),
    ("Without a majority", "No majority, no leader"),
    ("A proposal from an older epoch", "An outdated proposal starts an election"),
    ("A link that is broken one way", "A link fails in one direction"),
    ("An answer from yesterday", "An outdated answer starts an election"),
    ("A vote for the dead", "A vote for a dead monitor delays the next leader"),
    ("Two strategies at once", "Two strategies in one cluster"),
    ("A timer outlives its election", "A leftover timer starts an election"),
];

impl Entry {
    /// What the gallery calls it: what one will see.
    pub fn headline(&self) -> &'static str {
        let title = correct_title(self.title());
        HEADLINES.iter().find(|(known, _)| *known == title).map_or(title, |(_, headline)| headline)
    }

    /// Its notes, in order.
    pub fn notes(&self) -> impl Iterator<Item = &'static str> {
        self.timed_notes().map(|(_, note)| note)
    }

    fn timed_notes(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.text.lines().filter_map(|line| {
            let mut parts = line.strip_prefix("note ")?.split('"');
            Some((parts.next()?.trim(), parts.next()?))
        })
    }

    pub fn title(&self) -> &'static str {
        let line = self.text.lines().next().unwrap_or(self.slug);
        line.strip_prefix("title ").unwrap_or(line)
    }

    pub fn scenario(&self) -> Scenario {
        // What would print the error would be in the page only for this.
        let Ok(scenario) = super::parse(self.text) else { unreachable!("a test reads every entry") };
        scenario
    }

    pub fn seed(&self) -> u64 {
        let mut lines = self.text.lines();
        lines.find_map(|line| line.strip_prefix("seed ")?.trim().parse().ok()).unwrap_or_default()
    }
}

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Group by title -> Phrase {
        FirstSteps => Phrase::GalleryFirstSteps,
        Failures => Phrase::GalleryFailures,
        Networks => Phrase::GalleryNetworks,
        Membership => Phrase::GalleryMembership,
        Strategies => Phrase::GalleryStrategies,
        Rare => Phrase::GalleryRare,
    }
}

impl Group {
    pub fn entries(self) -> impl Iterator<Item = &'static Entry> {
        GALLERY.iter().filter(move |entry| entry.group == self)
    }
}

macro_rules! gallery {
    ($($group:ident { $($slug:literal at $moment:literal then $one:literal $other:literal: $line:literal,)+ })+) => {
        /// All of them, group by group, from what is usual to what is rare.
        pub const GALLERY: &[Entry] = &[
            $($(Entry {
                group: Group::$group,
                slug: $slug,
                line: $line,
                moment: Time::from_ms($moment),
                next: [$one, $other],
                text: include_str!(concat!($slug, ".txt")),
            },)+)+
        ];
    };
}

gallery! {
    FirstSteps {
        "cold-start" at 90 then "leader-dies" "no-majority": "Five monitors find each other and elect a leader.",
        "leader-dies" at 30_000 then "peon-dies" "leader-cut-off": "The others notice, vote, and carry on.",
        "peon-dies" at 35_000 then "quorum-exit-enter" "joining": "Four of five are up, yet map updates pause.",
        "lone-monitor" at 1_000 then "cold-start" "joining": "It needs nobody's vote but its own.",
    }
    Failures {
        "no-majority" at 40_000 then "even-split" "joining": "Two of five monitors keep trying, and never win.",
        "paused-leader" at 50_000 then "leader-dies" "one-way-link":
            "A short freeze is harmless, a long one costs the lead.",
        "commit-lost-leader" at 20_300 then "sync" "wrong-mtu": "The next leader finishes what it began.",
        "sync" at 100_500 then "latecomer" "commit-lost-leader":
            "A monitor that missed too much copies the whole store.",
    }
    Networks {
        "even-split" at 24_000 then "joining" "two-sites": "Two against two: neither half can elect a leader.",
        "minority-cut-off" at 45_000 then "leader-cut-off" "even-split": "Three monitors go on, two can only wait.",
        "leader-cut-off" at 40_000 then "minority-cut-off" "broken-link": "The majority elects a leader of its own.",
        "broken-link" at 28_000 then "broken-link-connectivity" "one-way-link":
            "Two monitors keep taking the lead from each other.",
        "one-way-link" at 28_000 then "broken-link" "wrong-mtu": "A monitor hears the leader, but can't answer.",
        "wrong-mtu" at 30_000 then "one-way-link" "commit-lost-leader": "Large messages get lost, small ones pass.",
    }
    Membership {
        "new-cluster" at 20 then "joining" "cold-start": "The first leader commits the first map.",
        "joining" at 20_050 then "remove" "even-split": "Why a fourth monitor adds no safety.",
        "remove" at 25_000 then "joining" "disallowed-leader": "The leader commits the map that leaves it out.",
        "quorum-exit-enter" at 20_000 then "leader-dies" "latecomer":
            "What the commands quorum exit and quorum enter do.",
        "latecomer" at 20_050 then "old-proposal" "sync": "The others hold an election to let it in.",
        "too-old" at 15_000 then "latecomer" "strategy-mismatch": "A monitor of an older release is turned away.",
    }
    Strategies {
        "broken-link-connectivity" at 45_000 then "two-sites" "broken-link":
            "How the connectivity strategy deals with a broken link.",
        "disallowed-leader" at 5_000 then "two-sites" "remove":
            "How the disallow strategy passes over the lowest rank.",
        "two-sites" at 60_000 then "even-split" "broken-link-connectivity":
            "A third site decides which of the two goes on.",
        "strategy-mismatch" at 50_000 then "broken-link-connectivity" "too-old":
            "A monitor with an old map asks in vain for votes.",
    }
    Rare {
        "two-victories" at 7_100 then "broken-link" "late-victory": "One vote, given twice, makes two leaders.",
        "old-proposal" at 12_050 then "latecomer" "stale-answers": "A monitor starts with an old epoch on its disk.",
        "stale-deferral" at 17_000 then "two-victories" "paused-leader":
            "A monitor stays bound to a candidate that is gone.",
        "late-victory" at 220 then "two-victories" "old-proposal": "One duplicated message brings new elections.",
        "stale-answers" at 21_600 then "stale-deferral" "peon-dies": "A peon reports a quorum that no longer exists.",
        "timer-while-probing" at 6_400 then "late-victory" "leader-cut-off":
            "A monitor that was cut off calls an election alone.",
    }
}

pub fn first() -> Scenario {
    find(FIRST).expect("it is one of them").scenario()
}

pub fn find(slug: &str) -> Option<&'static Entry> {
    GALLERY.iter().find(|entry| entry.slug == slug)
}

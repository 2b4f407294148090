//! The sources of branch coverage: Ceph recordings, the gallery, cluster stories and single-step tests.

use std::collections::BTreeSet;
use std::path::Path;

use monscope_core::input;
use monscope_core::mon::{Branch, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_mon_test_support::conformance;

use super::monitor::{editions, forged, learning, steps, values};
use super::stories::{joining, modern};
use super::taken;
use crate::transcript;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SourceKind {
    /// A recording of Ceph's own code, replayed.
    Recording,
    Gallery,
    Story,
    /// Crafted input for a single monitor or elector.
    Step,
}

impl SourceKind {
    pub const ALL: [Self; 4] = [Self::Recording, Self::Gallery, Self::Story, Self::Step];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Recording => "recordings",
            Self::Gallery => "gallery",
            Self::Story => "stories",
            Self::Step => "steps",
        }
    }
}

pub struct Source {
    pub kind: SourceKind,
    pub(crate) name: String,
    pub taken: BTreeSet<Branch>,
}

/// Runs every source and collects the branches that it takes.
///
/// # Errors
/// A recording or a scenario can't be read.
pub fn all() -> Result<Vec<Source>, String> {
    let mut sources = recordings()?;
    for entry in GALLERY {
        let scenario = input::read(entry.text).map_err(|error| format!("{}: {error}", entry.slug))?;
        let deadlines = scenario.expects.iter().map(|expect| expect.when.time());
        let until = deadlines.max().unwrap_or(Time::ZERO) + Span::from_secs(1);
        let taken = taken::collect(|| {
            let mut player = Player::new(scenario.clone());
            player.advance_to(until);
            taken::record_run(&player);
        });
        sources.push(Source { kind: SourceKind::Gallery, name: entry.slug.to_owned(), taken });
    }
    for story in transcript::files().iter().flat_map(|file| transcript::read(file)) {
        sources.push(Source {
            kind: SourceKind::Story,
            taken: taken::collect(|| taken::record_run(&story.play(|_, _| {}))),
            name: story.name,
        });
    }
    let tests = [
        (SourceKind::Story, "joining", joining::TESTS),
        (SourceKind::Story, "modern", modern::TESTS),
        (SourceKind::Step, "editions", editions::TESTS),
        (SourceKind::Step, "forged", forged::TESTS),
        (SourceKind::Step, "learning", learning::TESTS),
        (SourceKind::Step, "steps", steps::TESTS),
        (SourceKind::Step, "values", values::TESTS),
    ];
    for (kind, file, tests) in tests {
        sources.extend(tests.iter().map(|(name, test)| Source {
            kind,
            name: format!("{file}::{name}"),
            taken: taken::collect(test),
        }));
    }
    Ok(sources)
}

fn recordings() -> Result<Vec<Source>, String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../conformance");
    let mut sources = Vec::new();
    for file in conformance::recordings(&folder)? {
        let mut tally = conformance::tally::Tally::default();
        let recording = conformance::Recording::open(&file)?;
        let (name, kind) = (conformance::name_of(&file), recording.kind());
        for scenario in recording {
            conformance::replay_scenario(&name, kind, &scenario?, &mut tally)?;
        }
        sources.push(Source { kind: SourceKind::Recording, name, taken: tally.taken });
    }
    Ok(sources)
}

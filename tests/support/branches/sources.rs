//! Everything that takes branches: recordings of Ceph's own code, the gallery, stories of clusters, single steps.

use std::collections::BTreeSet;
use std::path::Path;

use monscope_core::mon::{Branch, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario;
use monscope_core::scenario::gallery::GALLERY;

use super::monitor::{editions, forged, learning, steps, values};
use super::stories::{joining, modern};
use super::taken;
use crate::{conformance, transcript};

/// What kind of test takes a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Way {
    /// A recording of Ceph's own code, replayed.
    Recording,
    Gallery,
    Story,
    /// Input made up for a single monitor, elector or logic.
    Step,
}

impl Way {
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
    pub way: Way,
    pub name: String,
    pub taken: BTreeSet<Branch>,
}

/// Every test that takes branches, run.
///
/// # Errors
/// A recording or a scenario can't be read.
pub fn all() -> Result<Vec<Source>, String> {
    let mut sources = recordings()?;
    for entry in GALLERY {
        let scenario = scenario::read(entry.text).map_err(|error| format!("{}: {error}", entry.slug))?;
        let whens = scenario.expects.iter().map(|expect| expect.when.time());
        let until = whens.max().unwrap_or(Time::ZERO) + Span::from_secs(1);
        let taken = taken::by(|| {
            let mut player = Player::new(scenario.clone());
            player.advance_to(until);
            taken::note_run(&player);
        });
        sources.push(Source { way: Way::Gallery, name: entry.slug.to_owned(), taken });
    }
    for story in transcript::files().iter().flat_map(|file| transcript::read(file)) {
        sources.push(Source {
            way: Way::Story,
            taken: taken::by(|| taken::note_run(&story.play(|_, _| {}))),
            name: story.name,
        });
    }
    let tests = [
        (Way::Story, "joining", joining::TESTS),
        (Way::Story, "modern", modern::TESTS),
        (Way::Step, "editions", editions::TESTS),
        (Way::Step, "forged", forged::TESTS),
        (Way::Step, "learning", learning::TESTS),
        (Way::Step, "steps", steps::TESTS),
        (Way::Step, "values", values::TESTS),
    ];
    for (way, file, tests) in tests {
        sources.extend(tests.iter().map(|(name, test)| Source {
            way,
            name: format!("{file}::{name}"),
            taken: taken::by(test),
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
        sources.push(Source { way: Way::Recording, name, taken: tally.taken });
    }
    Ok(sources)
}

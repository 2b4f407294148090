//! What can't be read: what it is, why that isn't enough, and which command to run instead.

use super::gather::end_of;
use crate::input::status::import::{self, hint};
use crate::scenario::syntax::Value;
use crate::scenario::{DocError, Place};
use crate::text::{Lang, Phrase, Said};

/// What a text is that has no cluster in it, by words of which one stands there; and what to do instead.
const KINDS: &[(&[&str], Phrase, Phrase)] = &[
    (
        &[
            "monclient(hunting)",
            "monclient: hunting",
            "timed out after",
            "ObjectNotFound",
            "connection aborted",
            "rror connecting to the cluster",
        ],
        Phrase::GivenNoAnswer,
        Phrase::GivenEach,
    ),
    (&["admin_socket: "], Phrase::GivenNoSocket, Phrase::GivenEach),
    (&["not yet in quorum", "not reached quorum"], Phrase::GivenNotYet, Phrase::GivenEach),
    (&["corosync_votequorum", "Votequorum information"], Phrase::GivenCorosync, Phrase::GivenInstead),
    (&["monmaptool: writing epoch"], Phrase::GivenWritten, Phrase::GivenInstead),
    (&["hosts in cluster", "\"cephadm:v1\"", "Public address"], Phrase::GivenHosts, Phrase::GivenInstead),
    (&["\"overall\"", "time_skew_status", "health_services"], Phrase::GivenSummary, Phrase::GivenInstead),
    (&["ceph-mon@", "ceph-mon.service", "mon.service"], Phrase::GivenProcess, Phrase::GivenInstead),
    (
        &[
            "mon_host",
            "mon host",
            "mon_initial_members",
            "mon initial members",
            "mon addr",
            "mon_addr",
            "[global]",
            "\"clusterID\"",
        ],
        Phrase::GivenConf,
        Phrase::GivenInstead,
    ),
    (&["(probing", "(electing", "(leader", "(peon"], Phrase::GivenLog, Phrase::GivenInstead),
];

/// Says what this is, and then what to run.
pub(in crate::input) fn then_run(what: impl Into<Said>) -> Said {
    Phrase::GivenThen.with("what", what.into()).with("instead", Phrase::GivenInstead)
}

pub(in crate::input) fn refuse<T>(what: Phrase) -> Result<T, DocError> {
    Err(DocError::new(Place::NOWHERE, then_run(what)))
}

/// Explains a text that is neither a scenario nor usable status output. `known` is the error of an output in it, and
/// `json` is its first JSON value.
pub(in crate::input) fn explain(text: &str, known: Option<DocError>, json: Option<&Value>) -> DocError {
    if hint::is_cut_off(text) {
        // Where it ends, or where somebody left out something.
        let dots = text.lines().position(|line| matches!(line.trim(), "..." | "…" | "[...]"));
        let place = dots.map_or_else(|| end_of(text), |line| Place { line: line as u32 + 1, column: 1 });
        return DocError::new(place, Phrase::PrintedCutOff);
    }
    if let Some(error) = known {
        let said = if names_a_command(&error) { error.said.clone() } else { then_run(error.said.clone()) };
        return DocError::new(Place { line: error.line, column: error.column }, said).with_path(error.path.clone());
    }
    let has = |words: &&[&str]| words.iter().any(|word| text.contains(word));
    match KINDS.iter().find(|(words, ..)| has(words)) {
        Some((_, what, instead)) => {
            DocError::new(Place::NOWHERE, Phrase::GivenThen.with("what", *what).with("instead", *instead))
        }
        None => {
            let of_json =
                json.map(import::refusal).filter(|it| it.said != hint::instead(Phrase::PrintedNeither.into()));
            let of_text =
                || Some(DocError::new(Place { line: 1, column: 1 }, hint::of_text(text).filter(|_| json.is_none())?));
            of_json.or_else(of_text).unwrap_or_else(|| DocError::new(Place::NOWHERE, then_run(Phrase::GivenNothing)))
        }
    }
}

fn names_a_command(error: &DocError) -> bool {
    error.said.text(Lang::En).contains("`ceph quorum_status")
}

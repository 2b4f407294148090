//! The words that one has to know to follow an election. `docs/glossary.md` is printed from this table.

use super::Lang;

/// A word, and what it means.
#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    id: &'static str,
    pub name: &'static str,
    /// The forms in which it stands in sentences, in lower case.
    forms: &'static [&'static str],
    pub meaning: &'static str,
    /// The gallery scenario that shows it.
    pub scenario: &'static str,
}

impl Term {
    #[must_use]
    pub fn means(&self, lang: Lang) -> &'static str {
        lang.translate(&self.meaning_id(), self.meaning)
    }

    /// The name of the term in `lang`.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        lang.translate(&self.id(), self.name)
    }

    pub(crate) fn id(&self) -> String {
        format!("term.{}", self.id)
    }

    pub(crate) fn meaning_id(&self) -> String {
        format!("term.{}.meaning", self.id)
    }

    /// The term that a word of a sentence stands for.
    #[must_use]
    pub fn of(word: &str) -> Option<&'static Self> {
        TERMS.iter().find(|term| term.forms.iter().any(|form| form.eq_ignore_ascii_case(word)))
    }
}

macro_rules! terms {
    ($($id:ident $name:literal [$($form:literal),+] $scenario:literal: $meaning:literal,)+) => {
        pub const TERMS: &[Term] = &[$(Term {
            id: stringify!($id),
            name: $name,
            forms: &[$($form),+],
            meaning: $meaning,
            scenario: $scenario,
        },)+];
    };
}

terms! {
    ack "Ack" ["ack", "acks", "acked", "vote", "votes", "voted"] "cold-start":
        "A vote: one monitor supports another one's proposal. A candidate with the votes of a majority can win.",
    candidate "Candidate" ["candidate", "candidates"] "cold-start":
        "A monitor that has proposed itself as leader and collects votes. It gives up when it hears from a monitor \
         with a stronger claim.",
    clients "Clients" ["client", "clients", "blocked"] "no-majority":
        "Clients read and write data directly on the OSDs, so connected clients keep working while map updates are \
         blocked. Without a quorum, new clients cannot connect and most ceph commands hang. Client I/O stalls once it \
         needs a new map, as after an OSD failure, or a new cephx ticket.",
    epoch "Epoch" ["epoch", "epochs"] "cold-start":
        "The number of an election round: an odd one while the monitors vote, an even one when they have a leader. It \
         only grows, often by more than one, and messages from older epochs no longer count.",
    leader "Leader" ["leader", "leaders"] "leader-dies":
        "The monitor that the others in the quorum follow. Every change to the cluster's state goes through it.",
    lease "Lease" ["lease", "leases"] "leader-dies":
        "The leader's permission for a peon to answer reads. It lasts 5 s and is renewed every 3 s. After 10 s without \
         a new lease, the lease timeout fires and triggers an election.",
    majority "Majority" ["majority", "majorities"] "joining":
        "More than half of all monitors that belong to the cluster, running or not: 3 of 5, but also 3 of 4.",
    monmap "Monmap" ["monmap", "monmaps"] "joining":
        "The list of all monitors with their names and addresses. Each monitor has a copy, and only the quorum can \
         change it.",
    nak "Nak" ["nak", "naks"] "too-old":
        "A refusal: the sender of a proposal lacks a feature that the others require. It shuts down.",
    paxos "Paxos" ["paxos"] "commit-lost-leader":
        "How the quorum agrees on changes, one after the other. A change is committed once every monitor of the \
         quorum has stored it.",
    peon "Peon" ["peon", "peons"] "peon-dies":
        "A monitor in the quorum that follows the leader. It answers requests for the cluster maps, and forwards \
         changes to the leader.",
    probe "Probe" ["probe", "probes", "probing"] "cold-start":
        "A question to all other monitors: are you there, and is there a quorum? A monitor asks it when it starts, and \
         whenever it has lost touch with its leader.",
    quorum "Quorum" ["quorum", "quorums"] "no-majority":
        "The monitors that work together under one leader. They must be more than half of the monmap. Without a \
         quorum, map updates are blocked and new clients cannot connect.",
    rank "Rank" ["rank", "ranks"] "leader-dies":
        "A monitor's position in the monmap, counted from 0. With the classic strategy, the lowest rank that takes \
         part wins the election. The other strategies can exclude a monitor or prefer a better connected one.",
    sync "Sync" ["sync", "synchronizing"] "sync":
        "A monitor that is more than 10 versions behind (paxos_max_join_drift) catches up from another one before it \
         joins an election. If the versions that it missed are no longer kept, it copies the whole store.",
    victory "Victory" ["victory", "victories"] "two-victories":
        "The message with which a candidate tells the others that it has won. Those who receive it follow the new \
         leader.",
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_term_is_short_and_found_by_each_of_its_forms_alone() {
        for term in TERMS {
            let sentences = term.meaning.matches(['.', '?']).count();
            assert!((1..=3).contains(&sentences), "{}", term.name);
            for form in term.forms {
                assert_eq!(Term::of(form), Some(term), "{form}");
            }
            assert_eq!(Term::of(term.name), Some(term));
        }
        let mut names: Vec<&str> = TERMS.iter().map(|term| term.name).collect();
        names.dedup();
        assert!(names.is_sorted() && names.len() == TERMS.len());
        assert_eq!(Term::of("monitor"), None);
    }
}

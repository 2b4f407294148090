//! The terms needed to follow an election. `docs/glossary.md` is generated from this table.

use super::Lang;

/// A term and its definition.
#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    id: &'static str,
    pub name: &'static str,
    /// The term's spellings and inflections, in lowercase.
    word_forms: &'static [&'static str],
    pub meaning: &'static str,
    /// The gallery scenario that illustrates the term.
    pub scenario: &'static str,
}

impl Term {
    /// Returns the term's definition in `lang`.
    #[must_use]
    pub fn definition(&self, lang: Lang) -> &'static str {
        lang.translate(&self.meaning_id(), self.meaning)
    }

    /// The name of the term in `lang`.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        lang.translate(&self.id(), self.name)
    }

    pub fn id(&self) -> String {
        format!("term.{}", self.id)
    }

    pub fn meaning_id(&self) -> String {
        format!("term.{}.meaning", self.id)
    }

    /// Looks up a term by any of its forms.
    #[must_use]
    pub fn of(word: &str) -> Option<&'static Self> {
        TERMS.iter().find(|term| term.word_forms.iter().any(|form| form.eq_ignore_ascii_case(word)))
    }
}

macro_rules! terms {
    ($($id:ident $name:literal [$($form:literal),+] $scenario:literal: $meaning:literal,)+) => {
        pub const TERMS: &[Term] = &[$(Term {
            id: stringify!($id),
            name: $name,
            word_forms: &[$($form),+],
            meaning: $meaning,
            scenario: $scenario,
        },)+];
    };
}

terms! {
    ack "Ack" ["ack", "acks", "acked", "vote", "votes", "voted"] "cold-start":
        "A vote. A monitor sends an ack to the candidate that it defers to. To win in Ceph, a candidate needs acks \
         from a majority of the monitors, including itself.",
    bootstrap "Bootstrap" ["bootstrap", "bootstraps", "bootstrapping"] "cold-start":
        "The procedure by which a monitor starts over: it leaves the quorum and probes the other monitors. A monitor \
         bootstraps when it starts, when the monmap changes, and after a timeout such as the lease timeout.",
    candidate "Candidate" ["candidate", "candidates"] "cold-start":
        "A monitor that has proposed itself as leader and is collecting votes. It withdraws if it receives a proposal \
         from a better candidate (by default, one with a lower rank).",
    monitor "Ceph Monitor" ["ceph monitor", "ceph monitors"] "cold-start":
        "A daemon (ceph-mon) that keeps the master copy of the cluster maps and authenticates clients. A cluster \
         usually has three or five monitors so that it can tolerate failures.",
    clients "Clients" ["client", "clients", "blocked"] "no-majority":
        "Clients exchange data directly with the OSDs, so connected clients keep working while map updates are \
         blocked. Without a quorum, new clients cannot connect and most ceph commands hang. A client's I/O stalls once \
         it needs a new map (for example, after an OSD failure) or a new cephx ticket.",
    skew "Clock skew" ["clock skew", "skew", "skewed"] "clock-skew":
        "The difference between the clocks of two monitors. By default, Ceph raises MON_CLOCK_SKEW when the skew \
         exceeds 50 ms. Steady skew does not cause elections, but a peon whose clock is far ahead of the leader's \
         cannot serve reads, because its leases appear to have expired when they arrive.",
    map "Cluster map" ["cluster map"] "no-majority":
        "The state that the monitors maintain, including the monmap and the OSD map. Clients use the maps to locate \
         their data. Updating any of these maps requires a quorum.",
    commit "Commit" ["commit", "commits", "committed"] "commit-lost-leader":
        "The step that makes a change final. The leader commits a change after every member of the quorum has \
         accepted it. In Ceph, a committed change survives any later election.",
    score "Connection score" ["connection score", "score", "scores"] "broken-link-connectivity":
        "A number from 0 to 1, based on pings, that shows how reliably one monitor has been able to reach another. The \
         connectivity strategy prefers the candidate with the highest total score.",
    defer "Defer" ["defer", "defers", "deferred"] "cold-start":
        "To vote for another monitor in an election. When a monitor defers, it withdraws its candidacy, sends an ack \
         to the other monitor, and waits for that monitor's victory message.",
    election "Election" ["election", "elections"] "cold-start":
        "The process by which the monitors choose a leader and form a quorum. Map updates are blocked until the \
         election finishes.",
    storm "Election storm" ["election storm", "storm"] "broken-link":
        "A series of elections in which each new quorum is soon disrupted. A typical cause is a monitor that can \
         reach only some of the others.",
    strategy "Election strategy" ["election strategy", "strategy", "strategies"] "disallowed-leader":
        "The rule that decides which candidate is preferred. The classic strategy (the default) prefers the lowest \
         rank; the disallow strategy does the same but excludes the monitors that you list. The connectivity strategy \
         prefers the monitor with the best connection score.",
    election_timeout "Election timeout" ["election timeout"] "leader-dies":
        "How long a candidate waits for votes: 5 s by default. In Ceph, a candidate wins immediately if every monitor \
         in the monmap acks it. Otherwise, the candidate waits for the timeout and wins if it has a majority.",
    epoch "Epoch" ["epoch", "epochs"] "cold-start":
        "A number that identifies an election round. It is an odd number during an election, and an even number once a \
         leader is elected, unless the cluster has only one monitor. The epoch never decreases, but it can skip \
         values; votes from older epochs do not count.",
    leader "Leader" ["leader", "leaders"] "leader-dies":
        "The monitor that won the election and coordinates the quorum. Every map update goes through the leader.",
    lease "Lease" ["lease", "leases"] "leader-dies":
        "Permission from the leader for a peon to serve reads. A lease lasts 5 s and is renewed every 3 s. After 10 s \
         without a renewal, the lease timeout fires, and the peon bootstraps.",
    lease_timeout "Lease timeout" ["lease timeout"] "leader-dies":
        "The timer that a peon uses to detect the loss of its leader. It fires 10 s after the last lease arrived, \
         about 5 s after that lease expired. The peon then bootstraps, which leads to an election if a majority is \
         reachable.",
    majority "Majority" ["majority", "majorities"] "joining":
        "More than half of the monitors in the monmap. The total includes monitors that are not running. For \
         example, a majority is 2 of 3, 3 of 4, or 3 of 5.",
    monmap "Monmap" ["monmap", "monmaps"] "joining":
        "The monitor map: the list of all monitors in the cluster, with their names, addresses and ranks. Each monitor \
         has a copy. Changing the monmap while the cluster is running requires a quorum.",
    nak "Nak" ["nak", "naks"] "too-old":
        "A message sent to a candidate that lacks a feature required by the other monitors. A monitor that receives a \
         nak shuts down.",
    partition "Network partition" ["network partition", "partition", "partitioned"] "minority-cut-off":
        "A network failure that splits the monitors into groups that cannot reach each other. In Ceph, only a group \
         that contains a majority can form a quorum.",
    osd "OSD" ["osd", "osds"] "no-majority":
        "Object Storage Daemon: a daemon that stores the cluster's data, usually on one disk. Clients exchange data \
         with the OSDs directly, not through the monitors.",
    paxos "Paxos" ["paxos"] "commit-lost-leader":
        "The consensus algorithm that the monitors use to agree on changes, one at a time. The leader proposes a \
         change and commits it once every member of the quorum has accepted and stored it.",
    peon "Peon" ["peon", "peons"] "peon-dies":
        "Any monitor in the quorum other than the leader. A peon serves reads of the cluster maps and forwards \
         updates to the leader.",
    phase "Phase" ["phase", "phases"] "leader-dies":
        "A part of an election in monscope's summary: Detect, Probe, Propose, Vote, Wait, Victory, Recover or Commit. \
         Phases are not Ceph states, and Ceph does not report them. An election can skip or repeat phases.",
    probe "Probe" ["probe", "probes", "probing"] "cold-start":
        "A message that asks the other monitors whether they are running and whether a quorum exists. A monitor sends \
         probes when it starts and whenever it loses contact with its leader.",
    propose "Propose" ["propose", "proposes"] "cold-start":
        "In an election, a monitor proposes itself by asking the others for their votes. In Paxos, the leader proposes \
         a change by asking the peons to accept it.",
    quorum "Quorum" ["quorum", "quorums"] "no-majority":
        "The leader and its peons, which in Ceph must together be a majority of the monitors in the monmap. Without a \
         quorum, map updates are blocked and new clients cannot connect.",
    rank "Rank" ["rank", "ranks"] "leader-dies":
        "A monitor's position in the monmap, starting from 0. With the classic strategy, the participating monitor \
         with the lowest rank wins the election. The other strategies can exclude a monitor or prefer one that is \
         better connected.",
    stretch "Stretch mode" ["stretch mode", "tiebreaker"] "two-sites":
        "A mode for clusters that span two data centers. A tiebreaker monitor at a third site votes but never becomes \
         the leader, so either data center can form a quorum if the other fails.",
    sync "Sync" ["sync", "synchronizing"] "sync":
        "A monitor that is more than 10 versions behind (paxos_max_join_drift) must synchronize from another monitor \
         before it can join an election. If the missing versions have been trimmed, the monitor copies the entire \
         store.",
    victory "Victory" ["victory", "victories"] "two-victories":
        "The message that a candidate sends to announce that it has won the election. The monitors that accept the \
         message become the winner's peons.",
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_are_short_sorted_and_found_by_every_form() {
        for term in TERMS {
            let sentence_count = term.meaning.matches(['.', '?']).count();
            assert!((1..=3).contains(&sentence_count), "{}", term.name);
            for form in term.word_forms {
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

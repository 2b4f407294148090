//! A model of one monitor, with the safety properties that are checked after every input.

use monscope_mon::decision::Path;
use monscope_mon::{Branch, Rank, RankSet};

use super::adapter::{Call, ElectorAdapter, Message, MonitorView, Request, Rules};

const MONITORS_MAX: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// Drops election messages, and may start an election at any moment.
    Probing,
    Electing,
    Leader,
    Peon,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    /// The process restarts at once and keeps its store. Message loss models the downtime.
    Restart,
    Call(Call),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    pub(crate) me: Rank,
    pub(crate) elector: ElectorAdapter,
    pub(crate) role: Role,
    pub(crate) quorum: RankSet,
    joined: bool,
    // Only the property checks use the remaining fields.
    /// The current epoch and the leader followed in it, if any.
    followed: Option<(u32, Rank)>,
    /// The latest epoch that this monitor won, or 0.
    pub(crate) won_epoch: u32,
    /// The epoch of each voter's ack, by rank.
    ack_epochs: [u32; MONITORS_MAX],
}

/// The result of handling an input.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reaction {
    pub(crate) sent: Vec<(Rank, Message)>,
    pub(crate) won_epoch: Option<u32>,
    pub(crate) lost: bool,
    pub(crate) branches: Vec<Branch>,
    /// The first property that does not hold, or the assertion that failed.
    pub(crate) violation: Option<String>,
}

impl Node {
    pub(crate) fn first_boot(rules: &Rules, me: Rank) -> Self {
        Self {
            me,
            elector: ElectorAdapter::new(rules, me, 0),
            role: Role::Probing,
            quorum: RankSet::EMPTY,
            joined: false,
            followed: None,
            won_epoch: 0,
            ack_epochs: [0; MONITORS_MAX],
        }
    }

    /// Creates a member of a full quorum in epoch 2, led by the preferred candidate.
    pub(crate) fn settled(rules: &Rules, me: Rank) -> Self {
        let all_ranks = RankSet::below(rules.monitors);
        let leader = all_ranks.iter().min_by_key(|rank| rules.preference_key(*rank));
        let leader = leader.expect("a cluster has monitors");
        Self {
            elector: ElectorAdapter::settled(rules, me, 2, leader),
            role: if leader == me { Role::Leader } else { Role::Peon },
            quorum: all_ranks,
            joined: true,
            followed: (leader != me).then_some((2, leader)),
            won_epoch: if leader == me { 2 } else { 0 },
            ..Self::first_boot(rules, me)
        }
    }

    pub(crate) fn handle(&mut self, rules: &Rules, input: Input) -> Reaction {
        let call = match input {
            Input::Restart => {
                self.elector = ElectorAdapter::new(rules, self.me, self.elector.stored_epoch());
                self.role = Role::Probing;
                self.quorum = RankSet::EMPTY;
                self.ack_epochs = [0; MONITORS_MAX];
                return Reaction::default();
            }
            // GATE-3
            Input::Call(Call::Receive(..)) if self.role == Role::Probing => {
                return Reaction::default();
            }
            Input::Call(call) => call,
        };
        if call == Call::Start {
            self.enter_election();
        }
        let before = self.clone();
        let monitor = MonitorView { me: self.me, quorum: self.quorum, joined: self.joined };
        let mut path = Path::default();
        let requests = self.elector.call(rules, monitor, call, &mut path);
        let mut reaction = Reaction { branches: path.choices().collect(), ..Reaction::default() };
        if let Call::Receive(from, Message::Ack(epoch)) = call {
            self.ack_epochs[from.index()] = epoch;
        }
        for request in requests {
            self.apply_request(&before, rules, request, &mut reaction);
        }
        let has_proposed = reaction.sent.iter().any(|(_, message)| matches!(message, Message::Propose(_)));
        let became_candidate = self.elector.is_candidate() && !before.elector.is_candidate();
        let violation =
            self.state_violation(&before, rules).or((became_candidate && !has_proposed).then_some("SAFE-5"));
        reaction.violation = reaction.violation.or(violation.map(str::to_owned));
        self.prune_history();
        reaction
    }

    const fn enter_election(&mut self) {
        self.role = Role::Electing;
        self.quorum = RankSet::EMPTY;
    }

    fn apply_request(&mut self, before: &Self, rules: &Rules, request: Request, reaction: &mut Reaction) {
        let violation = match request {
            Request::Elect => {
                self.enter_election();
                None
            }
            Request::Probe => {
                self.role = Role::Probing;
                self.quorum = RankSet::EMPTY;
                None
            }
            Request::Send(to, message) => {
                reaction.sent.push((to, message));
                let odd = message.epoch() % 2 == 1;
                let is_parity_valid = match message {
                    Message::Propose(_) | Message::Ack(_) => odd,
                    Message::Victory(..) => !odd,
                };
                (!is_parity_valid).then_some("SAFE-2")
            }
            Request::Win(epoch, quorum) => {
                self.role = Role::Leader;
                self.quorum = quorum;
                self.joined = true;
                self.won_epoch = epoch;
                reaction.won_epoch = Some(epoch);
                self.victory_violation(before, rules, epoch, quorum)
            }
            Request::Lose(epoch, leader, quorum) => {
                self.role = Role::Peon;
                self.quorum = quorum;
                self.joined = true;
                reaction.lost = true;
                let followed_another = self.followed.is_some_and(|(followed_epoch, followed_leader)| {
                    followed_epoch == epoch && followed_leader != leader
                });
                self.followed = Some((epoch, leader));
                let outranked = rules.preference_key(leader) < rules.preference_key(self.me);
                if followed_another { Some("SAFE-6a") } else { (!outranked).then_some("SAFE-7") }
            }
            Request::Abort(branch) => {
                reaction.violation = Some(format!("the assertion {}", branch.id()));
                None
            }
        };
        if reaction.violation.is_none() {
            reaction.violation = violation.map(str::to_owned);
        }
    }

    fn victory_violation(&self, before: &Self, rules: &Rules, epoch: u32, quorum: RankSet) -> Option<&'static str> {
        let mut others = quorum;
        others.remove(self.me);
        // The quorum must consist of the previous voters, plus at most the sender of the current ack.
        let voters = before.elector.voters();
        let new_voters = RankSet(quorum.0 & !voters.0).len();
        let matches_voters = new_voters <= 1 && voters.0 & !quorum.0 == 0;
        let is_premature = new_voters == 1 && quorum.len() < rules.monitors;
        if epoch != before.elector.epoch() + 1 {
            Some("SAFE-2")
        } else if quorum.len() * 2 <= rules.monitors || !quorum.contains(self.me) || !matches_voters || is_premature {
            Some("SAFE-3")
        } else if others.iter().any(|voter| self.ack_epochs[voter.index()] + 1 != epoch) {
            Some("SAFE-4")
        } else {
            rules.disallowed.contains(self.me).then_some("SAFE-7")
        }
    }

    fn state_violation(&self, before: &Self, rules: &Rules) -> Option<&'static str> {
        let (current, previous) = (&self.elector, &before.elector);
        let odd = current.epoch() % 2 == 1;
        let is_parity_valid = match self.role {
            Role::Leader | Role::Peon => !odd,
            Role::Electing => odd || !current.is_candidate(),
            Role::Probing => true,
        };
        let mut others = current.voters();
        others.remove(self.me);
        let has_stale_ack = others.iter().any(|voter| self.ack_epochs[voter.index()] != current.epoch());
        let worse = |leader: Rank, earlier: Rank| rules.preference_key(leader) > rules.preference_key(earlier);
        let votes = (current.leader_acked(), previous.leader_acked());
        let worsened = current.epoch() == previous.epoch()
            && matches!(votes, (Some(leader), Some(earlier)) if worse(leader, earlier));
        if current.epoch() < previous.epoch() || current.stored_epoch() < previous.stored_epoch() {
            Some("SAFE-1")
        } else if !is_parity_valid {
            Some("SAFE-2")
        } else if has_stale_ack {
            Some("SAFE-4")
        } else {
            (worsened || current.is_candidate() && current.leader_acked().is_some()).then_some("SAFE-5")
        }
    }

    /// Clears history that no property needs any more, so that equivalent states compare equal.
    fn prune_history(&mut self) {
        let epoch = self.elector.stored_epoch();
        self.followed = self.followed.filter(|(followed_epoch, _)| *followed_epoch == epoch);
        let voters = self.elector.voters();
        for (rank, ack) in (0..).map(Rank).zip(&mut self.ack_epochs) {
            if !voters.contains(rank) {
                *ack = 0;
            }
        }
    }
}

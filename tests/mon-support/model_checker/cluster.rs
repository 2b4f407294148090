//! The model's transition function.
//!
//! A state is an array of interned IDs: one per monitor, one per directed link, and one for the remaining budget. A
//! monitor's reaction depends only on its own state and the input, so it is memoized.

use monscope_mon::{Branch, Rank, RankSet};

use super::adapter::{Call, Message, Rules};
use super::interner::Interner;
use super::node::{Input, Node, Reaction, Role};

/// A link is a `u64` with one byte per message.
const LINK_CAPACITY: usize = 8;

/// The initial state and the bounds of a search. A limit of `None` means unlimited.
#[derive(Clone, Debug)]
pub struct SearchConfig {
    pub rules: Rules,
    /// Starts with a full quorum in epoch 2 instead of at first boot.
    pub settled: bool,
    /// Makes links lossy, and keeps at most this many messages on each. `None` makes them lossless.
    pub lossy_capacity: Option<usize>,
    /// The maximum number of process restarts.
    pub crashes: u8,
    /// The maximum number of elections called by quorum members, as after a lease timeout or a command.
    pub election_calls: Option<u8>,
    /// The maximum number of election timeouts that do not end in a victory.
    pub failed_timeouts: Option<u8>,
    pub epoch_max: u32,
    /// Disables the pruning of messages that can no longer have an effect.
    pub keep_obsolete: bool,
}

impl SearchConfig {
    /// For three monitors: first boot, arbitrary message loss, and one restart that keeps the store.
    ///
    /// A link keeps its latest four messages, and drops a duplicate of the latest. With a capacity of eight, which is
    /// never reached, luminous has 3.2 million cluster states but no additional monitor states.
    pub const fn lossy_first_boot(rules: Rules) -> Self {
        Self {
            rules,
            settled: false,
            lossy_capacity: Some(4),
            crashes: 1,
            election_calls: Some(0),
            failed_timeouts: None,
            epoch_max: 5,
            keep_obsolete: false,
        }
    }

    /// For five monitors: a quorum in epoch 2, no message loss, and up to two elections called by any monitor.
    pub const fn lossless_settled(rules: Rules) -> Self {
        Self {
            rules,
            settled: true,
            lossy_capacity: None,
            crashes: 0,
            election_calls: Some(2),
            failed_timeouts: None,
            epoch_max: 5,
            keep_obsolete: false,
        }
    }
}

/// The unused part of the limits in [`SearchConfig`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Budget {
    crashes: u8,
    election_calls: Option<u8>,
    failed_timeouts: Option<u8>,
}

/// The label of a transition.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Action {
    pub(crate) mon: Rank,
    pub(crate) input: Input,
}

/// Receives each successor of a state.
pub(crate) trait Visitor {
    fn visit(&mut self, state: &[u16], action: Action, reaction: &Reaction, view: &StateView<'_>);
}

/// Resolves the node IDs in a state.
#[derive(Debug)]
pub(crate) struct StateView<'a> {
    nodes: &'a Interner<Node>,
    monitors: usize,
}

impl StateView<'_> {
    pub(crate) fn nodes<'s>(&'s self, state: &'s [u16]) -> impl Iterator<Item = &'s Node> {
        state[..self.monitors].iter().map(|id| self.nodes.get(*id))
    }
}

#[derive(Debug)]
pub(crate) struct Cluster {
    config: SearchConfig,
    nodes: Interner<Node>,
    messages: Interner<Message>,
    /// Message queues. Each byte is a message ID plus one, or 0 if unused; the lowest byte is the oldest.
    links: Interner<u64>,
    budgets: Interner<Budget>,
    /// An index into `reactions` plus one, by node and input; 0 if not yet computed.
    reaction_cache: Vec<Vec<u32>>,
    reactions: Vec<(u16, Reaction)>,
    /// Reused to avoid an allocation per transition.
    next_buffer: Vec<u16>,
}

impl Cluster {
    pub(crate) fn new(config: SearchConfig) -> Self {
        Self {
            config,
            nodes: Interner::new(),
            messages: Interner::new(),
            links: Interner::new(),
            budgets: Interner::new(),
            reaction_cache: Vec::new(),
            reactions: Vec::new(),
            next_buffer: Vec::new(),
        }
    }

    pub(crate) fn width(&self) -> usize {
        let n = self.config.rules.monitors;
        n + n * (n - 1) + 1
    }

    pub(crate) fn describe_node(&self, id: u16) -> String {
        format!("{:?}", self.nodes.get(id))
    }

    pub(crate) fn node_ids<'s>(&self, state: &'s [u16]) -> &'s [u16] {
        &state[..self.config.rules.monitors]
    }

    pub(crate) fn initial_state(&mut self) -> Vec<u16> {
        let rules = &self.config.rules;
        let make = if self.config.settled { Node::settled } else { Node::first_boot };
        let mut state: Vec<u16> = Vec::new();
        for me in RankSet::below(rules.monitors).iter() {
            state.push(self.nodes.intern(make(rules, me)));
        }
        let empty = self.links.intern(0);
        state.resize(self.width() - 1, empty);
        state.push(self.budgets.intern(Budget {
            crashes: self.config.crashes,
            election_calls: self.config.election_calls,
            failed_timeouts: self.config.failed_timeouts,
        }));
        state
    }

    fn link_index(&self, from: Rank, to: Rank) -> usize {
        let n = self.config.rules.monitors;
        let skipped = usize::from(to > from);
        n + from.index() * (n - 1) + to.index() - skipped
    }

    /// Visits every successor of `state`. The order breaks ties between shortest traces: deliveries come first, then
    /// election calls, then timers, each from the highest rank down.
    pub(crate) fn expand(&mut self, state: &[u16], visitor: &mut impl Visitor) {
        let mut ranks: Vec<Rank> = RankSet::below(self.config.rules.monitors).iter().collect();
        ranks.reverse();
        for me in &ranks {
            for from in ranks.iter().filter(|from| *from != me) {
                self.expand_link(state, *from, *me, visitor);
            }
        }
        for me in &ranks {
            self.expand_start(state, *me, visitor);
        }
        for me in &ranks {
            self.expand_timer_and_restart(state, *me, visitor);
        }
    }

    fn expand_start(&mut self, state: &[u16], me: Rank, visitor: &mut impl Visitor) {
        let role = self.nodes.get(state[me.index()]).role;
        let budget = *self.budgets.get(state[state.len() - 1]);
        let start = Input::Call(Call::Start);
        match role {
            Role::Probing => self.apply(state, me, start, budget, None, visitor),
            Role::Leader | Role::Peon if budget.election_calls != Some(0) => {
                let remaining = Budget { election_calls: decrement(budget.election_calls), ..budget };
                self.apply(state, me, start, remaining, None, visitor);
            }
            _ => {}
        }
    }

    fn expand_timer_and_restart(&mut self, state: &[u16], me: Rank, visitor: &mut impl Visitor) {
        let node = self.nodes.get(state[me.index()]);
        let (is_timer_armed, never_started) = (node.elector.is_timer_armed(), node.elector.epoch() == 0);
        let budget = *self.budgets.get(state[state.len() - 1]);
        if is_timer_armed {
            self.apply(state, me, Input::Call(Call::Timer), budget, None, visitor);
        }
        if budget.crashes > 0 && !never_started {
            let remaining = Budget { crashes: budget.crashes - 1, ..budget };
            self.apply(state, me, Input::Restart, remaining, None, visitor);
        }
    }

    /// Delivers the oldest message. A lossy link can also deliver a later one, and lose those before it.
    fn expand_link(&mut self, state: &[u16], from: Rank, to: Rank, visitor: &mut impl Visitor) {
        let link = self.link_index(from, to);
        let budget = *self.budgets.get(state[state.len() - 1]);
        let mut rest = *self.links.get(state[link]);
        while rest != 0 {
            let message = *self.messages.get((rest & 0xff) as u16 - 1);
            rest >>= 8;
            let input = Input::Call(Call::Receive(from, message));
            self.apply(state, to, input, budget, Some((link, rest)), visitor);
            if self.config.lossy_capacity.is_none() {
                break;
            }
        }
    }

    fn apply(
        &mut self,
        state: &[u16],
        me: Rank,
        input: Input,
        mut budget: Budget,
        dequeued: Option<(usize, u64)>,
        visitor: &mut impl Visitor,
    ) {
        let before = state[me.index()];
        let reaction_index = self.react(before, input);
        let (after, reaction) = &self.reactions[reaction_index];
        let (after, sent) = (*after, reaction.sent.len());
        // An ignored message is equivalent to a lost one, which needs no separate state.
        if self.config.lossy_capacity.is_some() && dequeued.is_some() && after == before && sent == 0 {
            return;
        }
        if input == Input::Call(Call::Timer) && reaction.won_epoch.is_none() {
            if budget.failed_timeouts == Some(0) {
                return;
            }
            budget.failed_timeouts = decrement(budget.failed_timeouts);
        }
        let epoch = self.nodes.get(after).elector.stored_epoch();
        let exceeds_epoch_max = epoch > self.config.epoch_max && reaction.violation.is_none();
        if exceeds_epoch_max {
            return;
        }
        let mut next = std::mem::take(&mut self.next_buffer);
        next.clear();
        next.extend_from_slice(state);
        next[me.index()] = after;
        if let Some((link, rest)) = dequeued {
            next[link] = self.links.intern(rest);
        }
        for index in 0..sent {
            let (to, message) = self.reactions[reaction_index].1.sent[index];
            self.send(&mut next, me, to, message);
        }
        if after != before {
            self.drop_obsolete(&mut next, me, input == Input::Restart);
        }
        let last = next.len() - 1;
        if *self.budgets.get(state[last]) != budget {
            next[last] = self.budgets.intern(budget);
        }
        let view = StateView { nodes: &self.nodes, monitors: self.config.rules.monitors };
        let action = Action { mon: me, input };
        visitor.visit(&next, action, &self.reactions[reaction_index].1, &view);
        self.next_buffer = next;
    }

    /// Returns an index into `reactions`, and computes the reaction on first use.
    fn react(&mut self, node: u16, input: Input) -> usize {
        let input_index = match input {
            Input::Restart => 0,
            Input::Call(Call::Start) => 1,
            Input::Call(Call::Timer) => 2,
            Input::Call(Call::Receive(from, message)) => {
                let message = usize::from(self.messages.intern(message));
                3 + message * self.config.rules.monitors + from.index()
            }
        };
        let row = usize::from(node);
        if self.reaction_cache.len() <= row {
            self.reaction_cache.resize(row + 1, Vec::new());
        }
        if self.reaction_cache[row].len() <= input_index {
            self.reaction_cache[row].resize(input_index + 1, 0);
        }
        if self.reaction_cache[row][input_index] == 0 {
            let mut after = self.nodes.get(node).clone();
            let reaction = after.handle(&self.config.rules, input);
            let after = self.nodes.intern(after);
            self.reactions.push((after, reaction));
            self.reaction_cache[row][input_index] = self.reactions.len() as u32;
        }
        self.reaction_cache[row][input_index] as usize - 1
    }

    fn send(&mut self, state: &mut [u16], from: Rank, to: Rank, message: Message) {
        let receiver = self.nodes.get(state[to.index()]);
        if self.is_obsolete(message, from, receiver) {
            return;
        }
        let code = u64::from(self.messages.intern(message)) + 1;
        assert!(code < 256, "a message code must fit in one byte");
        let link = self.link_index(from, to);
        let mut queue = *self.links.get(state[link]);
        let mut count = 8 - queue.leading_zeros() as usize / 8;
        if let Some(capacity) = self.config.lossy_capacity {
            let newest = if count == 0 { 0 } else { queue >> (8 * (count - 1)) };
            if newest == code {
                return;
            }
            if count == capacity {
                queue >>= 8;
                count -= 1;
            }
        }
        assert!(count < LINK_CAPACITY, "the link's capacity is exceeded");
        state[link] = self.links.intern(queue | code << (8 * count));
    }

    /// Removes the obsolete messages addressed to `me`, or all of them after a restart.
    fn drop_obsolete(&mut self, state: &mut [u16], me: Rank, has_restarted: bool) {
        for from in RankSet::below(self.config.rules.monitors).iter() {
            if from == me {
                continue;
            }
            let link = self.link_index(from, me);
            let before = *self.links.get(state[link]);
            if before == 0 {
                continue;
            }
            let receiver = self.nodes.get(state[me.index()]);
            let (mut queue, mut kept, mut count) = (before, 0, 0);
            while queue != 0 {
                let code = queue & 0xff;
                queue >>= 8;
                let message = *self.messages.get(code as u16 - 1);
                if !has_restarted && !self.is_obsolete(message, from, receiver) {
                    kept |= code << (8 * count);
                    count += 1;
                }
            }
            if kept != before {
                state[link] = self.links.intern(kept);
            }
        }
    }

    /// Returns whether the message can never affect `receiver`. Epochs only increase and votes only improve, but a
    /// stale proposal can still trigger an election, so proposals are pruned only in the last epoch of the search.
    fn is_obsolete(&self, message: Message, from: Rank, receiver: &Node) -> bool {
        let elector = &receiver.elector;
        let (epoch, rules) = (elector.stored_epoch(), &self.config.rules);
        let is_last_epoch = epoch == self.config.epoch_max;
        match message {
            _ if self.config.keep_obsolete => false,
            Message::Propose(proposed) if is_last_epoch => {
                let best = elector.leader_acked().unwrap_or(receiver.me);
                proposed < epoch || rules.preference_key(from) > rules.preference_key(best)
            }
            Message::Propose(_) => false,
            Message::Ack(acked) => acked < epoch || is_last_epoch && !elector.is_candidate(),
            Message::Victory(won_epoch, _) => won_epoch < epoch,
        }
    }

    /// Every branch that any monitor took.
    pub(crate) fn branches(&self) -> Vec<Branch> {
        let mut branches: Vec<Branch> =
            self.reactions.iter().flat_map(|(_, reaction)| &reaction.branches).copied().collect();
        branches.sort_unstable();
        branches.dedup();
        branches
    }
}

fn decrement(budget: Option<u8>) -> Option<u8> {
    budget.map(|remaining| remaining.saturating_sub(1))
}

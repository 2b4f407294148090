//! Breadth-first search, so the first trace found to a state is a shortest one.

use std::collections::BTreeSet;
use std::fmt::Write;

use monscope_mon::{Branch, Rank};

use super::adapter::{Call, Message};
use super::cluster::{Action, Cluster, SearchConfig, StateView, Visitor};
use super::interner::StateSet;
use super::node::{Input, Reaction};

/// A situation that every search must reach, to show that it did not pass vacuously.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    Victory,
    /// All monitors are in quorum in the same epoch.
    FullQuorum,
    /// FAIL-2: two monitors declare victory in one epoch.
    TwoVictories,
}

pub const GOALS: [Goal; 3] = [Goal::Victory, Goal::FullQuorum, Goal::TwoVictories];

#[derive(Debug)]
pub struct SearchResult {
    pub states: usize,
    pub transitions: u64,
    /// The distinct states of individual monitors, in `Debug` format.
    pub monitor_states: BTreeSet<String>,
    /// A shortest trace to each of [`GOALS`], or `None` if it is unreachable. `Cluster::expand` breaks ties.
    pub traces: [Option<Vec<TraceStep>>; GOALS.len()],
    pub branches: Vec<Branch>,
}

#[derive(Clone, Debug)]
pub struct TraceStep {
    pub line: String,
    /// Sender, receiver and message.
    pub sent: Vec<(Rank, Rank, Message)>,
}

struct Explorer {
    states: StateSet,
    current: usize,
    transitions: u64,
    /// For each goal, the source state and action of the first transition that reached it.
    reached_goals: [Option<(usize, Action)>; GOALS.len()],
    violation: Option<(usize, Action, String)>,
}

impl Visitor for Explorer {
    fn visit(&mut self, state: &[u16], action: Action, reaction: &Reaction, view: &StateView<'_>) {
        self.transitions += 1;
        if let Some(violation) = &reaction.violation {
            self.violation.get_or_insert((self.current, action, violation.clone()));
        }
        self.states.add(state, self.current);
        if reaction.won_epoch.is_none() && !reaction.lost {
            return;
        }
        for (index, goal) in GOALS.into_iter().enumerate() {
            if self.reached_goals[index].is_none() && is_reached(goal, state, action, reaction, view) {
                self.reached_goals[index] = Some((self.current, action));
            }
        }
    }
}

fn is_reached(goal: Goal, state: &[u16], action: Action, reaction: &Reaction, view: &StateView<'_>) -> bool {
    let count = view.nodes(state).count();
    match goal {
        Goal::Victory => reaction.won_epoch.is_some(),
        Goal::FullQuorum => {
            let epoch = view.nodes(state).next().map(|node| node.elector.epoch());
            view.nodes(state).all(|node| Some(node.elector.epoch()) == epoch && node.quorum.len() == count)
        }
        Goal::TwoVictories => reaction
            .won_epoch
            .is_some_and(|epoch| view.nodes(state).any(|node| node.me != action.mon && node.won_epoch == epoch)),
    }
}

/// Searches all states that can be reached.
///
/// # Panics
/// If a property is violated. The message contains the shortest trace.
pub fn search(config: SearchConfig) -> SearchResult {
    let mut cluster = Cluster::new(config);
    let mut explorer = Explorer {
        states: StateSet::new(cluster.width()),
        current: 0,
        transitions: 0,
        reached_goals: [None; GOALS.len()],
        violation: None,
    };
    let initial = cluster.initial_state();
    explorer.states.add(&initial, 0);
    while explorer.current < explorer.states.len() && explorer.violation.is_none() {
        let state = explorer.states.get(explorer.current).to_vec();
        cluster.expand(&state, &mut explorer);
        explorer.current += 1;
    }
    if let Some((index, action, violation)) = explorer.violation.take() {
        let trace = trace_to(&mut cluster, &explorer.states, index, action);
        let lines: Vec<_> = trace.into_iter().map(|step| step.line).collect();
        panic!("{violation} does not hold:\n{}", lines.join("\n"));
    }
    let mut node_ids = BTreeSet::new();
    for index in 0..explorer.states.len() {
        node_ids.extend(cluster.node_ids(explorer.states.get(index)).iter().copied());
    }
    let traces = explorer
        .reached_goals
        .map(|goal| goal.map(|(index, action)| trace_to(&mut cluster, &explorer.states, index, action)));
    SearchResult {
        states: explorer.states.len(),
        transitions: explorer.transitions,
        monitor_states: node_ids.into_iter().map(|id| cluster.describe_node(id)).collect(),
        traces,
        branches: cluster.branches(),
    }
}

/// Finds the step that leads to `target`.
struct StepToState<'a> {
    target: &'a [u16],
    step: Option<TraceStep>,
}

impl Visitor for StepToState<'_> {
    fn visit(&mut self, state: &[u16], action: Action, reaction: &Reaction, _view: &StateView<'_>) {
        if self.step.is_none() && state == self.target {
            self.step = Some(describe_step(action, reaction));
        }
    }
}

/// Finds the step that performs `action`.
struct StepForAction {
    action: Action,
    step: Option<TraceStep>,
}

impl Visitor for StepForAction {
    fn visit(&mut self, _state: &[u16], action: Action, reaction: &Reaction, _view: &StateView<'_>) {
        if (action.mon, action.input) == (self.action.mon, self.action.input) {
            self.step.get_or_insert_with(|| describe_step(action, reaction));
        }
    }
}

/// Returns the steps from the initial state to the state at `index`, followed by `action`.
fn trace_to(cluster: &mut Cluster, states: &StateSet, index: usize, action: Action) -> Vec<TraceStep> {
    let mut last = StepForAction { action, step: None };
    cluster.expand(states.get(index), &mut last);
    let mut trace: Vec<TraceStep> = last.step.into_iter().collect();
    let mut index = index;
    while index != 0 {
        let from = states.parent(index);
        let mut finder = StepToState { target: states.get(index), step: None };
        cluster.expand(states.get(from), &mut finder);
        trace.extend(finder.step);
        index = from;
    }
    trace.reverse();
    trace
}

fn describe_step(action: Action, reaction: &Reaction) -> TraceStep {
    let mon = |rank: u8| format!("mon.{}", char::from(b'a' + rank));
    let format_message = |message: Message| match message {
        Message::Propose(epoch) => format!("PROPOSE {epoch}"),
        Message::Ack(epoch) => format!("ACK {epoch}"),
        Message::Victory(epoch, quorum) => format!("VICTORY {epoch} {{{quorum}}}"),
    };
    let mut line = mon(action.mon.0);
    let _infallible = match action.input {
        Input::Restart => write!(line, " restarts"),
        Input::Call(Call::Start) => write!(line, " starts"),
        Input::Call(Call::Timer) => write!(line, " timer"),
        Input::Call(Call::Receive(from, message)) => {
            write!(line, " hears {} from {}", format_message(message), mon(from.0))
        }
    };
    for (index, (to, message)) in reaction.sent.iter().enumerate() {
        let sep = if index == 0 { ':' } else { ',' };
        let _infallible = write!(line, "{sep} {} to {}", format_message(*message), mon(to.0));
    }
    let sent = reaction.sent.iter();
    TraceStep { line, sent: sent.map(|(to, message)| (action.mon, *to, *message)).collect() }
}

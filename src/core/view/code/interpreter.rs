//! Runs the pseudocode for one event, and marks its lines.
//!
//! A handler changes variables before it tests them, so the values of its conditions are known only by running it.
//! Every line is checked against the branches that the monitor recorded. If they ever differ, the result is `None`.

use super::variables::{Value, Variables};
use super::{CodeFunction, CodeLine, Listings};
use crate::mon::branches::Level;
use crate::mon::message::Body;
use crate::mon::{Branch, Monitor, RankSet};

/// Returns the marked functions that the event entered. There are several if Paxos calls back into the election.
pub(super) fn run(listings: &Listings, variables: Variables<'_>) -> Option<Vec<CodeFunction>> {
    let event = variables.event;
    let (&Monitor { edition, rules_off, .. }, steps) = (&event.transition.before, &event.transition.steps);
    let pending = steps.iter().map(|step| step.branch).filter(|branch| listings.covers(branch.procedure())).collect();
    let mut interpreter = Interpreter { variables, pending, has_ended: false };
    let mut entry_name = match event.transition.said {
        Some(Body::Election(_)) => Some("dispatch_op"),
        Some(Body::Probe(_)) => Some("handle_probe"),
        _ => None,
    };
    let mut functions = Vec::new();
    while let Some(&next) = interpreter.pending.first() {
        let owner = listings.functions(edition).find(|function| function.branches().any(|branch| branch == next))?;
        let mut function = listings.function(edition, rules_off, entry_name.take().unwrap_or(owner.name()))?;
        if function.name() == "start" {
            // Only the commit of a new monmap enters here.
            interpreter.variables.monmap = &event.transition.after.monmap;
        }
        let pending_count = interpreter.pending.len();
        interpreter.run_function(&mut function)?;
        if interpreter.pending.len() == pending_count {
            return None;
        }
        functions.push(function);
    }
    Some(functions)
}

struct Interpreter<'a> {
    variables: Variables<'a>,
    /// The recorded branches that no line has matched yet.
    pending: Vec<Branch>,
    /// Whether the process has exited or aborted.
    has_ended: bool,
}

impl<'a> Interpreter<'a> {
    /// Returns whether the function returned `true`.
    fn run_function(&mut self, function: &mut CodeFunction) -> Option<bool> {
        if function.name() == "bootstrap" {
            // The caller may have adopted another monmap.
            self.variables.monmap = &self.variables.event.transition.after.monmap;
        }
        let mut returned = None;
        self.run_block(&mut function.lines, &mut returned)?;
        Some(returned == Some(true))
    }

    fn run_block(&mut self, mut lines: &mut [CodeLine], returned: &mut Option<bool>) -> Option<()> {
        let mut skips_else = false;
        while !lines.is_empty() && returned.is_none() && !self.has_ended {
            let length = 1 + lines[1..].iter().take_while(|line| line.indent > lines[0].indent).count();
            let (statement, rest) = std::mem::take(&mut lines).split_at_mut(length);
            if !(skips_else && statement[0].condition.starts_with("else")) {
                skips_else = self.run_statement(statement, returned)?;
            }
            lines = rest;
        }
        Some(())
    }

    /// Runs a line together with the lines indented under it. Returns whether its condition, if any, held.
    fn run_statement(&mut self, lines: &mut [CodeLine], returned: &mut Option<bool>) -> Option<bool> {
        let head_length = lines.iter().position(|line| line.condition.ends_with(':')).unwrap_or(0) + 1;
        let (head, body) = lines.split_at_mut(head_length);
        let mut holds = true;
        for line in head.iter_mut() {
            let condition = line.condition.trim_start_matches("else ").trim_end_matches(':').to_owned();
            match condition.split_once(' ') {
                Some(("and", _)) if !holds => continue,
                Some(("or", _)) if holds => continue,
                Some((_, test)) => {
                    holds = self.test(test, line).or_else(|| Some(self.position(*line.branches.first()?).is_some()))?;
                    line.answer = (!self.has_ended).then_some(holds);
                }
                None => {}
            }
            line.is_reached = true;
        }
        if !holds || self.has_ended {
            return Some(false);
        }
        let line = head.last_mut()?;
        line.is_taken = true;
        for branch in &line.branches {
            let index = self.position(*branch)?;
            self.pending.remove(index);
        }
        for action in line.action.clone().split("; ") {
            if !self.has_ended {
                self.run_action(action, line, returned)?;
            }
        }
        self.run_block(body, returned)?;
        // The pseudocode omits some of Ceph's assertions, so their failure is shown on the line of their branch.
        if let Some(branch) = self.variables.event.failed_assertion()
            && !self.has_ended
            && line.branches.contains(&branch)
            && !self.pending.contains(&branch)
        {
            (line.has_failed, self.has_ended) = (true, true);
        }
        if line.has_failed
            || line.branches.iter().any(|branch| branch.level() == Level::Choice || branch.cancels_election())
        {
            let deciding_lines = head.iter_mut().chain(body.iter_mut().filter(|line| line.is_reached));
            deciding_lines.for_each(|line| line.is_deciding = true);
        }
        Some(true)
    }

    /// Returns the index of `branch`, if it is the next one of its procedure. The order between procedures says
    /// nothing, because the simulated elector queues the calls that Ceph makes at once.
    fn position(&self, branch: Branch) -> Option<usize> {
        let next = self.pending.iter().position(|other| other.procedure() == branch.procedure());
        next.filter(|index| self.pending[*index] == branch)
    }

    /// Evaluates a condition, and writes its values to `line`. Returns `None` for prose.
    fn test(&mut self, condition: &str, line: &mut CodeLine) -> Option<bool> {
        if let Some((holds, values)) = self.variables.compare(condition) {
            line.values = values;
            return Some(holds);
        }
        let value = self.evaluate(condition.trim_start_matches("not "), line)?;
        Some(value == Value::from_bool(!condition.starts_with("not ")))
    }

    /// Evaluates a term, or runs the function that it calls.
    fn evaluate(&mut self, term: &str, line: &mut CodeLine) -> Option<Value<'a>> {
        let Some((_, argument)) = split_call(term) else { return self.variables.get(term) };
        let callee = line.callee.as_mut()?;
        if let Some((_, parameter)) = split_call(&callee.signature) {
            let value = self.variables.get(argument)?;
            line.result = [parameter, " = ", &self.variables.format(value)].concat();
            self.variables.assigned.push((parameter.into(), value));
        }
        let returned = self.run_function(callee)?;
        if let Some(sender) = callee.lines.iter().rfind(|line| line.result.contains(SENT_TO)) {
            line.result.clone_from(&sender.result);
        }
        Some(Value::from_bool(returned))
    }

    fn run_action(&mut self, action: &str, line: &mut CodeLine, returned: &mut Option<bool>) -> Option<()> {
        match (action.split_once(' ').unwrap_or((action, "")), split_call(action)) {
            (("return", value), _) => *returned = Some(value == "true"),
            (("exit" | "respawn", _), _) => self.has_ended = true,
            (("assert", condition), _) => {
                line.answer = self.test(condition, line);
                line.has_failed = line.answer == Some(false);
                self.has_ended = line.has_failed;
            }
            (("send", message), _) => line.result = self.describe_send(message)?,
            ((name, rest), _) if rest.starts_with("= ") => {
                let value = self.evaluate(&rest[2..], line)?;
                self.assign(name, value, line);
            }
            (_, Some((name, _))) if line.callee.as_ref().is_some_and(|callee| callee.name() == name) => {
                self.evaluate(action, line)?;
            }
            (_, Some((name, argument))) => match (name.strip_suffix(".add"), self.variables.get(argument)) {
                (Some(set), rank) => {
                    let Value::Ranks(mut ranks) = self.variables.get(set)? else { return None };
                    ranks.insert(rank?.rank()?);
                    self.assign(set, Value::Ranks(ranks), line);
                }
                (None, value) => line.result.extend(value.map(|value| self.variables.format(value))),
            },
            _ => {}
        }
        Some(())
    }

    fn assign(&mut self, name: &str, value: Value<'a>, line: &mut CodeLine) {
        let text = self.variables.format(value);
        if !line.action.contains(&["= ", &text].concat()) {
            line.result = text;
        }
        self.variables.assigned.push((name.into(), value));
    }

    /// Describes `ack to who` as `ack 5 → mon.b`.
    fn describe_send(&self, message: &str) -> Option<String> {
        let Variables { event, monmap, .. } = self.variables;
        let (kind, target) = message.split_once(" to ")?;
        let receivers = match self.variables.get(target)? {
            Value::Ranks(ranks) => {
                let peers = monmap.others(self.variables.get("rank")?.rank());
                event.names.format_ranks(monmap, RankSet(ranks.0 & peers.0))
            }
            rank => event.names.rank(monmap, rank.rank()?)?,
        };
        let epoch = self.variables.format(self.variables.get("epoch")?);
        Some(match kind {
            _ if receivers.is_empty() => String::new(),
            "probe" | "nak" => [kind, SENT_TO, &receivers].concat(),
            _ => [kind, " ", &epoch, SENT_TO, &receivers].concat(),
        })
    }
}

pub(super) const SENT_TO: &str = " → ";

/// Splits `defer(from)` into the name and the argument.
fn split_call(text: &str) -> Option<(&str, &str)> {
    text.strip_suffix(')')?.split_once('(')
}

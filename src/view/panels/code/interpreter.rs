//! Runs the pseudocode for one event, and marks its lines.
//!
//! A handler changes variables before it tests them, so the values of its conditions are known only by running it.
//! Every line is checked against the branches that the monitor recorded. If they ever differ, the result is `None`.

use monscope_core::mon::branches::Level;
use monscope_core::mon::message::Body;
use monscope_core::mon::{Branch, Monitor};

use super::variables::{Value, Variables};
use super::{CodeFunction, CodeLine, Listings};

/// Separates a message from its receivers in the result of a line.
pub(super) const SENT_TO: &str = " → ";

/// Returns the marked functions that the event entered. There are several if Paxos calls back into the election.
pub(super) fn run(listings: &Listings, variables: Variables<'_>) -> Option<Vec<CodeFunction>> {
    let event = variables.event;
    let Monitor { edition, rules_off, .. } = event.transition.before;
    let recorded_branches = event.transition.steps.iter().map(|step| step.branch);
    let pending = recorded_branches.filter(|branch| listings.covers(branch.procedure())).collect();
    let mut interpreter = Interpreter { variables, pending, has_ended: false };

    // An election or probe message enters at its dispatcher. Anything else, such as a timer or a Paxos message, enters
    // at the function that has the next recorded branch.
    let mut entry_name = match event.transition.message {
        Some(Body::Election(_)) => Some("dispatch_op"),
        Some(Body::Probe(_)) => Some("handle_probe"),
        _ => None,
    };
    let mut functions = Vec::new();
    while let Some(&next) = interpreter.pending.first() {
        let owner = listings.functions(edition).find(|function| function.branches().any(|branch| branch == next))?;
        let name = entry_name.take().unwrap_or(owner.name());
        let mut function = listings.function(edition, rules_off, name)?;
        if function.name() == "start" {
            // Only the commit of a new monmap enters here.
            interpreter.variables.monmap = &event.transition.after.monmap;
        }

        let pending_count = interpreter.pending.len();
        interpreter.run_function(&mut function)?;
        // A function that matched no branch would be entered again forever.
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

    /// Runs statements until the function returns, which sets `returned`, or until the process ends.
    fn run_block(&mut self, mut lines: &mut [CodeLine], returned: &mut Option<bool>) -> Option<()> {
        let mut has_taken_arm = false;
        while !lines.is_empty() && returned.is_none() && !self.has_ended {
            let nested_count = lines[1..].iter().take_while(|line| line.indent > lines[0].indent).count();
            let (statement, rest) = lines.split_at_mut(1 + nested_count);
            lines = rest;

            let is_skipped_else = has_taken_arm && statement[0].condition.starts_with("else");
            if !is_skipped_else {
                has_taken_arm = self.run_statement(statement, returned)?;
            }
        }
        Some(())
    }

    /// Runs a line together with the lines indented under it. Returns whether its condition, if any, held.
    fn run_statement(&mut self, lines: &mut [CodeLine], returned: &mut Option<bool>) -> Option<bool> {
        // The head is the lines of the condition, or else the only line of a plain statement.
        let head_length = lines.iter().position(|line| line.condition.ends_with(':')).unwrap_or(0) + 1;
        let (head, body) = lines.split_at_mut(head_length);
        let holds = self.run_condition(head)?;
        if !holds || self.has_ended {
            return Some(false);
        }

        let line = head.last_mut()?;
        self.take_line(line, returned)?;
        self.run_block(body, returned)?;
        self.mark_omitted_assertion(line);

        let is_choice = |branch: &Branch| branch.level() == Level::Choice || branch.cancels_election();
        if line.has_failed || line.branches.iter().any(is_choice) {
            for line in head.iter_mut().chain(body.iter_mut().filter(|line| line.is_reached)) {
                line.is_deciding = true;
            }
        }
        Some(true)
    }

    /// Evaluates the lines of a condition, with short-circuiting. A line without a condition holds.
    fn run_condition(&mut self, lines: &mut [CodeLine]) -> Option<bool> {
        let mut holds = true;
        for line in lines {
            let condition = line.condition.trim_start_matches("else ").trim_end_matches(':').to_owned();
            match condition.split_once(' ') {
                Some(("and", _)) if !holds => continue,
                Some(("or", _)) if holds => continue,
                Some((_keyword, test)) => {
                    holds = match self.test(test, line) {
                        Some(answer) => answer,
                        // Prose holds if the monitor recorded the line's branch.
                        None => self.position(*line.branches.first()?).is_some(),
                    };
                    line.answer = if self.has_ended { None } else { Some(holds) };
                }
                None => {}
            }
            line.is_reached = true;
        }
        Some(holds)
    }

    /// Matches a line's branches with the recorded ones, and runs its actions.
    fn take_line(&mut self, line: &mut CodeLine, returned: &mut Option<bool>) -> Option<()> {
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
        Some(())
    }

    /// The pseudocode omits some of Ceph's assertions, so their failure is shown on the line of their branch.
    fn mark_omitted_assertion(&mut self, line: &mut CodeLine) {
        if let Some(branch) = self.variables.event.failed_assertion()
            && !self.has_ended
            && line.branches.contains(&branch)
            && !self.pending.contains(&branch)
        {
            line.has_failed = true;
            self.has_ended = true;
        }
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

        let is_negated = condition.starts_with("not ");
        let value = self.evaluate(condition.trim_start_matches("not "), line)?;
        Some(value == Value::from_bool(!is_negated))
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
        // The calling line also shows the last message that the callee sent.
        if let Some(sending_line) = callee.lines.iter().rfind(|line| line.result.contains(SENT_TO)) {
            line.result.clone_from(&sending_line.result);
        }
        Some(Value::from_bool(returned))
    }

    fn run_action(&mut self, action: &str, line: &mut CodeLine, returned: &mut Option<bool>) -> Option<()> {
        let (first_word, rest) = action.split_once(' ').unwrap_or((action, ""));
        match first_word {
            "return" => *returned = Some(rest == "true"),
            "exit" | "respawn" => self.has_ended = true,
            "assert" => {
                line.answer = self.test(rest, line);
                line.has_failed = line.answer == Some(false);
                self.has_ended = line.has_failed;
            }
            "send" => line.result = self.describe_send(rest)?,
            name => match rest.strip_prefix("= ") {
                Some(term) => {
                    let value = self.evaluate(term, line)?;
                    self.assign(name, value, line);
                }
                None => self.run_call(action, line)?,
            },
        }
        Some(())
    }

    /// Runs a listed function, or `SET.add(rank)`. Any other call only shows its argument, and prose has no effect.
    fn run_call(&mut self, action: &str, line: &mut CodeLine) -> Option<()> {
        let Some((name, argument)) = split_call(action) else { return Some(()) };

        if line.callee.as_ref().is_some_and(|callee| callee.name() == name) {
            self.evaluate(action, line)?;
        } else if let Some(set) = name.strip_suffix(".add") {
            let Value::Ranks(mut ranks) = self.variables.get(set)? else { return None };
            ranks.insert(self.variables.get(argument)?.rank()?);
            self.assign(set, Value::Ranks(ranks), line);
        } else if let Some(value) = self.variables.get(argument) {
            line.result.push_str(&self.variables.format(value));
        }
        Some(())
    }

    fn assign(&mut self, name: &str, value: Value<'a>, line: &mut CodeLine) {
        let text = self.variables.format(value);
        let is_stated_in_code = line.action.contains(&["= ", &text].concat());
        if !is_stated_in_code {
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
                event.names.format_ranks(monmap, ranks.intersection(peers))
            }
            rank => event.names.rank(monmap, rank.rank()?)?,
        };
        let epoch = self.variables.format(self.variables.get("epoch")?);

        if receivers.is_empty() {
            return Some(String::new());
        }
        Some(match kind {
            "probe" | "nak" => [kind, SENT_TO, &receivers].concat(),
            _ => [kind, " ", &epoch, SENT_TO, &receivers].concat(),
        })
    }
}

/// Splits `defer(from)` into the name and the argument.
fn split_call(text: &str) -> Option<(&str, &str)> {
    text.strip_suffix(')')?.split_once('(')
}

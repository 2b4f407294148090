//! The comment in which a hand-in names the rule that the attempt has broken. Unlike other comments, it stays with the
//! scenario, because a hand-in does not contain the task's rules.

use super::Scenario;

const COMMENT_START: &str = "# Not solved: ";

impl Scenario {
    /// Takes the comment from the first line of `document`, which is the text of this scenario.
    pub(super) fn with_unsolved_comment(mut self, document: &str) -> Self {
        let first_line = document.trim_start().lines().next().unwrap_or_default();
        if self.has_goal() && first_line.starts_with(COMMENT_START) {
            self.unsolved_comment = Some(first_line.trim_start_matches("# ").trim_end().to_owned());
        }
        self
    }

    /// Returns the comment as a line of text, or an empty string.
    pub(super) fn unsolved_line(&self) -> String {
        match &self.unsolved_comment {
            Some(comment) if self.has_goal() => format!("# {comment}\n"),
            _ => String::new(),
        }
    }

    const fn has_goal(&self) -> bool {
        self.engine.is_some() && !self.expects.is_empty()
    }
}

//! The reason for a question's correct answer, in words.

use monscope_core::mon::Branch::*;
use monscope_core::player::Player;
use monscope_core::text::{Lang, Role};

use super::AskedQuestion;
use super::choice::Choice;
use super::search::{Case, Decision};
use crate::episodes::join_sentences;
use crate::panels::why::values::EventValues;
use crate::phrase;
use crate::wording::branch_texts;
use crate::wording::names::Names;

/// Returns the Code tab's stories of only those branches that decided the answer.
pub(super) fn explain(question: &AskedQuestion, player: &Player, lang: Lang) -> String {
    let AskedQuestion { decision: Decision { event, rule }, transition, .. } = question;
    let values = EventValues { names: Names { player, lang }, event, transition };
    if transition.steps.iter().any(|step| step.branch.cancels_election()) {
        return phrase::CodeNotParticipating.with("mon", values.names.mon(transition.before.id)).text(lang);
    }

    let mut sentences = Vec::new();
    for &branch in &rule.branches {
        let template = match branch {
            // Joining a newer epoch sends nothing.
            Propose4 | APrefix1 | AConn3 => continue,
            // The monitor is a candidate only because of this very proposal.
            Propose6c if rule.branches.contains(&Propose5a) => continue,
            Propose7a if rule.answer == Choice::ElectThenAck => lang.template(phrase::PracticeThenAck),
            _ => branch_texts(branch, lang).story,
        };
        let step = transition.steps.iter().find(|step| step.branch == branch);
        sentences.push(values.fill(template, step, Role::Plain).text());
    }

    // Under `connectivity`, a second vote has further conditions, which its story gives.
    if rule.case == Case::ChangedVote && !rule.branches.contains(&AConn7b1) {
        sentences.push(lang.owned(phrase::PracticeSecondVote));
    }
    join_sentences(&sentences)
}

//! The labels of a sequence diagram, and its description for screen readers.

use monscope_core::mon::{Kind, MonId, Span, Time, Timer};
use monscope_core::scenario::rules_off_notice;
use monscope_core::sim::{Action, MonSet};
use monscope_core::text::{Lang, Line, Phrase, Role, thousandths};

use super::rounds::MAX_ROUNDS;
use super::rows::{DeliveryOutcome, GapEnd, Message, MessageFamily, Row, RowContent, Sequence};
use crate::draw::glyph;
use crate::phrase;
use crate::wording::action_text::ActionForm;
use crate::wording::{action_text, kind_name};

/// The maximum number of monitors to list by name. Above this limit, only their count is shown.
const MAX_LISTED_NAMES: usize = 5;

/// Formats the text of one sequence diagram in one language.
#[derive(Clone, Copy)]
pub(super) struct Labels<'a> {
    pub(crate) sequence: &'a Sequence,
    pub(crate) lang: Lang,
}

impl<'a> Labels<'a> {
    pub(crate) fn short_name(self, monitor: MonId) -> &'a str {
        self.sequence.participants.get(monitor.index()).map_or("?", |participant| &participant.name)
    }

    pub(crate) fn full_name(self, monitor: MonId) -> String {
        phrase::Mon.with("mon", self.short_name(monitor)).text(self.lang)
    }

    fn name_list(self, monitors: MonSet) -> String {
        if monitors.len() > MAX_LISTED_NAMES {
            return self.count_text(phrase::SequenceMonitors, monitors.len());
        }
        self.lang.list(&monitors.iter().map(|monitor| self.full_name(monitor)).collect::<Vec<_>>())
    }

    pub(crate) fn count_text(self, phrase: Phrase, count: usize) -> String {
        phrase.with("count", count as u64).text(self.lang)
    }

    pub(crate) fn format_time(self, at: Time) -> String {
        phrase::Seconds.with("n", thousandths(at.as_micros())).text(self.lang)
    }

    pub(crate) fn action_text(self, action: &Action) -> String {
        action_text::describe_action(action, &|monitor| self.short_name(*monitor), ActionForm::Command, self.lang)
    }

    pub(crate) fn exit_label(self, monitor: MonId) -> String {
        phrase::SequenceExit.with("mon", self.full_name(monitor)).text(self.lang)
    }

    /// Returns a message's label, such as `propose 5`, or `29 × ack 5` for merged acks.
    pub(crate) fn message_text(self, message: &Message) -> String {
        let kind = kind_name(message.kind, self.lang);
        let has_epoch = glyph::shows_epoch(message.kind) && message.epoch > 0;
        let text = if has_epoch { format!("{kind} {}", message.epoch) } else { kind.to_owned() };
        if message.is_merged() { format!("{} × {text}", message.transfers.len()) } else { text }
    }

    /// Returns the label of an idle period: its duration and the event that ends it.
    pub(crate) fn gap_label(self, span: Span, end: &GapEnd) -> Line {
        let text = match end {
            GapEnd::Timer { monitor, timer, missing_voters } => {
                let phrase =
                    if missing_voters.is_empty() { phrase::SequenceGapTimer } else { phrase::SequenceGapVotes };
                let phrase = phrase.with("mon", self.full_name(*monitor)).with("timer", timer_name(*timer));
                phrase.with("missing", self.name_list(*missing_voters))
            }
            GapEnd::Arrival(monitor, kind) => phrase::SequenceGapArrival
                .with("mon", self.full_name(*monitor))
                .with("kind", kind_name(*kind, self.lang)),
            GapEnd::Other => phrase::SequenceGapOther.into(),
        };

        let mut line = Line::default();
        line.push(Role::Strong, &self.lang.span(span));
        line.push(Role::Plain, &[" ", &text.text(self.lang)].concat());
        line
    }

    /// Returns a group's label, such as `16 probes (4 lost), 12 replies`.
    pub(crate) fn group_label(self, family: MessageFamily, message_indices: &[usize]) -> String {
        let mut outcomes_by_kind: Vec<(Kind, Vec<DeliveryOutcome>)> = Vec::new();
        for message in message_indices.iter().map(|index| &self.sequence.messages[*index]) {
            let transfer_outcomes = message.transfers.iter().map(|transfer| transfer.outcome);
            match outcomes_by_kind.iter_mut().find(|(kind, _)| *kind == message.kind) {
                Some((_, outcomes)) => outcomes.extend(transfer_outcomes),
                None => outcomes_by_kind.push((message.kind, transfer_outcomes.collect())),
            }
        }

        let counts: Vec<_> = outcomes_by_kind.iter().map(|(kind, outcomes)| self.kind_count(*kind, outcomes)).collect();
        let counts_text = counts.join(", ");
        match family {
            MessageFamily::Probe => counts_text,
            MessageFamily::Paxos => phrase::SequencePaxos.with("counts", counts_text).text(self.lang),
            MessageFamily::OtherCandidates => phrase::SequenceOtherVotes.with("counts", counts_text).text(self.lang),
        }
    }

    /// Returns the part of a group's label for one kind of message, such as `16 probes (4 lost)`.
    fn kind_count(self, kind: Kind, outcomes: &[DeliveryOutcome]) -> String {
        let phrase = match (kind, outcomes.len()) {
            (Kind::Probe, 2..) => phrase::SequenceProbes,
            (Kind::ProbeReply, 2..) => phrase::SequenceReplies,
            _ => phrase::SequenceCount,
        };
        let mut text =
            phrase.with("count", outcomes.len() as u64).with("kind", kind_name(kind, self.lang)).text(self.lang);

        for (outcome, phrase) in [
            (DeliveryOutcome::Lost, phrase::SequenceLostCount),
            (DeliveryOutcome::Undelivered, phrase::SequenceHeldCount),
        ] {
            let count = outcomes.iter().filter(|other| **other == outcome).count();
            if count > 0 {
                text = phrase.with("messages", text).with("count", count as u64).text(self.lang);
            }
        }
        text
    }

    pub(crate) fn quorum_label(self, members: MonSet) -> String {
        let names: Vec<_> = members.iter().map(|member| self.short_name(member)).collect();
        phrase::SequenceQuorum.with("mons", names.join(" ")).text(self.lang)
    }

    /// Returns the footnotes that list what the diagram omits.
    pub(crate) fn footnotes(self) -> Vec<String> {
        let sequence = self.sequence;
        let mut notes = Vec::new();
        if let Some(notice) = rules_off_notice(sequence.rules_off) {
            notes.push(notice.text(self.lang));
        }
        if sequence.omits_earlier_rounds {
            notes.push(self.count_text(phrase::SequenceOmitsEarlier, MAX_ROUNDS));
        }
        if sequence.is_truncated {
            notes.push(self.lang.owned(phrase::SequenceTruncated));
        } else if sequence.omits_later_rounds {
            notes.push(self.count_text(phrase::SequenceOmitsLater, MAX_ROUNDS));
        }
        if !sequence.hidden_monitors.is_empty() {
            notes.push(phrase::SequenceHidden.with("mons", self.name_list(sequence.hidden_monitors)).text(self.lang));
        }
        notes
    }

    pub(crate) fn describe_row(self, row: &Row) -> String {
        let text = match &row.content {
            RowContent::Message(index) => return self.describe_message(&self.sequence.messages[*index]),
            RowContent::Action(action) => self.action_text(action),
            RowContent::Exit(monitor) => self.exit_label(*monitor),
            RowContent::Gap { span, end } => self.gap_label(*span, end).text(),
            RowContent::Group(family, messages) => self.group_label(*family, messages),
            RowContent::Quorum(members) => self.quorum_label(*members),
        };
        self.with_timestamp(row.at, text)
    }

    pub(crate) fn describe_message(self, message: &Message) -> String {
        let mut parts = vec![self.message_summary(message)];

        // Merged acks all have the same receiver, so their summary counts the losses instead.
        if !message.is_merged() {
            for (outcome, phrase) in [
                (DeliveryOutcome::Lost, phrase::SequenceLostTo),
                (DeliveryOutcome::Undelivered, phrase::SequenceHeldTo),
                (DeliveryOutcome::Unanswered, phrase::SequenceNoAckFrom),
            ] {
                let transfers = message.transfers.iter().filter(|transfer| transfer.outcome == outcome);
                let receivers: MonSet = transfers.map(|transfer| transfer.to).collect();
                if !receivers.is_empty() {
                    parts.push(phrase.with("mons", self.name_list(receivers)).text(self.lang));
                }
            }
        }

        if let Some(votes) = &message.votes {
            let vote_count = phrase::SequenceVotes
                .with("count", votes.voters.len() as u64)
                .with("total", votes.eligible_voters.len() as u64)
                .with("needed", votes.needed as u64);
            parts.push(vote_count.text(self.lang));
        }
        self.with_timestamp(message.at, parts.join("; "))
    }

    /// Names a message's senders and receivers.
    fn message_summary(self, message: &Message) -> String {
        let senders = message.transfers.iter().map(|transfer| transfer.from).chain([message.sender]).collect();
        let receivers = message.transfers.iter().map(|transfer| transfer.to).collect();
        let phrase = if message.transfers.is_empty() { phrase::SequenceWinsAlone } else { phrase::SequenceSends };
        let summary = phrase
            .with("from", self.name_list(senders))
            .with("message", self.message_text(message))
            .with("to", self.name_list(receivers))
            .text(self.lang);

        let lost_count = message.transfers.iter().filter(|transfer| transfer.outcome == DeliveryOutcome::Lost).count();
        if message.is_merged() && lost_count > 0 {
            phrase::SequenceLostCount.with("messages", summary).with("count", lost_count as u64).text(self.lang)
        } else {
            summary
        }
    }

    fn with_timestamp(self, at: Time, text: String) -> String {
        phrase::SequenceRow.with("at", self.format_time(at)).with("text", text).text(self.lang)
    }
}

const fn timer_name(timer: Timer) -> Phrase {
    match timer {
        Timer::Probe => phrase::SequenceTimerProbe,
        Timer::Election => phrase::TimerElection,
        Timer::Collect => phrase::SequenceTimerCollect,
        Timer::LeaseRenew => phrase::SequenceTimerRenew,
        Timer::LeaseAck => phrase::SequenceTimerLeaseAck,
        Timer::LeaseTimeout => phrase::SequenceTimerLease,
        Timer::Accept => phrase::SequenceTimerAccept,
        Timer::Sync => phrase::SequenceTimerSync,
        Timer::Ping => phrase::SequenceTimerPing,
        Timer::Recovery => phrase::SequenceTimerRecovery,
        Timer::OsdGrace => phrase::SequenceTimerOsdGrace,
    }
}

//! Formats events as lines of the log.

use monscope_core::mon::branches::VOTE;
use monscope_core::mon::{Branch, Kind, MonId, State};
use monscope_core::player::Player;
use monscope_core::scenario::By;
use monscope_core::sim::{Event, EventId, EventKind, Loss, MonSpec};
use monscope_core::text::{Lang, Line, Phrase, Role, thousandths};

use crate::draw::glyph::{self, Glyph, Paint};
use crate::phrase;
use crate::wording::action_text::{ActionForm, describe_action};
use crate::wording::names::{Names, name};
use crate::wording::{kind_name, outcome_template, state_name, timer_phrase};

/// One event, formatted for the Log panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The time in seconds, with three decimals.
    pub at: String,
    pub event: EventId,
    /// The monitor's name without `mon.`, and its state after the event.
    pub mon: Option<(String, Option<State>)>,
    pub icon: Option<Glyph>,
    /// The description of the event and its outcome.
    pub text: Line,
    /// The IDs of the code branches that the monitor took, such as `PROPOSE-4 7a`.
    pub branches: String,
    /// Whether the event is an action by the user or the script.
    pub is_action: bool,
}

/// Formats an event as a line of the Log panel.
pub fn line(player: &Player, event: &Event, lang: Lang) -> LogLine {
    let formatter = EventFormatter { player, event, lang };
    let mut description = formatter.describe_event();
    let outcome = formatter.describe_outcome();
    if !outcome.is_empty() {
        description.append(&phrase::LogOutcome.with("what", &outcome).line(lang));
    }
    if event.kind.is_handled() && event.epoch != event.epoch_before && event.epoch_before > 0 {
        let epoch_change =
            phrase::LogEpoch.with("before", u64::from(event.epoch_before)).with("after", u64::from(event.epoch));
        description.push(Role::Dim, &epoch_change.text(lang));
    }

    LogLine {
        at: phrase::LogAt.with("at", thousandths(event.at.as_micros())).text(lang),
        event: event.id,
        mon: event.mon.map(|mon| (short_name(player, mon), state_after(event))),
        icon: icon(event),
        text: description,
        branches: branches(event),
        is_action: event.kind == EventKind::User,
    }
}

/// Describes an event and its outcome as plain text. A log line separates the two only by style.
pub(crate) fn summary(player: &Player, event: &Event, lang: Lang) -> String {
    let formatter = EventFormatter { player, event, lang };
    let description = formatter.describe_event().text();
    let outcome = formatter.describe_outcome();
    if outcome.is_empty() {
        return description;
    }
    phrase::WhyWithOutcome.with("what", description).with("outcome", outcome).text(lang)
}

/// Briefly describes an event's outcome.
pub fn outcome(player: &Player, event: &Event, lang: Lang) -> String {
    EventFormatter { player, event, lang }.describe_outcome()
}

/// The longest name that fits the log's column.
const MAX_NAME_LEN: usize = 9;

/// Shortens a monitor's name for a narrow column by dropping its domain and leading characters, unless the result would
/// be ambiguous.
pub fn short_name(player: &Player, mon: MonId) -> String {
    let monitors = &player.scenario().monitors;
    let Some(MonSpec { name, .. }) = monitors.get(mon.index()) else { return String::from("?") };
    if name.len() <= MAX_NAME_LEN {
        return name.clone();
    }

    let shortened_name = shorten(name);
    let is_unique = monitors.iter().filter(|spec| shorten(&spec.name) == shortened_name).count() == 1;
    if is_unique { shortened_name } else { name.clone() }
}

/// Drops the domain from a name. If the host name is still too long, replaces its start with an ellipsis.
fn shorten(name: &str) -> String {
    // The ellipsis takes up one character.
    const KEPT_CHAR_COUNT: usize = MAX_NAME_LEN - 1;

    let host = name.split('.').next().unwrap_or(name);
    let kept_len: usize = host.chars().rev().take(KEPT_CHAR_COUNT).map(char::len_utf8).sum();
    let (dropped, kept) = host.split_at(host.len() - kept_len);

    // An ellipsis in place of a single character would save nothing.
    if dropped.len() > 1 { format!("…{kept}") } else { host.to_owned() }
}

/// Returns the monitor's state after an event, or `None` for an action, which takes effect only in later events.
fn state_after(event: &Event) -> Option<State> {
    (event.kind != EventKind::User).then_some(event.state)
}

/// Returns the label of an event's message, such as `propose 9` or `collect`. Empty if there is no message.
pub(crate) fn message(lang: Lang, event: &Event) -> String {
    let Some(kind) = event.message else {
        return String::new();
    };
    let shows_epoch = glyph::shows_epoch(kind) && event.message_epoch > 0;
    let phrase = if shows_epoch { phrase::LogMessage } else { phrase::LogMessageAlone };
    phrase.with("kind", kind_name(kind, lang)).with("epoch", u64::from(event.message_epoch)).text(lang)
}

pub(crate) fn icon(event: &Event) -> Option<Glyph> {
    let new_glyph = |path, paint, color| Glyph { path, paint, hue: color };
    match event.kind {
        EventKind::Deliver | EventKind::Send | EventKind::Drop => event.message.map(glyph::of),
        EventKind::Victory => Some(glyph::of(Kind::Victory)),
        EventKind::Timer | EventKind::Timecheck => Some(new_glyph(glyph::CLOCK, Paint::Hollow, "clock")),
        // Use a neutral mouse pointer icon, because an action can be either a fault or a fix.
        EventKind::User => Some(new_glyph("M-5-7V7L-.5 3H6Z", Paint::Hollow, "clock")),
        EventKind::Violation | EventKind::Abort => Some(new_glyph("M-6-6L6 6M6-6L-6 6", Paint::Bold, "fault")),
        _ => None,
    }
}

/// Lists the IDs of the branches taken. A repeated prefix is omitted: `PROPOSE-4` and `PROPOSE-7a` become
/// `PROPOSE-4 7a`.
pub(crate) fn branches(event: &Event) -> String {
    let mut branch_list = String::new();
    let mut previous_procedure = "";
    for branch in event.branches() {
        let id = branch.id();
        let (procedure, suffix) = id.rsplit_once('-').unwrap_or(("", id));
        let is_numbered = suffix.starts_with(|c: char| c.is_ascii_digit());

        if !branch_list.is_empty() {
            branch_list.push(' ');
        }
        branch_list.push_str(if is_numbered && procedure == previous_procedure { suffix } else { id });
        previous_procedure = if is_numbered { procedure } else { "" };
    }
    branch_list
}

/// Builds the description and outcome text of one event.
struct EventFormatter<'a> {
    player: &'a Player,
    event: &'a Event,
    lang: Lang,
}

impl EventFormatter<'_> {
    fn peer_name(&self) -> &str {
        self.event.peer.map_or("", |peer| name(self.player, peer))
    }

    fn describe_event(&self) -> Line {
        let event = self.event;
        let phrase = match event.kind {
            EventKind::User => return self.describe_action(),
            EventKind::Timer => return self.describe_timer(),
            EventKind::Boot => phrase::LogBoots,
            EventKind::Command => self.command_phrase(),
            EventKind::Write => phrase::LogWrites,
            EventKind::Deliver => phrase::LogGot,
            EventKind::Drop => phrase::LogDropped,
            EventKind::Victory => phrase::LogVictory,
            EventKind::Exit => phrase::LogExits,
            EventKind::Abort => phrase::LogAborted,
            EventKind::Violation => return self.describe_violation(),
            EventKind::Timecheck => return timecheck(self.player, event, self.lang),
            EventKind::Send | EventKind::State | EventKind::Epoch => return Line::default(),
        };

        let message = message(self.lang, event);
        let names = Names { player: self.player, lang: self.lang };
        let quorum = if event.kind == EventKind::Victory { names.format_quorum(event) } else { String::new() };
        phrase
            .with("message", &message)
            .with("peer", self.peer_name())
            .with("epoch", u64::from(event.epoch))
            .with("quorum", &quorum)
            .with("branch", event.branch().map_or("", Branch::id))
            .line(self.lang)
    }

    fn command_phrase(&self) -> Phrase {
        let took_branch = |branch| has_branch(self.event, branch);
        if took_branch(Branch::Exit1) {
            phrase::LogExit
        } else if took_branch(Branch::Enter2) {
            phrase::LogEnter
        } else if took_branch(Branch::Shutdown) {
            phrase::LogShutdown
        } else {
            phrase::LogAsked
        }
    }

    fn describe_action(&self) -> Line {
        let Some(script_entry) = self.player.action(self.event) else {
            return Line::default();
        };
        let monitors = &self.player.scenario().monitors;
        let name_of = |id: &MonId| monitors.get(id.index()).map_or("?", |spec| spec.name.as_str());
        let description = describe_action(&script_entry.action, &name_of, ActionForm::Command, self.lang);
        let phrase = match script_entry.by {
            By::User => phrase::LogYou,
            By::Author => phrase::LogScript,
        };
        phrase.with("what", &description).line(self.lang)
    }

    fn describe_timer(&self) -> Line {
        let Some(timer) = self.event.timer else {
            return Line::default();
        };
        let timeout = match self.event.cause.and_then(|cause| self.player.known_event(cause)) {
            Some(arming_event) => self.lang.span_whole(self.event.at.since(arming_event.at)),
            None => String::new(),
        };
        timer_phrase(timer).with("length", &timeout).line(self.lang)
    }

    fn describe_violation(&self) -> Line {
        let Some(property) = self.event.violated_property() else { return Line::default() };
        let explanation = self.lang.violation(property, self.event.is_due_to_duplicate());
        phrase::LogViolation.with("what", property.id()).with("why", explanation).line(self.lang)
    }

    /// Briefly describes the event's outcome.
    fn describe_outcome(&self) -> String {
        if let Some(loss) = self.event.loss {
            return self.lang.owned(loss_phrase(loss));
        }
        if !self.event.kind.is_handled() {
            return String::new();
        }
        let Some(branch) = self.event.branch() else {
            return String::new();
        };
        if branch.outcome() == VOTE {
            return self.describe_vote_count();
        }
        if self.was_election_canceled(branch) {
            return self.lang.owned(phrase::OutcomeNotParticipating);
        }

        let state = state_name(self.event.state_before, self.lang);
        Phrase::verbatim(outcome_template(branch, self.lang)).with("state", state).text(self.lang)
    }

    /// Whether `branch` called an election that did not start, because the monitor is not participating.
    fn was_election_canceled(&self, branch: Branch) -> bool {
        use Branch::{AEnd2a, Expire2a, ProbeTimeoutOff, Reply10a, Reply11c, Reply11cOff};

        // A replay is slow, so use it only if an election was called and left the epoch unchanged.
        let calls_election = matches!(branch, Expire2a | AEnd2a | Reply10a | Reply11c | Reply11cOff | ProbeTimeoutOff);
        if !calls_election || self.event.epoch != self.event.epoch_before {
            return false;
        }

        let Some(replay) = self.player.replay_event(self.event.id) else { return false };
        replay.steps.iter().any(|step| step.branch.cancels_election())
    }

    /// Describes the candidate's vote count: `2 votes (3 needed)`.
    fn describe_vote_count(&self) -> String {
        let (vote_count, member_count) = self.event.vote_tally();
        let needed = self.player.world().rules_off().votes_needed(member_count as usize);
        let phrase = if vote_count == member_count { phrase::OutcomeVoteAll } else { phrase::OutcomeVoteMore };
        phrase.with("votes", u64::from(vote_count)).with("need", needed as u64).text(self.lang)
    }
}

/// Describes the result of a time check: the monitors with clock skew, if any.
pub fn timecheck(player: &Player, event: &Event, lang: Lang) -> Line {
    let names: Vec<String> = event.skewed().map(|mon| Names { player, lang }.mon(mon)).collect();
    let phrase = if names.is_empty() { phrase::LogSkewNone } else { phrase::LogSkewFound };
    phrase.with("mons", lang.list(&names)).line(lang)
}

fn has_branch(event: &Event, branch: Branch) -> bool {
    event.branches().any(|taken_branch| taken_branch == branch)
}

const fn loss_phrase(loss: Loss) -> Phrase {
    match loss {
        Loss::PeerDown => phrase::LostPeerDown,
        Loss::EndDied => phrase::LostEndDied,
        Loss::SessionDropped => phrase::LostSession,
        Loss::Network => phrase::LostNetwork,
        Loss::Cut => phrase::LostCut,
        Loss::StaleSession => phrase::LostStale,
        Loss::Action => phrase::LostByHand,
    }
}

//! The argument types of actions and conditions, with their conversions to and from JSON values.

use super::Form;
use super::conditions::CONDITIONS;
use crate::mon::branches::BRANCHES;
use crate::mon::{Branch, ClockOffset, Kind, LeaseState, MonId, RankSet, Span, State, Strategy, Time};
use crate::scenario::format::keywords::LIST_TERMINATORS;
use crate::scenario::format::print::Names;
use crate::scenario::format::read::{
    MonResolver, check_location, is_null_or_none, read_latency_range, read_probability, read_strategy,
};
use crate::scenario::limits;
use crate::scenario::syntax::{Data, DocError, Node, Number, Value, closest_match};
use crate::sim::{How, Share};
use crate::text::phrase;

type ReadFn<T> = fn(&Node<'_>, &MonResolver<'_>) -> Result<T, DocError>;

/// An argument of type `T`: its text syntax, and its conversions from and to JSON.
pub(crate) struct Term<T> {
    pub(crate) form: Form,
    read: ReadFn<T>,
    pub(crate) to_value: fn(&T, &Names<'_>) -> Value,
    /// A function that supplies the value of an omitted argument, or `None` if the argument is required.
    default_value: Option<fn() -> T>,
}

impl<T> Term<T> {
    pub(crate) const fn new(form: Form, read: ReadFn<T>, to_value: fn(&T, &Names<'_>) -> Value) -> Self {
        Self { form, read, to_value, default_value: None }
    }

    const fn with_default(self, default_value: fn() -> T) -> Self {
        Self { default_value: Some(default_value), ..self }
    }

    /// Reads the argument called `name` from an action or condition.
    pub(crate) fn field(&self, parent: &Node<'_>, name: &str, mons: &MonResolver<'_>) -> Result<T, DocError> {
        // Such an argument spans several fields of `parent`.
        if matches!(self.form, Form::Fields { .. }) {
            return (self.read)(parent, mons);
        }
        if let Some(field) = parent.get(name) {
            return (self.read)(&field, mons);
        }
        if let Some(default_value) = self.default_value {
            return Ok(default_value());
        }
        // A plain value is the argument itself, as `"SAFE-1"` is in `"violation": ["SAFE-1"]`.
        let is_object = parent.fields().is_ok();
        if !is_object {
            return (self.read)(parent, mons);
        }
        (self.read)(&parent.require_field(name)?, mons)
    }
}

/// Builds the `Term` for an integer in an inclusive range. `$phrase` describes the integer in syntax errors, and
/// `$description` describes it in range errors.
macro_rules! integer_term {
    ($phrase:ident, $description:ident, $lowest:expr, $highest:expr) => {
        Term::new(
            Form::Scalar(phrase::$phrase),
            |node, _| Ok(node.read_integer(phrase::$description, $lowest, $highest)? as _),
            |count, _| Number::whole(u64::from(*count)).into(),
        )
    };
}

/// The largest number of victories, elections or messages that a condition can specify.
const MAX_COUNT: u64 = 1_000_000;
pub(crate) const EPOCH: Term<u32> = integer_term!(DocEpoch, DocEpoch, 0, limits::EPOCH_MAX);
pub(crate) const VICTORIES: Term<u32> = integer_term!(DocNumber, DocVictories, 0, MAX_COUNT);
pub(crate) const LEADERS: Term<u32> = integer_term!(DocNumber, DocLeaders, 0, limits::MONS_MAX);
pub(crate) const ELECTIONS: Term<u32> = integer_term!(DocElections, DocElections, 0, MAX_COUNT);
pub(crate) const MESSAGES: Term<u32> = integer_term!(DocMessages, DocMessages, 0, MAX_COUNT);
pub(crate) const MONMAP_EPOCH: Term<u32> = integer_term!(DocMonmapEpoch, DocMonmapEpoch, 0, limits::EPOCH_MAX);
pub(crate) const COMMITS: Term<u32> = integer_term!(DocCommits, DocCommits, 1, limits::COMMITS_MAX);
pub(crate) const VERSION: Term<u64> = integer_term!(DocPaxosVersion, DocPaxosVersion, 0, limits::VERSION_MAX);

pub(crate) const MON: Term<MonId> =
    Term::new(Form::Mon, |node, mons| mons.resolve(node), |id, names| names.mon_value(*id));

pub(crate) const OPTIONAL_MON: Term<Option<MonId>> = Term::new(
    Form::Mon,
    |node, mons| mons.resolve(node).map(Some),
    |id, names| id.map_or(Data::Null.into(), |id| names.mon_value(id)),
)
.with_default(|| None);

pub(crate) const MON_OR_NONE: Term<Option<MonId>> = Term::new(
    Form::MonOrNone,
    |node, mons| if is_null_or_none(node) { Ok(None) } else { mons.resolve(node).map(Some) },
    OPTIONAL_MON.to_value,
);

pub(crate) const LEADER: Term<Option<MonId>> = MON_OR_NONE.with_default(|| None);

pub(crate) const MONS: Term<Vec<MonId>> = Term::new(
    Form::Mons(LIST_TERMINATORS),
    |node, mons| mons.resolve_list(node),
    |ids, names| collapse_list(ids.iter().map(|id| names.mon_value(*id))),
);

pub(crate) const MONS_OR_ALL: Term<Vec<MonId>> =
    Term::new(Form::MonsOrAll, MONS.read, MONS.to_value).with_default(Vec::new);

pub(crate) const RANKS: Term<RankSet> = Term::new(
    Form::Mons(CONDITIONS),
    |node, mons| Ok(mons.resolve_list(node)?.into_iter().map(|id| mons.rank(id)).collect()),
    |ranks, names| ranks.iter().map(|rank| names.mon_with_rank(rank)).map(|id| names.mon_value(id)).collect(),
);

pub(crate) const GROUPS: Term<Vec<Vec<MonId>>> = Term::new(Form::MonGroups, read_groups, |groups, names| {
    groups.iter().map(|group| names.mon_values(group)).collect()
});

/// Reads the sides of a partition: at least two, with no monitor listed twice.
fn read_groups(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Vec<Vec<MonId>>, DocError> {
    let mut groups = Vec::new();
    let mut seen_mons = Vec::new();
    for group_node in node.items()? {
        for mon_node in group_node.items()? {
            let id = mons.resolve(&mon_node)?;
            if seen_mons.contains(&id) {
                return Err(mon_node.error(phrase::DocTwoSides));
            }
            seen_mons.push(id);
        }
        groups.push(mons.resolve_list(&group_node)?);
    }

    if groups.len() < 2 {
        return Err(node.error(phrase::DocOneGroup));
    }
    Ok(groups)
}

pub(crate) const STATE: Term<State> = Term::new(
    Form::Word(phrase::DocStateSuch),
    |node, _| Ok(State::ALL[node.choice_index(phrase::DocState, &State::NAMES)?]),
    |state, _| state.name().into(),
);

pub(crate) const KIND: Term<Kind> = Term::new(
    Form::Word(phrase::DocKindSuch),
    |node, _| Ok(Kind::ALL[node.choice_index(phrase::DocKind, &Kind::NAMES)?]),
    |kind, _| kind.name().into(),
);

pub(crate) const KINDS: Term<Vec<Kind>> = Term::new(
    Form::MessageKinds,
    |node, mons| {
        let kinds: Vec<Kind> = node.items_or_self().map(|kind| (KIND.read)(&kind, mons)).collect::<Result<_, _>>()?;
        if kinds.is_empty() {
            return Err(node.mismatch_error(phrase::DocSomeKind));
        }
        Ok(kinds)
    },
    |kinds, _| collapse_list(kinds.iter().map(|kind| kind.name().into())),
);

pub(crate) const STRATEGY: Term<Strategy> =
    Term::new(Form::Word(phrase::DocStrategy), |node, _| read_strategy(node), |strategy, _| strategy.name().into());

pub(crate) const LOCATION: Term<String> = Term::new(
    Form::Word(phrase::DocLocation),
    |node, _| {
        let location = node.text()?;
        check_location(location).map_err(|message| node.error(message))?;
        Ok(location.to_owned())
    },
    |location, _| location.as_str().into(),
);

pub(crate) const INSTANT: Term<Time> = Term::new(
    Form::Time(phrase::DocTime),
    |node, _| Ok(Time(node.read_micros(phrase::DocTime, limits::TIME_MAX)?)),
    |at, _| (*at).into(),
);

pub(crate) const DURATION: Term<Span> = Term::new(
    Form::Time(phrase::DocLength),
    |node, _| Ok(Span(node.read_micros(phrase::DocOutage, limits::TIME_MAX)?)),
    |span, _| (*span).into(),
);

pub(crate) const DELAY: Term<Span> = Term::new(
    Form::Time(phrase::DocHowMuchLater),
    |node, _| Ok(Span(node.read_micros(phrase::DocDelay, limits::LATENCY_MAX)?)),
    |span, _| (*span).into(),
);

pub(crate) const OFFSET: Term<ClockOffset> =
    Term::new(Form::ClockOffset, |node, _| read_clock_offset(node), |offset, _| encode_clock_offset(*offset));

fn read_clock_offset(node: &Node<'_>) -> Result<ClockOffset, DocError> {
    let not_millis_error = || node.mismatch_error(phrase::DocOffsetMillis);
    let (is_negative, magnitude) = node.as_number().ok_or_else(not_millis_error)?.split_sign();
    let magnitude_ms = magnitude.as_whole().ok_or_else(not_millis_error)?;

    match i32::try_from(magnitude_ms) {
        Ok(ms) if ms <= ClockOffset::MAX.as_ms() => Ok(ClockOffset::from_ms(if is_negative { -ms } else { ms })),
        _ => Err(node.mismatch_error(phrase::DocOffsetLimit)),
    }
}

fn encode_clock_offset(offset: ClockOffset) -> Value {
    let magnitude = Number::whole(offset.as_ms().unsigned_abs().into());
    let millis = if offset < ClockOffset::ZERO { magnitude.negated() } else { magnitude };
    millis.into()
}

pub(crate) const LEASE: Term<LeaseState> = Term::new(
    Form::Word(phrase::DocLeaseStateSuch),
    |node, _| Ok(LeaseState::ALL[node.choice_index(phrase::DocLeaseState, &LeaseState::NAMES)?]),
    |state, _| state.name().into(),
);

pub(crate) const LATENCY: Term<(Span, Span)> = Term::new(
    Form::Latency,
    |node, _| read_latency_range(node),
    |(min_latency, max_latency), _| [*min_latency, *max_latency].into_iter().collect(),
);

pub(crate) const LOSS: Term<Share> = Term::new(
    Form::Scalar(phrase::DocHowMuchLost),
    |node, _| read_probability(node),
    |loss_rate, _| Number::millionths(loss_rate.0.into()).into(),
);

/// The `how` argument of `kill`: true to kill the whole host, and false to kill only the process.
pub(crate) const WITH_HOST: Term<bool> = Term::new(
    Form::Word(phrase::DocHow),
    |node, _| Ok(node.choice_index(phrase::DocWay, &["process", "host"])? == 1),
    |with_host, _| {
        if *with_host { "host".into() } else { Data::Null.into() }
    },
)
.with_default(|| false);

pub(crate) const CUT_MODE: Term<How> = Term::new(
    Form::Word(phrase::DocHow),
    |node, _| Ok(How::ALL[node.choice_index(phrase::DocWay, &How::NAMES)?]),
    |how, _| if *how == How::Drop { Data::Null.into() } else { how.name().into() },
)
.with_default(How::default);

pub(crate) const BRANCH: Term<Branch> =
    Term::new(Form::Word(phrase::DocBranchSuch), |node, _| read_branch(node), |branch, _| branch.id().into());

fn read_branch(node: &Node<'_>) -> Result<Branch, DocError> {
    let text = node.text()?;
    if let Some(branch) = Branch::from_id(text) {
        return Ok(branch);
    }

    let known_ids: Vec<&str> = BRANCHES.iter().map(|branch| branch.id()).collect();
    match closest_match(text, &known_ids) {
        Some(_) => Err(node.unknown_word_error(phrase::DocBranch, text, &known_ids)),
        None => Err(node.mismatch_error(phrase::DocBranchId)),
    }
}

pub(crate) const INVARIANT: Term<Option<String>> =
    Term::new(Form::Invariant, |node, _| read_invariant(node), |id, _| id.as_deref().unwrap_or("none").into());

/// Reads an invariant's id: `SAFE-1` to `SAFE-11`, with an optional letter. Returns `None` for `none`.
fn read_invariant(node: &Node<'_>) -> Result<Option<String>, DocError> {
    if is_null_or_none(node) {
        return Ok(None);
    }

    let text = node.text()?;
    let number_text = text.strip_prefix("SAFE-").map(|rest| rest.trim_end_matches(['a', 'b', 'c']));
    match number_text.and_then(|digits| digits.parse::<u8>().ok()) {
        Some(1..=11) if text.len() <= 8 => Ok(Some(text.to_owned())),
        _ => Err(node.mismatch_error(phrase::DocInvariant)),
    }
}

/// Returns null for no items, the item itself for one, and a list for more.
fn collapse_list(items: impl Iterator<Item = Value>) -> Value {
    let mut items: Vec<Value> = items.collect();
    match items.len() {
        0 => Data::Null.into(),
        1 => items.remove(0),
        _ => items.into(),
    }
}

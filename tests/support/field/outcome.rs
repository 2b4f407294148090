//! The measurements taken from both real and simulated runs.

/// The measurements of one phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The final leader and its quorum, such as `0/01234`, or `none`.
    pub(crate) end: String,
    /// The quorum of the first victory, or `-` if there was none.
    pub(crate) first_quorum: String,
    /// How many victories were declared.
    pub(crate) victories: u32,
    /// How many times a monitor proposed itself.
    pub(crate) starts: u32,
    /// The increase of the highest election epoch.
    pub(crate) epoch_increase: u32,
    /// Microseconds until a monitor called an election.
    pub(crate) first_call_us: Option<u64>,
    /// Microseconds until the first victory.
    pub(crate) first_victory_us: Option<u64>,
    /// Microseconds until the last member joined the final quorum, if that happened in this phase.
    pub(crate) settle_us: Option<u64>,
}

/// The headings of [`Outcome::text_columns`].
pub(crate) const TEXT_COLUMNS: [&str; 2] = ["end", "first quorum"];

/// The headings of [`Outcome::numeric_columns`].
pub const NUMERIC_COLUMNS: [&str; 6] = ["elections", "starts", "epoch +", "notice", "victory", "settle"];

/// How many of [`NUMERIC_COLUMNS`] are counts; the rest are times.
pub const COUNT_COLUMNS: usize = 3;

impl Outcome {
    pub(crate) fn text_columns(&self) -> [&str; 2] {
        [&self.end, &self.first_quorum]
    }

    /// Times are in microseconds, or `None` if the event did not occur.
    pub(crate) fn numeric_columns(&self) -> [Option<u64>; 6] {
        let count = |n: u32| Some(u64::from(n));
        [
            count(self.victories),
            count(self.starts),
            count(self.epoch_increase),
            self.first_call_us,
            self.first_victory_us,
            self.settle_us,
        ]
    }
}

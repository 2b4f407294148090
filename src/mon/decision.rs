//! The record of a monitor's decision: the branches that it took, and the values that it compared.

use super::branches::Level;
use crate::{Branch, Rank, RankSet};

/// The maximum number of values recorded with one branch.
pub const VALUES_MAX: usize = 3;

/// A branch that a monitor's code took, with the values that it compared or chose, such as epochs and ranks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub branch: Branch,
    /// The values, in the order of [`Branch::values`]. Unused entries are 0.
    pub values: [i64; VALUES_MAX],
}

/// A type that can be recorded in a [`Step`].
pub trait Value {
    /// Encodes the value as an integer. `None` becomes -1, and a set becomes a bit mask.
    fn value(self) -> i64;
}

macro_rules! values {
    ($($type:ty: $value:ident => $number:expr;)*) => {
        $(impl Value for $type {
            fn value(self) -> i64 {
                let $value = self;
                $number
            }
        })*
    };
}

values! {
    bool: flag => flag.into();
    u8: n => n.into();
    u32: n => n.into();
    u64: n => n as i64;
    usize: n => n as i64;
    Rank: rank => rank.0.into();
    Option<Rank>: rank => rank.map_or(-1, Value::value);
    RankSet: ranks => ranks.0.value();
}

/// The branches taken while handling one input, in order. The buffer is reused between inputs.
#[derive(Clone, Debug, Default)]
pub struct Path {
    steps: Vec<Step>,
}

impl Path {
    pub fn clear(&mut self) {
        self.steps.clear();
    }

    /// Records that `branch` was taken. `take1`, `take2` and `take3` also record one, two or three values.
    pub fn take(&mut self, branch: Branch) {
        self.take3(branch, 0_u32, 0_u32, 0_u32);
    }

    pub(crate) fn take1(&mut self, branch: Branch, a: impl Value) {
        self.take3(branch, a, 0_u32, 0_u32);
    }

    pub(crate) fn take2(&mut self, branch: Branch, a: impl Value, b: impl Value) {
        self.take3(branch, a, b, 0_u32);
    }

    pub fn take3(&mut self, branch: Branch, a: impl Value, b: impl Value, c: impl Value) {
        self.steps.push(Step { branch, values: [a.value(), b.value(), c.value()] });
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// Returns the branches of [`Level::Choice`], in the order taken.
    pub fn choices(&self) -> impl Iterator<Item = Branch> {
        self.steps.iter().map(|step| step.branch).filter(|branch| branch.level() == Level::Choice)
    }
}

//! Records the branches that a test takes, for the coverage report.

use std::cell::RefCell;
use std::collections::BTreeSet;

use monscope_core::mon::Branch;
use monscope_core::mon::branches::BRANCHES;
use monscope_core::mon::decision::Path;
use monscope_core::player::Player;

thread_local! {
    static TAKEN: RefCell<BTreeSet<Branch>> = const { RefCell::new(BTreeSet::new()) };
}

pub(crate) fn record_path(path: &Path) {
    let steps = path.steps().iter().map(|step| step.branch);
    TAKEN.with_borrow_mut(|taken| taken.extend(steps));
}

/// Records every branch that the run has taken so far.
pub(crate) fn record_run(player: &Player) {
    let world = player.world();
    let ids = BRANCHES.iter().filter(|id| world.has_taken(**id, None));
    TAKEN.with_borrow_mut(|taken| taken.extend(ids));
}

/// Runs a test and returns the branches that it recorded.
pub(crate) fn collect(test: impl FnOnce()) -> BTreeSet<Branch> {
    TAKEN.take();
    test();
    TAKEN.take()
}

/// Registers functions both as unit tests and for the coverage report. Each must record at least one branch.
macro_rules! tests {
    ($($test:ident),+ $(,)?) => {
        pub(crate) const TESTS: &[(&str, fn())] = &[$((stringify!($test), $test)),+];

        #[cfg(test)]
        mod tests {
            $(
                #[test]
                fn $test() {
                    assert_ne!(super::super::taken::collect(super::$test), Default::default());
                }
            )+
        }
    };
}
pub(crate) use tests;

//! Seeded clusters with a few overlapping faults.

use monscope_test_support::dice::Dice;

pub(super) const STRETCH: &str = "monitors 5\n\
    edition modern\n\
    strategy connectivity\n\
    mon a location dc1\n\
    mon b location dc1\n\
    mon c location dc2\n\
    mon d location dc2\n\
    mon e location dc3\n\
    tiebreaker e";

pub(super) fn scenario_text(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let (kind, size) = (dice.below(8), dice.pick(&[2, 3, 3, 4, 5, 5, 5, 7]));
    let (size, mut text) = match kind {
        0..=2 => (size, format!("monitors {size}")),
        3 => (size, format!("monitors {size}\nedition modern")),
        4 => (size, format!("monitors {size}\nedition modern\nstrategy disallow\ndisallowed {}", dice.below(size))),
        5 | 6 => (size, format!("monitors {size}\nedition modern\nstrategy connectivity")),
        _ => (5, STRETCH.to_owned()),
    };
    let setting = dice.pick(&[
        "",
        "",
        "",
        "latency 20ms..60ms",
        "latency 100ms..400ms",
        "session messenger",
        "session lossy\nloss 0.05",
        "option mon_lease 2s",
        "option mon_election_timeout 12s",
    ]);
    text += &format!("\nseed {seed}\n{setting}");
    let mut at_ms = 10_000;
    for _ in 0..=dice.below(4) {
        let longest_gap_ms = dice.pick(&[1, 3_000, 20_000, 60_000]);
        at_ms += dice.below(longest_gap_ms);
        text += &format!("\nat {at_ms}ms {}", action(size, kind >= 4, &mut dice));
    }
    text
}

fn action(size: u64, has_rules: bool, dice: &mut Dice) -> String {
    let a = dice.below(size);
    let b = (a + 1 + dice.below(size - 1)) % size;
    match dice.below(24) {
        0..=3 => format!("kill {a}"),
        4..=7 => format!("cut {a} - {b}"),
        8..=10 => format!("cut {a} -> {b}"),
        11 | 12 => format!("quorum exit {a}"),
        13 => format!("pause {a}"),
        14 | 15 => {
            let (left, right): (Vec<_>, Vec<_>) = (0..size).partition(|mon| *mon == a || *mon != b && dice.once_in(2));
            let join = |mons: Vec<u64>| mons.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
            format!("partition {} | {}", join(left), join(right))
        }
        16 => format!("filter {a} - {b} {}", dice.pick(&["lease", "ack", "victory", "begin", "propose"])),
        17 => format!("clock {a} {}", dice.pick(&["+8s", "-8s", "+1s"])),
        18 => dice.pick(&["heal", "commit 1", "commit 30", "latency 3s"]).to_owned(),
        19 if has_rules => format!("disallow {a}"),
        _ => format!("{} {a}", dice.pick(&["restart", "wipe", "resume", "quorum enter", "remove", "restart"])),
    }
}

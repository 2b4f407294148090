use super::{meets_expectations, scenario};

fn assert_met(text: &str) {
    assert!(meets_expectations(&scenario(text)), "{text}");
}

#[test]
fn all_up_needs_every_member_of_the_monmap_running() {
    assert_met("monitors 3\nat 5s kill 2\nat 9s restart 2\nexpect at 6s never all_up\nexpect at 9s all_up");
    assert_met("monitors 3\nat 5s pause 2\nexpect at 6s never all_up");
    assert_met("monitors 3\nat 5s cut 0 - 1\nat 5s quorum exit 2\nexpect at 6s all_up");
    assert_met("monitors 3\nat 5s remove 2\nexpect at 30s all_up state 2 down");
}

#[test]
fn left_out_needs_a_quorum_and_a_running_monitor_outside_it() {
    assert_met("monitors 3\nexpect by 30s never left_out");
    assert_met("monitors 3\nat 5s partition 0 1 | 2\nexpect at 40s left_out");
    assert_met("monitors 3\nat 5s quorum exit 2\nexpect at 40s left_out");
    assert_met("monitors 3\nat 5s kill 2\nexpect by 40s never left_out");
    assert_met("monitors 3\nat 5s pause 2\nexpect by 40s never left_out");
    assert_met("monitors 4\nat 5s partition 0 1 | 2 3\nexpect at 40s never left_out");
}

#[test]
fn elections_can_have_a_lower_bound() {
    let run = "monitors 3\nat 10s restart 2\nat 20s restart 2\n";
    assert_met(&format!("{run}expect at 30s elections == 2 from 5s to 30s elections >= 2 from 5s to 30s"));
    assert_met(&format!("{run}expect at 30s never elections >= 3 from 5s to 30s"));
    // It is met as soon as the count is reached.
    assert_met(&format!("{run}expect by 15s elections >= 1 from 5s to 30s"));
}

#[test]
fn monitors_may_be_named_all_up_or_left_out() {
    assert_met("monitors all_up left_out c\nexpect at 5s quorum all_up left_out c");
}

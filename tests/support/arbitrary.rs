//! Generates random scenarios. The core's unit tests include this file.

use monscope_core::mon::branches::BRANCHES;
use monscope_core::mon::release::feature::RELEASES;
use monscope_core::mon::release::options::{OPTIONS, Unit};
use monscope_core::mon::{
    self, ClockOffset, Edition, ElectionRule, Features, Kind, LeaseState, MonId, Options, Rank, Release, RulesOff,
    Span, State, Time,
};
use monscope_core::scenario::format::keywords;
use monscope_core::scenario::lesson::Translations;
use monscope_core::scenario::{
    Answer, By, Concept, Condition, Every, Expect, Hide, Loop, Note, Origin, Overlay, Question, RankOrder,
    ReportedLeader, Scenario, Scripted, Then, When, action_name, limits,
};
use monscope_core::sim::{
    Action, HealLink, How, MessageOp, MessageRef, MonSpec, Network, Session, Share, Starts, default_addr, default_name,
};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};

fn arb_micros(max_us: u64) -> impl Strategy<Value = u64> {
    prop_oneof![
        (0..=max_us / 1_000_000).prop_map(|secs| secs * 1_000_000),
        (0..=max_us.min(100_000_000) / 1_000).prop_map(|ms| ms * 1_000),
        0..=max_us,
    ]
}

fn arb_time() -> impl Strategy<Value = Time> {
    arb_micros(limits::TIME_MAX).prop_map(Time)
}

fn arb_span(max_us: u64) -> impl Strategy<Value = Span> {
    arb_micros(max_us).prop_map(Span)
}

fn arb_latency() -> impl Strategy<Value = (Span, Span)> {
    (arb_span(limits::LATENCY_MAX), arb_span(limits::LATENCY_MAX)).prop_map(|(a, b)| (a.min(b), a.max(b)))
}

fn arb_text() -> impl Strategy<Value = String> {
    prop_oneof![
        "[a-z]{1,8}( [a-z']{1,8}){0,3}",
        "\\PC{0,30}",
        select(vec!["", " ", "#", "a # b", "\"", "\\", "\\n", "a\nb\tc", "<script>", "# \"x\"", "一个 leader"])
            .prop_map(str::to_owned),
    ]
}

fn arb_names(mon_count: usize) -> impl Strategy<Value = Vec<String>> {
    let ambiguous_names = "none leader by 2 07 1.5 1e3 user then never state all node-1.example.com how A+b";
    let ambiguous_names = select(ambiguous_names.split(' ').collect::<Vec<_>>());
    let name = prop_oneof![
        4 => "[a-z][a-z0-9._-]{0,9}".prop_map(|name| keywords::strip_mon_prefix(&name).to_owned()),
        1 => ambiguous_names.prop_map(str::to_owned),
    ];
    let custom_names = vec(name, mon_count).prop_filter("names are unique", |names| {
        (1..names.len()).all(|i| !names[..i].contains(&names[i])) && !names.iter().any(String::is_empty)
    });
    prop_oneof![Just((0..mon_count).map(default_name).collect()), custom_names]
}

fn arb_addr(index: usize) -> impl Strategy<Value = String> {
    prop_oneof![
        3 => Just(default_addr(index)),
        1 => any::<u8>().prop_map(move |x| format!("10.{x}.1.{index}:3300")),
        1 => any::<u16>().prop_map(move |x| format!("[fd00::{x:x}:{index:x}]:6789")),
    ]
}

fn arb_features() -> impl Strategy<Value = Option<Features>> {
    let bits = (0..=Features::ALL.con, 0..=Features::ALL.mon);
    proptest::option::weighted(0.1, bits.prop_map(|(con, mon)| Features { con, mon }))
}

fn arb_release() -> impl Strategy<Value = Release> {
    select(RELEASES).prop_map(|name| Release::find(name).unwrap_or_default())
}

/// Generates the initial monmap members, followed by up to two non-members.
fn arb_monitors() -> impl Strategy<Value = Vec<MonSpec>> {
    let names_and_counts =
        (1..=limits::MONS_MAX as usize, 0..=2_usize).prop_flat_map(|(mon_count, non_member_count)| {
            (arb_names(mon_count), Just(mon_count.saturating_sub(non_member_count).max(1)))
        });
    names_and_counts.prop_flat_map(|(names, member_count)| {
        let mon_count = names.len();
        let to_monitor = |(index, name): (usize, String)| arb_monitor(index, name, index < member_count, mon_count);
        names.into_iter().enumerate().map(to_monitor).collect::<Vec<_>>()
    })
}

fn arb_monitor(index: usize, name: String, is_member: bool, mon_count: usize) -> impl Strategy<Value = MonSpec> {
    let rarely_some = |strategy| proptest::option::weighted(0.1, strategy);
    let starts = prop_oneof![4 => Just(Starts::Up), 1 => Just(Starts::Down)];
    let basic_fields = (
        arb_addr(index),
        proptest::option::weighted(0.2, 0..=limits::EPOCH_MAX as u32),
        prop::bool::weighted(0.9),
        starts,
    );
    let stored_state = (
        proptest::option::weighted(0.1, any::<bool>()),
        rarely_some(0..=limits::VERSION_MAX),
        prop_oneof![9 => Just(Vec::new()), 1 => arb_mons(mon_count)],
        proptest::option::weighted(0.1, (0..=limits::EPOCH_MAX as u32, select(State::ALL.to_vec()), "[a-f0-9-]{1,36}")),
        proptest::option::weighted(0.5, Just("10.9.9.9:6789".to_owned())),
    );
    let locations = select(vec!["dc1", "dc2", "a", "b", "by", "node-1.example.com"]);
    let map_entry = (
        proptest::option::weighted(0.3, locations.prop_map(str::to_owned)),
        prop_oneof![9 => Just(0), 1 => any::<u16>()],
        prop_oneof![9 => Just(0), 1 => any::<u16>()],
        proptest::option::weighted(0.1, arb_release()),
    );
    (basic_fields, stored_state, map_entry, arb_features(), arb_features()).prop_map(
        move |((addr, epoch, capable, starts), stored_state, map_entry, features, required_features)| MonSpec {
            monmap_epoch: stored_state.3.as_ref().map(|stored| stored.0),
            state: stored_state.3.as_ref().map(|stored| stored.1),
            fsid: stored_state.3.as_ref().map(|stored| stored.2.clone()),
            name: name.clone(),
            addr,
            epoch,
            capable,
            starts,
            is_member,
            joined: stored_state.0,
            last_committed: stored_state.1,
            location: map_entry.0,
            priority: map_entry.1,
            weight: map_entry.2,
            release: map_entry.3,
            features,
            required_features,
            own_map: stored_state.2,
            public_addr: stored_state.4,
        },
    )
}

fn arb_mon(mon_count: usize) -> impl Strategy<Value = MonId> {
    (0..mon_count as u8).prop_map(MonId)
}

fn arb_mons(mon_count: usize) -> impl Strategy<Value = Vec<MonId>> {
    subsequence((0..mon_count as u8).map(MonId).collect::<Vec<_>>(), 1..=mon_count)
}

fn arb_mon_pair(mon_count: usize) -> impl Strategy<Value = (MonId, MonId)> {
    (0..mon_count as u8, 1..mon_count as u8)
        .prop_map(move |(first, distance)| (MonId(first), MonId((first + distance) % mon_count as u8)))
}

fn arb_cut_mode() -> impl Strategy<Value = How> {
    select(vec![How::Drop, How::Reset])
}

fn arb_probability() -> impl Strategy<Value = Share> {
    (0..=Share::ALL.0).prop_map(Share)
}

fn arb_network() -> impl Strategy<Value = Network> {
    (arb_latency(), select(Session::ALL.as_slice()), arb_probability(), arb_probability()).prop_map(
        |(latency, session, loss, duplicate)| Network {
            latency,
            session,
            loss: if session.supports_loss() { loss } else { Share::NONE },
            duplicate: if session == Session::Lossy { duplicate } else { Share::NONE },
        },
    )
}

fn arb_message_action(mon_count: usize) -> impl Strategy<Value = Action> {
    let operation = prop_oneof![
        Just(MessageOp::Drop),
        Just(MessageOp::Duplicate),
        Just(MessageOp::Deliver),
        arb_span(limits::LATENCY_MAX).prop_map(MessageOp::Delay),
    ];
    let ordinal = 1..=limits::ORDINAL_MAX as u32;
    (arb_mon_pair(mon_count), select(Kind::ALL.as_slice()), ordinal, operation).prop_map(
        |((from, to), kind, ordinal, operation)| Action::Message {
            message: MessageRef { kind, from, to, ordinal },
            op: operation,
        },
    )
}

fn clear_loss(action: &mut Action) {
    if let Action::Loss { share, .. } = action {
        *share = Share::NONE;
    }
}

pub fn arb_action(mon_count: usize) -> BoxedStrategy<Action> {
    let actions_without_link = prop_oneof![
        Just(Action::Boot(Vec::new())),
        arb_mons(mon_count).prop_map(Action::Boot),
        arb_mons(mon_count).prop_map(Action::Kill),
        arb_mons(mon_count).prop_map(Action::Restart),
        arb_mons(mon_count).prop_map(Action::Pause),
        arb_mons(mon_count).prop_map(Action::Resume),
        arb_mons(mon_count).prop_map(Action::Wipe),
        arb_mons(mon_count).prop_map(Action::Terminate),
        arb_mons(mon_count).prop_map(Action::KillHost),
        arb_mon(mon_count).prop_map(Action::Add),
        arb_mon(mon_count).prop_map(Action::Remove),
        select(mon::Strategy::ALL.as_slice()).prop_map(Action::SetStrategy),
        arb_mon(mon_count).prop_map(Action::Disallow),
        arb_mon(mon_count).prop_map(Action::Allow),
        arb_mon(mon_count).prop_map(Action::SetTiebreaker),
        (arb_mon(mon_count), select(vec!["dc1", "by", "a"]))
            .prop_map(|(mon, location)| Action::SetLocation { mon, location: location.to_owned() }),
        Just(Action::DisableStretch),
        (1..=limits::COMMITS_MAX as u32, proptest::option::of(arb_mon(mon_count)))
            .prop_map(|(count, mon)| Action::Commit { count, mon }),
        arb_mon(mon_count).prop_map(Action::QuorumExit),
        arb_mon(mon_count).prop_map(Action::QuorumEnter),
        Just(Action::Heal(None)),
        arb_latency().prop_map(|range| Action::Latency { link: None, range }),
        arb_probability().prop_map(|share| Action::Loss { link: None, share }),
    ];
    if mon_count < 2 {
        return actions_without_link.boxed();
    }
    let partition = (arb_mons(mon_count), any::<Index>(), arb_cut_mode()).prop_filter_map(
        "two groups",
        |(ids, split_index, how)| {
            let split_index = 1 + split_index.index(ids.len().max(2) - 1);
            (split_index < ids.len()).then(|| Action::Partition {
                groups: vec![ids[..split_index].to_vec(), ids[split_index..].to_vec()],
                how,
            })
        },
    );
    let cut_arguments = (arb_mon_pair(mon_count), any::<bool>(), arb_cut_mode());
    prop_oneof![
        actions_without_link,
        arb_message_action(mon_count),
        (arb_mon(mon_count), prop_oneof![Just(0), -999..999, -4_000_000..4_000_000])
            .prop_map(|(mon, ms)| Action::Clock { mon, offset: ClockOffset::from_ms(ms) }),
        (arb_mon_pair(mon_count), arb_probability()).prop_map(|(link, share)| Action::Loss { link: Some(link), share }),
        cut_arguments.prop_map(|((from, to), both, how)| Action::Cut { from, to, both, how }),
        (arb_mon_pair(mon_count), any::<bool>(), subsequence(Kind::ALL.to_vec(), 1..4))
            .prop_map(|((from, to), both, kinds)| Action::Filter { from, to, both, kinds }),
        (arb_mon_pair(mon_count), any::<bool>()).prop_map(|((from, to), both)| Action::Heal(Some(HealLink {
            from,
            to,
            both
        }))),
        (arb_mon_pair(mon_count), arb_latency()).prop_map(|(link, range)| Action::Latency { link: Some(link), range }),
        partition,
    ]
    .boxed()
}

fn arb_repetition(mon_count: usize) -> impl Strategy<Value = Every> {
    let follow_up =
        (arb_span(limits::TIME_MAX), arb_action(mon_count)).prop_map(|(after, action)| Then { after, action });
    let schedule = (arb_micros(1_000_000_000), 0..50_u64, arb_span(limits::TIME_MAX / 2));
    (schedule, arb_action(mon_count), vec(follow_up, 0..3)).prop_map(|((period, round_count, from), action, then)| {
        let period = Span(period.max(limits::PERIOD_MIN));
        let from = Time(from.0);
        Every { period, from, to: Time((from.0 + period.0 * round_count).min(limits::TIME_MAX)), action, then }
    })
}

fn arb_time_range() -> impl Strategy<Value = (Time, Time)> {
    (arb_time(), arb_time()).prop_map(|(a, b)| (a.min(b), a.max(b)))
}

/// Generates conditions in the order of the grammar's condition table, because the parser returns them in that order.
fn arb_conditions(mon_count: usize) -> impl Strategy<Value = Vec<Condition>> {
    fn up_to<T: std::fmt::Debug + 'static>(
        max_count: usize,
        values: impl Strategy<Value = T> + 'static,
        condition: fn(T) -> Condition,
    ) -> BoxedStrategy<Vec<Condition>> {
        vec(values.prop_map(condition), 0..=max_count).boxed()
    }
    use proptest::option::of;
    let ranks = arb_mons(mon_count).prop_map(|ids| ids.into_iter().map(|id| Rank(id.0)).collect());
    let violation = select(vec![None, Some("SAFE-3"), Some("SAFE-6a"), Some("SAFE-11")]);
    let message_limits = (select(&Kind::ALL[..]), 0..100_u32, arb_time_range());
    let epochs = || 0..=limits::EPOCH_MAX as u32;
    let lists_by_kind = vec![
        up_to(1, of(arb_mon(mon_count)), Condition::Leader),
        up_to(1, ranks, Condition::Quorum),
        up_to(2, (arb_mon(mon_count), select(&State::ALL[..])), |(id, state)| Condition::State(id, state)),
        up_to(1, 0..1_000_u32, Condition::Epoch),
        up_to(1, 0..1_000_u32, Condition::Victories),
        up_to(2, (select(BRANCHES), of(arb_mon(mon_count))), |(branch, id)| Condition::BranchTaken(branch, id)),
        up_to(1, Just(()), |()| Condition::TwoLeaders),
        up_to(1, 0..31_u32, Condition::Leaders),
        up_to(1, arb_span(limits::TIME_MAX), Condition::Outage),
        up_to(1, arb_span(limits::TIME_MAX), Condition::Unwritable),
        up_to(1, Just(()), |()| Condition::Serving),
        up_to(2, (0..100_u32, arb_time_range()), |(count, (from, to))| Condition::Elections { count, from, to }),
        up_to(2, message_limits, |(kind, max_count, (from, to))| Condition::Messages { kind, max_count, from, to }),
        up_to(2, violation, |id| Condition::Violation(id.map(str::to_owned))),
        up_to(1, (arb_mon(mon_count), epochs()), |(id, epoch)| Condition::MonmapEpoch(id, epoch)),
        up_to(1, (arb_mon(mon_count), 0..=limits::VERSION_MAX), |(id, version)| Condition::LastCommitted(id, version)),
        up_to(2, (arb_mon(mon_count), select(&LeaseState::ALL[..])), |(id, state)| Condition::Lease(id, state)),
        up_to(2, of(arb_mon(mon_count)), Condition::ClockWarning),
        up_to(1, Just(()), |()| Condition::AllUp),
        up_to(1, Just(()), |()| Condition::LeftOut),
        up_to(2, (0..100_u32, arb_time_range()), |(count, (from, to))| Condition::ElectionsAtLeast { count, from, to }),
    ];
    lists_by_kind.prop_map(|lists| lists.concat()).prop_filter("something is expected", |lists| !lists.is_empty())
}

fn arb_expectation(mon_count: usize) -> impl Strategy<Value = Expect> {
    (arb_time(), any::<bool>(), any::<bool>(), arb_conditions(mon_count)).prop_map(
        |(at, is_deadline, never, conditions)| Expect {
            when: if is_deadline { When::By(at) } else { When::At(at) },
            never,
            conditions,
        },
    )
}

fn arb_options(mon_count: usize) -> impl Strategy<Value = Options> {
    vec((select(OPTIONS), any::<u64>()), 0..3).prop_map(move |changes| {
        let mut options = Options::default();
        for (option, value) in changes {
            let (min, max) = match option.unit {
                Unit::Names => (0, (1 << mon_count) - 1),
                unit => limits::option_scale_and_range(unit).1,
            };
            option.set(&mut options, min + value % (max - min + 1));
        }
        options
    })
}

fn arb_origin(mon_count: usize) -> impl Strategy<Value = Origin> {
    let reported_leader = prop_oneof![
        Just(ReportedLeader::Unknown),
        Just(ReportedLeader::Unnamed),
        Just(ReportedLeader::OutOfQuorum),
        arb_mon(mon_count).prop_map(ReportedLeader::Mon)
    ];
    let imported_origin = (select(keywords::IMPORT_COMMANDS), arb_mons(mon_count), any::<bool>(), reported_leader);
    prop_oneof![
        4 => Just(Origin::Written),
        1 => imported_origin.prop_map(|(command, down, has_down, reported_leader)| Origin::Ceph {
            command,
            down: if has_down { down } else { Vec::new() },
            leader: reported_leader,
        }),
    ]
}

pub fn scenario() -> impl Strategy<Value = Scenario> {
    arb_monitors().prop_flat_map(|monitors| {
        let mon_count = monitors.len();
        let rank_order = prop_oneof![Just(RankOrder::ByAddress), Just(RankOrder::AsListed)];
        let actor = prop_oneof![Just(By::Author), Just(By::User)];
        let scripted =
            (arb_time(), arb_action(mon_count), actor).prop_map(|(at, action, by)| Scripted { at, action, by });
        let note = (arb_time(), arb_text()).prop_map(|(at, text)| Note { at, text, ..Note::default() });
        let answer = (arb_text(), any::<bool>(), proptest::option::of(arb_text()));
        let answer = answer.prop_map(|(text, is_correct, explanation)| Answer {
            text,
            is_correct,
            explanation,
            ..Answer::default()
        });
        let question = (arb_time(), arb_text(), vec(answer, 1..4)).prop_map(|(at, prompt, mut answers)| {
            // Clear the explanations of duplicate answers: a `because` line always attaches to the first match.
            for index in 1..answers.len() {
                let (earlier_answers, rest) = answers.split_at_mut(index);
                if earlier_answers.iter().any(|other| other.text == rest[0].text) {
                    rest[0].explanation = None;
                }
            }
            Question { at, prompt, answers, ..Question::default() }
        });
        let loops = arb_time_range().prop_map(|(from, to)| Loop { from, to });
        let cluster = (
            arb_text(),
            rank_order,
            prop_oneof![Just(0), 1..=limits::EPOCH_MAX as u32],
            proptest::option::of("[0-9a-f-]{36}"),
            select(mon::Strategy::ALL.as_slice()),
            prop_oneof![Just(Vec::new()), arb_mons(mon_count)],
            (
                proptest::option::of(arb_mon(mon_count)),
                prop_oneof![Just(Vec::new()), arb_mons(mon_count)],
                proptest::option::of(arb_release()),
                prop::bool::weighted(0.3),
            ),
        );
        let engine = proptest::option::of(1..u32::MAX);
        let overlays = subsequence(Overlay::ALL.to_vec(), 0..=Overlay::ALL.len());
        let hide = (subsequence(Concept::ALL.to_vec(), 1..=Concept::ALL.len()), proptest::option::of(arb_time()))
            .prop_map(|(concepts, until)| Hide { concepts: concepts.into_iter().collect(), until });
        let run_settings = (
            any::<u64>(),
            arb_network(),
            arb_options(mon_count),
            arb_origin(mon_count),
            engine,
            overlays,
            vec(hide, 0..3),
        );
        let script = (vec(scripted, 0..6), vec(arb_repetition(mon_count), 0..3));
        let story = (vec(note, 0..4), vec(arb_expectation(mon_count), 0..4), vec(question, 0..3), vec(loops, 0..3));
        (Just(monitors), cluster, run_settings, script, story).prop_map(
            |(monitors, cluster, run_settings, script, story)| {
                let mut scenario = Scenario {
                    title: cluster.0,
                    monitors,
                    rank_order: cluster.1,
                    monmap_epoch: cluster.2,
                    fsid: cluster.3,
                    edition: Edition::Modern,
                    strategy: cluster.4,
                    disallowed: cluster.5,
                    tiebreaker: cluster.6.0,
                    marked_down: cluster.6.1,
                    min_release: cluster.6.2,
                    seed: run_settings.0,
                    network: run_settings.1,
                    options: run_settings.2,
                    rules_off: RulesOff::NONE,
                    script: script.0,
                    every: script.1,
                    notes: story.0,
                    expects: story.1,
                    questions: story.2,
                    title_translations: Translations::new(),
                    loops: story.3,
                    overlays: run_settings.5.into_iter().collect(),
                    hide: run_settings.6,
                    compare: Vec::new(),
                    origin: run_settings.3,
                    import_remarks: Vec::new(),
                    unsolved_comment: None,
                    engine: run_settings.4,
                };
                if cluster.6.3 {
                    downgrade_to_luminous(&mut scenario);
                }
                if !scenario.network.session.supports_loss() {
                    let script_actions = scenario.script.iter_mut().map(|scripted| &mut scripted.action);
                    let repeated_actions = scenario.every.iter_mut().flat_map(|every| {
                        std::iter::once(&mut every.action).chain(every.then.iter_mut().map(|then| &mut then.action))
                    });
                    script_actions.chain(repeated_actions).for_each(clear_loss);
                }
                // Add a `boot` action for each monitor outside the initial monmap, because the parser creates such a
                // monitor only if the document refers to it.
                let boots = scenario.monitors.iter().enumerate().filter(|(_, mon)| !mon.is_member).map(|(index, _)| {
                    Scripted { at: Time::ZERO, action: Action::Boot(vec![MonId(index as u8)]), by: By::Author }
                });
                scenario.script.splice(0..0, boots.collect::<Vec<_>>());
                scenario.script.sort_by_key(|scripted| scripted.at);
                scenario.notes.sort_by_key(|note| note.at);
                scenario.expects.sort_by_key(|expect| expect.when.time());
                scenario.questions.sort_by_key(|question| question.at);
                scenario
            },
        )
    })
}

/// Switches to the Luminous edition with some rules off, and removes the settings and actions that it lacks.
fn downgrade_to_luminous(scenario: &mut Scenario) {
    scenario.edition = Edition::Luminous;
    scenario.strategy = mon::Strategy::Classic;
    let seed = scenario.seed;
    scenario.rules_off = ElectionRule::ALL.into_iter().filter(|rule| seed >> *rule as u8 & 1 == 1).collect();
    scenario.disallowed.clear();
    scenario.tiebreaker = None;
    scenario.marked_down.clear();
    scenario.min_release = None;
    for mon in &mut scenario.monitors {
        mon.release = None;
    }
    let is_supported = |action: &Action| !keywords::MODERN_ACTIONS.contains(&action_name(action));
    scenario.script.retain(|scripted| is_supported(&scripted.action));
    scenario
        .every
        .retain(|every| is_supported(&every.action) && every.then.iter().all(|then| is_supported(&then.action)));
}

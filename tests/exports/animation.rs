//! Animated SVGs and slides.

use std::io::Write;
use std::ops::Range;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;
use monscope_core::experiment::Comparison;
use monscope_core::input::read;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::text::Lang;
use monscope_test_support::cases::sample;
use monscope_view::draw::Form;
use monscope_view::draw::animation::{AnimatedElement, Animation, Track, svg};
use monscope_view::export::animation::slides::SlideDeck;
use monscope_view::export::animation::{AnimationOptions, busiest, exceeds_keyframes, record_animation, whole_story};
use monscope_view::wording::comparison::labels;

use super::image::theme;

pub(super) fn options(scenario: &Scenario) -> AnimationOptions {
    let (from, to) = whole_story(scenario);
    AnimationOptions {
        from,
        to,
        notes: true,
        uses_page_speed: false,
        width: 680.0,
        height: None,
        text_scale: 0.9,
        static_time: from,
        lang: Lang::En,
    }
}

fn render_svg(animation: &Animation) -> String {
    let (light, dark) = (theme::palette(false), theme::palette(true));
    svg(animation, &light, Some(&dark))
}

/// Whether every element is closed, in the right order.
fn has_balanced_tags(svg: &str) -> bool {
    let mut open = Vec::new();
    for tag in svg.split('<').skip(1).filter_map(|rest| rest.split_once('>')).map(|(tag, _)| tag) {
        let name = tag.split([' ', '/']).find(|word| !word.is_empty()).unwrap_or_default();
        match tag {
            _ if tag.starts_with('/') => {
                if open.pop() != Some(name) {
                    return false;
                }
            }
            _ if tag.ends_with('/') => {}
            _ => open.push(name),
        }
    }
    open.is_empty()
}

#[test]
fn every_story_plays_from_its_first_note_to_its_end() {
    for entry in sample(GALLERY) {
        let scenario = entry.scenario();
        let options = options(&scenario);
        let animation = record_animation(&scenario, &options);
        let Track(clock) = &animation.clock;
        assert_eq!(clock[0], (0, [options.from.0 as f32 / 1_000.0, 0.0]), "{}", entry.slug);
        assert!(
            clock.is_sorted_by(|previous, next| previous.0 <= next.0 && previous.1[0] <= next.1[0]),
            "{}",
            entry.slug
        );
        let text = render_svg(&animation);
        assert!(has_balanced_tags(&text) && !text.contains("<script"), "{}", entry.slug);
        let last_note = &scenario.notes.last().expect("a story has notes").text;
        let prefix: String = last_note.chars().take_while(|letter| !"`'".contains(*letter)).take(20).collect();
        assert!(text.contains(&prefix), "{}: {last_note}", entry.slug);
        assert!(gzip_size(&text) < MAX_GZIP_BYTES, "{}: {} bytes", entry.slug, gzip_size(&text));
    }
}

/// The size limit for the full animation of any built-in scenario.
const MAX_GZIP_BYTES: usize = 13_000;

fn gzip_size(text: &str) -> usize {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(text.as_bytes()).and_then(|()| encoder.finish()).expect("writing to memory succeeds").len()
}

#[test]
fn a_run_without_notes_has_a_slide_for_each_action_and_each_leader() {
    let scenario = read("monitors 5\nat 12s kill 0\n").expect("a valid scenario");
    let options = options(&scenario);
    assert_eq!(options.from, Time::from_ms(11_000));
    let contents: Vec<_> =
        SlideDeck::new(&scenario, &options).slides.iter().map(|slide| format!("{:?}", slide.shapes)).collect();
    assert_eq!(contents.len(), 2);
    let leader = r#"text: "leader""#;
    assert!(contents[0].contains("killed at") && !contents[0].contains(leader), "{}", contents[0]);
    assert!(contents[1].contains(leader), "{}", contents[1]);

    let story = gallery::first();
    assert_eq!(SlideDeck::new(&story, &self::options(&story)).slides.len(), story.notes.len());
}

#[test]
fn leaders_and_messages_appear_at_the_right_times() {
    let scenario = gallery::first();
    let animation = record_animation(&scenario, &options(&scenario));
    let Track(clock) = &animation.clock;
    // Converts simulated time to animation time.
    let animation_time = |ms: f32| {
        let after = clock.iter().position(|(_, at)| at[0] > ms).expect("within the run");
        let ((t0, [a0, _]), (t1, [a1, _])) = (clock[after - 1], clock[after]);
        t0 + ((t1 - t0) as f32 * (ms - a0) / (a1 - a0)) as u32
    };
    let shows_text = |text: &str, at: u32| {
        animation.elements.iter().any(|element| match element {
            AnimatedElement::Static(shape, visible_spans) => {
                format!("{shape:?}").contains(text) && visible_spans.iter().any(|span| span.contains(&at))
            }
            _ => false,
        })
    };
    assert!(shows_text("mon.a leads", animation_time(5_000.0)));
    assert!(!shows_text("mon.a leads", animation_time(15_000.0)));
    assert!(shows_text("mon.b leads in epoch 6", animation_time(30_000.0)));
    let count_moving = |at: u32| {
        let spans = animation.elements.iter().filter_map(|element| match element {
            AnimatedElement::Moving(_, Track(keyframes)) => Some(keyframes[0].0..keyframes[keyframes.len() - 1].0),
            _ => None,
        });
        spans.filter(|span| span.contains(&at)).count()
    };
    // The progress bar is always moving.
    assert!(count_moving(animation_time(19_400.0)) > 10 && count_moving(animation_time(15_000.0)) == 1);
}

#[test]
fn an_animation_with_page_timing_matches_the_page_clock() {
    const FRAME_MS: u32 = 16;
    let scenario = gallery::first();
    let animation =
        record_animation(&scenario, &AnimationOptions { uses_page_speed: true, notes: false, ..options(&scenario) });
    let mut player = Player::new(scenario);
    let (mut phases, mut clock, mut frames) = (Phases::new(&player), PhaseClock::default(), vec![0.0]);
    for (elapsed_ms, [at, _]) in animation.clock.0 {
        let frame = (elapsed_ms / FRAME_MS) as usize;
        while frames.len() < frame + 2 {
            clock.play(u64::from(FRAME_MS) * 1_000, 1_000, (&mut player, &mut phases), None);
            frames.push(player.now().0 as f32 / 1_000.0);
        }
        let page = frames[frame] - 20.0..=frames[frame + 1] + 20.0;
        assert!(page.contains(&at), "after {elapsed_ms} ms: {at} ms, but the page is in {page:?}");
    }
}

#[test]
fn markup_in_a_scenario_is_escaped() {
    let text =
        "title <script>alert(1)</script>\nmonitors 3\nat 0s boot\nnote 0s \"<img src=x onerror=alert(1)> & ]]>\"";
    let scenario = read(text).expect("a scenario");
    let text = render_svg(&record_animation(&scenario, &options(&scenario)));
    assert!(!text.contains("<script") && !text.contains("<img") && text.contains("&lt;img"));
}

#[test]
fn the_committed_leader_dies_animation_is_up_to_date() {
    let scenario = gallery::first();
    let options = AnimationOptions {
        from: Time::from_ms(11_500),
        to: Time::from_ms(25_500),
        static_time: Time::from_ms(19_400),
        ..options(&scenario)
    };
    let rendered = render_svg(&record_animation(&scenario, &options)) + "\n";
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/leader-dies.svg");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&path, &rendered).expect("a writable file");
    }
    let committed = std::fs::read_to_string(path).unwrap_or_default();
    assert!(committed == rendered, "`UPDATE=1 cargo test --test exports animation` writes docs/leader-dies.svg");
}

#[test]
fn an_animation_shows_a_short_pulse_for_each_lease() {
    let scenario = read("monitors 3").expect("a valid scenario");
    let animation = record_animation(
        &scenario,
        &AnimationOptions { from: Time::from_ms(5_000), to: Time::from_ms(11_000), ..options(&scenario) },
    );
    let pulses = animation.elements.iter().filter_map(|element| match element {
        AnimatedElement::Static(shape, ranges) if shape.pen.stroke == "leader" && shape.pen.round => Some(ranges),
        _ => None,
    });
    let pulses: Vec<_> = pulses.collect();
    assert_eq!(pulses.len(), 2, "expected one pulse for each peon: {:?}", animation.clock);
    for ranges in pulses {
        assert!(ranges.len() == 2 && ranges[0].len() < (ranges[0].end..ranges[1].start).len(), "{ranges:?}");
    }
}

/// Returns the leaders that start working during the default period of an animation.
fn elected_leaders(scenario: &Scenario) -> Vec<u8> {
    let (from, to) = whole_story(scenario);
    let mut player = Player::new(scenario.clone());
    player.advance_to(to);
    player
        .leader_terms()
        .iter()
        .filter(|period| period.at >= from)
        .filter_map(|period| Some(period.leader?.0))
        .collect()
}

#[test]
fn an_animation_waits_for_a_slow_failover() {
    for lease in [15, 45] {
        let scenario = read(&format!("monitors 3\noption mon_lease {lease}s\nat 10s kill a")).expect("a scenario");
        assert_eq!(elected_leaders(&scenario), [1], "mon_lease {lease}s");
        assert!(busiest(&scenario) > Time::from_ms(lease * 2_000), "mon_lease {lease}s");
    }
}

#[test]
fn an_animation_of_a_long_quiet_run_starts_at_the_first_fault() {
    let scenario = read("monitors 3\nat 10s kill a\nat 1000s restart a").expect("a scenario");
    assert_eq!(elected_leaders(&scenario), [1, 0]);
}

#[test]
fn an_animation_includes_repeated_actions_for_three_minutes() {
    for (end, failover_count) in [("140s", 3), ("3600s", 4)] {
        let text = format!("monitors 3\nevery 60s from 20s to {end} kill a then restart a after 30s");
        let scenario = read(&text).expect("a scenario");
        assert_eq!(elected_leaders(&scenario), [1, 0].repeat(failover_count), "{text}");
        assert!(busiest(&scenario) > Time::from_ms(20_000), "{text}");
    }
}

#[test]
fn an_animation_includes_a_late_boot() {
    let scenario = read("monitors 3\nat 0s boot b c\nat 50s boot a").expect("a scenario");
    assert_eq!(elected_leaders(&scenario), [1, 0]);
}

fn record(text: &str) -> Animation {
    let scenario = read(text).expect("a valid scenario");
    record_animation(&scenario, &options(&scenario))
}

#[test]
fn pings_that_are_too_brief_to_see_get_no_frames() {
    for edition in ["luminous", "modern"] {
        let mut player = Player::new(read(&format!("monitors 15\nedition {edition}\nat 10s kill a")).expect("valid"));
        player.advance_to(Time::from_ms(9_000));
        assert!(!exceeds_keyframes(&mut player, Time::from_ms(40_000), 200_000), "{edition}");
    }
}

#[test]
fn slow_pings_are_still_animated() {
    let moving_count = |edition: &str| {
        let animation = record(&format!("monitors 3\nedition {edition}\nlatency 450ms\nat 10s kill a"));
        animation.elements.iter().filter(|element| matches!(element, AnimatedElement::Moving(..))).count()
    };
    assert!(moving_count("modern") > moving_count("luminous"));
}

#[test]
fn nothing_covers_the_name_of_a_site() {
    let entry = GALLERY.iter().find(|entry| entry.slug == "two-sites").expect("a built-in scenario");
    let animation = record(entry.text);
    let stationary = animation.elements.iter().filter_map(|element| match element {
        AnimatedElement::Static(shape, ranges) => Some((shape, ranges)),
        _ => None,
    });
    let stationary: Vec<_> = stationary.collect();

    let mut name_count = 0;
    for (index, (name, name_ranges)) in stationary.iter().enumerate() {
        if !matches!(&name.form, Form::Text(line, ..) if name.pen.fill == "panel" && line.text().contains("dc")) {
            continue;
        }
        name_count += 1;

        let [x, y, ..] = name.at[0];
        for (shape, ranges) in &stationary[index + 1..] {
            let [left, top, width, height] = shape.at[0];
            let is_over_name = (left..left + width).contains(&x) && (top..top + height).contains(&y);
            let is_simultaneous = name_ranges.iter().any(|a| ranges.iter().any(|b| a.start < b.end && b.start < a.end));
            assert!(!(matches!(shape.form, Form::Boxes(_)) && is_over_name && is_simultaneous), "{name:?}");
        }
    }
    assert!(name_count >= 2);
}

/// Returns the simulated periods, in milliseconds, in which the animation shows a line that starts with `prefix`.
fn periods_showing(animation: &Animation, prefix: &str) -> Vec<Range<f32>> {
    // Captions are timed to the nearest 200 ms of playback.
    const ROUNDING_MS: u32 = 100;
    let Track(clock) = &animation.clock;
    let simulated_ms = |ms: u32| {
        let next = clock.partition_point(|(at, _)| *at <= ms);
        let (from_ms, [from, _]) = clock[next - 1];
        let Some(&(to_ms, [to, _])) = clock.get(next) else { return from };
        from + (to - from) * (ms - from_ms) as f32 / (to_ms - from_ms) as f32
    };

    let mut periods = Vec::new();
    for element in &animation.elements {
        if let AnimatedElement::Static(shape, ranges) = element
            && matches!(&shape.form, Form::Text(line, ..) if line.text().starts_with(prefix))
        {
            let to_period = |ms: &Range<u32>| simulated_ms(ms.start + ROUNDING_MS)..simulated_ms(ms.end - ROUNDING_MS);
            periods.extend(ranges.iter().map(to_period));
        }
    }
    periods
}

#[test]
fn a_note_is_replaced_when_the_cluster_changes_or_the_comparison_ends() {
    for change in ["at 15s kill a", "compare at 15s kill a", "compare monitors 5\ncompare until 15s"] {
        let animation = record(&format!("monitors 3\n{change}\nnote 10s \"First\"\nnote 40s \"Second\""));
        let periods = periods_showing(&animation, "First");
        assert!(matches!(&periods[..], [only] if (11_000.0..=15_500.0).contains(&only.end)), "{change}: {periods:?}");
        assert!(!periods_showing(&animation, "Second").is_empty(), "{change}");
    }

    let scenario = read("monitors 3\nnote 5s \"First\"\nat 10s kill a").expect("a scenario");
    let late_start = AnimationOptions { from: Time::from_ms(11_000), ..options(&scenario) };
    assert_eq!(periods_showing(&record_animation(&scenario, &late_start), "First"), []);
}

#[test]
fn no_note_of_a_story_or_lesson_outlasts_the_state_that_it_describes() {
    let course = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/course");
    let read_file = |path: &str| std::fs::read_to_string(course.join(path)).expect("a file of the course");
    let mut texts: Vec<String> = GALLERY.iter().map(|entry| entry.text.to_owned()).collect();
    texts.extend(read_file("lessons.txt").lines().map(|name| read_file(&format!("{name}/lesson.txt"))));

    for text in sample(texts) {
        let mut scenario = read(&text).expect("a scenario");
        for (index, note) in scenario.notes.iter_mut().enumerate() {
            note.text = format!("Note {index}.");
        }
        let animation = record_animation(&scenario, &options(&scenario));

        let mut player = Player::new(scenario.clone());
        let comparison = Comparison::of(&player);
        let mut state_at = |at: Time| {
            player.advance_to(at);
            let snapshot = player.snapshot();
            snapshot.monitors.iter().map(|mon| (mon.state, mon.epoch, mon.paused)).collect::<Vec<_>>()
        };
        for note in &scenario.notes {
            let place = format!("{}: {}", scenario.title, note.text);
            let period = periods_showing(&animation, &note.text).pop().expect(&place);
            // The clock's track is accurate to a few milliseconds.
            let end = Time::from_ms((period.end - 5.0) as u64).max(note.at);
            assert_eq!(state_at(note.at), state_at(end), "{place}");

            if comparison.as_ref().is_some_and(|comparison| comparison.includes(note.at)) {
                let [_, second_label] = labels(&scenario, Lang::En);
                let second_run = periods_showing(&animation, &second_label);
                assert!(second_run.iter().any(|shown| period.end <= shown.end), "{place}");
            }
        }
    }
}

//! Exports of a comparison show each run that their captions describe.

use monscope_core::input::read;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_view::draw::animation::AnimatedElement;
use monscope_view::draw::{Form, Picture, Shape};
use monscope_view::export::animation::slides::SlideDeck;
use monscope_view::export::animation::{AnimationOptions, record_animation};
use monscope_view::source::Source;
use monscope_view::wording::comparison::labels;

use super::animation::options;

fn story(slug: &str) -> Scenario {
    GALLERY.iter().find(|entry| entry.slug == slug).expect("a built-in scenario").scenario()
}

fn slides(scenario: &Scenario) -> Vec<Picture> {
    let (from, to) = SlideDeck::default_period(scenario);
    SlideDeck::new(scenario, &AnimationOptions { from, to, ..options(scenario) }).slides
}

/// Returns the texts in the left half and in the right half of an image.
fn texts_by_half(shapes: &[Shape], width: f32) -> [Vec<String>; 2] {
    let mut halves = [Vec::new(), Vec::new()];
    for shape in shapes {
        if let Form::Text(line, ..) = &shape.form {
            halves[usize::from(shape.at[0][0] > width / 2.0)].push(line.text());
        }
    }
    halves
}

fn slide_texts(slide: &Picture) -> [Vec<String>; 2] {
    texts_by_half(&slide.shapes, slide.size.0)
}

fn mentions(texts: &[String], words: &str) -> bool {
    texts.iter().any(|text| text.contains(words))
}

/// Returns the texts of an animation at a simulated time, which must not be that of a note.
fn animation_texts(scenario: &Scenario, at_ms: f32) -> [Vec<String>; 2] {
    let animation = record_animation(scenario, &options(scenario));
    let clock = &animation.clock.0;
    let next = clock.iter().position(|(_, [simulated_ms, _])| *simulated_ms > at_ms).expect("within the animation");
    let (start, [start_ms, _]) = clock[next - 1];
    let (end, [end_ms, _]) = clock[next];
    let screen_ms = start + ((end - start) as f32 * (at_ms - start_ms) / (end_ms - start_ms)) as u32;

    let visible = animation.elements.into_iter().filter_map(|element| match element {
        AnimatedElement::Static(shape, ranges) if ranges.iter().any(|range| range.contains(&screen_ms)) => Some(shape),
        _ => None,
    });
    texts_by_half(&visible.collect::<Vec<_>>(), animation.size.0)
}

#[test]
fn every_slide_of_a_comparison_shows_both_runs_with_their_labels() {
    for entry in GALLERY.iter().filter(|entry| !entry.scenario().compare.is_empty()) {
        let scenario = entry.scenario();
        for slide in slides(&scenario) {
            assert_eq!(slide.size, (800.0, 450.0));
            for (texts, label) in slide_texts(&slide).iter().zip(labels(&scenario, Lang::En)) {
                assert!(texts.contains(&label) && mentions(texts, "mon.b"), "{}: {label} in {texts:?}", entry.slug);
            }
        }
    }
}

#[test]
fn each_half_shows_the_state_of_its_own_run() {
    let scenario = story("why-majority");
    for [without_rule, ceph] in [slide_texts(&slides(&scenario)[3]), animation_texts(&scenario, 33_000.0)] {
        assert!(
            mentions(&without_rule, "only leader") && mentions(&without_rule, "Two working leaders"),
            "{without_rule:?}"
        );
        assert!(mentions(&ceph, "mon.b leads") && mentions(&ceph, "probing"), "{ceph:?}");
    }

    let [simulated, real] = slide_texts(&slides(&story("simulated-and-real"))[5]);
    assert!(mentions(&simulated, "mon.b leads in epoch 6"), "{simulated:?}");
    assert!(mentions(&real, "epoch 12"), "{real:?}");
}

#[test]
fn only_the_first_run_is_shown_after_the_comparison_ends() {
    let text = "monitors 3\ncompare monitors 5\ncompare until 10s\nnote 5s \"Both.\"\nnote 20s \"One.\"";
    let scenario = read(text).expect("a valid scenario");
    let shows_second_run = |halves: [Vec<String>; 2]| mentions(&halves.concat(), "mon.e");

    let shown: Vec<_> = slides(&scenario).iter().map(slide_texts).map(shows_second_run).collect();
    assert_eq!(shown, [true, false]);
    assert_eq!([7_000.0, 17_000.0].map(|at_ms| shows_second_run(animation_texts(&scenario, at_ms))), [true, false]);
}

#[test]
fn a_comparison_without_notes_has_the_steps_and_captions_of_both_runs() {
    let scenario = read("monitors 3\nat 10s kill a\ncompare option mon_lease 20s").expect("a valid scenario");
    let slides = slides(&scenario);
    let has_winner = |texts: Vec<String>| texts.iter().any(|text| text == "leader");
    let winners: Vec<_> = slides.iter().map(|slide| slide_texts(slide).map(has_winner)).collect();
    assert_eq!(winners, [[false, false], [true, false], [true, true]]);
}

#[test]
fn an_image_of_one_run_of_a_comparison_names_that_run() {
    for slug in ["exit-vs-kill", "three-vs-four"] {
        let mut player = Player::new(story(slug));
        player.advance_to(Time::from_ms(5_000));
        let [label, _] = labels(player.scenario(), Lang::En);
        let (_, details) = player.caption(Lang::En);
        assert_eq!(details.matches(&label).count(), 1, "{details}");
    }
}

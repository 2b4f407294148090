//! No text leaves an exported image. Text is measured with the metrics of real fonts, not with the layout's estimates.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use monscope_core::input::read;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::{Lang, Role};
use monscope_site::localize_lesson;
use monscope_test_support::cases::sample;
use monscope_view::draw::animation::{AnimatedElement, Track};
use monscope_view::draw::{Anchor, Form, Point, Shape};
use monscope_view::export::animation::slides::SlideDeck;
use monscope_view::export::animation::{AnimationOptions, busiest, record_animation};
use monscope_view::export::image::{self, ImageOptions, Window};
use monscope_view::panels::sequence::{Sequence, SequenceLayout, SequenceOptions};
use monscope_view::stage::scene::Scene;

use super::animation::options;

/// The advances of the printable ASCII characters in DejaVu Sans Condensed, in thousandths of an em, as Chromium
/// measures them. The CLI's text scale of 0.9 is meant for this font.
const REGULAR_ADVANCES: [u16; 95] = [
    286, 360, 414, 754, 572, 855, 702, 247, 351, 351, 450, 754, 286, 325, 286, 303, 572, 572, 572, 572, 572, 572, 572,
    572, 572, 572, 303, 303, 754, 754, 754, 478, 900, 615, 617, 628, 693, 568, 518, 697, 677, 265, 265, 590, 501, 776,
    673, 708, 542, 708, 625, 571, 549, 659, 615, 890, 616, 549, 616, 351, 303, 351, 754, 450, 450, 551, 571, 495, 571,
    554, 316, 571, 570, 250, 250, 521, 250, 876, 570, 550, 571, 571, 370, 469, 353, 570, 532, 736, 532, 532, 472, 572,
    303, 572, 754,
];
const BOLD_ADVANCES: [u16; 95] = [
    313, 410, 469, 754, 626, 901, 785, 275, 411, 411, 470, 754, 342, 374, 342, 329, 626, 626, 626, 626, 626, 626, 626,
    626, 626, 626, 360, 360, 754, 754, 754, 522, 900, 696, 686, 660, 747, 615, 615, 738, 753, 334, 334, 697, 573, 896,
    753, 765, 659, 765, 693, 648, 614, 730, 696, 993, 694, 651, 652, 411, 329, 411, 754, 450, 450, 607, 644, 533, 644,
    610, 391, 644, 641, 308, 308, 598, 308, 938, 641, 618, 644, 644, 444, 536, 430, 641, 586, 831, 580, 586, 523, 641,
    329, 641, 754,
];

fn advance_em(c: char, is_bold: bool) -> f32 {
    let advances = if is_bold { &BOLD_ADVANCES } else { &REGULAR_ADVANCES };
    match c {
        ' '..='~' => f32::from(advances[c as usize - 32]) / 1_000.0,
        '·' => 0.34,
        '–' | '“' | '”' => 0.6,
        '→' | '≥' | '−' => 0.76,
        // Noto Color Emoji.
        '\u{1F300}'.. => 1.25,
        // Every CJK font has square characters.
        _ => 1.0,
    }
}

/// Returns the texts that cross an edge of the image, if `shapes` are drawn at `origin`.
fn clipped_texts(shapes: &[Shape], origin: Point, (width, height): Point) -> Vec<String> {
    let mut clipped = Vec::new();
    for shape in shapes {
        let Form::Text(line, weight, anchor) = &shape.form else { continue };
        let mut width_em = 0.0;
        for run in &line.0 {
            let is_bold = run.role != Role::Dim && (*weight > 400 || run.role != Role::Plain);
            width_em += run.text.chars().map(|c| advance_em(c, is_bold)).sum::<f32>();
        }
        let start_em = match anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => -width_em / 2.0,
            Anchor::End => -width_em,
        };

        for &[x, y, font_size, degrees] in &shape.at {
            let (sin, cos) = degrees.to_radians().sin_cos();
            let is_inside = |along_em: f32, down_em: f32| {
                let corner_x = origin.0 + x + font_size * (along_em * cos - down_em * sin);
                let corner_y = origin.1 + y + font_size * (along_em * sin + down_em * cos);
                (0.0..=width).contains(&corner_x) && (0.0..=height).contains(&corner_y)
            };
            let ends_em = [start_em, start_em + width_em];
            if !line.is_empty() && !ends_em.iter().all(|end| is_inside(*end, -0.8) && is_inside(*end, 0.2)) {
                clipped.push(line.text());
            }
        }
    }
    clipped
}

fn clipped_in_slides(scenario: &Scenario, lang: Lang) -> Vec<String> {
    let deck = SlideDeck::new(scenario, &AnimationOptions { lang, ..options(scenario) });
    deck.slides.iter().flat_map(|slide| clipped_texts(&slide.shapes, (0.0, 0.0), slide.size)).collect()
}

fn clipped_in_animation(scenario: &Scenario, width: f32, lang: Lang) -> Vec<String> {
    let animation = record_animation(scenario, &AnimationOptions { width, lang, ..options(scenario) });
    let mut clipped = clipped_texts(&animation.static_shapes, (0.0, 0.0), animation.size);
    for element in animation.elements {
        match element {
            AnimatedElement::Static(shape, _) => clipped.extend(clipped_texts(&[shape], (0.0, 0.0), animation.size)),
            AnimatedElement::Moving(shapes, Track(keyframes)) => {
                for (_, [x, y]) in keyframes {
                    clipped.extend(clipped_texts(&shapes, (x, y), animation.size));
                }
            }
            AnimatedElement::Countdown(..) => {}
        }
    }
    clipped
}

/// Checks the cluster alone, and with the legend and timeline, at each note and during an election.
fn clipped_in_images(scenario: &Scenario, width: f32, lang: Lang) -> Vec<String> {
    let window = Window::default();
    let options = ImageOptions { width, height: 480.0, text_scale: 0.9, window, reduced_motion: false, lang };
    let times: BTreeSet<_> = scenario.notes.iter().map(|note| note.at).chain([busiest(scenario)]).collect();

    let mut player = Player::new(scenario.clone());
    let mut clipped = Vec::new();
    for at in times {
        player.advance_to(at);
        for picture in [image::ring(&Scene::with_focus(&player), &options), image::picture(&player, &options)] {
            clipped.extend(clipped_texts(&picture.shapes, (0.0, 0.0), picture.size));
        }
    }
    clipped
}

fn clipped_in_sequence(scenario: &Scenario, width: f32, lang: Lang) -> Vec<String> {
    let sequence = Sequence::from_scenario(scenario, None, None);
    if sequence.is_empty() {
        return Vec::new();
    }
    let options = SequenceOptions { width, text_scale: 0.9, lang, is_touch: false, expanded_rows: None };
    let layout = SequenceLayout::new(&sequence, &options);
    clipped_texts(&[layout.header, layout.body].concat(), (0.0, 0.0), layout.size)
}

/// Describes each text that is clipped in any export of the scenario.
fn clipped_in_exports(name: &str, scenario: &Scenario, width: f32, lang: Lang) -> Vec<String> {
    let exports = [
        ("slide", clipped_in_slides(scenario, lang)),
        ("animation", clipped_in_animation(scenario, width, lang)),
        ("image", clipped_in_images(scenario, width, lang)),
        ("sequence", clipped_in_sequence(scenario, width, lang)),
    ];
    let mut descriptions = BTreeSet::new();
    for (export, texts) in exports {
        descriptions.extend(texts.iter().map(|text| format!("{name}, {export}, {width} px: {text}")));
    }
    descriptions.into_iter().collect()
}

fn assert_stories_and_lessons_fit(lang: Lang) {
    let mut clipped = Vec::new();
    for entry in sample(GALLERY) {
        clipped.extend(clipped_in_exports(entry.slug, &entry.scenario(), 680.0, lang));
    }

    let course = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/course");
    for name in sample(fs::read_to_string(course.join("lessons.txt")).expect("the list of lessons").lines()) {
        let script = fs::read_to_string(course.join(name).join("lesson.txt")).expect("a lesson");
        let lesson = read(&localize_lesson(&script, lang.tag()).expect("a translation")).expect("a valid lesson");
        clipped.extend(clipped_in_exports(name, &lesson, 680.0, lang));
    }
    assert!(clipped.is_empty(), "{}", clipped.join("\n"));
}

#[test]
fn no_english_text_leaves_an_export_of_a_story_or_lesson() {
    assert_stories_and_lessons_fit(Lang::En);
}

#[test]
fn no_chinese_text_leaves_an_export_of_a_story_or_lesson() {
    assert_stories_and_lessons_fit(Lang::Zh);
}

#[test]
fn long_titles_and_notes_fit_in_any_script() {
    let samples = ["选举超时，", "リーダーが停止しました。", "리더가중지되었습니다", "😀🎉", "https://example.org/a_b"];
    let mut clipped = Vec::new();
    for sample in samples {
        let text = format!("title {}\nmonitors 3\nat 5s kill a\nnote 4s \"{}\"", sample.repeat(5), sample.repeat(30));
        let scenario = read(&text).expect("a valid scenario");
        for width in [440.0, 680.0] {
            clipped.extend(clipped_in_exports(sample, &scenario, width, Lang::En));
        }
    }
    assert!(clipped.is_empty(), "{}", clipped.join("\n"));
}

#[test]
fn headlines_and_generated_captions_fit_with_long_names() {
    let names = ["a", "b", "c"].map(|suffix| format!("storage-controller-frankfurt-rack-17-{suffix}"));
    let text = format!("monitors {}\nat 5s kill 0\nat 40s restart 0\nat 50s cut 0 - 1", names.join(" "));
    let scenario = read(&text).expect("a valid scenario");
    let mut clipped = Vec::new();
    for lang in [Lang::En, Lang::Zh] {
        for width in [440.0, 680.0] {
            clipped.extend(clipped_in_exports("long names", &scenario, width, lang));
        }
    }
    assert!(clipped.is_empty(), "{}", clipped.join("\n"));
}

//! Both themes meet the WCAG 2.2 AA contrast ratios: 4.5 for text, 3 for shapes. Accessibility scanners cannot check
//! SVG or canvas content, so this test checks the color tokens.

use super::image::theme;

/// Each text color token with its backgrounds. `*` expands to each of `HUES`.
const TEXT_COLORS: &[(&str, &[&str])] = &[
    ("ink", &["bg", "panel", "sunk", "outage"]),
    ("ink-2", &["bg", "panel", "sunk", "outage"]),
    ("ink-3", &["bg", "panel", "sunk"]),
    ("*-ink", &["bg", "panel", "sunk"]),
    ("peon-ink", &["peon-soft"]),
    ("fault-ink", &["fault-soft"]),
    // Pressed buttons, the leader's rank, and vote boxes.
    ("bg", &["ink"]),
    ("on-leader", &["leader"]),
    ("panel", &["electing"]),
];

/// Each shape color token with its backgrounds.
const SHAPE_COLORS: &[(&str, &[&str])] = &[("*", &["bg", "panel"]), ("edge", &["bg", "panel"])];

const HUES: &[&str] = &["leader", "peon", "electing", "probing", "sync", "fault", "down"];

fn rgb(token: &str, dark: bool) -> [u8; 3] {
    let color = theme::color(token, dark).trim_start_matches('#');
    [0, 2, 4].map(|at| u8::from_str_radix(&color[at..at + 2], 16).expect("a colour in hex"))
}

/// Relative luminance, as WCAG defines it.
fn luminance(color: [u8; 3]) -> f64 {
    let linear = |channel: u8| {
        let channel = f64::from(channel) / 255.0;
        if channel <= 0.04045 { channel / 12.92 } else { ((channel + 0.055) / 1.055).powf(2.4) }
    };
    let [r, g, b] = color.map(linear);
    0.2126 * r + 0.7152 * g + 0.0722 * b
}

fn contrast(a: [u8; 3], b: [u8; 3]) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

#[test]
fn text_and_shapes_have_enough_contrast_in_both_themes() {
    let mut pairs = Vec::new();
    for (min_ratio, list) in [(4.5, TEXT_COLORS), (3.0, SHAPE_COLORS)] {
        for (foreground, backgrounds) in list {
            let hues: &[&str] = if foreground.contains('*') { HUES } else { &[""] };
            for hue in hues {
                let expand = |name: &str| name.replace('*', hue);
                pairs.extend(backgrounds.iter().map(|background| (expand(foreground), expand(background), min_ratio)));
            }
        }
    }
    let mut failures = Vec::new();
    for (foreground, background, min_ratio) in pairs {
        for (theme, dark) in [("light", false), ("dark", true)] {
            let ratio = contrast(rgb(&foreground, dark), rgb(&background, dark));
            if ratio < min_ratio {
                failures.push(format!("--{foreground} on --{background}, {theme}: {ratio:.2}, not {min_ratio}"));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
}

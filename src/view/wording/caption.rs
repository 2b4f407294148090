//! Builds a run's caption (its title and main settings), and the file names of its exports.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Origin, Scenario};
use monscope_core::text::{Lang, push_fixed};

use crate::phrase;

/// The number of characters of a title that a file name uses.
const MAX_SLUG_CHARS: usize = 60;

/// Returns the scenario's title, or a default that depends on its origin.
pub fn title(scenario: &Scenario, lang: Lang) -> &str {
    if !scenario.title.is_empty() {
        return scenario.title_in(lang);
    }
    match &scenario.origin {
        Origin::Ceph { .. } => lang.text(phrase::PageYourCluster),
        Origin::Written => lang.text(phrase::PageUntitled),
    }
}

/// Returns the file name for an export of the current instant: `leader-dies-25.482s.svg`.
pub(crate) fn file_name(player: &Player, extension: &str, lang: Lang) -> String {
    file_name_at(player.scenario(), player.now(), extension, lang)
}

pub fn file_name_at(scenario: &Scenario, at: Time, extension: &str, lang: Lang) -> String {
    let mut name = scenario_name(scenario, lang);
    name.push('-');
    push_fixed(&mut name, at.as_micros() / 1_000, 3);
    [&name, "s.", extension].concat()
}

/// Returns the file name for an export of the whole run, without the extension.
pub fn run_name(player: &Player, lang: Lang) -> String {
    scenario_name(player.scenario(), lang)
}

/// Returns a scenario's name in file names: its slug in the gallery, or else its title with hyphens.
pub fn scenario_name(scenario: &Scenario, lang: Lang) -> String {
    let gallery_entry = GALLERY.iter().find(|entry| entry.title() == scenario.title);
    gallery_entry.map_or_else(|| slugify(title(scenario, lang)), |entry| entry.slug.to_owned())
}

/// Converts a title for use in a file name. Keeps letters and digits of any script, and replaces the rest with hyphens.
fn slugify(title: &str) -> String {
    let mut slug = String::new();
    for c in title.chars().take(MAX_SLUG_CHARS) {
        if c.is_alphanumeric() {
            slug.push(c.to_ascii_lowercase());
        } else if !slug.is_empty() && !slug.ends_with('-') {
            slug.push('-');
        }
    }

    let slug = slug.trim_end_matches('-');
    String::from(if slug.is_empty() { "monscope" } else { slug })
}

/// Returns the settings shown in the caption: the monitor count, release, election strategy and seed.
pub fn facts(scenario: &Scenario, lang: Lang) -> [String; 4] {
    let monitor_count_text = match scenario.monmap_size() {
        1 => lang.owned(phrase::PageFactMonitor),
        count => phrase::PageFactMonitors.with("n", count as u64).text(lang),
    };
    let seed_text = phrase::PageFactSeed.with("seed", scenario.seed).text(lang);
    [monitor_count_text, scenario.release_name(), scenario.strategy.name().to_owned(), seed_text]
}

#[cfg(test)]
mod tests {
    use monscope_core::mon::Time;

    use super::{Lang, Player, Scenario, file_name};

    fn player_with_title(title: &str) -> Player {
        let mut scenario = Scenario::of(1);
        scenario.title = title.to_owned();
        let mut player = Player::new(scenario);
        player.advance_to(Time::from_ms(1_500));
        player
    }

    #[test]
    fn files_are_named_after_run_and_instant() {
        let svg_file_name = |title: &str| file_name(&player_with_title(title), "svg", Lang::En);
        assert_eq!(svg_file_name("The leader dies"), "leader-dies-1.500s.svg");
        assert_eq!(svg_file_name("../../etc/pass wd"), "etc-pass-wd-1.500s.svg");
        assert_eq!(svg_file_name("主节点失效"), "主节点失效-1.500s.svg");
        assert_eq!(svg_file_name("\u{202e}gpj.exe"), "gpj-exe-1.500s.svg");
        assert_eq!(svg_file_name("…"), "monscope-1.500s.svg");
        assert_eq!(svg_file_name(""), "untitled-1.500s.svg");
    }
}

//! Loads the scenario of a figure, before its links and its varied setting are applied.

use monscope_core::input::parse_scenario_only;
use monscope_core::scenario::format::read::read_single_run;
use monscope_core::scenario::format::text::statement_keyword;
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::links::page_options::{find_built_in_slug, parse_seed, parse_theme};
use monscope_core::scenario::syntax::{DocError, Node, Position, Value};
use monscope_core::scenario::{By, Scenario, gallery, parse_with};

use super::spec::{attribute_error, parse_flag_attribute};
use crate::phrase;

/// A figure's scenario, and where it comes from.
pub(super) struct FigureSource {
    pub(super) scenario: Scenario,
    /// The name of the built-in scenario, unless the author has written one.
    pub(super) built_in: Option<&'static str>,
    pub(super) autoplay: bool,
}

impl FigureSource {
    pub(super) fn parse(text: &str, get_attribute: &dyn Fn(&str) -> Option<String>) -> Result<Self, DocError> {
        let options = parse_page_options(get_attribute)?;
        let built_in = if text.trim().is_empty() { options.scenario } else { None };
        let scenario = load_scenario(text, built_in.and_then(gallery::find), &options)?;
        Ok(Self { scenario, built_in, autoplay: options.autoplay == Some(true) })
    }
}

/// The page's options that also apply to the run of a figure.
struct RunOptions {
    scenario: Option<&'static str>,
    seed: Option<u64>,
    autoplay: Option<bool>,
}

/// Reads the page's options that a figure supports, and rejects those that it does not.
fn parse_page_options(get_attribute: &dyn Fn(&str) -> Option<String>) -> Result<RunOptions, DocError> {
    let options = RunOptions {
        scenario: get_attribute("scenario").map(|slug| find_built_in_slug(&slug)).transpose()?,
        seed: get_attribute("seed").map(|seed| parse_seed(&seed)).transpose()?,
        autoplay: parse_flag_attribute("autoplay", get_attribute)?,
    };
    if let Some(theme) = get_attribute("theme") {
        parse_theme(&theme)?;
    }

    if let Some(name) = ["t", "show", "speed", "notes"].into_iter().find(|name| get_attribute(name).is_some()) {
        return Err(attribute_error(name, phrase::FigureForeignAttribute));
    }
    Ok(options)
}

/// Reads a scenario, and refuses the parts that only `<mon-scope>` can show.
pub(super) fn read_figure_scenario(value: &Value) -> Result<Scenario, DocError> {
    let scenario = read_single_run(value)?;
    for (field, message) in [("ask", phrase::FigureQuestions), ("compare", phrase::FigureComparison)] {
        if let Some(list) = Node::root(value).get(field)
            && let Some(first_item) = list.items_or_self().next()
        {
            return Err(DocError::new(first_item.value.at, message));
        }
    }
    Ok(scenario)
}

fn load_scenario(text: &str, built_in: Option<&Entry>, options: &RunOptions) -> Result<Scenario, DocError> {
    let mut scenario = match built_in {
        Some(entry) => parse_with(entry.text, read_figure_scenario).map_err(|error| error.at(Position::NOWHERE))?,
        None if text.trim().is_empty() => return Err(attribute_error("", phrase::FigureNoScenario)),
        None => parse_scenario_only(text, read_figure_scenario).map_err(|error| {
            if is_ceph_output(text) { attribute_error("", phrase::FigureCephOutput) } else { error }
        })?,
    };
    if let Some(seed) = options.seed {
        scenario.seed = seed;
    }

    // A shared scenario may include actions that a user applied during playback. Treat them as scripted, and drop the
    // notes and expectations from that point on, which may no longer be true.
    if let Some(at) = scenario.script.iter().find(|entry| entry.by == By::User).map(|entry| entry.at) {
        scenario.notes.retain(|note| note.at < at);
        scenario.expects.retain(|expect| expect.when.time() < at);
        for entry in &mut scenario.script {
            entry.by = By::Author;
        }
    }
    Ok(scenario)
}

/// Guesses whether the text is Ceph output, to choose an error message. The full parsers would make the figure's wasm
/// too large.
fn is_ceph_output(text: &str) -> bool {
    const MARKERS: [&str; 9] =
        ["\"mons\"", "\"quorum", "HEALTH_", " mons at ", "daemons, quorum", ":6789", ":3300", "log_channel", "[INF]"];
    let is_scenario =
        text.contains("\"monscope\"") || text.lines().any(|line| statement_keyword(line) == Some("monitors"));
    !is_scenario && MARKERS.iter().any(|marker| text.contains(marker))
}

//! Reads a saved run in format 1, which has three parts, separated by line breaks: `+` (changed) or `-`, followed by
//! the URL's parameters; the position, as the fragment of a link; and the scenario with the user's actions. A story in
//! which the user has acted is stored with the position, as a second scenario.

use std::rc::Rc;

use monscope_core::scenario::{self, By, Scenario};
use percent_encoding::percent_decode_str;

use super::SavedPage;
use crate::page_url::PageUrl;
use crate::session::SavedRun;

pub(super) fn parse(text: &str, lesson_bookmark: Option<&str>) -> Option<SavedPage> {
    let (changed_flag, text) = text.split_at_checked(1)?;
    let (url, text) = text.split_once('\n')?;
    let (position, scenario_text) = text.split_once('\n')?;
    let url = PageUrl::parse(url);
    let fields = position.trim_start_matches('#');
    let position = PageUrl::parse(&format!("#{fields}"));

    let mut run = SavedRun::from_scenario(scenario::parse(scenario_text).ok()?);
    run.moment = (position.at.unwrap_or_default(), position.events);
    run.is_playing = position.autoplay == Some(true);
    run.src = position.src.as_deref().or(url.src.as_deref()).map(Rc::from);
    run.pauses_at_notes = position.waits_at_notes.or(url.waits_at_notes) == Some(true);
    run.lesson.bookmark =
        lesson_bookmark.map(str::to_owned).or_else(|| read_field(fields, "bookmark")).unwrap_or_default();
    if let Some(story) = read_field(fields, "story").and_then(|text| scenario::parse(&text).ok()) {
        put_on_hold(&mut run, story);
    }

    let PageUrl { mode, speed_milli, panel, .. } = position;
    Some(SavedPage {
        run,
        url,
        is_changed: changed_flag == "+",
        options: PageUrl { mode, speed_milli, panel, ..PageUrl::default() },
        theme: read_field(fields, "theme").map(|_| position.theme),
        simulation_label: read_field(fields, "simulation"),
        is_derived: read_field(fields, "derived").is_some(),
    })
}

/// Makes `story` the scenario of `run`, which has only the part that was played.
fn put_on_hold(run: &mut SavedRun, story: Scenario) {
    // The played part omits the suspended actions, so the takeover is assumed to follow the author's last one.
    let script = &run.scenario.script;
    let later_action_count = script.iter().rev().take_while(|entry| entry.by == By::User).count();
    if later_action_count > 0 && !run.lesson.is_in_task() {
        run.actions.takeover = Some(run.actions.list.len() - later_action_count);
    }
    run.scenario = Rc::new(story);
}

/// Reads a field that the position has in storage, but not in a URL.
fn read_field(fields: &str, name: &str) -> Option<String> {
    let value = fields.split('&').find_map(|field| field.strip_prefix(name)?.strip_prefix('='))?;
    percent_decode_str(value).decode_utf8().ok().map(String::from)
}

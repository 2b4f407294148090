//! Keeps the picture consistent with the note or question beside it.

use super::note::{Piece, pieces};
use super::stage::scene::Scene;
use crate::lesson::Lesson;
use crate::mon::MonId;
use crate::player::Player;
use crate::player::phases::Focus;
use crate::scenario::StateName;

/// Removes what would give away the answer to an open question. What has already happened stays visible.
pub fn conceal_answer(scene: &mut Scene) {
    for mon in &mut scene.monitors {
        mon.timer = None;
    }
    // Messages sent at this instant are the reaction to the action that the question is about.
    let now = scene.now;
    scene.flights.retain(|flight| flight.sent < now);
    // Phases look ahead, so the focus names the winner.
    scene.focus = Focus { side: std::mem::take(&mut scene.focus.side), ..Focus::default() };
}

/// The monitor to highlight: the first one that the current step's note names.
pub fn highlighted_monitor(lesson: &Lesson, player: &Player, scene: &Scene) -> Option<MonId> {
    let note = lesson.steps().get(lesson.step_index(player)?)?.note?;
    let names: Vec<&str> = scene.monitors.iter().map(|mon| mon.name.as_str()).collect();
    pieces(&player.scenario().notes.get(note)?.text, &names).into_iter().find_map(|piece| match piece {
        Piece::Mon(mon, _) => Some(mon),
        _ => None,
    })
}

/// The state for the icon beside a monitor's name in a note. A note can be about either of two compared runs, so
/// there is none if they differ.
pub fn icon_state(mon: MonId, scene: &Scene, compared: Option<&Scene>) -> Option<StateName> {
    let mon = scene.mon(mon)?;
    let mut others = compared.iter().flat_map(|scene| &scene.monitors);
    mon.state.filter(|_| !others.any(|other| other.name == mon.name && other.state != mon.state))
}

//! Takes back a player's actions, as the page's Undo does.

use monscope_core::player::Player;

/// Removes the user's latest action, and moves to its time. Returns `false` if there is none.
pub fn undo(player: &mut Player) -> bool {
    let mut actions = player.user_actions();
    let Some(last_action) = actions.list.pop() else { return false };
    actions.takeover = actions.takeover.filter(|index| *index < actions.list.len());
    player.set_user_actions(&actions);
    player.seek(last_action.at);
    true
}

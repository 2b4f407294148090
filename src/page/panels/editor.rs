//! The tab of the scenario editor.

use yew::prelude::*;

use super::PanelEntry;
use crate::editor::EditorPanel;
use crate::phrase;
use crate::state::EDITOR_TAB;

pub(super) const PANEL: PanelEntry =
    PanelEntry { id: EDITOR_TAB, title: phrase::EditorTitle, shortcut_key: "4", view: |_| html! { <EditorPanel /> } };

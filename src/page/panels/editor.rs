//! The tab of the scenario editor.

use monscope_core::text::Phrase;
use yew::prelude::*;

use super::PanelEntry;
use crate::editor::EditorPanel;
use crate::state::EDITOR_TAB;

pub(super) const PANEL: PanelEntry =
    PanelEntry { id: EDITOR_TAB, title: Phrase::EditorTitle, shortcut_key: "4", view: |_| html! { <EditorPanel /> } };

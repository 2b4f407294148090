//! The tab of the sequence diagram.

use yew::prelude::*;

use super::PanelEntry;
use crate::phrase;
use crate::sequence::SequenceDiagram;

pub(super) const PANEL: PanelEntry = PanelEntry {
    id: "sequence",
    title: phrase::SequenceTitle,
    shortcut_key: "3",
    view: |page| {
        let on_select = page.callback(|page, event| page.select_decision(event));
        html! { <SequenceDiagram run={page.run.clone()} lang={page.lang} {on_select} /> }
    },
};

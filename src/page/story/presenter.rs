//! The text of presenter mode when no story is being told.

use monscope_view::episodes::EpisodeText;
use yew::prelude::*;

use super::content::render_transition;
use crate::panels::conclusion::{conclusion_box, offer};
use crate::panels::why::use_refresh;
use crate::state::use_page;
use crate::widgets::translatable;

/// Shows the caption of the current episode, and then its conclusion. Compared runs keep a caption each.
#[component]
pub(crate) fn PresenterText() -> Html {
    let page = &use_page();
    use_refresh(page);

    let conclusion = page.run.phases(|phases, player| {
        let text = EpisodeText::new(&phases.episodes.current(player)?, player, page.lang);
        Some((text.title, text.conclusion?))
    });
    let is_comparing = page.for_second_run().is_some();
    let conclusion = if is_comparing { None } else { conclusion };

    html! {
        <div class="story presenter-text">
            <div class="story-text">
                if let Some((title, conclusion)) = conclusion {
                    <p>{ translatable(title) }</p>
                    { conclusion_box(page, &conclusion, offer(page).as_ref(), None) }
                } else {
                    { render_transition(page) }
                }
            </div>
        </div>
    }
}

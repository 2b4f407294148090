//! Back and Continue, at the foot of the text column.

use monscope_core::text::Lang;
use yew::prelude::*;

use crate::phrase;

/// A button without a handler is disabled.
type Handler = Option<Callback<MouseEvent>>;

/// Renders Back, then the main button with its label, if there is one, and then `extra`.
pub(crate) fn step_buttons(lang: Lang, on_back: Handler, main: Option<(String, Handler)>, extra: Html) -> Html {
    html! {
        <div class="story-foot">
            <button type="button" class="line" aria-keyshortcuts="ArrowLeft" disabled={on_back.is_none()}
                onclick={on_back}>{ lang.text(phrase::StoryBack) }</button>
            if let Some((label, onclick)) = main {
                <button type="button" class="primary solid" disabled={onclick.is_none()} {onclick}>{ label }</button>
            }
            { extra }
        </div>
    }
}

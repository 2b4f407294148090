//! The form that starts a comparison.

use yew::prelude::*;

#[component]
pub fn CompareForm() -> Html {
    Html::default()
}

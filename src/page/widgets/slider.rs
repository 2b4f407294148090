//! A range input that ignores a finger which scrolls across it. Browsers move the thumb as soon as it is touched.

use std::cell::Cell;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::SwipeFilter;

#[derive(PartialEq, Properties)]
pub(crate) struct SliderProps {
    #[prop_or(0)]
    pub min: usize,
    pub max: usize,
    /// `None` if the owner moves the thumb through `input`.
    #[prop_or_default]
    pub value: Option<usize>,
    pub label: &'static str,
    /// The value, as a screen reader announces it.
    pub value_text: String,
    pub on_change: Callback<usize>,
    #[prop_or_default]
    pub onkeydown: Option<Callback<KeyboardEvent>>,
    #[prop_or_default]
    pub input: NodeRef,
}

#[derive(Default)]
struct Touch {
    filter: SwipeFilter,
    /// The value before the latest press.
    original_value: Cell<f64>,
    /// The value under a finger that may still scroll.
    pending_value: Cell<Option<usize>>,
}

#[component]
pub(crate) fn Slider(props: &SliderProps) -> Html {
    let touch = use_memo((), |()| Touch::default());

    let oninput = {
        let touch = touch.clone();
        let on_change = props.on_change.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
            if touch.filter.is_undecided() {
                touch.pending_value.set(Some(value));
            } else {
                on_change.emit(value);
            }
        })
    };
    let on_pointer = {
        let on_change = props.on_change.clone();
        Callback::from(move |event: PointerEvent| touch.follow(&event, &on_change))
    };

    html! {
        <input type="range" ref={props.input.clone()} min={props.min.to_string()} max={props.max.to_string()}
            value={props.value.map(|value| value.to_string())} aria-label={props.label}
            aria-valuetext={props.value_text.clone()} {oninput} onkeydown={props.onkeydown.clone()}
            onpointerdown={&on_pointer} onpointermove={&on_pointer} onpointerup={&on_pointer}
            onpointercancel={&on_pointer} />
    }
}

impl Touch {
    /// Reports the pending value after a tap or a sideways move. Puts the thumb back if the page scrolls instead.
    fn follow(&self, event: &PointerEvent, on_change: &Callback<usize>) {
        let input: HtmlInputElement = event.target_unchecked_into();
        if event.type_() == "pointerdown" {
            self.original_value.set(input.value_as_number());
        }

        self.filter.follow(event);
        if self.filter.is_undecided() {
            return;
        }
        let Some(value) = self.pending_value.take() else { return };
        if event.type_() == "pointercancel" {
            input.set_value_as_number(self.original_value.get());
        } else {
            on_change.emit(value);
        }
    }
}

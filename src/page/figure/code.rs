//! The part of a code figure that shows the followed monitor's decision.

use std::rc::Rc;

use monscope_core::figure::code::CodeSpec;
use monscope_core::text::Phrase;
use monscope_core::view::code::Listings;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Controller, use_controller};
use crate::page::browser::host::set_scroll_top;
use crate::page::browser::{rendered_scale, use_element};
use crate::page::code::{DecisionButtons, DecisionView, about_monitor};
use crate::page::state::{RunHandle, UpdateRate, use_run_at};

#[derive(PartialEq, Properties)]
pub(super) struct CodeProps {
    pub controller: Rc<Controller>,
    pub code: CodeSpec,
    pub listings: &'static Listings,
}

#[component]
pub(super) fn Code(CodeProps { controller, code, listings }: &CodeProps) -> Html {
    let run = &controller.run;
    let lang = controller.lang;
    let mon = code.mon;
    let pane = use_node_ref();
    let (event, is_up) = use_run_at(UpdateRate::Text, run, {
        let controller = controller.clone();
        move |run| {
            let selected = controller.selected_decision();
            run.with_player(|player| (selected.or_else(|| player.latest_decision(mon)), player.world().process(mon).up))
        }
    });
    use_element(&pane, event, |pane: Element| reveal_deciding_line(&pane));

    // Printing does not wait for yew, so the printed listing is rendered in advance.
    let printed_moment =
        use_controller(controller, |controller| controller.printed_subject().map(|subject| subject.player.moment()));
    let function = code.function.clone().map(AttrValue::from);
    let printed_listing = use_memo(printed_moment, |_| {
        let player = controller.printed_subject()?.player.clone();
        let event = code.latest_call(listings, &player).or_else(|| player.latest_decision(mon));
        Some(html! {
            <div class="printed-code">
                <DecisionView run={RunHandle::for_figure(player)} {mon} {event} {lang} listings={*listings}
                    function={function.clone()} />
            </div>
        })
    });

    let controller = controller.clone();
    let on_step = move |decision| controller.step_to(&decision);

    html! {
        <div class={classes!("figure-code", printed_listing.is_some().then_some("prints-subject"))} part="code">
            <div class="code-tools"><DecisionButtons run={run.clone()} {mon} {event} {lang} {on_step} /></div>
            <div class="code-pane" ref={pane} tabindex="0" role="group" aria-label={lang.text(Phrase::CodeTitle)}>
                if !is_up { <p class="dim">{ about_monitor(Phrase::CodeDown, run, mon, lang) }</p> }
                <DecisionView run={run.clone()} {mon} {event} {lang} listings={*listings} {function} />
            </div>
            { (*printed_listing).clone() }
        </div>
    }
}

fn reveal_deciding_line(pane: &Element) -> Option<()> {
    set_scroll_top(pane, 0);
    let listing = [".pseudocode", ".listing"].into_iter().find_map(|selector| pane.query_selector(selector).ok()?)?;
    let lines = listing.query_selector_all("[aria-current] > :first-child").ok()?;
    let last_index = lines.length().checked_sub(1)?;
    let line: Element = lines.item(last_index)?.unchecked_into();

    let overflow = line.get_bounding_client_rect().bottom() - pane.get_bounding_client_rect().bottom();
    set_scroll_top(pane, (overflow as f32 / rendered_scale(pane)) as i32);
    Some(())
}

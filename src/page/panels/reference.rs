//! The reference: every procedure with its branches, in a window.

use monscope_core::mon::Branch;
use monscope_core::mon::branches::{BRANCHES, Procedure};
use monscope_core::view::why::ids_of;
use monscope_core::view::wording::Phrase;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::use_element;
use crate::page::state::use_page;
use crate::page::widgets::Window;

#[derive(PartialEq, Properties)]
pub struct ReferenceProps {
    /// The branch it is opened at.
    pub branch: Branch,
}

#[component]
pub fn ReferenceView(props: &ReferenceProps) -> Html {
    let page = &use_page();
    let at = props.branch;
    let here = use_node_ref();
    use_element(&here, at, |here: Element| here.scroll_into_view());
    let mut procedures: Vec<Procedure> = Vec::new();
    for branch in BRANCHES {
        if !procedures.contains(&branch.procedure()) {
            procedures.push(branch.procedure());
        }
    }
    let entry = |branch: Branch| {
        let node = if branch == at { here.clone() } else { NodeRef::default() };
        html! {
            <div class={(branch == at).then_some("here")} ref={node}>
                <dt>{ branch.id() }</dt>
                <dd>{ page.lang.branch(branch).sentence }</dd>
            </div>
        }
    };
    let group = |procedure: &Procedure| {
        html! {
            <section>
                <h3>{ procedure.name() }<code>{ procedure.ceph_function() }</code></h3>
                <dl>{ for ids_of(*procedure).into_iter().map(entry) }</dl>
            </section>
        }
    };
    let children = html! {
        <div class="reference" tabindex="0">
            <p>{ page.lang.say(Phrase::ReferenceHint) }</p>
            { for procedures.iter().map(group) }
        </div>
    };
    html! { <Window title={page.lang.say(Phrase::ReferenceTitle)} keeps=false>{ children }</Window> }
}

//! A dialog about one branch of the monitor's logic: its meaning, its section of the manual, and all other branches.

use monscope_core::mon::Branch;
use monscope_core::mon::branches::{BRANCHES, Procedure};
use monscope_core::scenario::parse;
use monscope_core::text::Lang;
use monscope_view::learn::manual::{Section, Topic};
use monscope_view::panels::code::Listings;
use monscope_view::panels::why::ids_of;
use monscope_view::wording::branch_texts;
use yew::prelude::*;

use crate::code::Listing;
use crate::phrase;
use crate::state::{Change, PageHandle, use_page};
use crate::widgets::{Modal, load_chapter, render_blocks, use_loaded, with_code};

#[derive(PartialEq, Properties)]
pub(crate) struct ReferenceProps {
    pub branch: Branch,
}

#[component]
pub(crate) fn ReferenceDialog(props: &ReferenceProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let current_branch = props.branch;
    let chapter = use_loaded(("election", lang), load_chapter);

    // The chapter has one section for each topic, in the same order.
    let section_index = Topic::of(current_branch.procedure()) as usize;
    let section = chapter.map(|sections| sections?.into_iter().nth(section_index));
    let explanation = match &section {
        Some(Some(section)) => section_view(page, section),
        Some(None) => html! { <p role="alert">{ lang.text(phrase::ManualUnavailable) }</p> },
        None => html! { <p role="status">{ lang.text(phrase::ManualLoading) }</p> },
    };
    let has_rule_off = page.run.with_player(|player| !player.scenario().rules_off.is_empty());
    let procedures = procedures_starting_with(current_branch.procedure());

    let children = html! {
        <div class="reference" tabindex="0">
            <dl>{ branch_entry(current_branch, Some("here"), lang) }</dl>
            { listing_view(page, current_branch) }
            if has_rule_off {
                <p>{ lang.text(phrase::ReferenceDescribesCeph) }</p>
            }
            <div class="manual">{ explanation }</div>
            <h3>{ lang.text(phrase::ReferenceTitle) }</h3>
            <p>{ lang.text(phrase::ReferenceHint) }</p>
            { for procedures.iter().map(|procedure| procedure_section(*procedure, lang)) }
        </div>
    };
    html! { <Modal title={lang.text(phrase::ManualTitle)} is_sticky=false>{ children }</Modal> }
}

/// Lists every procedure once, with `first` at the front.
fn procedures_starting_with(first: Procedure) -> Vec<Procedure> {
    let mut procedures = vec![first];
    for branch in BRANCHES {
        if !procedures.contains(&branch.procedure()) {
            procedures.push(branch.procedure());
        }
    }
    procedures
}

fn procedure_section(procedure: Procedure, lang: Lang) -> Html {
    html! {
        <section>
            <h4>{ procedure.name() }<code>{ procedure.ceph_function() }</code></h4>
            <dl>{ for ids_of(procedure).into_iter().map(|branch| branch_entry(branch, None, lang)) }</dl>
        </section>
    }
}

fn branch_entry(branch: Branch, class: Option<&'static str>, lang: Lang) -> Html {
    html! { <div {class}><dt>{ branch.id() }</dt><dd>{ branch_texts(branch, lang).sentence }</dd></div> }
}

/// Shows the function that contains `branch`, with the branch's lines highlighted.
fn listing_view(page: &PageHandle, branch: Branch) -> Option<Html> {
    let listings = Listings::embedded();
    let (edition, rules_off) = page.run.with_player(|player| (player.scenario().edition, player.scenario().rules_off));
    let name = listings.functions(edition).find(|function| function.branches().any(|other| other == branch))?.name();
    let mut function = listings.function(edition, rules_off, name)?;
    for line in &mut function.lines {
        line.is_deciding = line.branches.contains(&branch);
    }

    Some(html! {
        <>
            <p class="call-stack">
                <b>{ &function.signature }</b><small>{ page.lang.text(phrase::CodePseudocode) }</small>
            </p>
            <Listing {function} lang={page.lang} />
        </>
    })
}

fn section_view(page: &PageHandle, section: &Section) -> Html {
    let scenario_text = section.scenario.clone();
    let onclick = page.callback(move |page, _: MouseEvent| {
        let Ok(scenario) = parse(&scenario_text) else { return };
        page.dispatch(Change::CloseDialog);
        page.open_paused(scenario);
    });

    html! {
        <>
            <h3>{ with_code(&section.title) }</h3>
            { render_blocks(&section.blocks) }
            <button type="button" class="line" {onclick}>{ page.lang.text(phrase::ManualExample) }</button>
        </>
    }
}

//! UI elements that the troubleshooting start screen and report share.

use monscope_diagnosis::findings::NextStep;
use monscope_diagnosis::shell::{Install, Method};
use monscope_diagnosis::troubleshoot::Variant;
use yew::prelude::*;

use crate::phrase;
use crate::state::case::CaseChange;
use crate::state::{Change, PageHandle};
use crate::widgets::{CopyButton, copyable_command, select, with_code};

pub(super) fn render_steps(steps: &[NextStep]) -> Html {
    let render_step = |step: &NextStep| html! { <li><p>{ with_code(&step.text) }</p>{ commands(&step.commands) }</li> };
    html! {
        if !steps.is_empty() {
            <ol class="next-steps">{ for steps.iter().map(render_step) }</ol>
        }
    }
}

/// Renders commands with one Copy button each, because they may have to run on different hosts.
fn commands(commands: &[String]) -> Html {
    commands.iter().map(|command| copyable_command(command, phrase::CephCopy)).collect()
}

/// Renders the script that collects evidence, for the chosen deployment method.
pub(super) fn collection_section(page: &PageHandle) -> Html {
    let lang = page.lang;
    let namespace = page.case.variant().and_then(Variant::rook_namespace);
    let install = Install { method: page.case.method(), namespace };
    let script = install.collection_script();
    let usage = if install.method == Method::Rook { phrase::CaseCollectOnce } else { phrase::CaseCollectOnHosts };

    html! {
        <div class="collection">
            <p>{ with_code(lang.text(usage)) }</p>
            <div class="case-row">
                <CopyButton text={script.clone()} label={phrase::CaseCopyScript} class="line" />
                <p class="dim">{ lang.text(phrase::CaseCollectSafety) }</p>
            </div>
            <details>
                <summary>{ lang.text(phrase::CaseShowScript) }</summary>
                <div class="command"><code>{ script }</code></div>
            </details>
        </div>
    }
}

/// Renders the selector for the deployment method, which determines the suggested commands.
pub(super) fn method_selector(page: &PageHandle) -> Html {
    let method_name = |method| match method {
        Method::Cephadm => "cephadm",
        Method::Rook => "Rook",
        Method::MicroCeph => "MicroCeph",
        Method::Proxmox => "Proxmox",
        Method::Packages => page.lang.text(phrase::DiagnosisPackages),
    };
    let names = Method::ALL.map(|method| method_name(method).to_owned());
    let selected_index = Method::ALL.iter().position(|method| *method == page.case.method()).unwrap_or_default();
    let label = page.lang.text(phrase::CaseMethod);

    let on_select =
        page.callback(|page, index: usize| page.dispatch(Change::Case(CaseChange::SetMethod(Method::ALL[index]))));

    html! { <label class="method">{ label }{ select("", label, names, selected_index, on_select) }</label> }
}

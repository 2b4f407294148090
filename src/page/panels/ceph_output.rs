//! The simulated output of Ceph commands in the Inspect panel.

use monscope_core::mon::MonId;
use monscope_view::panels::inspect::Inspect;
use monscope_view::panels::inspect::ceph_output::{Command, OutputLine, print};
use yew::prelude::*;

use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::{CopyButton, select};

pub(super) fn ceph_output(
    page: &PageHandle,
    mon: MonId,
    view: &Inspect,
    selected_command: &UseStateHandle<Option<Command>>,
) -> Html {
    let lang = page.lang;
    let command = selected_command.unwrap_or(Command::ALL[0]);
    let Some(lines) = page.run.with_player(|player| print(player, mon, command)) else {
        return html! { <p class="say">{ phrase::CephNobody.with("mon", view.name.as_str()).text(lang) }</p> };
    };

    let output_text: String = lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect();
    let selected_index = Command::ALL.iter().position(|candidate| *candidate == command);
    let command_names = Command::ALL.map(|command| command.name().to_owned());

    let command_setter = selected_command.setter();
    let on_select = Callback::from(move |index: usize| command_setter.set(Command::ALL.get(index).copied()));

    html! {
        <>
            <div class="prompt">
                <code>{ "$ " }{ command.prefix(&view.name) }{ " " }</code>
                { select("", lang.text(phrase::CephCommand), command_names, selected_index.unwrap_or(0), on_select) }
                <CopyButton text={output_text} label={phrase::CephCopy} />
            </div>
            <pre class="printed" tabindex="0">{ for lines.iter().map(render_line) }</pre>
            <p class="dim">{ lang.text(phrase::CephNote) }</p>
        </>
    }
}

fn render_line(line: &OutputLine) -> Html {
    if !line.is_highlighted {
        return html! { <>{ &line.text }{ "\n" }</> };
    }

    let indent_len = line.text.len() - line.text.trim_start().len();
    let (indent, text) = line.text.split_at(indent_len);
    html! { <>{ indent }<b>{ text }</b>{ "\n" }</> }
}

//! The simulated output of Ceph commands in the Inspect panel.

use monscope_core::mon::MonId;
use monscope_core::view::inspect::Inspect;
use monscope_core::view::inspect::ceph_output::{Command, Printed, print};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use crate::page::browser::write_to_clipboard;
use crate::page::state::PageHandle;
use crate::page::widgets::select;

pub(super) fn ceph_output(
    page: &PageHandle,
    (mon, view): (MonId, &Inspect),
    selected_command: &UseStateHandle<Option<Command>>,
    is_copied: &UseStateHandle<bool>,
) -> Html {
    let lang = page.lang;
    let command = selected_command.unwrap_or(Command::ALL[0]);
    let Some(lines) = page.run.with_player(|player| print(player, mon, command)) else {
        return html! { <p class="say">{ Phrase::CephNobody.with("mon", view.name.as_str()).text(lang) }</p> };
    };
    let output_text: String = lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect();
    let on_copy = {
        let is_copied = is_copied.setter();
        Callback::from(move |_: MouseEvent| is_copied.set(write_to_clipboard(&output_text)))
    };
    let on_select = {
        let (selected_command, is_copied) = (selected_command.setter(), is_copied.setter());
        Callback::from(move |index: usize| {
            is_copied.set(false);
            selected_command.set(Command::ALL.get(index).copied());
        })
    };
    let selected_index = Command::ALL.iter().position(|candidate| *candidate == command);
    let command_names = Command::ALL.map(|command| command.name().to_owned());
    let render_line = |line: &Printed| {
        let (indent, text) = line.text.split_at(line.text.len() - line.text.trim_start().len());
        if line.strong {
            html! { <>{ indent }<b>{ text }</b>{ "\n" }</> }
        } else {
            html! { <>{ &line.text }{ "\n" }</> }
        }
    };
    let copy_label = if **is_copied { Phrase::CephCopied } else { Phrase::CephCopy };
    html! {
        <>
            <div class="prompt">
                <code>{ "$ " }{ command.prefix(&view.name) }{ " " }</code>
                { select("", lang.say(Phrase::CephCommand), command_names, selected_index.unwrap_or(0), on_select) }
                <button type="button" onclick={on_copy}>{ lang.say(copy_label) }</button>
            </div>
            <pre class="printed" tabindex="0">{ for lines.iter().map(render_line) }</pre>
            <p class="dim">{ lang.say(Phrase::CephNote) }</p>
        </>
    }
}

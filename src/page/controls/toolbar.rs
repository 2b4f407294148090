//! The row of tools below the cluster, and the hint for the active tool.

use monscope_core::lesson::Phase;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::sim::Action;
use monscope_core::text::Phrase;
use monscope_view::session;
use yew::prelude::*;

use crate::browser::host::focus;
use crate::browser::icon;
use crate::phrase;
use crate::stage::svg;
use crate::state::{Change, Menu, PageHandle, Tool, use_page, use_run};
use crate::widgets::{arrow_key_target, is_repeated_click, keep_focus, tooltip_text, with_shortcut};

/// The tools with their labels and shortcuts. The first [`COMMON_TOOL_COUNT`] are always visible. Select has no button.
pub(crate) const TOOLS: [(Tool, Phrase, &str); 9] = [
    (Tool::Kill, phrase::ToolKill, "K"),
    (Tool::Restart, phrase::ToolRestart, "R"),
    (Tool::Partition, phrase::ToolPartition, "G"),
    (Tool::Exit, phrase::ToolExit, "E"),
    (Tool::Cut, phrase::ToolCut, "C"),
    (Tool::Pause, phrase::ToolPause, "P"),
    (Tool::Resume, phrase::ToolResume, "Shift+P"),
    (Tool::Enter, phrase::ToolEnter, "Shift+E"),
    (Tool::Select, phrase::ToolSelect, "S"),
];
const COMMON_TOOL_COUNT: usize = 5;

pub(crate) const HEAL_KEY: &str = "H";
pub(crate) const MESSAGE_LIST_KEY: &str = "F";
pub(crate) const UNDO_KEY: &str = "Z";

/// The actions in the menu of a message.
const MESSAGE_ACTIONS: [&str; 4] = ["drop", "delay", "duplicate", "deliver"];

/// Whether the page has a row of tools. One that shows only some parts has it during a task.
pub(crate) fn has_toolbar(page: &PageHandle) -> bool {
    page.parts.has_all() || (page.parts.has(Panel::Stage) && page.run.story().is_task_open())
}

/// Whether the row of tools has a button for `tool`.
pub(super) fn offers_tool(page: &PageHandle, tool: Tool) -> bool {
    let action_name = match tool {
        Tool::Select => return false,
        Tool::Kill => "kill",
        Tool::Restart => "restart",
        Tool::Pause => "pause",
        Tool::Resume => "resume",
        Tool::Cut => "cut",
        Tool::Partition => "partition",
        Tool::Exit => "quorum_exit",
        Tool::Enter => "quorum_enter",
    };
    offers_action(page, action_name)
}

/// A page that shows only some parts offers only the actions that its task allows.
fn offers_action(page: &PageHandle, action_name: &str) -> bool {
    if page.parts.has_all() {
        return true;
    }
    page.run.story().with_lesson(|lesson, player| match lesson.phase(player) {
        Phase::Task(question_index, _) => player.scenario().task_allows(question_index, action_name),
        _ => false,
    })
}

/// Returns the hint that is shown for a tool before any monitor is picked.
const fn default_hint(tool: Tool) -> Phrase {
    match tool {
        Tool::Select => phrase::HintSelect,
        Tool::Kill => phrase::HintKill,
        Tool::Restart => phrase::HintRestart,
        Tool::Pause => phrase::HintPause,
        Tool::Cut => phrase::HintCut,
        Tool::Partition => phrase::HintPartition,
        Tool::Exit => phrase::HintExit,
        Tool::Resume => phrase::HintResume,
        Tool::Enter => phrase::HintEnter,
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ToolbarProps {
    /// Whether a story is shown, which hides Undo until there is an action to undo.
    pub in_story: bool,
}

#[component]
pub(crate) fn Toolbar(props: &ToolbarProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().commands);
    let is_tool_used = use_is_tool_used(page);

    let lang = page.lang;
    let tools: Vec<_> = TOOLS.into_iter().filter(|(tool, ..)| offers_tool(page, *tool)).collect();
    let (common_tools, extra_tools) = tools.split_at(COMMON_TOOL_COUNT.min(tools.len()));
    let other_buttons = other_buttons(page);
    let is_folded = tools.len() + other_buttons.len() > COMMON_TOOL_COUNT;
    // Make only one button reachable with Tab. The arrow keys move between the buttons.
    let tabbable_tool = common_tools.iter().find(|(tool, ..)| *tool == page.tool).or(common_tools.first());
    let tabbable_tool = tabbable_tool.map(|(tool, ..)| *tool);
    // Beside a story, Undo appears once it would restore the reader's own work in that story.
    let has_own_change = matches!(page.last_change(), Some(session::Change::Action(_) | session::Change::Restart));
    let shows_undo = !props.in_story || page.shows_all_tools || has_own_change;

    let on_key = |event: KeyboardEvent| focus(arrow_key_target(&event));
    // Moving the focus would close a monitor's menu before the tool could take that monitor.
    let onmousedown = page.menu.and_then(Menu::monitor).map(|_| Callback::from(keep_focus));
    let tool_button = |&(tool, name, key): &(Tool, Phrase, &'static str)| {
        let is_pressed = page.tool == tool;
        let onclick = page.callback(move |page, event: MouseEvent| {
            if !is_repeated_click(&event) {
                page.choose_tool(tool);
            }
        });
        html! {
            <button type="button" class={if is_pressed { "solid" } else { "line" }}
                tabindex={if Some(tool) == tabbable_tool { "0" } else { "-1" }}
                aria-pressed={is_pressed.to_string()} aria-keyshortcuts={key}
                title={tooltip_text(lang, name, key, default_hint(tool))} {onclick} onmousedown={onmousedown.clone()}>
                { lang.text(name) }
            </button>
        }
    };

    html! {
        <div class="tools" part="tools" role="toolbar" aria-label={lang.text(phrase::ToolLabel)}>
            { render_hint(page, is_tool_used) }
            <div class="row" onkeydown={Callback::from(on_key)}>
                <>{ for common_tools.iter().map(tool_button) }</>
                if !is_folded {
                    { for other_buttons }
                } else {
                    <button type="button" class="unfold" tabindex="-1" aria-expanded={page.shows_all_tools.to_string()}
                        aria-label={lang.text(phrase::ToolMore)}
                        onclick={page.on_click(Change::ShowAllTools(!page.shows_all_tools))}>
                        <span>{ lang.text(phrase::NavMore) }</span>{ icon::DOWN.view() }
                    </button>
                    if page.shows_all_tools {
                        <div class="more-tools">
                            { for extra_tools.iter().map(tool_button) }
                            { for other_buttons }
                        </div>
                    }
                }
                if shows_undo {
                    { undo_button(page) }
                }
            </div>
        </div>
    }
}

/// Whether the user has applied an action since selecting the active tool.
#[hook]
fn use_is_tool_used(page: &PageHandle) -> bool {
    let action_count = page.run.with_player(Player::user_action_count);
    let count_at_selection = use_memo(page.tool, |_| action_count);
    page.tool != Tool::Select && action_count != *count_at_selection
}

/// Returns the buttons that act at once, without a monitor.
fn other_buttons(page: &PageHandle) -> Vec<Html> {
    let mut buttons = Vec::new();
    if offers_action(page, "heal") {
        buttons.push(heal_button(page));
    }
    if MESSAGE_ACTIONS.iter().any(|name| offers_action(page, name)) {
        buttons.push(message_list_button(page));
    }
    buttons
}

/// The `tabindex` of a button that is not a tool. Tab stops at it only if there is no tool to stop at.
fn fallback_tab_index(page: &PageHandle) -> &'static str {
    if TOOLS.iter().any(|(tool, ..)| offers_tool(page, *tool)) { "-1" } else { "0" }
}

fn heal_button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="line" tabindex={fallback_tab_index(page)} aria-keyshortcuts={HEAL_KEY}
            title={tooltip_text(page.lang, phrase::ToolHeal, HEAL_KEY, phrase::HintHeal)}
            onclick={page.callback(|page, _| page.apply(Action::Heal(None)))}>
            { page.lang.text(phrase::ToolHeal) }
        </button>
    }
}

fn message_list_button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="line" tabindex={fallback_tab_index(page)} aria-haspopup="menu"
            aria-keyshortcuts={MESSAGE_LIST_KEY}
            title={tooltip_text(page.lang, phrase::MenuFlights, MESSAGE_LIST_KEY, phrase::HintFlights)}
            onclick={page.on_click(Change::OpenMenu(Menu::MessageList))}>
            { page.lang.text(phrase::MenuFlights) }
        </button>
    }
}

fn undo_button(page: &PageHandle) -> Html {
    let lang = page.lang;
    let description = page.undo_description();
    let aria_label = match &description {
        Some(description) => phrase::ToolUndoWhat.with("what", description).text(lang),
        None => lang.owned(phrase::ToolUndo),
    };
    let tooltip = if description.is_some() {
        with_shortcut(lang, &aria_label, UNDO_KEY)
    } else {
        tooltip_text(lang, phrase::ToolUndo, UNDO_KEY, phrase::HintUndo)
    };

    html! {
        <button type="button" class="undo" tabindex={fallback_tab_index(page)} aria-keyshortcuts={UNDO_KEY}
            aria-label={aria_label} title={tooltip} disabled={description.is_none()}
            onclick={page.callback(|page, _| page.undo())}>
            { icon::UNDO.view() }<span>{ lang.text(phrase::ToolUndo) }</span>
        </button>
    }
}

/// Renders the instructions for the active tool.
fn render_hint(page: &PageHandle, is_tool_used: bool) -> Html {
    let lang = page.lang;
    let tool = page.tool;
    let picked_names: Vec<String> = page.picked_mons.iter().map(|id| page.for_inspected_run().full_name(*id)).collect();
    let fill_names = |phrase: Phrase| phrase.with("mons", lang.list(&picked_names)).line(lang);
    let text = match tool {
        Tool::Cut if !picked_names.is_empty() => fill_names(phrase::HintCutSecond),
        Tool::Partition if !picked_names.is_empty() => fill_names(phrase::HintPartitionSome),
        tool => lang.plain(default_hint(tool)),
    };

    let monitor_count = page.run.scene().monitors.len();
    // Each side of a partition needs at least one monitor.
    let can_partition = tool == Tool::Partition && (1..monitor_count).contains(&picked_names.len());
    let is_obsolete = is_tool_used && picked_names.is_empty();

    html! {
        <div class={classes!("hint", is_obsolete.then_some("obsolete"))}>
            <span role="status">{ (tool != Tool::Select).then(|| svg::line(&text)) }</span>
            if can_partition {
                <button type="button" class="solid"
                    onclick={page.callback(|page, _| page.for_inspected_run().partition(&page.picked_mons))}>
                    { lang.text(phrase::HintPartitionDo) }</button>
            }
            if tool != Tool::Select {
                <button type="button" class="line" onclick={page.on_click(Change::Tool(Tool::Select))}>
                    { lang.text(phrase::HintCancel) }</button>
            }
        </div>
    }
}

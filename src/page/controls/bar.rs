//! The bar: the name, what is on the stage, the facts of this run, theme and help.

use monscope_core::view::still::{facts, title};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use super::gallery_menu;
use crate::page::browser::icon;
use crate::page::dialogs::help::PRESENT_KEY;
use crate::page::dialogs::{export, share};
use crate::page::panels::settings;
use crate::page::state::{Change, Dialog, PageHandle, Theme};
use crate::page::widgets::{icon_button, with_key};

/// The facts as one quiet button that opens the settings of the run, and another run at one press.
fn about_run(page: &PageHandle) -> Html {
    let lang = page.lang;
    let (facts, seed) = page.run.look(|player| {
        let scenario = player.scenario();
        (facts(scenario, lang), scenario.seed.wrapping_add(1))
    });
    let name = Phrase::SetOpen.with("facts", facts.join(" · ")).text(lang);
    let next = Phrase::SetAnother.with("seed", seed).text(lang);
    let fact = |(place, fact): (usize, String)| {
        html! { <>if place > 0 { <i>{ " · " }</i> }{ fact }</> }
    };
    html! {
        <>
            <button type="button" class="facts" aria-label={name} title={lang.say(Phrase::SetTitle)}
                aria-expanded={page.settings.to_string()} onclick={page.press(Change::Settings(!page.settings))}>
                { icon::SETTINGS.node() }
                <span>{ for facts.into_iter().enumerate().map(fact) }</span>
            </button>
            <button type="button" class="icon-only another" aria-label={next.clone()} title={next}
                onclick={page.on(|page, _| settings::another(page))}>{ icon::DIE.node() }</button>
        </>
    }
}

pub fn view(page: &PageHandle, standalone: bool) -> Html {
    let lang = page.lang;
    let title = page.run.look(|player| title(player.scenario(), lang).to_owned());
    let (theme, theme_icon) = match page.theme {
        Theme::Auto => (Phrase::PageThemeAuto, icon::THEME),
        Theme::Light => (Phrase::PageThemeLight, icon::SUN),
        Theme::Dark => (Phrase::PageThemeDark, icon::MOON),
    };
    let help = lang.say(Phrase::PageHelp);
    html! {
        <header class="bar" part="bar">
            <span class="brand">{ icon::logo() }<span>{ lang.say(Phrase::PageName) }</span></span>
            { gallery_menu::view(page, &title) }
            { about_run(page) }
            <span class="grow"></span>
            <button type="button" onclick={page.press(Change::View(crate::page::state::View::Lessons))}>{ "Learn" }</button><button type="button" onclick={page.press(Change::View(crate::page::state::View::Troubleshoot))}>{ "Troubleshoot" }</button>
            <button type="button" class="share" aria-keyshortcuts={PRESENT_KEY}
                title={with_key(lang, lang.say(Phrase::StoryPresent), PRESENT_KEY)}
                onclick={page.press(Change::Present(true))}>{ lang.say(Phrase::StoryPresent) }</button>
            { share::buttons(page) }
            { export::view(&page.run, &page.ui) }
            if standalone {
                { share::other_language(page) }
            }
            { icon_button(theme_icon, lang.say(theme), page.press(Change::Theme(page.next_theme()))) }
            <button type="button" class="icon-only" aria-label={help} title={with_key(lang, help, "?")}
                aria-keyshortcuts="?" onclick={page.press(Change::Dialog(Dialog::Help))}>{ icon::HELP.node() }</button>
        </header>
    }
}

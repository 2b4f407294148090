//! The What if panel: the outcome of losing each monitor and each pair of monitors.
//!
//! The results are computed while the panel is open, for a few milliseconds in each frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::experiment::{Answer, Case, WhatIf};
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::scenario::Origin;
use monscope_core::view::wording::{Lang, Phrase, tenths};
use web_sys::Element;
use yew::prelude::*;

use super::PanelEntry;
use crate::page::browser::{icon, into_sight, now_ms, use_element};
use crate::page::stage::svg;
use crate::page::state::{Change, PageHandle, use_page};

pub const PANEL: PanelEntry = PanelEntry {
    id: "what-if",
    title: Phrase::WhatIfTitle,
    key: "4",
    view: |page| html! { <WhatIfView moment={Moment::of(page)} /> },
};

/// Opens the panel and highlights the case in which the `lost` monitors fail.
pub fn ask(page: &PageHandle, lost: Vec<MonId>) {
    page.dispatch(Change::Tab(PANEL.id));
    page.dispatch(Change::Lost(lost));
}

/// The computation time per frame.
const SLICE_MS: f64 = 4.0;

/// The number of events between two checks of the deadline. They take about a third of a millisecond.
const CHUNK: u32 = 150;

/// A case's run opens this long before the failure.
const BEFORE: Span = Span::from_secs(1);

/// The width of the outage axis, and the duration that it covers.
const AXIS_PX: u64 = 84;
const AXIS: Span = Span::from_secs(20);

/// In larger clusters, the table of pairs shows icons instead of text.
const WORDY: usize = 6;

#[derive(PartialEq, Properties)]
struct WhatIfProps {
    moment: Moment,
}

/// Identifies the state that the answers are about, so that they are not recomputed for every frame.
#[derive(Clone, Copy, PartialEq)]
struct Moment {
    loads: u32,
    history: u32,
    revision: (usize, u32),
}

impl Moment {
    fn of(page: &PageHandle) -> Self {
        let run = page.run.revision();
        Self { loads: run.loads, history: run.history, revision: page.run.with_player(WhatIf::revision) }
    }
}

type Kept = RefCell<WhatIf>;

#[component]
fn WhatIfView(props: &WhatIfProps) -> Html {
    let page = &use_page();
    let kept = use_memo(props.moment, |_| RefCell::new(page.run.with_player(WhatIf::at)));
    use_work(&kept, props.moment);
    let open = {
        let kept = kept.clone();
        page.on(move |page, lost: Vec<MonId>| open_run(page, &kept, lost))
    };
    let panel = use_node_ref();
    let whatif = &*kept.borrow();
    // Scroll again once the cases have been rendered.
    let is_empty = whatif.cases().is_empty();
    let deps = (page.lost.clone(), is_empty);
    use_element(&panel, deps, |panel: Element| {
        if let Ok(Some(asked)) = panel.query_selector("[aria-current]") {
            into_sight(&asked);
        }
    });
    let view = Answers { page, whatif, lang: page.lang, open: &open };
    html! {
        <div class="panel what-if" ref={panel}>
            <h2 class="what">{ view.lang.say(Phrase::WhatIfHead) }</h2>
            { view.summary() }
            if !whatif.cases().is_empty() {
                { view.singles() }
                { view.pairs() }
                <p class="dim">{ view.lang.say(Phrase::WhatIfNote) }</p>
            }
        </div>
    }
}

/// Runs the analysis in animation frames until it is complete, and renders again after each new result.
#[hook]
fn use_work(kept: &Rc<Kept>, moment: Moment) {
    let answered = use_state(|| 0_usize);
    let (kept, setter) = (kept.clone(), answered.setter());
    use_effect_with(moment, move |_| {
        let frame = Rc::new(RefCell::new(None));
        let said = Rc::new(Cell::new(usize::MAX));
        work_on(&frame, &kept, said, setter);
        // Dropping the handle cancels the next frame.
        move || drop(frame.take())
    });
}

fn work_on(
    frame: &Rc<RefCell<Option<AnimationFrame>>>,
    kept: &Rc<Kept>,
    said: Rc<Cell<usize>>,
    setter: UseStateSetter<usize>,
) {
    let (weak, kept) = (Rc::downgrade(frame), kept.clone());
    let next = request_animation_frame(move |_| {
        let Some(frame) = weak.upgrade() else { return };
        let begun = now_ms();
        let mut more = true;
        let answered = {
            let mut whatif = kept.borrow_mut();
            while more && now_ms() - begun < SLICE_MS {
                more = whatif.work(CHUNK);
            }
            whatif.answered() + whatif.cases().len() + usize::from(whatif.is_hopeless())
        };
        if said.replace(answered) != answered {
            setter.set(answered);
        }
        if more {
            work_on(&frame, &kept, said, setter);
        }
    });
    *frame.borrow_mut() = Some(next);
}

/// Opens the representative run of a case, shortly before the failure.
fn open_run(page: &PageHandle, kept: &Kept, lost: Vec<MonId>) {
    let whatif = kept.borrow();
    let found = whatif.cases().iter().find(|case| case.lost == lost).and_then(|case| {
        let answer = case.answer().map(|answer| answer.run);
        let run = answer.or_else(|| whatif.bare_run())?;
        Some((whatif.document(case, &run), run.at))
    });
    if let Some((mut document, at)) = found {
        if document.origin == Origin::Written {
            // The author's title no longer describes the run.
            let names: Vec<String> = lost.iter().map(|mon| page.full_name(*mon)).collect();
            let mons = page.lang.list(&names);
            document.title = Phrase::WhatIfRun.with("mons", &mons).text(page.lang);
        }
        page.show(document, Time(at.0.saturating_sub(BEFORE.0)));
        ask(page, lost);
    }
}

struct Answers<'a> {
    page: &'a PageHandle,
    whatif: &'a WhatIf,
    lang: Lang,
    open: &'a Callback<Vec<MonId>>,
}

impl Answers<'_> {
    /// Formats a list of monitors, such as `mon.a and mon.b`.
    fn names(&self, mons: &[MonId]) -> String {
        let names: Vec<String> = mons.iter().map(|mon| self.page.full_name(*mon)).collect();
        self.lang.list(&names)
    }

    /// Returns the cases in which `lost_count` monitors fail.
    fn cases(&self, lost: usize) -> impl Iterator<Item = &Case> {
        let cases = self.whatif.cases().iter();
        cases.filter(move |case| case.lost.len() == lost)
    }

    /// Renders a sentence on how many failures the cluster tolerates.
    fn summary(&self) -> Html {
        let lang = self.lang;
        if self.whatif.is_hopeless() {
            return html! { <p class="say">{ lang.say(Phrase::WhatIfHopeless) }</p> };
        }
        if self.whatif.cases().is_empty() {
            return html! { <p class="say">{ lang.say(Phrase::WhatIfSettles) }</p> };
        }
        let spare = self.whatif.spare();
        let with_values = |phrase: Phrase| phrase.with("spare", spare as u64).with("fatal", spare as u64 + 1);
        let line = match spare {
            0 => with_values(Phrase::WhatIfNoSpare).line(lang),
            1 => with_values(Phrase::WhatIfSpareOne).line(lang),
            _ => with_values(Phrase::WhatIfSpare).line(lang),
        };
        let (done, all) = (self.whatif.answered(), self.whatif.cases().len());
        let progress = Phrase::WhatIfProgress.with("n", done as u64).with("all", all as u64).text(lang);
        html! {
            <p class="say">{ svg::line(&line) }if done < all { <small>{ progress }</small> }</p>
        }
    }

    fn singles(&self) -> Html {
        let lang = self.lang;
        let heads = [Phrase::WhatIfLose, Phrase::WhatIfLeads, Phrase::WhatIfQuorum, Phrase::WhatIfSeconds];
        html! {
            <table class="losses">
                <thead><tr>
                    { for heads.iter().map(|head| html! { <th scope="col">{ lang.say(*head) }</th> }) }
                    <td></td>
                </tr></thead>
                <tbody>{ for self.cases(1).map(|case| self.single(case)) }</tbody>
            </table>
        }
    }

    fn single(&self, case: &Case) -> Html {
        let lang = self.lang;
        let is_open = self.page.lost == case.lost;
        let inner = match (case.survives(), case.answer()) {
            (Some(true), Some(answer)) => self.survives(&answer),
            (None, _) => {
                html! { <td colspan="3" class="dim">{ lang.say(Phrase::WhatIfWaits) }</td> }
            }
            _ => html! { <td colspan="3">{ self.nobody(case) }</td> },
        };
        let words = html! { <>{ icon::OPEN.node() }<span>{ lang.say(Phrase::WhatIfOpen) }</span></> };
        html! {
            <tr class={is_open.then_some("here")}>
                <th scope="row">
                    { self.names(&case.lost) }
                    if self.whatif.leader() == case.lost.first().copied() {
                        <small>{ lang.say(Phrase::StateLeader) }</small>
                    }
                </th>
                { inner }
                <td>{ self.open_button(case, words, "") }</td>
            </tr>
        }
    }

    fn survives(&self, answer: &Answer) -> Html {
        let (leader, quorum) = match answer.run.leads {
            Some((leader, quorum)) => {
                let scene = self.page.run.scene();
                let member = |rank| scene.monitors.iter().find(|mon| mon.rank == Some(rank));
                let names: Vec<&str> = quorum.iter().filter_map(member).map(|mon| mon.name.as_str()).collect();
                (self.page.name(leader), names.join(" "))
            }
            None => (String::new(), String::new()),
        };
        let px = |span: Span| (span.0.min(AXIS.0) * AXIS_PX / AXIS.0).to_string();
        let seconds = self.lang.span_left(answer.run.outage);
        let title = Phrase::WhatIfRange
            .with("least", tenths(answer.least.0))
            .with("most", tenths(answer.most.0))
            .text(self.lang);
        html! {
            <>
                <td>{ leader }</td>
                <td>{ quorum }</td>
                <td class="seconds" title={title}>
                    <svg width={AXIS_PX.to_string()} height="12" aria-hidden="true">
                        <line class="axis" x1="0" x2={AXIS_PX.to_string()} y1="6" y2="6" />
                        <line class="range" x1={px(answer.least)} x2={px(answer.most)} y1="6" y2="6" />
                        <line class="middle" x1={px(answer.run.outage)} x2={px(answer.run.outage)} y1="0" y2="12" />
                    </svg>
                    <b>{ seconds }</b>
                </td>
            </>
        }
    }

    /// Explains why no leader is elected, with the remaining and required numbers of monitors.
    fn nobody(&self, case: &Case) -> Html {
        let all = self.whatif.monmap_size();
        let phrase = if case.left < self.whatif.needed() { Phrase::WhatIfNobody } else { Phrase::WhatIfNever };
        svg::line(
            &phrase
                .with("left", case.left as u64)
                .with("all", all as u64)
                .with("need", self.whatif.needed() as u64)
                .line(self.lang),
        )
    }

    fn open_button(&self, case: &Case, inner: Html, class: &'static str) -> Html {
        let (open, lost) = (self.open.clone(), case.lost.clone());
        let onclick = Callback::from(move |_: MouseEvent| open.emit(lost.clone()));
        let names = self.names(&case.lost);
        let name = match (case.survives(), case.answer()) {
            (Some(true), Some(answer)) => {
                let (leader, _) = answer.run.leads.unzip();
                let leader = leader.map(|leader| self.names(&[leader])).unwrap_or_default();
                Phrase::WhatIfOpenSays
                    .with("mons", &names)
                    .with("leader", &leader)
                    .with("span", self.lang.span_left(answer.run.outage))
                    .text(self.lang)
            }
            _ => Phrase::WhatIfOpenNobody.with("mons", &names).with("left", case.left as u64).text(self.lang),
        };
        html! {
            <button type="button" {class} title={name.clone()} aria-label={name}
                aria-current={(self.page.lost == case.lost).then_some("true")} disabled={!case.done}
                {onclick}>{ inner }</button>
        }
    }

    /// Renders a triangular table with a cell for each pair of monitors.
    fn pairs(&self) -> Html {
        let lang = self.lang;
        let pairs: Vec<&Case> = self.cases(2).collect();
        let alive: Vec<MonId> = self.cases(1).filter_map(|case| case.lost.first().copied()).collect();
        if pairs.is_empty() {
            return Html::default();
        }
        let wordy = alive.len() <= WORDY;
        let of = |a: MonId, b: MonId| {
            let pair = pairs.iter().find(|case| case.lost == [b, a]);
            pair.map(|case| self.pair(case, wordy))
        };
        let row = |(place, mon): (usize, &MonId)| {
            html! {
                <tr>
                    <th scope="row">{ self.page.name(*mon) }</th>
                    { for alive[..place].iter().map(|other| html! { <td>{ for of(*mon, *other) }</td> }) }
                </tr>
            }
        };
        let foot = alive[..alive.len() - 1].iter();
        html! {
            <section class="sect">
                <h3>{ lang.say(Phrase::WhatIfPairs) }</h3>
                <table class={classes!("pairs", (!wordy).then_some("dense"))}>
                    <tbody>{ for alive.iter().enumerate().skip(1).map(row) }</tbody>
                    <tfoot><tr><td></td>
                        { for foot.map(|mon| html! { <th scope="col">{ self.page.name(*mon) }</th> }) }
                    </tr></tfoot>
                </table>
            </section>
        }
    }

    fn pair(&self, case: &Case, wordy: bool) -> Html {
        let lang = self.lang;
        let (class, inner) = match (case.survives(), case.answer()) {
            (None, _) => ("", html! { { "…" } }),
            (Some(true), Some(answer)) if wordy => {
                let leader = answer.run.leads.map(|(leader, _)| self.page.name(leader));
                let seconds = lang.span_left(answer.run.outage);
                ("", html! { <><span>{ leader.unwrap_or_default() }</span><small>{ seconds }</small></> })
            }
            (Some(true), _) => ("", icon::TICK.node()),
            (Some(false), _) if wordy => {
                let left = Phrase::WhatIfLeft.with("n", case.left as u64).text(lang);
                ("none", html! { <>{ icon::CROSS.node() }{ left }</> })
            }
            (Some(false), _) => ("none", icon::CROSS.node()),
        };
        self.open_button(case, inner, class)
    }
}

//! The page in a headless browser: it mounts into a shadow root, leaves it clean, and two of them don't meddle.
#![cfg(target_arch = "wasm32")]

use js_sys::Promise;
use monscope_page::{Kit, Mounted, mount};
use monscope_test_support::golden;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{HtmlElement, ShadowRoot, ShadowRootInit, ShadowRootMode, window};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn an_eventful_run_is_the_same_to_the_bit_here_as_natively() {
    assert_eq!(golden::run().world().hash(), golden::HASH);
    assert_eq!(golden::run_modern().world().hash(), golden::HASH_MODERN);
}

#[wasm_bindgen_test]
fn experiments_give_the_same_results_here_as_natively() {
    assert_eq!(golden::experiments(), golden::EXPERIMENTS);
}

#[wasm_bindgen(module = "/tests/web/kit.js")]
extern "C" {
    fn kit() -> Kit;
}

/// What a monitor on the stage is found by.
const MONITORS: &str = "[role='button'][aria-label^='mon.']";

/// An element on the page with a shadow root, as `<mon-scope>` has; gone at the end of its test.
struct Host {
    element: HtmlElement,
    shadow: ShadowRoot,
}

impl Host {
    fn new() -> Result<Self, JsValue> {
        let document = window().and_then(|window| window.document()).ok_or("no document")?;
        let element: HtmlElement = document.create_element("div")?.unchecked_into();
        document.body().ok_or("no body")?.append_child(&element)?;
        let shadow = element.attach_shadow(&ShadowRootInit::new(ShadowRootMode::Open))?;
        // Without its style sheet the stage would grow with what it shows.
        let style = document.create_element("style")?;
        style.set_text_content(Some(include_str!("../../www/styles/monscope.css")));
        shadow.append_child(&style)?;
        element.set_attribute("style", "height: 640px")?;
        Ok(Self { element, shadow })
    }

    fn mount(&self) -> Result<Mounted, JsValue> {
        mount(self.element.clone(), &self.shadow, "", kit(), None)
    }

    /// How many monitors can be clicked in the shadow root.
    fn monitors(&self) -> Result<u32, JsValue> {
        Ok(self.shadow.query_selector_all(MONITORS)?.length())
    }

    fn find(&self, selector: &str) -> Result<HtmlElement, JsValue> {
        let found = self.shadow.query_selector(selector)?;
        Ok(found.ok_or(selector)?.unchecked_into())
    }

    /// The time that the page shows.
    fn clock(&self) -> Result<String, JsValue> {
        Ok(self.find("output.clock")?.text_content().unwrap_or_default())
    }

    /// Presses Next election step until time has passed. The first step starts at 0 s.
    async fn go_on(&self) -> Result<(), JsValue> {
        let before = self.clock()?;
        for _ in 0..20 {
            self.find("[aria-keyshortcuts='N']")?.click();
            settled().await?;
            // Next plays to the step, and then pauses.
            while self.find("[aria-label='Pause the run']").is_ok() {
                settled().await?;
            }
            if self.clock()? != before {
                break;
            }
        }
        Ok(())
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        self.element.remove();
    }
}

/// Waits until the browser has painted: by then yew has rendered what it had to.
async fn settled() -> Result<(), JsValue> {
    let frame = |resolve: js_sys::Function| {
        window().map(|window| window.request_animation_frame(&resolve));
    };
    for _ in 0..2 {
        JsFuture::from(Promise::new(&mut |resolve, _| frame(resolve))).await?;
    }
    Ok(())
}

#[wasm_bindgen_test]
async fn it_mounts_and_unmounts() -> Result<(), JsValue> {
    let host = Host::new()?;
    let mounted = host.mount()?;
    settled().await?;
    assert_eq!(host.monitors()?, 5);
    assert_eq!(host.clock()?, "0.000 s");
    host.go_on().await?;
    assert_ne!(host.clock()?, "0.000 s", "what is pressed is done");

    mounted.unmount();
    settled().await?;
    assert_eq!(host.shadow.child_element_count(), 1, "only its style sheet is left in the shadow root");

    let again = host.mount()?;
    settled().await?;
    assert_eq!(host.monitors()?, 5, "a second time in the same element");
    assert_eq!(host.clock()?, "0.000 s", "from the beginning");
    again.unmount();
    Ok(())
}

#[wasm_bindgen_test]
async fn two_stand_side_by_side_and_do_not_meddle() -> Result<(), JsValue> {
    let (left, right) = (Host::new()?, Host::new()?);
    let (one, other) = (left.mount()?, right.mount()?);
    settled().await?;
    assert_eq!((left.monitors()?, right.monitors()?), (5, 5));
    left.go_on().await?;
    assert_ne!(left.clock()?, "0.000 s", "time goes on in one");
    assert_eq!(right.clock()?, "0.000 s", "and stands still in the other");

    one.unmount();
    settled().await?;
    assert_eq!((left.monitors()?, right.monitors()?), (0, 5), "one goes, the other stays");
    right.go_on().await?;
    assert_ne!(right.clock()?, "0.000 s", "and works");
    other.unmount();
    Ok(())
}

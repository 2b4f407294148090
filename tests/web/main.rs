//! Tests in a headless browser: wasm gives the same results as native code, the page mounts and unmounts cleanly in a
//! shadow root, and two instances are independent.
#![cfg(target_arch = "wasm32")]

use js_sys::Promise;
use monscope_page::{LoaderServices, Mounted, mount};
use monscope_test_support::golden;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{HtmlElement, ShadowRoot, ShadowRootInit, ShadowRootMode, window};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn golden_runs_have_the_same_hashes_in_wasm_as_natively() {
    assert_eq!(golden::run().world().hash(), golden::HASH);
    assert_eq!(golden::run_modern().world().hash(), golden::HASH_MODERN);
}

#[wasm_bindgen_test]
fn experiments_give_the_same_results_in_wasm_as_natively() {
    assert_eq!(golden::experiments(), golden::EXPERIMENTS);
}

#[wasm_bindgen(module = "/tests/web/services.js")]
extern "C" {
    fn services() -> LoaderServices;
}

const MONITOR_SELECTOR: &str = "[role='button'][aria-label^='mon.']";

/// An element with a shadow root, like `<mon-scope>`. Dropping it removes it from the document.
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
        // Without the style sheet, the stage would grow with its content.
        let style = document.create_element("style")?;
        style.set_text_content(Some(include_str!("../../www/styles/monscope.css")));
        shadow.append_child(&style)?;
        element.set_attribute("style", "height: 640px")?;
        Ok(Self { element, shadow })
    }

    fn mount(&self) -> Result<Mounted, JsValue> {
        mount(self.element.clone(), &self.shadow, "", services(), None)
    }

    fn monitor_count(&self) -> Result<u32, JsValue> {
        Ok(self.shadow.query_selector_all(MONITOR_SELECTOR)?.length())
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
    async fn step_forward(&self) -> Result<(), JsValue> {
        let before = self.clock()?;
        for _ in 0..20 {
            self.find("[aria-keyshortcuts='N']")?.click();
            wait_for_render().await?;
            // Next plays to the step, and then pauses.
            while self.find("[aria-label='Pause the run']").is_ok() {
                wait_for_render().await?;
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

/// Waits for two animation frames, by which time Yew has rendered all pending updates.
async fn wait_for_render() -> Result<(), JsValue> {
    let request_frame = |resolve: js_sys::Function| {
        window().map(|window| window.request_animation_frame(&resolve));
    };
    for _ in 0..2 {
        JsFuture::from(Promise::new(&mut |resolve, _| request_frame(resolve))).await?;
    }
    Ok(())
}

#[wasm_bindgen_test]
async fn the_page_unmounts_cleanly_and_can_be_mounted_again() -> Result<(), JsValue> {
    let host = Host::new()?;
    let mounted = host.mount()?;
    wait_for_render().await?;
    assert_eq!(host.monitor_count()?, 5);
    assert_eq!(host.clock()?, "0.000 s");
    host.step_forward().await?;
    assert_ne!(host.clock()?, "0.000 s", "the button should advance the clock");

    mounted.unmount();
    wait_for_render().await?;
    assert_eq!(host.shadow.child_element_count(), 1, "only its style sheet is left in the shadow root");

    let remounted = host.mount()?;
    wait_for_render().await?;
    assert_eq!(host.monitor_count()?, 5, "the page should mount again in the same element");
    assert_eq!(host.clock()?, "0.000 s", "the remounted page should start at zero");
    remounted.unmount();
    Ok(())
}

#[wasm_bindgen_test]
async fn two_instances_are_independent() -> Result<(), JsValue> {
    let (left, right) = (Host::new()?, Host::new()?);
    let (left_page, right_page) = (left.mount()?, right.mount()?);
    wait_for_render().await?;
    assert_eq!((left.monitor_count()?, right.monitor_count()?), (5, 5));
    left.step_forward().await?;
    assert_ne!(left.clock()?, "0.000 s", "the left clock should advance");
    assert_eq!(right.clock()?, "0.000 s", "the right clock should not advance");

    left_page.unmount();
    wait_for_render().await?;
    assert_eq!((left.monitor_count()?, right.monitor_count()?), (0, 5), "only the left page should unmount");
    right.step_forward().await?;
    assert_ne!(right.clock()?, "0.000 s", "the right page should still respond");
    right_page.unmount();
    Ok(())
}

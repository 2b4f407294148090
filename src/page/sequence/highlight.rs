//! Lets code outside the component tree highlight a monitor in the sequence diagram.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use monscope_core::mon::MonId;
use yew::prelude::*;

/// A shared handle to the monitor whose column is highlighted.
#[derive(Clone, Default)]
pub(crate) struct ColumnHighlight(Rc<Shared>);

#[derive(Default)]
struct Shared {
    monitor: Cell<Option<MonId>>,
    rerender: RefCell<Option<UseForceUpdateHandle>>,
}

impl PartialEq for ColumnHighlight {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl ColumnHighlight {
    pub(crate) fn set(&self, monitor: Option<MonId>) {
        self.0.monitor.set(monitor);
        if let Some(rerender) = self.0.rerender.take() {
            rerender.force_update();
        }
    }
}

/// Returns the highlighted monitor, and renders the component again when it is set.
#[hook]
pub(super) fn use_highlighted_monitor(highlight: Option<ColumnHighlight>) -> Option<MonId> {
    let rerender = use_force_update();
    let ColumnHighlight(shared) = highlight?;
    shared.rerender.replace(Some(rerender));
    shared.monitor.get()
}

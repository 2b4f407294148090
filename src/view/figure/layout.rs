//! Positions the monitors within an embedded figure.

use monscope_core::text::Lang;

use crate::stage::layout::{Layout, Rect, StageViewport};
use crate::stage::scene::Scene;

/// Positions the monitors, keeping the upper corners free for the figure's clock and link. In a wide, short area, a
/// small cluster is drawn as an ellipse instead of a circle, to leave more room for messages.
pub fn figure_layout(viewport: &StageViewport, scene: &Scene, lang: Lang) -> Layout {
    let top_corner_rect = |left, right| Rect { left, right, top: 0.0, bottom: 22.0 };
    let clock_rect = top_corner_rect(0.0, 96.0);
    let link_rect = top_corner_rect(viewport.width - 28.0, viewport.width);
    let area = StageViewport { reserved_areas: vec![clock_rect, link_rect], ..*viewport };

    let is_wide = area.width > 1.9 * area.height;
    let aspect = if is_wide && scene.monitors.len() <= 7 { 1.4 } else { 1.0 };
    Layout::with_aspect(&area, scene, lang, aspect)
}

//! Renders the cluster view of analyzed logs as SVG.

use serde::Serialize;

use super::Recorded;
use crate::mon::Time;
use crate::text::Lang;
use crate::view::draw::{Point, Shape, svg};
use crate::view::{Layout, Room, Scene, StagePicture};

/// A monitor's circle and label, as SVG fragments. The page's style sheet must define their colors.
#[derive(Clone, Debug, Serialize)]
pub struct DrawnMon {
    pub id: u8,
    /// The center of the circle.
    pub at: Point,
    /// The monitor's accessible name.
    pub name: String,
    pub disc: String,
    pub words: String,
}

/// The cluster view at one instant, as status text and SVG fragments.
#[derive(Clone, Debug, Serialize)]
pub struct DrawnStage {
    pub headline: String,
    pub line: String,
    pub clock: String,
    /// The SVG of the links, which are drawn behind the monitors.
    pub back: String,
    pub mons: Vec<DrawnMon>,
}

impl Recorded {
    pub fn scene(&self, now: Time) -> Scene {
        self.state_history.scene(now)
    }

    /// Renders the cluster view at time `now`, in `width` by `height` pixels. `text_scale` is the ratio of measured to
    /// estimated text width.
    pub fn stage(&self, now: Time, (width, height): (f32, f32), text_scale: f32, lang: Lang) -> DrawnStage {
        let scene = self.scene(now);
        let layout = Layout::new(&Room { width, height, text: text_scale, clear: Vec::new() }, &scene, lang);
        let picture = StagePicture::with_provenance(&scene, &self.state_history.provenance(now), &layout, lang);
        let verdict = self.state_history.verdict(&scene, lang);
        let link_shapes = picture.links.iter().flat_map(|link| &link.shapes);
        let background = picture.back.iter().chain(link_shapes).chain(&picture.follows).map(svg::element).collect();
        let to_svg = |shapes: &[Shape]| shapes.iter().map(svg::element).collect();
        let drawn_monitors = picture.discs.into_iter().map(|monitor| DrawnMon {
            id: monitor.id.0,
            at: monitor.at,
            name: monitor.name,
            disc: to_svg(&monitor.shapes),
            words: to_svg(&monitor.words),
        });
        DrawnStage {
            headline: [verdict.headline.text(), verdict.count.text()].concat(),
            line: verdict.line.text(),
            clock: self.clock(now),
            back: background,
            mons: drawn_monitors.collect(),
        }
    }
}

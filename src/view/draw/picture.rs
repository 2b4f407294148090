//! A complete image.

use super::Shape;

/// A self-contained image that any rendering backend can draw.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub size: (f32, f32),
    pub title: String,
    pub shapes: Vec<Shape>,
}

impl Picture {
    /// Creates a picture with an opaque background behind `shapes`.
    pub fn new(size: (f32, f32), title: String, mut shapes: Vec<Shape>) -> Self {
        shapes.insert(0, Shape::filled_box("bg", [0.0, 0.0, size.0, size.1]));
        Self { size, title, shapes }
    }
}

//! Vector arithmetic for layouts.

/// The length of the vector `(x, y)`. `f32::hypot` would make the Linux CLI require glibc 2.35, which RHEL 9 lacks.
pub(crate) fn vector_length(x: f32, y: f32) -> f32 {
    // The squares cannot overflow an `f64`.
    let (x, y) = (f64::from(x), f64::from(y));
    (x * x + y * y).sqrt() as f32
}

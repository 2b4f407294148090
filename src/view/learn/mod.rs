//! Practice, the faults to try next, and the articles and sections of the manual that the page links to.

pub mod article;
pub mod manual;
pub mod practice;
pub mod suggestion;

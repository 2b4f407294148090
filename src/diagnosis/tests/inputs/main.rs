//! Tests of input as people save and paste it: scenarios and the output of Ceph's commands.

mod advice;
mod ceph_output;
mod corrupted;
mod encodings;
mod exported_page;
mod formats;
mod large_json;
mod lessons;
mod loose;
mod pasted;
mod spelling;
mod surroundings;
mod text;

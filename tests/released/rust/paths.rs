//! Compiles only while the released paths exist. The lists come from each release's rustdoc JSON.
#![allow(deprecated, unused_imports)]

/// `module: item item;`
macro_rules! items {
    ($($($module:ident)::+ : $($item:ident)+;)+) => {
        $(const _: () = { use monscope_core::$($module)::+::{$($item),+}; };)+
    };
}

/// `Type: member member;`, for associated constants and non-generic methods.
macro_rules! members {
    ($($($owner:ident)::+ : $($member:ident)+;)+) => {
        $(const _: fn() = || {
            use monscope_core::$($owner)::+ as Owner;
            $(let _ = Owner::$member;)+
        };)+
    };
}

include!("432a30c/paths.rs");
include!("f725a9c/paths.rs");

fn main() {}

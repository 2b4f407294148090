//! A macro for enums whose variants have string names.

/// Declares an enum, the arrays `ALL` and `NAMES` in declaration order, and a method that returns a variant's name.
#[macro_export]
macro_rules! named {
    ( $( #[$meta:meta] )* pub enum $type:ident by $method:ident { $( $variants:tt )+ } ) => {
        $crate::named! { $( #[$meta] )* pub enum $type by $method -> &'static str { $( $variants )+ } }
    };
    (
        $( #[$meta:meta] )*
        pub enum $type:ident by $method:ident -> $names:ty {
            $( $( #[$attr:meta] )* $variant:ident $( = $number:literal )? => $name:expr, )+
        }
    ) => {
        $( #[$meta] )*
        pub enum $type { $( $( #[$attr] )* $variant $( = $number )?, )+ }

        impl $type {
            /// The names of the variants, in declaration order.
            pub const NAMES: [$names; [ $( stringify!($variant) ),+ ].len()] = [ $( $name ),+ ];
            /// The variants, in declaration order.
            pub const ALL: [Self; Self::NAMES.len()] = [ $( Self::$variant ),+ ];

            /// Returns the variant's name.
            pub const fn $method(self) -> $names {
                match self { $( Self::$variant => $name, )+ }
            }
        }
    };
}

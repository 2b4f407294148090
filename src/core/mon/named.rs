//! Enums whose variants have names.

/// Declares the enum, `ALL` of its variants and their `NAMES`, in their order, and the method that names a variant.
macro_rules! named {
    ( $( #[$meta:meta] )* pub enum $type:ident by $method:ident { $( $variants:tt )+ } ) => {
        $crate::mon::named::named! { $( #[$meta] )* pub enum $type by $method -> &'static str { $( $variants )+ } }
    };
    (
        $( #[$meta:meta] )*
        pub enum $type:ident by $method:ident -> $names:ty {
            $( $( #[$about:meta] )* $variant:ident $( = $number:literal )? => $name:expr, )+
        }
    ) => {
        $( #[$meta] )*
        pub enum $type { $( $( #[$about] )* $variant $( = $number )?, )+ }

        #[doc(hidden)]
        impl $type {
            pub const NAMES: [$names; [ $( stringify!($variant) ),+ ].len()] = [ $( $name ),+ ];
            pub const ALL: [Self; Self::NAMES.len()] = [ $( Self::$variant ),+ ];

            pub const fn $method(self) -> $names {
                match self { $( Self::$variant => $name, )+ }
            }
        }
    };
}

pub(crate) use named;

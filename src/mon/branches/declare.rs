//! The macro that generates `Procedure`, `Branch` and their metadata from the branch table.

macro_rules! branches {
    ($(
        $procedure:ident $( $name:literal $function:literal )? {
            $(
                $variant:ident $id:literal $level:ident $( $shape:ident )? ( $( $value:ident : $kind:ident ),* )
                $( => $outcome:expr )? ;
            )+
        }
    )+) => {
        /// A group of branches that belong to one Ceph function.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Procedure { $( $( #[doc = $name] $procedure, )? )+ }

        impl Procedure {
            pub const fn name(self) -> &'static str {
                match self { $( $( Self::$procedure => $name, )? )+ }
            }

            pub const fn ceph_function(self) -> &'static str {
                match self { $( $( Self::$procedure => $function, )? )+ }
            }
        }

        /// A branch or step of a [`Procedure`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u16)]
        pub enum Branch { $($( $variant, )+)+ }

        pub const BRANCHES: &[Branch] = &[ $($( Branch::$variant, )+)+ ];

        #[allow(clippy::needless_update, reason = "only a few rows set every field")]
        pub(super) static ROWS: &[Row] = &[ $($(
            Row {
                id: $id,
                procedure: Procedure::$procedure,
                level: Level::$level,
                values: &[ $( ValueInfo { name: stringify!($value), kind: ValueKind::$kind }, )* ],
                $( shape: Shape::$shape, )?
                $( outcome: $outcome, )?
                ..Row::PLAIN
            },
        )+)+ ];
    };
}

pub(super) use branches;

//! The calls and answers of the protocol. Whitewater's manual explains each field.

mod answers;
mod calls;
mod hello;
mod log;

pub use answers::*;
pub use calls::*;
pub use hello::*;
pub use log::*;

/// Empty fields are left out of a line.
pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

//! Connects a Raft library to Whitewater. Implement [`blocking::Library`] for a library that is
//! driven by ticks and messages, `tasks::Library` for one that runs on tokio, or [`Node`] for one
//! that writes asynchronously. [`serve`] then answers Whitewater's calls.

mod blame;
pub mod blocking;
mod held;
mod node;
mod output;
mod own;
mod printed;
mod protocol;
mod random;
mod serve;
mod stacks;
#[cfg(feature = "tokio")]
pub mod tasks;

pub use node::*;
pub use protocol::*;
pub use random::Random;
pub use serve::{serve, serve_lines};

//! Connects a Raft library to Whitewater. Implement [`Node`] for a library that leaves time,
//! messages and storage to its host, or `tasks::Library` for one that runs on tokio. [`serve`] then
//! answers Whitewater's calls.

mod node;
mod protocol;
mod random;
mod serve;
#[cfg(feature = "tokio")]
pub mod tasks;

pub use node::*;
pub use protocol::*;
pub use random::Random;
pub use serve::{serve, serve_lines};

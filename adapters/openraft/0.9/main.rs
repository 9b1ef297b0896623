//! Runs nodes of openraft 0.9 in Whitewater, through the library's public API.

mod runtime;
#[path = "../src/mod.rs"]
mod shared;
mod storage;
mod version;

fn main() -> std::io::Result<()> {
    whitewater::serve::<whitewater::tasks::Tasks<shared::node::Node>>(&version::hello())
}

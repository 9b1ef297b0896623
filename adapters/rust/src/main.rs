//! A skeleton that connects your Raft library to Whitewater. Replace each `todo!`, and let
//! `whitewater check-adapter` tell you what to do next. `adapters/raft-rs` is a finished example.

use whitewater_adapter::*;

/// A node of your library, and what its host must remember.
struct MyRaft {}

impl Node for MyRaft {
    fn start(_start: Start) -> Outcome<Self> {
        todo!("create a node with this term, vote, snapshot and log")
    }

    fn tick(&mut self) -> Outcome {
        todo!("move the clock of the node by one tick")
    }

    fn step(&mut self, _body: String) -> Outcome {
        todo!("decode the message, and give it to the node")
    }

    fn written(&mut self) -> Outcome {
        todo!("tell the node that its oldest write is durable, if there is one")
    }

    fn propose(&mut self, _data: String) -> Outcome {
        todo!("propose a command, or return an error if this node is not the leader")
    }

    fn output(&mut self) -> Output {
        todo!("collect what to write, to send and to apply")
    }

    fn status(&self) -> Status {
        todo!("return the role, term, vote, leader and commit index")
    }
}

fn main() -> std::io::Result<()> {
    serve::<MyRaft>(&Hello {
        protocol: 2,
        name: "my raft",
        version: "0.1.0",
        // Add a capability once you have written its call, such as `campaign`.
        can: &[],
        options: &[],
        contract: Contract::default(),
    })
}

//! The adapter: it connects the Raft of `raft.rs` to Whitewater. To test your own library, make
//! these functions call it instead.

mod raft;

use std::collections::VecDeque;

use raft::{Packet, Rpc, Server};
use whitewater::*;

struct Adapter {
    server: Server,
    /// The term and the vote of the last write.
    stored: (u64, Option<u64>),
    /// For each write under way: what the server has sent to itself.
    own_packets: VecDeque<Vec<Packet>>,
    last_applied: usize,
}

impl Node for Adapter {
    fn start(start: Start) -> Outcome<Self> {
        let server = Server::new(start);
        let stored = (server.current_term, server.voted_for);
        Ok(Self { server, stored, own_packets: VecDeque::new(), last_applied: 0 })
    }

    fn tick(&mut self) {
        self.server.tick();
    }

    fn step(&mut self, body: String) -> Outcome {
        self.server.receive(serde_json::from_str(&body)?);
        Ok(())
    }

    fn written(&mut self) {
        for packet in self.own_packets.pop_front().unwrap_or_default() {
            self.server.receive(packet);
        }
    }

    /// For each call that you add here, add its capability to `can` below.
    fn call(&mut self, call: Call) -> Outcome {
        match call {
            Call::Propose { data, .. } => self.server.propose(data)?,
            Call::Campaign { .. } => self.server.campaign(),
            Call::Timeout { ticks, .. } => self.server.election_timeout = ticks,
            _ => return unsupported(&call),
        }
        Ok(())
    }

    fn output(&mut self) -> Output {
        let server = &mut self.server;
        let mut output = Output::default();
        let state = (server.current_term, server.voted_for);
        if server.unsaved_from.is_some() || state != self.stored {
            let from = server.unsaved_from.take().unwrap_or(server.log.len());
            output.write = Some(Write { entries: server.log[from..].to_vec(), ..Write::default() });
            self.stored = state;
            self.own_packets.push_back(vec![]);
        }
        for packet in server.outbox.drain(..) {
            if packet.to == server.id {
                self.own_packets.back_mut().expect("it confirms a write").push(packet);
            } else if matches!(packet.rpc, Rpc::AppendRequest { .. }) {
                // A leader may send entries while it stores them. Everything else must wait.
                output.messages.push(describe(&packet));
            } else {
                output.messages_after_write.push(describe(&packet));
            }
        }
        output.committed = server.log[self.last_applied + 1..server.commit_index + 1].to_vec();
        self.last_applied = server.commit_index;
        output
    }

    fn status(&self) -> Status {
        let number = |id: Option<u64>| id.map_or(-1, |id| id as i64);
        Status {
            role: self.server.role,
            term: self.server.current_term,
            vote: number(self.server.voted_for),
            leader: number(self.server.leader),
            commit: self.server.commit_index as u64,
        }
    }
}

/// Adds what the checks and diagrams need to know. Only `body` is delivered.
fn describe(packet: &Packet) -> Message {
    let body = serde_json::to_string(packet).expect("a packet is plain data");
    let message = Message { to: packet.to, term: packet.term, body, ..Message::default() };
    match packet.rpc {
        Rpc::VoteRequest { last_log_index, last_log_term } => Message {
            kind: MessageKind::VoteRequest,
            index: last_log_index as u64,
            log_term: last_log_term,
            ..message
        },
        Rpc::VoteResponse { granted } => {
            Message { kind: MessageKind::VoteResponse, refused: !granted, ..message }
        }
        Rpc::AppendRequest { prev_log_index, prev_log_term, ref entries, leader_commit } => {
            Message {
                kind: MessageKind::AppendRequest,
                index: prev_log_index as u64,
                log_term: prev_log_term,
                entries: entries.len(),
                commit: leader_commit as u64,
                ..message
            }
        }
        Rpc::AppendResponse { success, index, .. } => Message {
            kind: MessageKind::AppendResponse,
            index: index as u64,
            refused: !success,
            ..message
        },
    }
}

fn main() -> std::io::Result<()> {
    serve::<Adapter>(&Hello {
        can: vec![Can::Campaign, Can::Timeouts],
        options: vec![Setting::ElectionTimeoutTicksMax],
        contract: Contract { applies: Some(Applies::DuringWrite), ..Contract::default() },
        ..Hello::new("raft.rs", env!("CARGO_PKG_VERSION"))
    })
}

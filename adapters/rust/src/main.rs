//! The adapter. It connects the small Raft in `raft.rs`, as a black box. To connect your library,
//! call that instead. README.md says how to report more.

mod raft;

use serde::{Serialize, de::DeserializeOwned};
use whitewater::blocking::{Blocking, Host, Library};
use whitewater::*;

fn main() -> std::io::Result<()> {
    serve::<Blocking<Adapter>>(&Hello {
        protocol: 5,
        reports: Some(vec![]),
        options: vec![Setting::ElectionTimeoutTicksMax],
        ..Hello::new("raft.rs", env!("CARGO_PKG_VERSION"))
    })
}

struct Adapter(raft::Server<Simulated>);

impl Library for Adapter {
    /// Creates a node from its persisted state.
    fn start(host: Host, start: Start) -> Outcome<Self> {
        let Start { id, options, seed, .. } = start;
        let state = start.state.as_deref().map(decode).unwrap_or_default();
        let simulated = Simulated { host, options, random: Random::new(seed) };
        let members = start.members.voters;
        Ok(Self(raft::Server::new(id, members, options.heartbeat_ticks, state, simulated)))
    }

    fn tick(&mut self) {
        self.0.tick();
    }

    fn step(&mut self, body: String) -> Outcome {
        self.0.receive(decode(&body));
        Ok(())
    }

    fn call(&mut self, call: Call) -> Outcome {
        match call {
            Call::Propose { data, .. } => Ok(self.0.propose(data)?),
            _ => unsupported(&call),
        }
    }
}

/// Whitewater as the library's storage, network and state machine.
struct Simulated {
    host: Host,
    options: Options,
    random: Random,
}

impl raft::Surroundings for Simulated {
    fn save(&mut self, state: &raft::State, _news: &[raft::Entry]) {
        self.host.store(Write { state: Some(encode(state)), ..Write::default() });
    }

    fn send(&mut self, packet: raft::Packet) {
        let body = encode(&packet);
        self.host.send(Message { to: packet.to, body, ..Message::default() });
    }

    fn apply(&mut self, entry: &raft::Entry) {
        if let Some(data) = entry.command.clone() {
            self.host.apply(Entry { data, ..Entry::default() });
        }
    }

    fn election_ticks(&mut self) -> u64 {
        let Options { election_timeout_ticks_min, election_timeout_ticks_max, .. } = self.options;
        self.random.within(election_timeout_ticks_min..=election_timeout_ticks_max)
    }
}

fn encode(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("the library's types are plain data")
}

fn decode<T: DeserializeOwned>(text: &str) -> T {
    serde_json::from_str(text).expect("Whitewater returns what the adapter has encoded")
}

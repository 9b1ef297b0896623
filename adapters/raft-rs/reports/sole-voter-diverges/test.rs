//! A sole voter replicates to its learner before its term is durable. See README.md.
//!
//! The host follows the documentation of asynchronous writes: it sends `Ready::messages` at once,
//! and `Ready::persisted_messages` when the write is durable.

use raft::eraftpb::{Entry, Message, Snapshot};
use raft::{Config, RawNode, storage::MemStorage};

struct Host {
    node: RawNode<MemStorage>,
    applied: Vec<String>,
}

impl Host {
    fn new(id: u64) -> Host {
        let mut config = Config::new(id);
        config.max_size_per_msg = 1 << 20;
        let store = MemStorage::new_with_conf_state((vec![1], vec![2]));
        let node =
            RawNode::new(&config, store, &slog::Logger::root(slog::Discard, slog::o!())).unwrap();
        Host { node, applied: vec![] }
    }

    /// Handles all readies. `saves`: whether the disk finishes its writes.
    fn run(&mut self, saves: bool) -> Vec<Message> {
        let mut out = vec![];
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            out.extend(ready.take_messages());
            assert_eq!(*ready.snapshot(), Snapshot::default());
            self.node.mut_store().wl().append(ready.entries()).unwrap();
            if let Some(hs) = ready.hs() {
                self.node.mut_store().wl().set_hardstate(hs.clone());
            }
            let after = ready.take_persisted_messages();
            let committed: Vec<Entry> = ready.take_committed_entries();
            let number = ready.number();
            self.node.advance_append_async(ready);
            let commands = committed.iter().filter(|e| !e.data.is_empty());
            self.applied.extend(commands.map(|e| String::from_utf8_lossy(&e.data).into_owned()));
            if let Some(e) = committed.last() {
                self.node.advance_apply_to(e.index);
            }
            if saves {
                out.extend(after);
                self.node.on_persist_ready(number);
            }
        }
        out
    }
}

/// Delivers messages between voter 1 and learner 2 until both are quiet.
fn talk(voter: &mut Host, learner: &mut Host, voter_saves: bool) {
    loop {
        let mut messages = voter.run(voter_saves);
        messages.extend(learner.run(true));
        if messages.is_empty() {
            return;
        }
        for m in messages {
            let _ = if m.to == 1 { voter.node.step(m) } else { learner.node.step(m) };
        }
    }
}

#[test]
fn a_learner_applies_the_same_commands_as_its_leader() {
    // The voter elects itself and takes a proposal, while its disk finishes no write.
    let (mut voter, mut learner) = (Host::new(1), Host::new(2));
    voter.node.campaign().unwrap();
    voter.node.propose(vec![], b"lost".to_vec()).unwrap();
    talk(&mut voter, &mut learner, false);

    // It crashes, so it restarts with its initial storage, and campaigns again.
    let mut voter = Host::new(1);
    voter.node.campaign().unwrap();
    voter.node.propose(vec![], b"committed".to_vec()).unwrap();
    for _ in 0..5 {
        talk(&mut voter, &mut learner, true);
        voter.node.tick();
    }
    assert_eq!(voter.applied, ["committed"]);
    assert!(
        learner.applied == voter.applied,
        "the voter applied {:?}, and the learner applied {:?}",
        voter.applied,
        learner.applied,
    );
}

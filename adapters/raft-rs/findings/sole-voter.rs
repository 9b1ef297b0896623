//! raft-rs 0.7.0: a sole voter sends entries to its learners before its term and vote are durable.
//! After a crash it leads the same term again, with other entries, and the learner applies what the
//! voter never committed. The host follows the documentation: messages of `Ready::messages` leave at
//! once, and `advance_append_async` comes before the write is durable.
use raft::eraftpb::{Entry, Message, Snapshot};
use raft::{Config, RawNode, storage::MemStorage};

struct Host {
    node: RawNode<MemStorage>,
    unsaved: Vec<u64>,
    applied: Vec<String>,
}

impl Host {
    fn new(id: u64) -> Host {
        let mut config = Config::new(id);
        config.max_size_per_msg = 1 << 20;
        let store = MemStorage::new_with_conf_state((vec![1], vec![2]));
        let node =
            RawNode::new(&config, store, &slog::Logger::root(slog::Discard, slog::o!())).unwrap();
        Host { node, unsaved: vec![], applied: vec![] }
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
            self.unsaved.push(ready.number());
            self.node.advance_append_async(ready);
            for e in &committed {
                self.applied.push(format!(
                    "{}@{} {}",
                    e.index,
                    e.term,
                    String::from_utf8_lossy(&e.data)
                ));
            }
            if let Some(e) = committed.last() {
                self.node.advance_apply_to(e.index);
            }
            if saves {
                out.extend(after);
                self.node.on_persist_ready(self.unsaved.pop().unwrap());
                self.unsaved.clear();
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

fn main() {
    let (mut voter, mut learner) = (Host::new(1), Host::new(2));
    voter.node.campaign().unwrap();
    voter.node.propose(vec![], b"lost".to_vec()).unwrap();
    talk(&mut voter, &mut learner, false);
    println!("the voter leads term {}, with nothing on its disk", voter.node.raft.term);

    let mut voter = Host::new(1); // It crashed, and nothing was durable.
    voter.node.campaign().unwrap();
    voter.node.propose(vec![], b"committed".to_vec()).unwrap();
    talk(&mut voter, &mut learner, true);
    for _ in 0..4 {
        voter.node.tick();
        talk(&mut voter, &mut learner, true);
    }
    println!("voter applied   {:?}\nlearner applied {:?}", voter.applied, learner.applied);
    assert_eq!(voter.applied, learner.applied);
}

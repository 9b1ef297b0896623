//! A node that stored two membership changes, but not the commit index, is elected by the old voters.
//! See README.md.

use protobuf::Message as _;
use raft::eraftpb::{ConfChange, ConfChangeType, Entry, EntryType, Message};
use raft::{Config, RawNode, storage::MemStorage};
use std::collections::BTreeMap;

struct Host {
    node: RawNode<MemStorage>,
    /// Crashes after its next entries, before their `HardState`.
    tears_write: bool,
    applied: BTreeMap<u64, String>,
}

impl Host {
    fn start(id: u64, store: MemStorage) -> Host {
        let config = Config { max_size_per_msg: 1 << 20, ..Config::new(id) };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, store, &logger).unwrap();
        Host { node, tears_write: false, applied: BTreeMap::new() }
    }

    /// Takes the steps of "Processing the `Ready` State" in their order, and returns the messages to send.
    fn work(&mut self) -> Vec<Message> {
        let store = self.node.store().clone();
        let mut sent = vec![];
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            sent.extend(ready.take_messages());
            assert!(ready.snapshot().is_empty());
            self.apply(ready.take_committed_entries());
            store.wl().append(ready.entries()).unwrap();
            if self.tears_write && !ready.entries().is_empty() {
                *self = Host::start(self.node.raft.id, store);
                break;
            }
            if let Some(state) = ready.hs() {
                store.wl().set_hardstate(state.clone());
            }
            sent.extend(ready.take_persisted_messages());
            let mut light = self.node.advance(ready);
            sent.extend(light.take_messages());
            self.apply(light.take_committed_entries());
            self.node.advance_apply();
        }
        sent
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        let store = self.node.store().clone();
        for entry in entries {
            // The documentation asks to persist the commit index "with or before applying entries".
            let commit = store.rl().hard_state().commit.max(entry.index);
            store.wl().mut_hard_state().commit = commit;
            self.applied.insert(entry.index, String::from_utf8_lossy(&entry.data).into_owned());
            if entry.entry_type == EntryType::EntryConfChange {
                let change = ConfChange::parse_from_bytes(&entry.data).unwrap();
                let configuration = self.node.apply_conf_change(&change).unwrap();
                store.wl().set_conf_state(configuration);
            }
        }
    }
}

struct Cluster(BTreeMap<u64, Host>);

impl Cluster {
    fn host(&mut self, id: u64) -> &mut Host {
        self.0.get_mut(&id).unwrap()
    }

    /// Exchanges messages until there are none, but only between some nodes.
    fn deliver(&mut self, among: &[u64]) {
        loop {
            let sent: Vec<_> = among.iter().flat_map(|&id| self.host(id).work()).collect();
            if sent.is_empty() {
                return;
            }
            for message in sent.into_iter().filter(|message| among.contains(&message.to)) {
                self.host(message.to).node.step(message).unwrap();
            }
        }
    }
}

#[test]
fn nodes_apply_the_same_entries() {
    let store = || MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
    let mut cluster = Cluster((1..=5).map(|id| (id, Host::start(id, store()))).collect());

    // Node 1 leads, and adds nodes 4 and 5, one after the other. Node 2 misses both changes.
    cluster.host(1).node.campaign().unwrap();
    cluster.deliver(&[1, 2, 3]);
    for node_id in [4, 5] {
        let change_type = ConfChangeType::AddNode;
        let change = ConfChange { change_type, node_id, ..Default::default() };
        cluster.host(1).node.propose_conf_change(vec![], change).unwrap();
        cluster.deliver(&[1, 3, 4, 5]);
    }

    // Node 2 gets both in one message, stores the entries, crashes, and restarts.
    cluster.host(2).tears_write = true;
    cluster.host(1).node.ping();
    cluster.deliver(&[1, 2]);
    assert!(!cluster.host(2).tears_write, "setup failed: node 2 got no entries");
    cluster.deliver(&[2]);

    // A partition separates two of the five voters.
    cluster.host(1).node.propose(vec![], b"x".to_vec()).unwrap();
    cluster.deliver(&[1, 4, 5]);
    cluster.host(2).node.campaign().unwrap();
    cluster.deliver(&[2, 3]);

    assert_eq!(cluster.host(1).applied[&4], "x", "setup failed");
    if let Some(other) = cluster.host(2).applied.get(&4) {
        assert!(other == "x", "at index 4, node 1 applied \"x\" and node 2 applied {other:?}");
    }
}

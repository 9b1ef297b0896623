//! raft-rs 0.7.0: a leader that was replaced can confirm a read, so a client gets old data. The library
//! finds reads by their context. Here, a follower asks twice with the context "a", because its host
//! retries. A late answer to the first attempt then confirms the second one, and with it "b", a read
//! that began after the cluster had a new leader.
use raft::eraftpb::Message;
use raft::{Config, RawNode, storage::MemStorage};

struct Host {
    node: RawNode<MemStorage>,
    committed: u64,
    reads: Vec<(String, u64)>,
}

impl Host {
    fn new(id: u64) -> Host {
        let store = MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
        let log = slog::Logger::root(slog::Discard, slog::o!());
        Host {
            node: RawNode::new(&Config::new(id), store, &log).unwrap(),
            committed: 0,
            reads: vec![],
        }
    }
    /// Handles all readies, and returns what the node sends.
    fn run(&mut self) -> Vec<Message> {
        let mut sent = vec![];
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            for read in ready.take_read_states() {
                self.reads.push((String::from_utf8(read.request_ctx).unwrap(), read.index));
            }
            self.node.mut_store().wl().append(ready.entries()).unwrap();
            if let Some(hs) = ready.hs() {
                self.node.mut_store().wl().set_hardstate(hs.clone());
            }
            sent.extend(ready.take_messages());
            sent.extend(ready.take_persisted_messages());
            sent.extend(self.node.advance(ready).take_messages());
            self.node.advance_apply();
            self.committed = self.node.raft.raft_log.committed;
        }
        sent
    }
}

/// Delivers all messages between some nodes until they are quiet. Others get and send nothing.
fn talk(hosts: &mut [Host], nodes: &[u64]) {
    loop {
        let sent: Vec<Message> =
            nodes.iter().flat_map(|id| hosts[*id as usize - 1].run()).collect();
        if sent.is_empty() {
            return;
        }
        for m in sent.into_iter().filter(|m| nodes.contains(&m.to)) {
            let _ = hosts[m.to as usize - 1].node.step(m);
        }
    }
}

fn main() {
    let mut hosts = vec![Host::new(1), Host::new(2), Host::new(3)];
    hosts[0].node.campaign().unwrap();
    talk(&mut hosts, &[1, 2, 3]);

    // Node 2 asks the leader, node 1, twice. The second request is late.
    hosts[1].node.read_index(b"a".to_vec());
    let request = hosts[1].run().remove(0);
    hosts[1].node.read_index(b"a".to_vec());
    let late_request = hosts[1].run().remove(0);
    hosts[0].node.step(request).unwrap();

    // Nodes 2 and 3 confirm the leader. That of node 3 is late, and not needed.
    let mut answers = vec![];
    for m in hosts[0].run() {
        let follower = &mut hosts[m.to as usize - 1];
        follower.node.step(m).unwrap();
        answers.extend(follower.run());
    }
    let late_answer = answers.remove(1);
    hosts[0].node.step(answers.remove(0)).unwrap();
    hosts[0].run();

    // Node 1 is cut off. The others have a new leader, which commits a command.
    hosts[1].node.campaign().unwrap();
    talk(&mut hosts, &[2, 3]);
    hosts[1].node.propose(vec![], b"new".to_vec()).unwrap();
    talk(&mut hosts, &[2, 3]);

    // A client reads from node 1, and then the late messages arrive.
    hosts[0].node.read_index(b"b".to_vec());
    hosts[0].run();
    hosts[0].node.step(late_request).unwrap();
    hosts[0].node.step(late_answer).unwrap();
    hosts[0].run();
    println!("committed up to {}; node 1 confirms {:?}", hosts[1].committed, hosts[0].reads);
    assert!(hosts[0].reads.is_empty(), "nobody has confirmed this read");
}

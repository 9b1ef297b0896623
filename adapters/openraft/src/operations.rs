//! The calls of an operator that have no statement of their own. README.md describes them.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering::Relaxed;

use openraft::EmptyNode;
use whitewater::{Operation, Outcome};

use super::node::Node;
use crate::version;

/// Each name, and its highest number, or 0 if it takes none.
const OPERATIONS: &[(&str, u64)] = &[
    ("addLearner", 6),
    ("ensureLinearizable", 0),
    ("getSnapshot", 0),
    ("heartbeat", 0),
    ("initialize", 0),
    ("purgeLog", 100),
];

/// A node that has one of them off misses the test's timeouts, so random runs leave them alone.
const SWITCHES: &[&str] = &["enableElect", "enableHeartbeat", "enableTick"];

pub fn declared() -> Vec<Operation> {
    let operation =
        |name: &str, max, scripted| Operation { name: name.into(), min: 0, max, scripted };
    let calls = OPERATIONS.iter().chain(version::OPERATIONS);
    let switches = SWITCHES.iter().map(|name| operation(name, 1, true));
    calls.map(|(name, max)| operation(name, *max, false)).chain(switches).collect()
}

impl Node {
    pub(super) async fn operate(&self, name: &str, value: u64) -> Outcome {
        let (raft, is_on) = (&self.raft, value == 1);
        match name {
            "addLearner" => self.add_again(value).await?,
            "getSnapshot" => drop(raft.get_snapshot().await?),
            "heartbeat" => raft.trigger().heartbeat().await?,
            "initialize" => self.initialize_again().await?,
            "purgeLog" => raft.trigger().purge_log(value).await?,
            "enableElect" => raft.runtime_config().elect(is_on),
            "enableHeartbeat" => {
                self.switches.has_no_heartbeat.store(!is_on, Relaxed);
                raft.runtime_config().heartbeat(is_on);
            }
            "enableTick" => {
                self.switches.has_no_tick.store(!is_on, Relaxed);
                raft.runtime_config().tick(is_on);
            }
            _ => version::operate(raft, name).await?,
        }
        Ok(())
    }

    /// openraft appends the same members again. Only Whitewater can start a node that is new, and
    /// a change that is under way may be about to remove this one.
    async fn add_again(&self, id: u64) -> Outcome {
        let members = self.store.newest_members();
        let is_member = members.voters.contains(&id) || members.learners.contains(&id);
        if !is_member || self.changes.load(Relaxed) > 0 {
            return Err("the adapter adds a node again only while it stays a member".into());
        }
        Ok(self.raft.add_learner(id, EmptyNode {}, true).await.map(drop)?)
    }

    async fn initialize_again(&self) -> Outcome {
        if self.store.log_state().last_log_id.is_none() && self.store.status().term == 0 {
            return Err("the adapter does not let an empty node found a second cluster".into());
        }
        self.raft.initialize(BTreeSet::from([self.store.id])).await?;
        let message = "`initialize` succeeds on a node that has a log or a vote";
        self.store.host.violate("initializes-once", message);
        Ok(())
    }
}

//! What an application asks of openraft. The library decides what to refuse.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::Relaxed};

use openraft::{ChangeMembers, ServerState};
use whitewater::tasks::{Host, Library};
use whitewater::{Call, Members, Message, Options, Outcome, Read, Role, Start, Status};

use super::members::{self, Step};
use super::settings::config_of;
use super::store::Store;
use super::{network, translate::*};
use crate::version::{self, Fatal, Raft, Receiver, look, seeded};

#[derive(Clone)]
pub struct Node {
    pub(super) raft: Raft,
    pub(super) store: Store,
    metrics: Receiver,
    options: Options,
    /// How many changes of members are under way.
    pub(super) changes: Arc<AtomicU32>,
    pub(super) switches: Arc<Switches>,
    is_shutting_down: Arc<AtomicBool>,
}

/// What an operator has turned off. Either stops the heartbeats, which the adapter triggers.
#[derive(Default)]
pub(super) struct Switches {
    pub has_no_tick: AtomicBool,
    pub has_no_heartbeat: AtomicBool,
}

impl Library for Node {
    async fn start(host: Host, start: Start) -> Outcome<Self> {
        let options = start.options;
        let config = Arc::new(config_of(&start, host.tick()).validate()?);
        let store = Store::open(host, start);
        let starting = Raft::new(store.id, config, store.clone(), store.clone(), store.clone());
        // A refusal would skip the test.
        let raft = seeded(starting).await.unwrap_or_else(|why| panic!("cannot start: {why}"));
        let (changes, switches, is_shutting_down) = Default::default();
        let metrics = raft.metrics();
        let node = Self { metrics, raft, store, options, changes, switches, is_shutting_down };
        tokio::spawn(seeded(node.clone().do_duties()));
        Ok(node)
    }

    async fn call(&self, call: Call) -> Outcome {
        seeded(Box::pin(self.make(call))).await
    }

    async fn serve(&self, body: String) -> Option<Message> {
        seeded(network::serve(&self.raft, &self.store, &body)).await
    }

    fn status(&self) -> Status {
        let metrics = look(&self.metrics);
        if metrics.running_state == Err(Fatal::Stopped) && self.is_shutting_down.load(Relaxed) {
            self.store.contents().retire();
            return self.store.status();
        }
        if let Err(why) = &metrics.running_state {
            // openraft gives up after any error of its storage, but does not always quote it.
            assert!(self.store.host.has_failed(), "has stopped: {why}");
            self.store.host.report(|out| out.stopped = Some(why.to_string()));
        }
        let is_passive = matches!(metrics.state, ServerState::Follower | ServerState::Learner);
        self.store.contents().given_up = is_passive.then_some(metrics.vote);
        self.store.status()
    }

    fn members(&self) -> Option<Members> {
        Some(members_of(look(&self.metrics).membership_config.membership()))
    }

    fn view(&self) -> String {
        let it = look(&self.metrics);
        let [applied, snapshot, purged] =
            [it.last_applied, it.snapshot, it.purged].map(|id| position(id).0);
        let (state, vote, last) = (it.state, it.vote, it.last_log_index.unwrap_or(0));
        let members = it.membership_config.membership().get_joint_config();
        let mut text = format!("{state:?} vote={vote} last_log={last} last_applied={applied}");
        text += &format!(" snapshot={snapshot} purged={purged} voters={members:?}");
        for (id, matched) in it.replication.iter().flatten() {
            text += &format!(" {id}:{}", position(*matched).0);
        }
        text
    }
}

impl Node {
    async fn make(&self, call: Call) -> Outcome {
        match call {
            Call::Propose { data, .. } => {
                let writing = self.raft.client_write(data.clone());
                self.unless_appended(Some(data), async { Ok(writing.await.map(drop)?) }).await?;
            }
            Call::Read { request, lease, .. } => {
                let lease = lease && self.options.lease_reads == Some(true);
                let index = version::read_index(&self.raft, lease).await?;
                self.store.host.report(|out| out.reads.push(Read { request, index }));
            }
            Call::Change { .. } if self.options.joint_consensus == Some(false) => {
                let appending = version::call(&self.raft, &self.options, call);
                self.unless_appended(None, self.as_change(appending)).await?;
            }
            Call::Change { members, .. } => {
                let steps = members::steps(&self.store.newest_members(), &members);
                self.unless_appended(None, self.change(steps)).await?;
            }
            Call::Snapshot { snapshot, .. } => {
                self.store.offer(snapshot);
                self.build_snapshot().await?;
            }
            Call::Compact { index, .. } => {
                // The offer comes while the snapshot is still being written.
                let waiting = self.raft.wait(None);
                waiting.metrics(|it| position(it.snapshot).0 >= index, "a snapshot").await?;
                self.raft.trigger().purge_log(index).await?;
            }
            Call::Shutdown { .. } => {
                self.is_shutting_down.store(true, Relaxed);
                self.raft.shutdown().await?;
            }
            Call::Operate { name, value, .. } => self.operate(&name, value).await?,
            _ => version::call(&self.raft, &self.options, call).await?,
        }
        Ok(())
    }

    /// Once an entry is in the log, an error leaves open whether the next leader will commit it.
    async fn unless_appended(
        &self,
        data: Option<String>,
        call: impl Future<Output = Outcome>,
    ) -> Outcome {
        let before = self.store.times_appended(&data);
        let outcome = call.await;
        if self.store.times_appended(&data) == before { outcome } else { Ok(()) }
    }

    async fn change(&self, steps: Vec<Step>) -> Outcome {
        if steps.is_empty() {
            return Err("the configuration would not change".into());
        }
        let making = async {
            for (change, retains) in steps {
                self.raft.change_membership(change, retains).await?;
            }
            Ok(())
        };
        self.as_change(making).await
    }

    async fn as_change(&self, making: impl Future<Output = Outcome>) -> Outcome {
        self.changes.fetch_add(1, Relaxed);
        let outcome = making.await;
        self.changes.fetch_sub(1, Relaxed);
        outcome
    }

    async fn build_snapshot(&self) -> Outcome {
        if self.store.contents().offered.is_some() {
            self.raft.trigger().snapshot().await?;
        }
        Ok(())
    }

    /// What openraft leaves to its application. README.md gives the reasons.
    async fn do_duties(self) -> Outcome {
        let period = self.store.host.tick() * self.options.heartbeat_ticks as u32;
        loop {
            tokio::time::sleep(period).await;
            // openraft ignores the order while it builds an earlier snapshot.
            self.build_snapshot().await?;
            if self.store.status().role == Role::Leader {
                let Switches { has_no_tick, has_no_heartbeat } = &*self.switches;
                if !has_no_tick.load(Relaxed) && !has_no_heartbeat.load(Relaxed) {
                    self.raft.trigger().heartbeat().await?;
                }
                self.finish_joint_change();
            }
        }
    }

    fn finish_joint_change(&self) {
        let metrics = look(&self.metrics);
        let members = &metrics.membership_config;
        if let [_, voters] = &members.membership().get_joint_config()[..]
            && *members.log_id() <= metrics.last_applied
            && self.changes.load(Relaxed) == 0
        {
            let steps = vec![(ChangeMembers::ReplaceAllVoters(voters.clone()), false)];
            let node = self.clone();
            tokio::spawn(seeded(async move { node.change(steps).await }));
        }
    }
}

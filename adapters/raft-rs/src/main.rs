//! Connects raft-rs to Whitewater.

mod convert;
mod log;
mod storage;

use std::collections::VecDeque;

use convert::*;
use protobuf::Message as _;
use raft::eraftpb::{self, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2};
use raft::eraftpb::{EntryType, HardState, MessageType};
use raft::{Config, RaftState, RawNode, ReadOnlyOption, Ready, SnapshotStatus, StateRole};
use rand::{Rng, SeedableRng, rngs::StdRng};
use storage::Disk;
use whitewater::*;

struct RaftRs {
    node: RawNode<Disk>,
    /// The numbers of the writes that are under way, oldest first.
    writes: VecDeque<u64>,
    /// See `replace_timeout`.
    random: StdRng,
    options: Options,
    timeout: usize,
    /// The index and the term of the last change that this node proposed, and its request.
    changing: Option<((u64, u64), String)>,
    /// For the next answer.
    failed: Vec<Failed>,
    logged: log::Lines,
}

impl Node for RaftRs {
    fn start(start: Start) -> Outcome<Self> {
        let mut disk = Disk::default();
        if let Some(snapshot) = start.snapshot {
            disk.restore(snapshot_to(snapshot));
        }
        disk.entries = start.entries.into_iter().map(entry_to).collect();
        disk.state = RaftState {
            hard_state: HardState {
                term: start.term,
                vote: (start.vote + 1) as u64,
                commit: start.commit,
                ..HardState::default()
            },
            conf_state: members_to(start.members),
        };
        let options = start.options;
        let config = Config {
            id: start.id + 1,
            election_tick: options.election_timeout_ticks_min as usize,
            max_election_tick: usize::MAX,
            heartbeat_tick: options.heartbeat_ticks as usize,
            pre_vote: options.pre_vote,
            check_quorum: options.check_quorum,
            max_size_per_msg: options.batch_size_max,
            max_inflight_msgs: options.inflight_max as usize,
            read_only_option: match options.lease_reads {
                Some(true) => ReadOnlyOption::LeaseBased,
                _ => ReadOnlyOption::Safe,
            },
            applied: disk.base.0,
            ..Config::default()
        };
        let logged = log::Lines::default();
        Ok(RaftRs {
            node: RawNode::new(&config, disk, &logged.logger(start.verbose))?,
            writes: VecDeque::new(),
            random: StdRng::seed_from_u64(start.seed),
            options,
            timeout: 0,
            changing: None,
            failed: vec![],
            logged,
        })
    }

    fn tick(&mut self) {
        self.node.tick();
    }

    fn step(&mut self, body: String) -> Outcome {
        Ok(self.node.step(message_to(&body)?)?)
    }

    fn written(&mut self) {
        if let Some(number) = self.writes.pop_front() {
            self.node.on_persist_ready(number);
        }
        let index = self.node.store().base.0;
        if self.is_restoring() && self.node.raft.raft_log.persisted >= index {
            self.node.advance_apply_to(index);
        }
    }

    fn call(&mut self, call: Call) -> Outcome {
        match call {
            Call::Propose { data, .. } => {
                self.must_lead()?;
                self.node.propose(vec![], data.into_bytes())?;
            }
            Call::Campaign { force: false, .. } => self.node.campaign()?,
            // The library's only way to force an election is the message of a transfer.
            Call::Campaign { force: true, .. } => self.node.step(eraftpb::Message {
                msg_type: MessageType::MsgTimeoutNow,
                ..eraftpb::Message::default()
            })?,
            Call::StepDown { .. } => {
                self.must_lead()?;
                let term = self.node.raft.term;
                self.node.raft.become_follower(term, raft::INVALID_ID);
            }
            Call::Timeout { ticks, .. } => self.set_timeout(ticks),
            Call::Change { members, request, .. } => self.change(members, request)?,
            Call::Transfer { to, .. } => self.transfer(to)?,
            Call::Read { request, .. } => self.read(request)?,
            Call::Snapshot { snapshot, .. } => {
                self.node.mut_store().snapshot = snapshot_to(snapshot)
            }
            Call::Compact { index, .. } => self.node.mut_store().compact(index)?,
            Call::Delivered { to, arrived, .. } => {
                let status = if arrived { SnapshotStatus::Finish } else { SnapshotStatus::Failure };
                self.node.report_snapshot(to + 1, status);
            }
            _ => return unsupported(&call),
        }
        Ok(())
    }

    fn output(&mut self) -> Output {
        let mut output = Output::default();
        let mut last = 0;
        while self.node.has_ready() {
            let ready = self.node.ready();
            last = ready.number();
            self.handle(ready, &mut output);
        }
        // A write covers everything before it.
        if output.write.is_some() {
            self.writes.push_back(last);
        } else if last > 0 && self.writes.is_empty() {
            self.node.on_persist_ready(last);
        }
        self.replace_timeout();
        output.failed.append(&mut self.failed);
        output.log = self.logged.take();
        output
    }

    fn progress(&self) -> Vec<Progress> {
        let from = |(id, peer): (u64, &raft::Progress)| Progress {
            id: id - 1,
            matched: peer.matched,
            next: peer.next_idx,
        };
        self.peers().into_iter().map(from).collect()
    }

    fn view(&self) -> String {
        let raft = &self.node.raft;
        let mut text = format!("{}: {:?} {}", raft.id, raft.state, raft.raft_log.to_string());
        for (id, raft::Progress { state, matched, next_idx, paused, .. }) in self.peers() {
            text +=
                &format!("; {id}: {state:?} matched={matched} next_idx={next_idx} paused={paused}");
        }
        text
    }

    fn status(&self) -> Status {
        let raft = &self.node.raft;
        Status {
            role: match raft.state {
                StateRole::Follower => Role::Follower,
                StateRole::PreCandidate => Role::PreCandidate,
                StateRole::Candidate => Role::Candidate,
                StateRole::Leader => Role::Leader,
            },
            term: raft.term,
            vote: raft.vote as i64 - 1,
            leader: raft.leader_id as i64 - 1,
            commit: raft.raft_log.committed,
        }
    }
}

impl RaftRs {
    fn set_timeout(&mut self, ticks: u64) {
        let raft = &mut self.node.raft;
        let shortest = raft.election_timeout();
        self.timeout = shortest.max(ticks as usize);
        raft.set_randomized_election_timeout(self.timeout);
        // raft-rs accepts no shorter timeout than that, but it can start earlier.
        if raft.state != StateRole::Leader {
            raft.election_elapsed += shortest.saturating_sub(ticks as usize);
        }
    }

    fn change(&mut self, members: Members, request: String) -> Outcome {
        self.must_lead()?;
        let now = self.members();
        let mut change = ConfChangeV2::default();
        let mut add = |kind, ids: &[u64], except: &[u64]| {
            for id in ids.iter().filter(|id| !except.contains(id)) {
                let mut single = ConfChangeSingle::default();
                single.set_change_type(kind);
                single.node_id = id + 1;
                change.mut_changes().push(single);
            }
        };
        let all = |members: &Members| [&members.voters[..], &members.learners].concat();
        add(ConfChangeType::AddNode, &members.voters, &now.voters);
        add(ConfChangeType::AddLearnerNode, &members.learners, &now.learners);
        add(ConfChangeType::RemoveNode, &all(&now), &all(&members));
        // To raft-rs, an empty change means the end of a joint one.
        if change.changes.is_empty() {
            return Err("these are the members already".into());
        }
        if self.options.joint_consensus == Some(true) {
            change.set_transition(ConfChangeTransition::Implicit);
        }
        let pending = self.node.raft.pending_conf_index;
        self.node.propose_conf_change(vec![], change)?;
        if self.node.raft.pending_conf_index == pending {
            let why = "the library replaced it by an empty entry".into();
            self.failed.push(Failed { call: FailedCall::Change, request, why });
        } else {
            let raft = &self.node.raft;
            self.changing = Some(((raft.pending_conf_index, raft.term), request));
        }
        Ok(())
    }

    fn transfer(&mut self, to: u64) -> Outcome {
        self.must_lead()?;
        self.node.transfer_leader(to + 1);
        if self.node.raft.lead_transferee != Some(to + 1) {
            return Err("this node cannot become leader".into());
        }
        Ok(())
    }

    fn read(&mut self, request: String) -> Outcome {
        self.node.read_index(request.into_bytes());
        let raft = &self.node.raft;
        if raft.msgs.is_empty() && raft.read_states.is_empty() {
            return Err("the library dropped it".into());
        }
        Ok(())
    }

    fn handle(&mut self, mut ready: Ready, output: &mut Output) {
        output.messages.extend(ready.take_messages().iter().map(message_from));
        let after_write = ready.take_persisted_messages();
        output.messages_after_write.extend(after_write.iter().map(message_from));
        output.reads.extend(ready.take_read_states().into_iter().map(read_from));
        // False if only the commit index is new, which need not be stored.
        if ready.must_sync() {
            let write = output.write.get_or_insert_default();
            if !ready.snapshot().is_empty() {
                write.snapshot = Some(snapshot_from(ready.snapshot()));
                self.node.mut_store().restore(ready.snapshot().clone());
            }
            write.entries.extend(ready.entries().iter().map(entry_from));
            self.node.mut_store().append(ready.entries());
        }
        let committed = ready.take_committed_entries();
        self.node.advance_append_async(ready);
        output.committed.extend(committed.iter().map(|entry| self.apply(entry)));
        if let Some(entry) = committed.last() {
            self.node.advance_apply_to(entry.index);
        }
    }

    fn apply(&mut self, entry: &eraftpb::Entry) -> Entry {
        let members = (entry.get_entry_type() != EntryType::EntryNormal).then(|| {
            let change = ConfChangeV2::parse_from_bytes(&entry.data).expect("a change");
            let own = self.changing.take_if(|(at, _)| *at == (entry.index, entry.term));
            // Only now does raft-rs refuse a change that leaves no voter. The members then stay.
            if let (Err(why), Some((_, request))) = (self.node.apply_conf_change(&change), own) {
                self.failed.push(Failed {
                    call: FailedCall::Change,
                    request,
                    why: why.to_string(),
                });
            }
            self.members()
        });
        Entry { members, ..entry_from(entry) }
    }

    /// raft-rs draws election timeouts from a generator that cannot be seeded. `max_election_tick`
    /// makes it draw enormous ones, which are replaced here by draws of our own.
    fn replace_timeout(&mut self) {
        let raft = &mut self.node.raft;
        if raft.randomized_election_timeout() != self.timeout {
            let longest = self.options.election_timeout_ticks_max as usize;
            self.timeout = self.random.gen_range(raft.election_timeout()..=longest);
            raft.set_randomized_election_timeout(self.timeout);
        }
    }

    fn members(&self) -> Members {
        members_from(&self.node.raft.prs().conf().to_conf_state())
    }

    /// The peers of a leader, in the order of their numbers.
    fn peers(&self) -> Vec<(u64, &raft::Progress)> {
        let raft = &self.node.raft;
        if raft.state != StateRole::Leader {
            return vec![];
        }
        let mut peers: Vec<_> = raft.prs().iter().map(|(id, peer)| (*id, peer)).collect();
        peers.retain(|(id, _)| *id != raft.id);
        peers.sort_by_key(|(id, _)| *id);
        peers
    }

    /// Whether a snapshot that was received is not durable yet.
    fn is_restoring(&self) -> bool {
        self.node.raft.raft_log.applied < self.node.store().base.0
    }

    /// Followers would forward the call to the leader.
    fn must_lead(&self) -> Outcome {
        match self.node.raft.state {
            StateRole::Leader => Ok(()),
            _ => Err("it is not the leader".into()),
        }
    }
}

fn main() -> std::io::Result<()> {
    use {Can::*, Setting::*};
    serve::<RaftRs>(&Hello {
        can: vec![
            Campaign,
            Timeouts,
            Changes,
            Can::JointConsensus,
            Learners,
            Transfer,
            Reads,
            Can::Snapshots,
            Can::Progress,
            ForcedCampaigns,
            StepDown,
            ExactLeader,
        ],
        options: vec![
            ElectionTimeoutTicksMax,
            PreVote,
            CheckQuorum,
            BatchSizeMax,
            InflightMax,
            Setting::JointConsensus,
            Setting::LeaseReads,
        ],
        contract: Contract {
            removed_leader: Some(RemovedLeader::KeepsLeading),
            ..Contract::default()
        },
        ..Hello::new("raft-rs", env!("CARGO_PKG_VERSION"))
    })
}

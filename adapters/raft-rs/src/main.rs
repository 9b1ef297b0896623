//! Connects raft-rs to Whitewater.

mod convert;
#[path = "../../locked.rs"]
mod locked;
mod log;
mod storage;

use std::collections::VecDeque;
use std::mem::replace;

use convert::*;
use protobuf::Message as _;
use raft::eraftpb::{self, ConfChangeTransition, ConfChangeV2};
use raft::eraftpb::{EntryType, HardState, MessageType};
use raft::{
    Config, NO_LIMIT, RaftState, RawNode, ReadOnlyOption, Ready, SnapshotStatus, StateRole,
};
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
    /// The committed entries that wait, and the last index that may be applied.
    unapplied: VecDeque<eraftpb::Entry>,
    limit: u64,
    /// Whether a transfer was under way after the last call.
    was_transferring: bool,
    /// Whether commands and transfers reach a follower's library, which passes them on.
    forwards: bool,
    /// For the next answer.
    failed: Vec<Failed>,
    logged: log::Lines,
}

impl Node for RaftRs {
    fn start(start: Start) -> Outcome<Self> {
        let setting = |name| start.setting(name).unwrap_or(0);
        let limit = |name| Some(setting(name)).filter(|&bytes| bytes > 0).unwrap_or(NO_LIMIT);
        let forwards = setting("forwarding") == 1;
        let own = Config {
            batch_append: setting("batchAppend") == 1,
            skip_bcast_commit: setting("skipBcastCommit") == 1,
            max_committed_size_per_ready: limit("maxCommittedSizePerReady"),
            // The library demands room for one message.
            max_uncommitted_size: limit("maxUncommittedSize").max(start.options.batch_size_max),
            ..Config::default()
        };
        let mut disk = Disk::default();
        disk.fails_next_read.set(!start.failing.is_empty());
        if let Some(snapshot) = start.snapshot {
            disk.restore(snapshot_to(snapshot));
        }
        disk.entries = start.entries.into_iter().map(entry_to).collect();
        let applied =
            start.applied.unwrap_or(Applied { index: disk.base.0, members: start.members });
        disk.state = RaftState {
            hard_state: HardState {
                term: start.term,
                vote: (start.vote + 1) as u64,
                // As the manual says for a commit index that is not stored before entries are applied.
                commit: start.commit.max(applied.index),
                ..HardState::default()
            },
            conf_state: members_to(applied.members),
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
            applied: applied.index,
            ..own
        };
        let logged = log::Lines::default();
        Ok(RaftRs {
            node: RawNode::new(&config, disk, &logged.logger(start.verbose))?,
            writes: VecDeque::new(),
            random: StdRng::seed_from_u64(start.seed),
            options,
            timeout: 0,
            changing: None,
            unapplied: VecDeque::new(),
            limit: u64::MAX,
            was_transferring: false,
            forwards,
            failed: vec![],
            logged,
        })
    }

    fn tick(&mut self) {
        for context in self.node.store().fetching.take() {
            self.node.on_entries_fetched(context);
        }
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
                self.must_lead_or_forward()?;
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
            Call::Change { members, request, joint, .. } => self.change(members, request, joint)?,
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
            Call::Unreachable { to, .. } => self.node.report_unreachable(to + 1),
            Call::Apply { limit, .. } => self.limit = limit.try_into().unwrap_or(u64::MAX),
            Call::FailStorage { .. } => self.node.store().fails_next_read.set(true),
            _ => return unsupported(&call),
        }
        Ok(())
    }

    fn output(&mut self) -> Output {
        let mut output = Output::default();
        let mut last = 0;
        self.apply_up_to_limit(&mut output);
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
        let raft = &self.node.raft;
        let was_transferring = replace(&mut self.was_transferring, raft.lead_transferee.is_some());
        output.transfer_aborted =
            was_transferring && !self.was_transferring && raft.state == StateRole::Leader;
        if self.node.store().has_failed.take() {
            output.raised.push(Raised { access: Access::Read });
        }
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

    fn members(&self) -> Option<Members> {
        Some(self.configuration())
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

    fn change(&mut self, members: Members, request: String, joint: Option<Joint>) -> Outcome {
        // A follower would pass on a difference to members that may be old.
        self.must_lead()?;
        // To raft-rs, an empty change means the end of a joint one.
        let mut change = ConfChangeV2::default();
        if joint != Some(Joint::Leave) {
            change.set_changes(difference(&self.configuration(), &members).into());
            if change.changes.is_empty() {
                return Err("the configuration would not change".into());
            }
            if joint == Some(Joint::Stay) {
                change.set_transition(ConfChangeTransition::Explicit);
            } else if self.options.joint_consensus == Some(true) {
                change.set_transition(ConfChangeTransition::Implicit);
            }
        }
        let pending = self.node.raft.pending_conf_index;
        self.node.propose_conf_change(vec![], change)?;
        if self.node.raft.pending_conf_index == pending {
            let why = "the library replaced the membership change with an empty entry".into();
            self.failed.push(Failed { call: FailedCall::Change, request, why });
        } else {
            let raft = &self.node.raft;
            self.changing = Some(((raft.pending_conf_index, raft.term), request));
        }
        Ok(())
    }

    fn transfer(&mut self, to: u64) -> Outcome {
        self.must_lead_or_forward()?;
        self.node.transfer_leader(to + 1);
        let raft = &self.node.raft;
        if raft.leader_id == raft::INVALID_ID {
            return Err("this node does not know the leader".into());
        }
        if raft.state == StateRole::Leader && raft.lead_transferee != Some(to + 1) {
            return Err("the target cannot become leader".into());
        }
        Ok(())
    }

    fn read(&mut self, request: String) -> Outcome {
        self.node.read_index(request.into_bytes());
        let raft = &self.node.raft;
        if raft.msgs.is_empty() && raft.read_states.is_empty() {
            return Err("the library dropped the read".into());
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
                self.unapplied.clear();
            }
            write.entries.extend(ready.entries().iter().map(entry_from));
            self.node.mut_store().append(ready.entries());
        }
        self.unapplied.extend(ready.take_committed_entries());
        self.node.advance_append_async(ready);
        self.apply_up_to_limit(output);
    }

    fn apply_up_to_limit(&mut self, output: &mut Output) {
        let count = self.unapplied.partition_point(|entry| entry.index <= self.limit);
        let entries: Vec<_> = self.unapplied.drain(..count).collect();
        output.committed.extend(entries.iter().map(|entry| self.apply(entry)));
        if let Some(entry) = entries.last() {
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
            self.configuration()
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

    fn configuration(&self) -> Members {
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

    fn must_lead_or_forward(&self) -> Outcome {
        if self.forwards { Ok(()) } else { self.must_lead() }
    }

    /// Followers would forward the call to the leader.
    fn must_lead(&self) -> Outcome {
        match self.node.raft.state {
            StateRole::Leader => Ok(()),
            _ => Err("this node is not the leader".into()),
        }
    }
}

fn main() -> std::io::Result<()> {
    use {Can::*, Setting::*};
    let setting = |name: &str, max| SettingRange {
        name: name.into(),
        min: 0,
        max,
        usual: 0,
        shared: false,
        scripted: false,
    };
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
            ExplicitJoint,
            SlowApply,
            DurableStateMachine,
            ReportedConfiguration,
            ReadErrors,
            StartErrors,
            UnreachablePeers,
            AbortedTransfers,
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
        // The limits are in bytes, and off at 0. A command has about 20.
        settings: vec![
            setting("batchAppend", 1),
            setting("skipBcastCommit", 1),
            setting("maxCommittedSizePerReady", 400),
            setting("maxUncommittedSize", 400),
            setting("forwarding", 1),
        ],
        write_order: Some(WriteOrder::EntriesFirst),
        contract: Contract {
            removed_leader: Some(RemovedLeader::KeepsLeading),
            ..Contract::default()
        },
        protocol: 5,
        fail_on: Some(Evidence::Convention),
        ..Hello::new("raft-rs", &locked::version_of("raft"))
    })
}

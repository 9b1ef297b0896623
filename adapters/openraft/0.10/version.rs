//! The types, calls and messages of openraft 0.10.

use std::collections::BTreeSet;
use std::ops::Deref;

use openraft::async_runtime::WatchReceiver;
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{self, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse};
use openraft::rt::deterministic_rng::DeterministicRng;
use openraft::{
    Config, EmptyNode, EntryPayload, RaftNetworkFactory, RaftNetworkV2, ReadPolicy, StepDownPolicy,
    type_config::alias,
};
use serde::{Deserialize, Serialize};
use whitewater::{Call, Can, Hello, Message, MessageKind, Options, Outcome, Setting, unsupported};

use crate::shared::network::{self, Link, Sent, label, response};
use crate::shared::{self, settings::Choice, store::Store, translate::set_of};

type Seeded = DeterministicRng<openraft::TokioRuntime>;

openraft::declare_raft_types!(pub Types: R = (), Node = EmptyNode, AsyncRuntime = Seeded);

pub type Raft = openraft::Raft<Types, Store>;
pub type Entry = alias::EntryOf<Types>;
pub type LeaderId = alias::LeaderIdOf<Types>;
pub type LogId = alias::LogIdOf<Types>;
pub type Vote = alias::VoteOf<Types>;
pub type Membership = openraft::Membership<u64, EmptyNode>;
pub type Stored = alias::StoredMembershipOf<Types>;
pub type Meta = alias::SnapshotMetaOf<Types>;
pub type Snapshot = alias::SnapshotOf<Types, String>;
pub type Fatal = openraft::errors::Fatal<Types>;
pub type Metrics = openraft::RaftMetrics<Types>;
pub type Receiver = alias::WatchReceiverOf<Types, Metrics>;
pub type VoteRequest = raft::VoteRequest<Types>;
pub type VoteResponse = raft::VoteResponse<Types>;
pub type AppendRequest = raft::AppendEntriesRequest<Types>;
pub type AppendResponse = raft::AppendEntriesResponse<Types>;

type Rpc<T> = Result<T, RPCError<Types>>;

#[derive(Serialize, Deserialize)]
pub enum Request {
    PreVote(VoteRequest),
    Snapshot(Vote, Meta, String),
    Transfer(TransferLeaderRequest<Types>),
}

pub const CHOICES: &[Choice] = &[
    Choice {
        name: "leaderRestore",
        values: [0, 1, 1],
        set: |config, value| config.enable_leader_restore = Some(value == 1),
    },
    Choice {
        name: "broadcastSubmittedOnAppend",
        values: [0, 0, 1],
        set: |config, value| config.broadcast_submitted_on_append = Some(value == 1),
    },
    Choice {
        name: "maxAppendEntries",
        values: [1, 4096, 4096],
        set: |config, value| config.max_append_entries = Some(value),
    },
    Choice {
        name: "removedLeaderStepDownMs",
        values: [0, 150, 1000],
        set: |config, value| config.removed_leader_step_down = StepDownPolicy::After(value),
    },
];

pub const OPERATIONS: &[(&str, u64)] =
    &[("refreshServerState", 0), ("resetBackoff", 0), ("waitForRecovery", 0), ("writeBlank", 0)];

pub fn hello() -> Hello {
    let mut hello = shared::hello();
    hello.can.extend([Can::Transfer, Can::LeaseReads]);
    hello.options.extend([Setting::PreVote, Setting::LeaseReads, Setting::JointConsensus]);
    hello
}

pub fn configure(config: Config, options: &Options) -> Config {
    Config { enable_pre_vote: Some(options.pre_vote), ..config }
}

/// Gives a task the seed from which openraft's runtime draws.
pub fn seeded<F: Future>(task: F) -> impl Future<Output = F::Output> {
    Seeded::scope(whitewater::tasks::random(), task)
}

pub fn look(metrics: &Receiver) -> impl Deref<Target = Metrics> {
    metrics.borrow_watched()
}

pub fn membership(voters: Vec<BTreeSet<u64>>, learners: BTreeSet<u64>) -> Membership {
    Membership::new_with_defaults(voters, learners)
}

pub fn meta(end: LogId, last_membership: Stored) -> Meta {
    Meta { last_log_id: Some(end), last_membership }
}

pub async fn read_index(raft: &Raft, lease: bool) -> Outcome<u64> {
    let policy = if lease { ReadPolicy::LeaseRead } else { ReadPolicy::ReadIndex };
    Ok(raft.get_read_linearizer(policy).await?.read_log_id().index())
}

pub async fn call(raft: &Raft, options: &Options, call: Call) -> Outcome {
    match call {
        Call::Campaign { .. } => Ok(raft.trigger().elect(options.pre_vote).await?),
        Call::Transfer { to, .. } => Ok(raft.trigger().transfer_leader(to).await?),
        // Only without joint consensus: `change_membership` would take two steps.
        Call::Change { members, .. } => {
            let members = membership(vec![set_of(&members.voters)], set_of(&members.learners));
            Ok(raft.append_membership(members, EntryPayload::Blank, []).await.map(drop)?)
        }
        _ => unsupported(&call),
    }
}

pub async fn operate(raft: &Raft, name: &str) -> Outcome {
    match name {
        "ensureLinearizable" => {
            Ok(raft.ensure_linearizable(ReadPolicy::ReadIndex).await.map(drop)?)
        }
        "refreshServerState" => Ok(raft.trigger().refresh_server_state(None, None).await?),
        "resetBackoff" => Ok(raft.trigger().reset_backoff([]).await?),
        "waitForRecovery" => Ok(raft.wait_for_recovery(None).await.map(drop)?),
        "writeBlank" => Ok(raft.write_blank().await.map(drop)?),
        _ => unreachable!("{name} is not declared"),
    }
}

pub async fn serve(raft: &Raft, request: Request) -> Option<Message> {
    Some(match request {
        Request::PreVote(request) => {
            let asked = request.vote;
            let answer = raft.pre_vote(request).await.ok()?;
            // As in the thesis, a pre-vote is granted for the term of the request.
            let vote = if answer.vote_granted { asked } else { answer.vote };
            response(label(MessageKind::PreVoteResponse, &vote, None), answer.vote_granted, &answer)
        }
        Request::Snapshot(asked, meta, snapshot) => {
            let end = meta.last_log_id;
            let answer =
                raft.install_full_snapshot(asked, Snapshot { meta, snapshot }).await.ok()?;
            let label = label(MessageKind::SnapshotResponse, &answer.vote, end);
            response(label, answer.vote == asked, &answer)
        }
        Request::Transfer(request) => {
            let label = other("transfer-response", request.from_leader());
            let answer = raft.handle_transfer_leader(request).await.ok()?;
            response(label, answer.is_ok(), &answer)
        }
    })
}

fn other(name: &str, vote: &Vote) -> Message {
    Message { name: name.into(), ..label(MessageKind::Other, vote, None) }
}

/// `install_snapshot_timeout` is for one segment of a snapshot, and the transport sends all at once.
const SEGMENT_SIZE: usize = 2000;

/// This version leaves most timeouts to the transport.
async fn within<T>(option: RPCOption, call: impl Future<Output = Sent<T>>) -> Rpc<T> {
    let outcome = tokio::time::timeout(option.hard_ttl(), call).await;
    let sent = outcome.map_err(|late| NetworkError::new(&late))?;
    Ok(sent.map_err(|lost| Unreachable::new(&lost))?)
}

impl RaftNetworkFactory<Types> for Store {
    type Network = Link;

    async fn new_client(&mut self, to: u64, _: &EmptyNode) -> Link {
        Link { store: self.clone(), to }
    }
}

impl RaftNetworkV2<Types> for Link {
    type SnapshotData = String;

    async fn pre_vote(&mut self, request: VoteRequest, option: RPCOption) -> Rpc<VoteResponse> {
        self.store.contents().is_pre_candidate = true;
        let label = label(MessageKind::PreVoteRequest, &request.vote, request.last_log_id);
        within(option, self.ask(label, network::Request::Other(Request::PreVote(request)))).await
    }

    async fn vote(&mut self, request: VoteRequest, option: RPCOption) -> Rpc<VoteResponse> {
        let is_forced = request.leadership_transfer;
        within(option, self.ask_for_vote(request, is_forced)).await
    }

    async fn append_entries(
        &mut self,
        request: AppendRequest,
        option: RPCOption,
    ) -> Rpc<AppendResponse> {
        within(option, self.send_entries(request)).await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        Snapshot { meta, snapshot }: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let label = label(MessageKind::SnapshotRequest, &vote, meta.last_log_id);
        let segments = (snapshot.len() / SEGMENT_SIZE).max(1) as u32;
        let option = RPCOption::new(option.hard_ttl() * segments);
        let request = network::Request::Other(Request::Snapshot(vote, meta, snapshot));
        tokio::select! {
            closed = cancel => Err(closed.into()),
            answer = within(option, self.ask(label, request)) => Ok(answer?),
        }
    }

    /// All voters get it, and those that are not chosen end their leader's lease.
    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Rpc<TransferLeaderResponse<Types>> {
        let label = match *request.to_node_id() == self.to {
            true => label(MessageKind::TimeoutNow, request.from_leader(), None),
            false => other("transfer-notice", request.from_leader()),
        };
        within(option, self.ask(label, network::Request::Other(Request::Transfer(request)))).await
    }
}

//! The types, calls and messages of openraft 0.9.

use std::collections::BTreeSet;
use std::io::Cursor;
use std::ops::Deref;

use openraft::error::Unreachable;
use openraft::error::{Infallible, InstallSnapshotError, RPCError, RaftError, RemoteError};
use openraft::network::RPCOption;
use openraft::raft::{self, InstallSnapshotRequest, InstallSnapshotResponse};
use openraft::{Config, EmptyNode, RaftNetwork, RaftNetworkFactory};
use whitewater::tasks::Lost;
use whitewater::{Call, Hello, Message, MessageKind, Options, Outcome, Setting, unsupported};

use crate::shared::network::{self, Link, label, response};
use crate::shared::{self, settings::Choice, store::Store, translate::*};

openraft::declare_raft_types!(
    pub Types: R = (), Node = EmptyNode, AsyncRuntime = crate::runtime::Seeded
);

pub type Raft = openraft::Raft<Types>;
pub type Entry = openraft::Entry<Types>;
pub type LeaderId = openraft::LeaderId<u64>;
pub type LogId = openraft::LogId<u64>;
pub type Vote = openraft::Vote<u64>;
pub type Membership = openraft::Membership<u64, EmptyNode>;
pub type Stored = openraft::StoredMembership<u64, EmptyNode>;
pub type Meta = openraft::SnapshotMeta<u64, EmptyNode>;
pub type Fatal = openraft::error::Fatal<u64>;
pub type Metrics = openraft::RaftMetrics<u64, EmptyNode>;
pub type Receiver = tokio::sync::watch::Receiver<Metrics>;
pub type VoteRequest = raft::VoteRequest<u64>;
pub type VoteResponse = raft::VoteResponse<u64>;
pub type AppendRequest = raft::AppendEntriesRequest<Types>;
pub type AppendResponse = raft::AppendEntriesResponse<u64>;
/// A piece of a snapshot.
pub type Request = InstallSnapshotRequest<Types>;

type Rpc<T, E = Infallible> = Result<T, RPCError<u64, EmptyNode, RaftError<u64, E>>>;
type Installed = InstallSnapshotResponse<u64>;

pub const CHOICES: &[Choice] = &[];
pub const OPERATIONS: &[(&str, u64)] = &[];

pub fn hello() -> Hello {
    let mut hello = shared::hello();
    hello.options.push(Setting::SnapshotChunkSize);
    hello.fixed.joint_consensus = Some(true);
    hello
}

pub fn configure(config: Config, options: &Options) -> Config {
    let chunk_size = options.snapshot_chunk_size.unwrap_or(config.snapshot_max_chunk_size);
    Config { snapshot_max_chunk_size: chunk_size, ..config }
}

/// In this version, `runtime::Seeded` sees to that.
pub fn seeded<F: Future>(task: F) -> F {
    task
}

pub fn look(metrics: &Receiver) -> impl Deref<Target = Metrics> {
    metrics.borrow()
}

pub fn membership(voters: Vec<BTreeSet<u64>>, learners: BTreeSet<u64>) -> Membership {
    Membership::new(voters, learners)
}

pub fn meta(end: LogId, last_membership: Stored) -> Meta {
    Meta { last_log_id: Some(end), last_membership, snapshot_id: end.to_string() }
}

pub async fn read_index(raft: &Raft, _lease: bool) -> Outcome<u64> {
    Ok(position(raft.get_read_log_id().await?.0).0)
}

pub async fn call(raft: &Raft, _: &Options, call: Call) -> Outcome {
    match call {
        Call::Campaign { .. } => Ok(raft.trigger().elect().await?),
        _ => unsupported(&call),
    }
}

pub async fn operate(raft: &Raft, name: &str) -> Outcome {
    match name {
        "ensureLinearizable" => Ok(raft.ensure_linearizable().await.map(drop)?),
        _ => unreachable!("{name} is not declared"),
    }
}

pub async fn serve(raft: &Raft, piece: Request) -> Option<Message> {
    let (asked, end) = (piece.vote, piece.meta.last_log_id.filter(|_| piece.done));
    let answer = match raft.install_snapshot(piece).await {
        Ok(answer) => Ok(answer),
        Err(error) => Err(error.into_api_error()?),
    };
    let vote = answer.as_ref().map_or(asked, |answer| answer.vote);
    let is_accepted = answer.is_ok() && vote == asked;
    Some(response(label(MessageKind::SnapshotResponse, &vote, end), is_accepted, &answer))
}

fn unreachable(lost: Lost) -> Unreachable {
    Unreachable::new(&lost)
}

impl RaftNetworkFactory<Types> for Store {
    type Network = Link;

    async fn new_client(&mut self, to: u64, _: &EmptyNode) -> Link {
        Link { store: self.clone(), to }
    }
}

/// openraft ends each of these by a timeout of its own.
impl RaftNetwork<Types> for Link {
    async fn vote(&mut self, request: VoteRequest, _: RPCOption) -> Rpc<VoteResponse> {
        Ok(self.ask_for_vote(request, false).await.map_err(unreachable)?)
    }

    async fn append_entries(
        &mut self,
        request: AppendRequest,
        _: RPCOption,
    ) -> Rpc<AppendResponse> {
        Ok(self.send_entries(request).await.map_err(unreachable)?)
    }

    async fn install_snapshot(
        &mut self,
        piece: Request,
        _: RPCOption,
    ) -> Rpc<Installed, InstallSnapshotError> {
        let label = label(MessageKind::SnapshotRequest, &piece.vote, piece.meta.last_log_id);
        let answer: Result<Installed, _> =
            self.ask(label, network::Request::Other(piece)).await.map_err(unreachable)?;
        answer.map_err(|error| RemoteError::new(self.to, RaftError::APIError(error)).into())
    }
}

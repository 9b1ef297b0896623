//! The protocol between Whitewater and an adapter, as `docs/protocol.md` describes it. Implement
//! [`Node`] for your library, and let [`serve`] answer the calls.

use std::collections::HashMap;
use std::error::Error;
use std::io::{self, BufRead, BufReader, BufWriter, Write as _};
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde::{Deserialize, Serialize};

/// An error is a refusal, which must not have changed anything.
pub type Outcome<T = ()> = Result<T, Box<dyn Error>>;

/// A node of a cluster, run by your library. The calls without a body here are for capabilities
/// that [`Hello::can`] names.
pub trait Node: Sized {
    /// Starts a node with what its disk holds.
    fn start(start: Start) -> Outcome<Self>;

    /// Moves its clock by one tick.
    fn tick(&mut self) -> Outcome;

    /// A message arrives: the `body` of a [`Message`].
    fn step(&mut self, body: String) -> Outcome;

    /// The oldest [`Write`] that was not confirmed yet is durable. Does nothing if there is none.
    fn written(&mut self) -> Outcome;

    /// A client sends a command.
    fn propose(&mut self, data: String) -> Outcome;

    /// Takes from the library all that it wants done. Follows every call.
    fn output(&mut self) -> Output;

    /// What the node is and knows, after `output`. If the library holds new entries back while a
    /// write is under way, return the status that belongs to the entries before.
    fn status(&self) -> Status;

    /// Starts an election now.
    fn campaign(&mut self) -> Outcome {
        unsupported()
    }

    /// Sets the election timeout that is running. 0: expired.
    fn timeout(&mut self, _ticks: u64) -> Outcome {
        unsupported()
    }

    /// Changes the members to these.
    fn change(&mut self, _members: Members) -> Outcome {
        unsupported()
    }

    /// The same, for a library that may refuse the change later. `request` names it in [`Failed`].
    fn named_change(&mut self, members: Members, _request: String) -> Outcome {
        self.change(members)
    }

    /// How far a leader has replicated to each of its peers, after `output`.
    fn progress(&self) -> Vec<Progress> {
        vec![]
    }

    /// The state of the node in the words of the library. Asked only if [`Start::verbose`] is set.
    fn view(&self) -> String {
        String::new()
    }

    /// Hands leadership over.
    fn transfer(&mut self, _to: u64) -> Outcome {
        unsupported()
    }

    /// Asks from which index on this node may answer a read. [`Read`] is the answer.
    fn read(&mut self, _request: String) -> Outcome {
        unsupported()
    }

    /// Keeps a snapshot for followers that need it.
    fn snapshot(&mut self, _snapshot: Snapshot) -> Outcome {
        unsupported()
    }

    /// Removes the start of the log, up to `index`. The snapshot covers it.
    fn compact(&mut self, _index: u64) -> Outcome {
        unsupported()
    }

    /// Whether a snapshot that this node sent has arrived.
    fn delivered(&mut self, _to: u64, _arrived: bool) -> Outcome {
        unsupported()
    }
}

fn unsupported() -> Outcome {
    Err("the adapter does not support this call".into())
}

/// What your library is, and what it can do. `docs/protocol.md` lists the words.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Hello {
    /// The version of the protocol that the adapter speaks.
    pub protocol: u32,
    pub name: &'static str,
    pub version: &'static str,
    pub can: &'static [&'static str],
    pub options: &'static [&'static str],
    pub contract: Contract,
}

/// Choices that Raft leaves open. If they are left out, members count once their entry is applied,
/// entries are handed out once they are durable, and a leader that was removed steps down.
#[derive(Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Contract {
    #[serde(skip_serializing_if = "is_default")]
    pub configuration: Option<&'static str>,
    #[serde(skip_serializing_if = "is_default")]
    pub applies: Option<&'static str>,
    #[serde(skip_serializing_if = "is_default")]
    pub removed_leader: Option<&'static str>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Start {
    node: u64,
    pub id: u64,
    /// All random choices of the node must follow from it.
    pub seed: u64,
    pub options: Options,
    /// The members at the end of the snapshot or, without one, at the start of the cluster.
    pub members: Members,
    pub term: u64,
    pub vote: i64,
    pub commit: u64,
    pub snapshot: Option<Snapshot>,
    pub entries: Vec<Entry>,
    /// It is not one of the nodes that the cluster began with.
    #[serde(default)]
    pub joins: bool,
    /// Whether [`Output::log`] will be shown. It must change nothing else.
    #[serde(default)]
    pub verbose: bool,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Options {
    pub election_timeout_ticks_min: usize,
    pub election_timeout_ticks_max: usize,
    pub heartbeat_ticks: usize,
    pub pre_vote: bool,
    pub check_quorum: bool,
    pub batch_size_max: u64,
    pub inflight_max: usize,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Members {
    pub voters: Vec<u64>,
    /// During a joint change, the voters of the old configuration.
    #[serde(default, skip_serializing_if = "is_default")]
    pub outgoing: Vec<u64>,
    /// Includes voters that are becoming learners, which are also in `outgoing`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub learners: Vec<u64>,
}

#[derive(Default, PartialEq, Serialize, Deserialize)]
pub struct Entry {
    pub index: u64,
    pub term: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: EntryKind,
    #[serde(default, skip_serializing_if = "is_default")]
    pub data: String,
    /// Only for configurations in `committed`: the members that are in force from now on.
    #[serde(default, skip_serializing_if = "is_default")]
    pub members: Option<Members>,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EntryKind {
    #[default]
    Command,
    NoOp,
    Configuration,
}

#[derive(PartialEq, Serialize, Deserialize)]
pub struct Snapshot {
    pub index: u64,
    pub term: u64,
    pub members: Members,
    pub data: String,
}

/// What a node wants done.
#[derive(Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Output {
    #[serde(skip_serializing_if = "is_default")]
    pub write: Option<Write>,
    #[serde(skip_serializing_if = "is_default")]
    pub messages: Vec<Message>,
    /// To send once this write, and all before it, are durable.
    #[serde(skip_serializing_if = "is_default")]
    pub messages_after_write: Vec<Message>,
    #[serde(skip_serializing_if = "is_default")]
    pub committed: Vec<Entry>,
    #[serde(skip_serializing_if = "is_default")]
    pub reads: Vec<Read>,
    #[serde(skip_serializing_if = "is_default")]
    pub failed: Vec<Failed>,
    /// Lines that the library logged.
    #[serde(skip_serializing_if = "is_default")]
    pub log: Vec<String>,
    // `serve` fills these in.
    #[serde(skip_serializing_if = "is_default")]
    progress: Vec<Progress>,
    #[serde(skip_serializing_if = "is_default")]
    view: String,
    #[serde(skip_serializing_if = "is_default")]
    node: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    status: Option<Status>,
    #[serde(skip_serializing_if = "is_default")]
    refused: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    panic: Option<String>,
}

/// What to store, together with the term and the vote.
#[derive(Default, PartialEq, Serialize)]
pub struct Write {
    #[serde(skip_serializing_if = "is_default")]
    pub snapshot: Option<Snapshot>,
    /// They replace everything in the log from the first one's index on.
    #[serde(skip_serializing_if = "is_default")]
    pub entries: Vec<Entry>,
}

/// A message to another node. Everything but `to` and `body` is for checks and diagrams.
#[derive(PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Message {
    pub kind: MessageKind,
    pub to: u64,
    pub term: u64,
    #[serde(skip_serializing_if = "is_default")]
    pub index: u64,
    #[serde(skip_serializing_if = "is_default")]
    pub log_term: u64,
    #[serde(skip_serializing_if = "is_default")]
    pub entries: usize,
    #[serde(skip_serializing_if = "is_default")]
    pub commit: u64,
    #[serde(skip_serializing_if = "is_default")]
    pub refused: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub forced: bool,
    pub body: String,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageKind {
    PreVoteRequest,
    PreVoteResponse,
    VoteRequest,
    VoteResponse,
    AppendRequest,
    AppendResponse,
    SnapshotRequest,
    SnapshotResponse,
    TimeoutNow,
    ReadRequest,
    ReadResponse,
}

/// A read that is confirmed: it may be answered once the entry at `index` is applied.
#[derive(PartialEq, Serialize)]
pub struct Read {
    pub request: String,
    pub index: u64,
}

/// An earlier call that the library refuses only now. It never takes effect.
#[derive(PartialEq, Serialize)]
pub struct Failed {
    /// `propose`, `read` or `change`.
    pub call: &'static str,
    /// The data of a proposal, or the request of the other two.
    pub request: String,
    pub why: String,
}

/// How far a leader has replicated to one peer.
#[derive(Clone, PartialEq, Serialize)]
pub struct Progress {
    pub id: u64,
    #[serde(rename = "match")]
    pub matched: u64,
    pub next: u64,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
pub struct Status {
    pub role: Role,
    pub term: u64,
    pub vote: i64,
    pub leader: i64,
    pub commit: u64,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[derive(Deserialize)]
#[serde(tag = "call", rename_all = "lowercase")]
enum Call {
    Hello {},
    Start(Start),
    Stop { node: u64 },
    Tick { nodes: Vec<u64>, count: u64 },
    Step { node: u64, body: String },
    Written { node: u64 },
    Propose { node: u64, data: String },
    Read { node: u64, request: String },
    Change { node: u64, members: Members, request: Option<String> },
    Transfer { node: u64, to: u64 },
    Campaign { node: u64 },
    Timeout { node: u64, ticks: u64 },
    Snapshot { node: u64, snapshot: Snapshot },
    Compact { node: u64, index: u64 },
    Delivered { node: u64, to: u64, arrived: bool },
}

#[derive(Serialize)]
#[serde(untagged)]
#[expect(clippy::large_enum_variant, reason = "there is only one answer at a time")]
enum Answer<'a> {
    Hello(&'a Hello),
    Tick {
        ticks: u64,
        #[serde(skip_serializing_if = "is_default")]
        outputs: Vec<Output>,
    },
    Output(Output),
}

/// Answers the calls on standard input until it ends.
pub fn serve<N: Node>(hello: &Hello) -> io::Result<()> {
    let mut input = BufReader::new(io::stdin());
    let mut output = BufWriter::new(io::stdout());
    let mut nodes = Nodes::<N>(HashMap::new());
    let mut line = String::new();
    while input.read_line(&mut line)? > 0 {
        let answer = nodes.answer(hello, serde_json::from_str(&line)?);
        serde_json::to_writer(&mut output, &answer)?;
        output.write_all(b"\n")?;
        // Calls may arrive several at a time.
        if input.buffer().is_empty() {
            output.flush()?;
        }
        line.clear();
    }
    Ok(())
}

/// The running nodes, each with what it reported last.
struct Nodes<N>(HashMap<u64, (N, Reported)>);

#[derive(Default)]
struct Reported {
    is_verbose: bool,
    status: Option<Status>,
    progress: Vec<Progress>,
    view: String,
}

/// A value if it differs from the last one, which it replaces. Otherwise the empty value.
fn news<T: Clone + Default + PartialEq>(last: &mut T, value: T) -> T {
    if *last == value {
        return T::default();
    }
    *last = value.clone();
    value
}

impl<N: Node> Nodes<N> {
    fn answer<'a>(&mut self, hello: &'a Hello, call: Call) -> Answer<'a> {
        Answer::Output(match call {
            Call::Hello {} => return Answer::Hello(hello),
            Call::Tick { nodes, count } => return self.tick(&nodes, count),
            Call::Start(start) => self.start(start),
            Call::Stop { node } => {
                self.0.remove(&node);
                Output::default()
            }
            Call::Step { node, body } => self.ask(node, |it| it.step(body)),
            Call::Written { node } => self.ask(node, |it| it.written()),
            Call::Propose { node, data } => self.ask(node, |it| it.propose(data)),
            Call::Read { node, request } => self.ask(node, |it| it.read(request)),
            Call::Change { node, members, request } => {
                self.ask(node, |it| it.named_change(members, request.unwrap_or_default()))
            }
            Call::Transfer { node, to } => self.ask(node, |it| it.transfer(to)),
            Call::Campaign { node } => self.ask(node, |it| it.campaign()),
            Call::Timeout { node, ticks } => self.ask(node, |it| it.timeout(ticks)),
            Call::Snapshot { node, snapshot } => self.ask(node, |it| it.snapshot(snapshot)),
            Call::Compact { node, index } => self.ask(node, |it| it.compact(index)),
            Call::Delivered { node, to, arrived } => self.ask(node, |it| it.delivered(to, arrived)),
        })
    }

    /// Ticks until a node wants something done.
    fn tick(&mut self, nodes: &[u64], count: u64) -> Answer<'static> {
        let (mut ticks, mut outputs) = (0, vec![]);
        while ticks < count && outputs.is_empty() {
            ticks += 1;
            for &node in nodes {
                let output = self.ask(node, |it| it.tick());
                if !is_default(&output) {
                    outputs.push(Output { node: Some(node), ..output });
                }
            }
        }
        Answer::Tick { ticks, outputs }
    }

    fn start(&mut self, start: Start) -> Output {
        guard(|| {
            let node = start.node;
            let reported = Reported { is_verbose: start.verbose, ..Reported::default() };
            self.0.insert(node, (N::start(start)?, reported));
            Ok(self.ask(node, |_| Ok(())))
        })
    }

    /// Makes a call, and collects what the node wants done then.
    fn ask(&mut self, node: u64, act: impl FnOnce(&mut N) -> Outcome) -> Output {
        let (it, reported) = self.0.get_mut(&node).expect("calls are for nodes that run");
        guard(|| {
            act(it)?;
            let mut output = it.output();
            output.status = news(&mut reported.status, Some(it.status()));
            output.progress = news(&mut reported.progress, it.progress());
            if reported.is_verbose {
                output.view = news(&mut reported.view, it.view());
            }
            Ok(output)
        })
    }
}

/// Turns refusals and panics into answers.
fn guard(act: impl FnOnce() -> Outcome<Output>) -> Output {
    match catch_unwind(AssertUnwindSafe(act)) {
        Ok(Ok(output)) => output,
        Ok(Err(why)) => Output { refused: Some(why.to_string()), ..Output::default() },
        Err(payload) => {
            let fixed = payload.downcast_ref::<&str>().map(|text| text.to_string());
            let text = fixed.or_else(|| payload.downcast_ref::<String>().cloned());
            Output { panic: Some(text.unwrap_or_default()), ..Output::default() }
        }
    }
}

//! Reads calls, keeps the nodes apart, and writes answers.

use std::collections::HashMap;
use std::io::{self, BufRead, BufReader, BufWriter, Write};
use std::mem::take;

use serde::Serialize;

use crate::blame::{self, guard};
use crate::held::Held;
use crate::own::OwnValues;
use crate::printed;
use crate::{
    Call, Hello, Node, Output, Pending, Progress, Report, SentStatus, Start, Status, Ticked,
    is_default,
};

/// Enough for the calls that arrive together, and for their answers.
const BUFFER_BYTES: usize = 1 << 16;

/// Answers the calls on standard input until it ends.
pub fn serve<N: Node>(hello: &Hello) -> io::Result<()> {
    serve_lines::<N>(hello, io::stdin().lock(), printed::take_over()?)
}

/// The same with any input and output. It is an error if a line is no call of the protocol.
pub fn serve_lines<N: Node>(
    hello: &Hello,
    input: impl io::Read,
    output: impl Write,
) -> io::Result<()> {
    let mut input = BufReader::with_capacity(BUFFER_BYTES, input);
    let mut output = BufWriter::with_capacity(BUFFER_BYTES, output);
    let mut nodes = Nodes::<N> { hello, running: HashMap::new() };
    blame::watch_panics(hello);
    let mut line = String::new();
    while input.read_line(&mut line)? > 0 {
        let call = serde_json::from_str(&line).map_err(|why| {
            io::Error::other(format!("this is no call of protocol 5 ({why}): {}", line.trim_end()))
        })?;
        serde_json::to_writer(&mut output, &nodes.answer(call))?;
        output.write_all(b"\n")?;
        if !input.buffer().contains(&b'\n') {
            output.flush()?;
        }
        line.clear();
    }
    Ok(())
}

#[derive(Serialize)]
#[serde(untagged)]
#[expect(clippy::large_enum_variant, reason = "there is only one answer at a time")]
enum Answer<'a> {
    Hello(&'a Hello),
    Ticked(Ticked),
    Output(Output),
}

struct Nodes<'a, N> {
    hello: &'a Hello,
    running: HashMap<u64, Running<N>>,
}

struct Running<N> {
    node: N,
    is_verbose: bool,
    held: Held,
    reported: Reported,
    own: OwnValues,
}

/// What a node reported last.
#[derive(Default)]
struct Reported {
    status: Option<SentStatus>,
    progress: Vec<Progress>,
    view: String,
}

impl<'a, N: Node> Nodes<'a, N> {
    fn answer(&mut self, call: Call) -> Answer<'a> {
        Answer::Output(match call {
            Call::Hello { .. } => return Answer::Hello(self.hello),
            Call::Tick { nodes, count } => return Answer::Ticked(self.tick(&nodes, count)),
            Call::Start(start) => self.start(*start),
            Call::Stop { node } => {
                printed::listen(false);
                self.running.remove(&node);
                Output::default()
            }
            Call::Step { node, .. }
            | Call::Written { node }
            | Call::Propose { node, .. }
            | Call::Read { node, .. }
            | Call::Change { node, .. }
            | Call::Transfer { node, .. }
            | Call::Campaign { node, .. }
            | Call::StepDown { node }
            | Call::ForgetLeader { node }
            | Call::Configure { node, .. }
            | Call::Timeout { node, .. }
            | Call::Snapshot { node, .. }
            | Call::Compact { node, .. }
            | Call::Delivered { node, .. }
            | Call::Unreachable { node, .. }
            | Call::Apply { node, .. }
            | Call::FailStorage { node, .. }
            | Call::Pause { node, .. }
            | Call::Shutdown { node }
            | Call::Operate { node, .. }
            | Call::Lost { node, .. } => self.ask(node, call),
        })
    }

    /// Ticks until a node wants something done.
    fn tick(&mut self, nodes: &[u64], count: u64) -> Ticked {
        let (mut ticks, mut outputs) = (0, vec![]);
        while ticks < count && outputs.is_empty() {
            ticks += 1;
            for &node in nodes {
                let output = self.ask(node, Call::Tick { nodes: vec![], count: 1 });
                if !is_default(&output) {
                    outputs.push(Output { node: Some(node), ..output });
                }
            }
        }
        Ticked { ticks, outputs }
    }

    fn start(&mut self, start: Start) -> Output {
        printed::listen(start.verbose);
        let mut output = guard(|| {
            let (number, is_verbose) = (start.node, start.verbose);
            let (held, reported) = (Held::new(self.hello, &start), Reported::default());
            let node = N::start(start)?;
            let own = OwnValues::default();
            self.running.insert(number, Running { node, is_verbose, held, reported, own });
            // This call does nothing to a node, so its answer is what the node did as it started.
            Ok(self.ask(number, Call::Hello { protocol: self.hello.protocol }))
        });
        printed::add_to(&mut output.log);
        output
    }

    /// Makes a call, unless it must wait for a write, and says what the node wants done now.
    fn ask(&mut self, number: u64, call: Call) -> Output {
        // Calls are sent ahead, so some can follow a start that failed.
        let Some(Running { node, is_verbose, held, reported, own }) = self.running.get_mut(&number)
        else {
            return Output {
                panic: Some(format!("node {number} does not run")),
                ..Output::default()
            };
        };
        printed::listen(*is_verbose);
        let mut output = held.answer(call, |call| run(node, call, self.hello, *is_verbose, own));
        printed::add_to(&mut output.log);
        output.own = take(&mut own.changed);
        output.fit(self.hello);
        reported.drop_unchanged(&mut output);
        output
    }
}

/// Makes a call, and collects what the node wants done then.
fn run(
    node: &mut impl Node,
    call: Call,
    hello: &Hello,
    is_verbose: bool,
    own: &mut OwnValues,
) -> Output {
    guard(|| {
        let mut ended = None;
        match call {
            Call::Hello { .. } => {}
            Call::Tick { .. } => node.tick(),
            Call::Step { body, .. } => node.step(body)?,
            Call::Written { .. } => node.written(),
            Call::Operate { ref request, .. } => ended = Some((request.clone(), node.call(call))),
            _ => node.call(call)?,
        }
        let mut output = node.output();
        if let Some((request, outcome)) = ended
            && !outcome.as_ref().is_err_and(|why| why.is::<Pending>())
        {
            output.end_operation(request, outcome);
        }
        if output.status_after_write.is_none() && hello.has(Report::Status) {
            output.status = Some(node.status()).filter(|status| *status != Status::UNKNOWN);
        }
        output.members = node.members();
        output.progress = node.progress();
        own.take(node.own());
        if is_verbose {
            output.view = node.view();
        }
        Ok(output)
    })
}

impl Reported {
    /// An output without a status is a refusal or a part of a call, and says nothing about progress.
    fn drop_unchanged(&mut self, output: &mut Output) {
        let (after_write, members) = (output.status_after_write.take(), output.members.take());
        if let Some(status) = after_write.or(output.status.take()) {
            let sent = Some(SentStatus { status, members });
            if after_write.is_some() {
                self.status.clone_from(&sent);
                output.sent_status_after_write = sent;
            } else {
                output.sent_status = news(&mut self.status, sent);
            }
            output.progress = news(&mut self.progress, take(&mut output.progress));
        }
        if !output.view.is_empty() {
            output.view = news(&mut self.view, take(&mut output.view));
        }
    }
}

/// A value if it differs from the last one, which it replaces. Otherwise the empty value.
fn news<T: Clone + Default + PartialEq>(last: &mut T, value: T) -> T {
    if *last == value {
        return T::default();
    }
    *last = value.clone();
    value
}

//! Requests and responses on top of Whitewater's messages. As over TCP, a running node serves a
//! request at most once, but it may do so long after its caller has given up.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use tokio::sync::oneshot;

use super::{Host, Library, lock};
use crate::{Message, Start};

/// The connection of a request broke. That happens only with [`crate::Can::LostMessages`] or
/// [`crate::Can::UnreachablePeers`].
#[derive(Debug)]
pub struct Lost;

impl fmt::Display for Lost {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("connection lost")
    }
}

impl std::error::Error for Lost {}

/// The seed tells the requests of a node from those before its restart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct RequestId {
    caller: u64,
    seed: u64,
    number: u64,
}

pub(super) struct Network {
    last: RequestId,
    /// The peer that each request went to, and who waits for its response.
    waiting: BTreeMap<RequestId, (u64, oneshot::Sender<String>)>,
    served: BTreeSet<RequestId>,
}

const REQUEST: &str = "?";
const RESPONSE: &str = "!";

impl Network {
    pub(super) fn new(start: &Start) -> Self {
        let last = RequestId { caller: start.id, seed: start.seed, number: 0 };
        Self { last, waiting: BTreeMap::new(), served: BTreeSet::new() }
    }
}

impl Host {
    /// Sends a request, and waits for the `body` of its response. That may never come, so use
    /// `tokio::time::timeout` if your library has no timeout of its own.
    pub async fn request(&self, message: Message) -> Result<String, Lost> {
        let (waiting, response) = oneshot::channel();
        let id = {
            let network = &mut *lock(&self.network);
            network.waiting.retain(|_, (_, waiting)| !waiting.is_closed());
            network.last.number += 1;
            network.waiting.insert(network.last, (message.to, waiting));
            network.last
        };
        self.post(REQUEST, id, message);
        response.await.map_err(|_| Lost)
    }

    /// Sends a message that has no response. [`Library::serve`] gets it, and returns `None`.
    pub fn send(&self, message: Message) {
        let id = {
            let network = &mut *lock(&self.network);
            network.last.number += 1;
            network.last
        };
        self.post(REQUEST, id, message);
    }

    pub(super) async fn receive(&self, packet: &str, library: &impl Library) {
        let (direction, id, body) = unpack(packet);
        if direction == RESPONSE {
            if let Some((_, waiting)) = lock(&self.network).waiting.remove(&id) {
                waiting.send(body.into()).unwrap_or(());
            }
        } else if lock(&self.network).served.insert(id)
            && let Some(response) = library.serve(body.into()).await
        {
            self.post(RESPONSE, id, Message { to: id.caller, ..response });
        }
    }

    pub(super) fn lose(&self, packet: &str) {
        if let (REQUEST, id, _) = unpack(packet) {
            lock(&self.network).waiting.remove(&id);
        }
    }

    /// Ends all requests to a peer, although they may still arrive.
    pub(super) fn disconnect(&self, peer: u64) {
        lock(&self.network).waiting.retain(|_, (to, _)| *to != peer);
    }

    /// No message waits for a write here. The library must see to that, and the checks show if not.
    fn post(&self, direction: &str, id: RequestId, message: Message) {
        let body = format!("{direction} {} {} {} {}", id.caller, id.seed, id.number, message.body);
        self.report(|out| out.messages.push(Message { body, ..message }));
    }
}

fn unpack(packet: &str) -> (&str, RequestId, &str) {
    let mut words = packet.splitn(5, ' ');
    let mut word = || words.next().expect("a message of this kit has five parts");
    let direction = word();
    let mut number = || word().parse().expect("a message of this kit names its request");
    let id = RequestId { caller: number(), seed: number(), number: number() };
    (direction, id, word())
}

//! A small Raft with elections and replication. It follows Figure 2 of the Raft paper
//! (<https://raft.github.io/raft.pdf>), and numbers such as (5.2) are sections of that paper.
//!
//! A server has no clock, network or disk. Its host tells it what happens, stores its state, and
//! then sends what is in its outbox.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use whitewater::{Entry, EntryKind, Options, Random, Role, Start};

/// Entries are sent until they are confirmed, so a message has only so many.
const BATCH_ENTRIES_MAX: usize = 64;

#[derive(Serialize, Deserialize)]
pub struct Packet {
    pub from: u64,
    pub to: u64,
    pub term: u64,
    pub rpc: Rpc,
}

#[derive(Serialize, Deserialize)]
pub enum Rpc {
    VoteRequest {
        last_log_index: usize,
        last_log_term: u64,
    },
    VoteResponse {
        granted: bool,
    },
    AppendRequest {
        prev_log_index: usize,
        prev_log_term: u64,
        entries: Vec<Entry>,
        leader_commit: usize,
    },
    /// `index` is the last one that matches, or the one that was refused.
    AppendResponse {
        success: bool,
        index: usize,
        commit_index: usize,
    },
}

#[derive(Default)]
pub struct Server {
    pub id: u64,
    members: Vec<u64>,
    options: Options,
    random: Random,

    // Persistent state. Entry 0 is the same in every log, so each later entry has one before it.
    pub current_term: u64,
    pub voted_for: Option<u64>,
    pub log: Vec<Entry>,

    // Volatile state.
    pub role: Role,
    pub leader: Option<u64>,
    pub commit_index: usize,
    votes: BTreeSet<u64>,
    next_index: BTreeMap<u64, usize>,
    match_index: BTreeMap<u64, usize>,
    pub election_timeout: u64,
    /// Ticks since the election timer was restarted or, on a leader, since the last heartbeat.
    elapsed: u64,

    /// The first index from which the host has yet to store the log.
    pub unsaved_from: Option<usize>,
    /// A server also sends to itself, so its own vote and entries count only once they are stored.
    pub outbox: Vec<Packet>,
}

impl Server {
    pub fn new(start: Start) -> Self {
        let mut server = Self {
            id: start.id,
            members: start.members.voters,
            options: start.options,
            random: Random::new(start.seed),
            current_term: start.term,
            voted_for: start.vote.try_into().ok(),
            log: [Entry::default()].into_iter().chain(start.entries).collect(),
            ..Self::default()
        };
        server.restart_election_timer();
        server
    }

    pub fn tick(&mut self) {
        self.elapsed += 1;
        match self.role {
            Role::Leader if self.elapsed >= self.options.heartbeat_ticks => self.replicate(),
            _ if self.elapsed >= self.election_timeout => self.campaign(),
            _ => {}
        }
    }

    /// Takes a packet, which may be late, arrive twice, or overtake others.
    pub fn receive(&mut self, Packet { from, term, rpc, .. }: Packet) {
        if term > self.current_term {
            self.enter_term(term);
        }
        let is_current = term == self.current_term;
        match rpc {
            Rpc::VoteRequest { last_log_index, last_log_term } => {
                let granted = is_current && self.vote(from, (last_log_term, last_log_index));
                self.send(from, Rpc::VoteResponse { granted });
            }
            Rpc::VoteResponse { granted: true } if is_current && self.role == Role::Candidate => {
                self.count_vote(from);
            }
            Rpc::AppendRequest { prev_log_index, prev_log_term, entries, leader_commit } => {
                if is_current {
                    (self.role, self.leader, self.elapsed) = (Role::Follower, Some(from), 0);
                }
                let success = is_current && self.holds(prev_log_index, prev_log_term);
                let index = prev_log_index + if success { entries.len() } else { 0 };
                if success {
                    self.take_entries(entries);
                    self.commit_index = self.commit_index.max(leader_commit.min(index));
                }
                let commit_index = self.commit_index;
                self.send(from, Rpc::AppendResponse { success, index, commit_index });
            }
            Rpc::AppendResponse { success, index, commit_index }
                if is_current && self.role == Role::Leader =>
            {
                if success {
                    self.count_entries(from, index);
                } else if commit_index + 1 < self.next_index[&from] {
                    // Every leader has the entries that the follower knows to be committed.
                    self.next_index.insert(from, commit_index + 1);
                    self.send_entries(from);
                }
            }
            Rpc::VoteResponse { .. } | Rpc::AppendResponse { .. } => {}
        }
    }

    pub fn propose(&mut self, data: String) -> Result<(), &'static str> {
        if self.role != Role::Leader {
            return Err("only the leader takes commands");
        }
        self.append(EntryKind::Command, data);
        Ok(())
    }

    /// Asks all members for their votes in a new term (5.2).
    pub fn campaign(&mut self) {
        if self.role == Role::Leader {
            return;
        }
        self.enter_term(self.current_term + 1);
        self.restart_election_timer();
        (self.role, self.voted_for) = (Role::Candidate, Some(self.id));
        let (last_log_term, last_log_index) = self.log_end();
        for peer in self.peers() {
            self.send(peer, Rpc::VoteRequest { last_log_index, last_log_term });
        }
        self.send(self.id, Rpc::VoteResponse { granted: true });
    }

    fn enter_term(&mut self, term: u64) {
        (self.current_term, self.voted_for) = (term, None);
        (self.role, self.leader) = (Role::Follower, None);
        self.votes.clear();
    }

    /// Timeouts are random, so that one server usually campaigns before the others.
    fn restart_election_timer(&mut self) {
        let Options { election_timeout_ticks_min, election_timeout_ticks_max, .. } = self.options;
        self.election_timeout =
            self.random.within(election_timeout_ticks_min..=election_timeout_ticks_max);
        self.elapsed = 0;
    }

    /// Votes for one candidate in a term, whose log must be at least as up to date (5.4.1).
    fn vote(&mut self, candidate: u64, log_end: (u64, usize)) -> bool {
        if self.voted_for.is_some_and(|other| other != candidate) || log_end < self.log_end() {
            return false;
        }
        (self.voted_for, self.elapsed) = (Some(candidate), 0);
        true
    }

    fn count_vote(&mut self, voter: u64) {
        self.votes.insert(voter);
        if self.votes.len() > self.members.len() / 2 {
            (self.role, self.leader) = (Role::Leader, Some(self.id));
            self.next_index = self.members.iter().map(|id| (*id, self.log.len())).collect();
            self.match_index = self.members.iter().map(|id| (*id, 0)).collect();
            // With an empty entry, older ones are committed without waiting for a client (8).
            self.append(EntryKind::NoOp, String::new());
        }
    }

    fn append(&mut self, kind: EntryKind, data: String) {
        let (index, term, commit_index) = (self.log.len(), self.current_term, self.commit_index);
        self.take_entries(vec![Entry { index: index as u64, term, kind, data, members: None }]);
        self.replicate();
        self.send(self.id, Rpc::AppendResponse { success: true, index, commit_index });
    }

    /// Only a conflict removes entries, because the log may have grown since these were sent (5.3).
    fn take_entries(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            let index = entry.index as usize;
            if !self.holds(index, entry.term) {
                self.log.truncate(index);
                self.log.push(entry);
                self.unsaved_from = Some(self.unsaved_from.map_or(index, |from| from.min(index)));
            }
        }
    }

    /// Sends each follower what it may lack. Without entries, that is a heartbeat.
    fn replicate(&mut self) {
        self.elapsed = 0;
        for peer in self.peers() {
            self.send_entries(peer);
        }
    }

    fn send_entries(&mut self, peer: u64) {
        let next = self.next_index[&peer];
        let request = Rpc::AppendRequest {
            prev_log_index: next - 1,
            prev_log_term: self.log[next - 1].term,
            entries: self.log[next..].iter().take(BATCH_ENTRIES_MAX).cloned().collect(),
            leader_commit: self.commit_index,
        };
        self.send(peer, request);
    }

    /// Commits what a majority stores, if it ends with an entry of this term. An older entry could
    /// still be replaced (5.4.2, Figure 8).
    fn count_entries(&mut self, member: u64, index: usize) {
        let matched = self.match_index[&member].max(index);
        self.match_index.insert(member, matched);
        self.next_index.insert(member, matched + 1);
        let mut stored: Vec<usize> = self.match_index.values().copied().collect();
        stored.sort();
        let by_majority = stored[(stored.len() - 1) / 2];
        if by_majority > self.commit_index && self.log[by_majority].term == self.current_term {
            self.commit_index = by_majority;
        }
    }

    fn holds(&self, index: usize, term: u64) -> bool {
        self.log.get(index).is_some_and(|entry| entry.term == term)
    }

    /// The term and the index of the last entry, in the order in which logs are compared.
    fn log_end(&self) -> (u64, usize) {
        let index = self.log.len() - 1;
        (self.log[index].term, index)
    }

    fn peers(&self) -> Vec<u64> {
        self.members.iter().copied().filter(|member| *member != self.id).collect()
    }

    fn send(&mut self, to: u64, rpc: Rpc) {
        self.outbox.push(Packet { from: self.id, to, term: self.current_term, rpc });
    }
}

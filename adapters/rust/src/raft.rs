//! A small Raft with elections and replication. It follows Figure 2 of the Raft paper
//! (<https://raft.github.io/raft.pdf>), and numbers such as (5.2) are sections of that paper.
//!
//! It stands in for your library, and knows nothing of Whitewater.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// Entries are resent until they are acknowledged, so a batch has a limit.
const BATCH_ENTRIES_MAX: usize = 64;

/// A new leader's no-op has no command.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Entry {
    pub index: usize,
    pub term: u64,
    pub command: Option<String>,
}

/// What a server keeps across a crash.
#[derive(Default, Serialize, Deserialize)]
pub struct State {
    pub term: u64,
    pub vote: Option<u64>,
    pub log: Vec<Entry>,
}

/// The disk, the network, the state machine and the random numbers of a server.
pub trait Surroundings {
    /// Returns once the state is durable. The new entries are the end of its log.
    fn save(&mut self, state: &State, news: &[Entry]);
    fn send(&mut self, packet: Packet);
    fn apply(&mut self, entry: &Entry);
    fn election_ticks(&mut self) -> u64;
}

#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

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
    /// `index` is the last one that matches, or the one that was rejected.
    AppendResponse {
        success: bool,
        index: usize,
        commit_index: usize,
    },
}

pub struct Server<S> {
    id: u64,
    pub members: Vec<u64>,
    heartbeat_ticks: u64,
    surroundings: S,

    pub state: State,
    pub role: Role,
    pub leader: Option<u64>,
    pub commit_index: usize,
    votes: BTreeSet<u64>,
    next_index: BTreeMap<u64, usize>,
    match_index: BTreeMap<u64, usize>,
    election_timeout: u64,
    /// Ticks since the election timer was restarted or, on a leader, since the last heartbeat.
    elapsed: u64,
}

impl<S: Surroundings> Server<S> {
    pub fn new(
        id: u64,
        members: Vec<u64>,
        heartbeat_ticks: u64,
        state: State,
        mut surroundings: S,
    ) -> Self {
        Self {
            id,
            members,
            heartbeat_ticks,
            election_timeout: surroundings.election_ticks(),
            surroundings,
            state,
            role: Role::Follower,
            leader: None,
            commit_index: 0,
            votes: BTreeSet::new(),
            next_index: BTreeMap::new(),
            match_index: BTreeMap::new(),
            elapsed: 0,
        }
    }

    pub fn tick(&mut self) {
        self.elapsed += 1;
        match self.role {
            Role::Leader if self.elapsed >= self.heartbeat_ticks => self.replicate(),
            Role::Follower | Role::Candidate if self.elapsed >= self.election_timeout => {
                self.campaign();
            }
            _ => {}
        }
    }

    /// Handles a packet, which may be delayed, duplicated or reordered.
    pub fn receive(&mut self, Packet { from, term, rpc, .. }: Packet) {
        if term > self.state.term {
            self.enter_term(term, None, Role::Follower);
        }
        let is_current = term == self.state.term;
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
                    self.commit(leader_commit.min(index));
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

    pub fn propose(&mut self, command: String) -> Result<(), &'static str> {
        if self.role != Role::Leader {
            return Err("only the leader takes commands");
        }
        self.append(Some(command));
        Ok(())
    }

    /// Asks all members for their votes in a new term. Timeouts are random, so that one server
    /// usually campaigns before the others (5.2).
    fn campaign(&mut self) {
        self.enter_term(self.state.term + 1, Some(self.id), Role::Candidate);
        (self.election_timeout, self.elapsed) = (self.surroundings.election_ticks(), 0);
        let (last_log_term, last_log_index) = self.log_end();
        for peer in self.peers() {
            self.send(peer, Rpc::VoteRequest { last_log_index, last_log_term });
        }
        self.count_vote(self.id);
    }

    fn enter_term(&mut self, term: u64, vote: Option<u64>, role: Role) {
        (self.state.term, self.state.vote, self.role, self.leader) = (term, vote, role, None);
        self.votes.clear();
        self.surroundings.save(&self.state, &[]);
    }

    /// Votes for one candidate in a term, whose log must be at least as up to date (5.4.1).
    fn vote(&mut self, candidate: u64, log_end: (u64, usize)) -> bool {
        if self.state.vote.is_some_and(|other| other != candidate) || log_end < self.log_end() {
            return false;
        }
        (self.state.vote, self.elapsed) = (Some(candidate), 0);
        self.surroundings.save(&self.state, &[]);
        true
    }

    fn count_vote(&mut self, voter: u64) {
        self.votes.insert(voter);
        if self.votes.len() > self.members.len() / 2 {
            (self.role, self.leader) = (Role::Leader, Some(self.id));
            let next = self.state.log.len() + 1;
            self.next_index = self.members.iter().map(|id| (*id, next)).collect();
            self.match_index = self.members.iter().map(|id| (*id, 0)).collect();
            // The no-op commits entries of older terms without waiting for a client (8).
            self.append(None);
        }
    }

    fn append(&mut self, command: Option<String>) {
        let index = self.state.log.len() + 1;
        self.take_entries(vec![Entry { index, term: self.state.term, command }]);
        self.count_entries(self.id, index);
        self.replicate();
    }

    /// Only a conflict removes entries, because the log may have grown since these were sent (5.3).
    fn take_entries(&mut self, mut entries: Vec<Entry>) {
        entries.retain(|entry| !self.holds(entry.index, entry.term));
        if let Some(first) = entries.first() {
            self.state.log.truncate(first.index - 1);
            self.state.log.extend_from_slice(&entries);
            self.surroundings.save(&self.state, &entries);
        }
    }

    /// Sends each follower the entries that it may lack, or an empty heartbeat.
    fn replicate(&mut self) {
        self.elapsed = 0;
        for peer in self.peers() {
            self.send_entries(peer);
        }
    }

    fn send_entries(&mut self, peer: u64) {
        let before = self.next_index[&peer] - 1;
        let request = Rpc::AppendRequest {
            prev_log_index: before,
            prev_log_term: self.term_at(before),
            entries: self.state.log[before..].iter().take(BATCH_ENTRIES_MAX).cloned().collect(),
            leader_commit: self.commit_index,
        };
        self.send(peer, request);
    }

    /// Commits the highest index that a majority stores, if it has this term. An older entry
    /// could still be replaced (5.4.2, Figure 8).
    fn count_entries(&mut self, member: u64, index: usize) {
        let matched = self.match_index[&member].max(index);
        self.match_index.insert(member, matched);
        self.next_index.insert(member, matched + 1);
        let mut stored: Vec<usize> = self.match_index.values().copied().collect();
        stored.sort();
        let by_majority = stored[(stored.len() - 1) / 2];
        if self.holds(by_majority, self.state.term) {
            self.commit(by_majority);
        }
    }

    fn commit(&mut self, index: usize) {
        while self.commit_index < index {
            self.surroundings.apply(&self.state.log[self.commit_index]);
            self.commit_index += 1;
        }
    }

    fn term_at(&self, index: usize) -> u64 {
        index.checked_sub(1).map_or(0, |offset| self.state.log[offset].term)
    }

    fn holds(&self, index: usize, term: u64) -> bool {
        index <= self.state.log.len() && self.term_at(index) == term
    }

    /// The term and the index of the last entry, in the order in which logs are compared.
    fn log_end(&self) -> (u64, usize) {
        (self.term_at(self.state.log.len()), self.state.log.len())
    }

    fn peers(&self) -> Vec<u64> {
        self.members.iter().copied().filter(|member| *member != self.id).collect()
    }

    fn send(&mut self, to: u64, rpc: Rpc) {
        self.surroundings.send(Packet { from: self.id, to, term: self.state.term, rpc });
    }
}

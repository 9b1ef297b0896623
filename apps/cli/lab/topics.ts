// The topics under which `lab` reports bugs. A topic is a rule of Raft in the words of the paper's
// Figures 2 and 13, with a title. Its text says what must be true, and never how to implement it.

export interface CourseRuleText {
  readonly title: string;
  /** The rule that is broken, with its place in the paper or the course. */
  readonly rule: string;
}

const AFTER_FAULTS_PHRASE = 'After all faults have ended';

export const COURSE_RULES_BY_TOPIC: Readonly<Record<string, CourseRuleText>> = {
  'different-commands': {
    title: 'Servers apply different commands',
    rule: 'Figure 3, State Machine Safety: no two servers apply different commands at one index. Figure 2, All Servers: a server applies only entries up to its commitIndex.',
  },
  'committed-entry-lost': {
    title: 'A committed entry is lost',
    rule: 'Figure 2, AppendEntries, step 3: a server deletes entries only from the first one that conflicts with the leader’s. Figure 3: every later leader has each committed entry.',
  },
  'snapshot-lost': {
    title: 'A saved snapshot is lost, or goes backwards',
    rule: 'Figure 13, step 5: a saved snapshot is replaced only by one with a higher index. It must cover every entry that the log has dropped, also after a restart.',
  },
  'snapshot-keeps-conflict': {
    title: 'A received snapshot keeps conflicting entries',
    rule: 'Figure 13, steps 6 and 7: the entries after a snapshot stay only if the log has the snapshot’s last entry, with the same index and the same term. Otherwise the whole log goes.',
  },
  'snapshot-wrong': {
    title: 'A snapshot does not match the log',
    rule: 'Figure 13, arguments: lastIncludedIndex and lastIncludedTerm are those of the last entry that the snapshot’s data covers, and that entry is committed.',
  },
  'apply-order': {
    title: 'applyCh gets messages out of order',
    rule: 'Figure 2, All Servers: lastApplied grows by one entry at a time. Figure 13, step 8: a snapshot resets the service, so it must not be older than what was applied.',
  },
  'two-leaders': {
    title: 'Two leaders in one term',
    rule: 'Figure 2, Candidates: a server leads only with the votes of a majority, all from its current term. Figure 3, Election Safety: a term has at most one leader.',
  },
  'sends-as-leader': {
    title: 'A server that is not the leader sends a leader’s RPCs',
    rule: 'Figure 2, Leaders: only the leader of a term sends AppendEntries or InstallSnapshot with that term. Their receivers obey whoever does.',
  },
  panic: {
    title: 'Panic',
    rule: 'Figure 2 puts no limit on how late an RPC or its reply arrives, or on what has changed meanwhile. A server must survive each.',
  },
  deadlock: {
    title: 'Deadlock',
    rule: 'Figure 2, Followers: a server answers the RPCs of candidates and leaders. It cannot while its goroutines wait for each other.',
  },
  'endless-loop': {
    title: 'A loop never blocks',
    rule: 'The course’s rule for loops: one that waits for an event must pause, or it takes the processor from the other goroutines.',
  },
  'endless-rpcs': {
    title: 'RPCs or entries never end',
    rule: 'Figure 2, Leaders: each retry of AppendEntries must make progress, and an idle leader sends only heartbeats.',
  },
  'rejects-before-snapshot': {
    title: 'A follower with a snapshot rejects AppendEntries for ever',
    rule: 'Figure 2, Leaders: after a rejection, retries must reach an index at which both logs agree. Figure 13: a follower’s snapshot can be ahead of the leader’s nextIndex, and all that it covers is committed.',
  },
  'backs-up-for-ever': {
    title: 'Backing up after a conflict never ends',
    rule: 'Figure 2, Leaders: after a rejection, nextIndex falls until both logs agree. AppendEntries, step 2: a follower rejects only if it has no entry with prevLogIndex and prevLogTerm.',
  },
  'snapshot-repeated': {
    title: 'The leader sends InstallSnapshot for ever',
    rule: 'Figure 13: a follower that lacks a snapshot’s entries installs it, and the leader then goes on with AppendEntries after that snapshot.',
  },
  'no-leader': {
    title: 'No leader is elected, or none lasts',
    rule: `Figure 2, Followers and Candidates: a server that hears no leader for its random election timeout starts an election. ${AFTER_FAULTS_PHRASE}, one must win and stay leader.`,
  },
  'no-commit': {
    title: 'A new command is never committed',
    rule: `Figure 2, Leaders: an entry of the current term is committed once a majority has it. ${AFTER_FAULTS_PHRASE}, that must happen to a new command.`,
  },
  'follower-behind': {
    title: 'A follower never catches up',
    rule: `Figure 2, Leaders: a follower is sent all entries from its nextIndex on. AppendEntries, step 5: it learns the commitIndex. ${AFTER_FAULTS_PHRASE}, every server must apply what is committed, and then a new command.`,
  },
  'logs-differ': {
    title: 'Logs differ before an entry that they share',
    rule: 'Figure 2, AppendEntries, steps 2 to 4, and Figure 13, step 6: a server takes entries only after one that matches the leader’s, and deletes those that conflict.',
  },
  'acknowledged-entry-deleted': {
    title: 'A follower deletes entries that do not conflict',
    rule: 'Figure 2, AppendEntries, step 3, and Figure 13, step 6: only a conflict lets a follower delete entries. A request that arrives late can be shorter than its log.',
  },
  'leader-deletes-entries': {
    title: 'A leader changes its own log',
    rule: 'Figure 3, Leader Append-Only: a leader only appends. Figure 2, All Servers: it becomes a follower before it obeys a later term.',
  },
  'old-term-committed': {
    title: 'A leader commits an entry of an earlier term by counting copies',
    rule: 'Figure 2, Leaders, last rule: commitIndex moves to N only if the entry at N is of the current term. Figure 8 shows why.',
  },
  'commit-without-majority': {
    title: 'An entry is committed too early',
    rule: 'Figure 2, Leaders, last rule: a majority must have confirmed an entry, in replies to requests of this term. AppendEntries, step 5: a follower commits only up to the last entry that the request has confirmed.',
  },
  'two-votes': {
    title: 'A server forgets or changes its vote',
    rule: 'Figure 2, RequestVote, step 2: a server votes for one candidate in a term. votedFor is cleared only when currentTerm grows.',
  },
  'vote-for-older-log': {
    title: 'A candidate with an older log gets a vote',
    rule: 'Figure 2, RequestVote, step 2: the candidate’s log must be at least as up to date as the voter’s, by the term of the last entry and then by its index. That entry can be in a snapshot.',
  },
  'leader-without-majority': {
    title: 'A server leads without the votes of a majority',
    rule: 'Figure 2, Candidates: a server leads only with the votes of a majority, all from its current term. A reply can arrive after the term of its request has ended.',
  },
  'old-term-obeyed': {
    title: 'A server acts on an earlier term',
    rule: 'Step 1 of each RPC in Figures 2 and 13: a request from an earlier term is rejected, and changes nothing. Figure 2, State: currentTerm never decreases.',
  },
  'vote-not-saved': {
    title: 'A vote is sent before persist() has saved it',
    rule: 'Figure 2, Persistent state: votedFor is saved before a server sends anything that depends on it. Otherwise the server can restart, and vote twice in one term.',
  },
  'term-not-saved': {
    title: 'A term is sent before persist() has saved it',
    rule: 'Figure 2, Persistent state: currentTerm is saved before a server sends anything in that term. Otherwise the server can restart in an earlier term.',
  },
  'entries-not-saved': {
    title: 'Entries are confirmed before persist() has saved them',
    rule: 'Figure 2, Persistent state: the log is saved before a follower confirms it, and before a leader counts its own copy.',
  },
  'not-restored': {
    title: 'A restart does not bring back what was saved',
    rule: 'Figure 2, Persistent state: currentTerm, votedFor and the log survive a restart.',
  },
  'start-result': {
    title: 'Start returns a wrong index or term',
    rule: 'Figure 2, Leaders: a leader appends a command to its log. The course’s Start returns that entry’s index and term.',
  },
  'busy-rpcs': {
    title: 'RPCs go back and forth without a pause',
    rule: 'Figure 2, Leaders: a retry of AppendEntries has a lower nextIndex, and an idle leader sends only heartbeats. The course’s tests count RPCs.',
  },
  'candidate-stays': {
    title: 'A candidate stays one after it has heard the leader',
    rule: 'Figure 2, Candidates: AppendEntries from the leader of its term makes a candidate a follower.',
  },
  'early-election': {
    title: 'A follower starts an election early',
    rule: 'Figure 2, Followers: the election timeout starts anew with AppendEntries from the current leader, and with a granted vote.',
  },
  'index-falls': {
    title: 'commitIndex or matchIndex decreases',
    rule: 'Figure 2, Volatile state: commitIndex never decreases, and neither does matchIndex within a term.',
  },
};

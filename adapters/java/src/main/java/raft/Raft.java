package raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import raft.Rpc.AppendRequest;
import raft.Rpc.AppendResponse;
import raft.Rpc.VoteRequest;
import raft.Rpc.VoteResponse;

/**
 * A small Raft after Figure 2 of the paper (https://raft.github.io/raft.pdf), with its names and
 * section numbers. It knows nothing of Whitewater. Call it only on its executor, which has one
 * thread.
 */
final class Raft {
  static final int NOBODY = -1;
  private static final int BATCH_MAX = 64;

  enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /** The command is null in a new leader's no-op. */
  record LogEntry(int index, long term, String command) {}

  /** What survives a crash. */
  record Stored(long term, int vote, List<LogEntry> entries) {}

  /** Each election timeout must be drawn anew, so that one server campaigns before the others. */
  record Config(
      int id, List<Integer> members, Duration heartbeat, Supplier<Duration> electionTimeout) {}

  /** The disk, the network and the state machine. */
  interface Environment {
    /** Blocks until the write is durable. The entries overwrite the log from their index on. */
    void store(Stored stored);

    void send(int to, Rpc message);

    void apply(LogEntry entry);
  }

  long currentTerm;
  int votedFor;
  Role role = Role.FOLLOWER;
  int leader = NOBODY;
  int commitIndex;

  private final int id;
  final Config config;
  private final List<Integer> peers;
  private final Environment environment;
  private final ScheduledExecutorService executor;

  /** Entry 0 is a sentinel, so that every real entry has a predecessor. */
  private final List<LogEntry> log = new ArrayList<>(List.of(new LogEntry(0, 0, null)));

  private final Set<Integer> votes = new HashSet<>();
  private final Map<Integer, Integer> nextIndex = new HashMap<>();
  private final Map<Integer, Integer> matchIndex = new HashMap<>();

  /** The next heartbeat of a leader, or the election timeout of another server. */
  private Future<?> timer;

  Raft(Config config, Stored stored, Environment environment, ScheduledExecutorService executor) {
    this.id = config.id();
    this.config = config;
    this.peers = config.members().stream().filter(member -> member != id).toList();
    this.environment = environment;
    this.executor = executor;
    currentTerm = stored.term();
    votedFor = stored.vote();
    log.addAll(stored.entries());
    awaitLeader();
  }

  /** The whole log. */
  List<LogEntry> entries() {
    return List.copyOf(log.subList(1, log.size()));
  }

  /** Returns false if this server does not lead. */
  boolean propose(String command) {
    if (role == Role.LEADER) {
      append(command);
    }
    return role == Role.LEADER;
  }

  /** Handles a message, which may be delayed, duplicated or reordered. */
  void receive(Rpc message) {
    // A server that sees a newer term becomes a follower (5.1).
    if (message.term() > currentTerm) {
      boolean hasLed = role == Role.LEADER;
      enter(message.term(), Role.FOLLOWER, NOBODY);
      if (hasLed) {
        awaitLeader();
      }
    }
    if (message instanceof VoteRequest request) {
      environment.send(request.from(), new VoteResponse(id, currentTerm, vote(request)));
    } else if (message instanceof AppendRequest request) {
      environment.send(request.from(), follow(request));
    } else if (message.term() == currentTerm) {
      takeResponse(message);
    }
  }

  private void takeResponse(Rpc message) {
    if (message instanceof VoteResponse response && role == Role.CANDIDATE && response.granted()) {
      countVote(response.from());
    } else if (message instanceof AppendResponse response && role == Role.LEADER) {
      trackFollower(response);
    }
  }

  // Elections (5.2)

  private void awaitLeader() {
    setTimer(config.electionTimeout().get(), this::campaign);
  }

  private void campaign() {
    enter(currentTerm + 1, Role.CANDIDATE, id);
    awaitLeader();
    for (int peer : peers) {
      environment.send(peer, new VoteRequest(id, currentTerm, last().index(), last().term()));
    }
    votes.clear();
    countVote(id);
  }

  private void enter(long term, Role newRole, int vote) {
    currentTerm = term;
    role = newRole;
    votedFor = vote;
    leader = NOBODY;
    store(List.of());
  }

  /** One vote per term, for a log that is at least as up to date (5.4.1). */
  private boolean vote(VoteRequest request) {
    boolean isBehind =
        request.lastLogTerm() == last().term()
            ? request.lastLogIndex() < last().index()
            : request.lastLogTerm() < last().term();
    if (request.term() < currentTerm || isBehind) {
      return false;
    }
    if (votedFor == NOBODY) {
      votedFor = request.from();
      store(List.of());
      awaitLeader();
    }
    return votedFor == request.from();
  }

  private void countVote(int voter) {
    votes.add(voter);
    if (!isMajority(votes.size())) {
      return;
    }
    role = Role.LEADER;
    leader = id;
    for (int peer : peers) {
      nextIndex.put(peer, log.size());
      matchIndex.put(peer, 0);
    }
    // The no-op commits entries of older terms without waiting for a client (8).
    append(null);
  }

  // Replication (5.3)

  private void append(String command) {
    store(List.of(new LogEntry(log.size(), currentTerm, command)));
    advanceCommitIndex();
    replicate();
  }

  /** Without entries, this is a heartbeat. */
  private void replicate() {
    peers.forEach(this::sendEntries);
    setTimer(config.heartbeat(), this::replicate);
  }

  private void sendEntries(int peer) {
    int next = nextIndex.get(peer);
    List<LogEntry> entries = List.copyOf(log.subList(next, Math.min(next + BATCH_MAX, log.size())));
    long prevLogTerm = log.get(next - 1).term();
    environment.send(
        peer, new AppendRequest(id, currentTerm, next - 1, prevLogTerm, entries, commitIndex));
  }

  private AppendResponse follow(AppendRequest request) {
    if (request.term() == currentTerm) {
      role = Role.FOLLOWER;
      leader = request.from();
      awaitLeader();
    }
    if (request.term() < currentTerm || !has(request.prevLogIndex(), request.prevLogTerm())) {
      return new AppendResponse(id, currentTerm, false, request.prevLogIndex(), commitIndex);
    }
    // A late request must remove nothing, so only entries from the first difference on are stored.
    List<LogEntry> news =
        request.entries().stream().dropWhile(entry -> has(entry.index(), entry.term())).toList();
    if (!news.isEmpty()) {
      store(news);
      awaitLeader();
    }
    int end = request.prevLogIndex() + request.entries().size();
    commit(Math.min(request.leaderCommit(), end));
    return new AppendResponse(id, currentTerm, true, end, commitIndex);
  }

  private void trackFollower(AppendResponse response) {
    int peer = response.from();
    if (response.success()) {
      nextIndex.put(peer, matchIndex.merge(peer, response.index(), Math::max) + 1);
      advanceCommitIndex();
    } else if (response.commitIndex() + 1 < nextIndex.get(peer)) {
      // Every leader has what a follower has committed, so the logs are equal up to there.
      nextIndex.put(peer, response.commitIndex() + 1);
      sendEntries(peer);
    }
  }

  /** Only entries of this term are counted. Older ones could still be replaced (5.4.2). */
  private void advanceCommitIndex() {
    for (int index = commitIndex + 1; index < log.size(); index++) {
      int wanted = index;
      long copies = 1 + matchIndex.values().stream().filter(match -> match >= wanted).count();
      if (isMajority(copies) && has(index, currentTerm)) {
        commit(index);
      }
    }
  }

  private void commit(int index) {
    while (commitIndex < index) {
      environment.apply(log.get(++commitIndex));
    }
  }

  private void store(List<LogEntry> entries) {
    if (!entries.isEmpty()) {
      log.subList(entries.get(0).index(), log.size()).clear();
      log.addAll(entries);
    }
    environment.store(new Stored(currentTerm, votedFor, entries));
  }

  private void setTimer(Duration delay, Runnable action) {
    if (timer != null) {
      timer.cancel(false);
    }
    timer = executor.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private boolean isMajority(long count) {
    return 2 * count > config.members().size();
  }

  private boolean has(int index, long term) {
    return index < log.size() && log.get(index).term() == term;
  }

  private LogEntry last() {
    return log.getLast();
  }
}

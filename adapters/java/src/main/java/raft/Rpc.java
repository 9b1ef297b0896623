package raft;

import java.util.List;
import raft.Raft.LogEntry;

/** The messages of Figure 2. */
sealed interface Rpc {
  int from();

  long term();

  record VoteRequest(int from, long term, int lastLogIndex, long lastLogTerm) implements Rpc {}

  record VoteResponse(int from, long term, boolean granted) implements Rpc {}

  record AppendRequest(
      int from,
      long term,
      int prevLogIndex,
      long prevLogTerm,
      List<LogEntry> entries,
      int leaderCommit)
      implements Rpc {}

  /** The index is the last one that matches the leader's log, or the one that was rejected. */
  record AppendResponse(int from, long term, boolean success, int index, int commitIndex)
      implements Rpc {}
}

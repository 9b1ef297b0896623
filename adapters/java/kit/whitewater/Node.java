package whitewater;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import whitewater.Protocol.Members;
import whitewater.Protocol.Message;
import whitewater.Protocol.Options;
import whitewater.Protocol.Progress;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Status;

/**
 * One node of your library. Implement {@link #propose}, either {@link #step} or {@link #serve}, and
 * the methods for what your adapter lists in {@code reports} and {@code can}.
 *
 * <p>Each call is a task of its own, so it may wait with the methods of {@link Host}. To reject a
 * call, throw a {@link Refusal}, or fail the returned future with one at any later time. If the
 * outcome is unknown, complete the future normally.
 */
public interface Node {
  /**
   * The node's Raft status, if {@code reports} has {@code status}. Asked between tasks, but never
   * while one is in {@link Host#store}.
   */
  default Status status() {
    throw new Blame.MissingMethod(getClass(), "status", "reports");
  }

  /** A leader's progress for all peers, if {@code can} has {@code progress}. Otherwise null. */
  default List<Progress> progress() {
    return null;
  }

  /** The library's own description of its state, or null. Called only in traced runs. */
  default String view() {
    return null;
  }

  /** Values that conditions read as {@code 0.own.NAME}. Null is none. */
  default Map<String, ?> own() {
    return Map.of();
  }

  /** A client sends a command. */
  CompletionStage<?> propose(String data);

  /** A message of {@link Host#send} arrives. It may be delayed, duplicated or reordered. */
  default void step(JsonElement body) {
    throw missing("step");
  }

  /** A request of {@link Host#call} arrives, at most once. Returns the response, or null. */
  default Message serve(JsonElement body) {
    throw missing("serve");
  }

  /** For a library that counts ticks. Timers of {@link Host#newExecutor} need no call. */
  default void tick() {}

  /**
   * Requests a ReadIndex, and completes with it. A lease may confirm the read only if the option
   * {@code leaseReads} is on, too.
   */
  default CompletionStage<Long> read(boolean byLease) {
    throw missing("read");
  }

  /** Starts a membership change to this configuration. */
  default CompletionStage<?> change(Members members) {
    throw missing("change");
  }

  /** Transfers leadership. */
  default CompletionStage<?> transfer(int to) {
    throw missing("transfer");
  }

  /** Starts an election now. */
  default void campaign(boolean force) {
    throw missing("campaign");
  }

  /** Makes a leader step down, without changing its term. */
  default void stepDown() {
    throw missing("stepDown");
  }

  /** Makes a follower forget its leader. */
  default void forgetLeader() {
    throw missing("forgetLeader");
  }

  /** Changes the settings while the node runs. */
  default void configure(Options options) {
    throw missing("configure");
  }

  /** Sets the current election timeout. */
  default void timeout(int ticks) {
    throw missing("timeout");
  }

  /**
   * Offers a snapshot of what the node has applied, unless {@link Host#snapshotAt} waits for it.
   */
  default void snapshot(Snapshot snapshot) {
    throw missing("snapshot");
  }

  /** Offers to compact the log up to this index. */
  default void compact(long index) {}

  /** Reports whether a snapshot that this node sent was delivered. */
  default void delivered(int to, boolean arrived) {}

  /** The network has lost a message of {@link Host#send}. */
  default void lost(JsonElement body) {}

  /** The host could not reach this peer. The report may be wrong. */
  default void unreachable(int peer) {
    throw missing("unreachable");
  }

  /** Begins the library's own shutdown, and completes when that has returned. Calls go on. */
  default CompletionStage<?> shutdown() {
    throw missing("shutdown");
  }

  /**
   * Begins one of the {@code operations} in {@code About}, and completes when that has ended. The
   * value is 0 if it takes no number. A {@link Refusal} is its error, even if it has had an effect.
   */
  default CompletionStage<?> operate(String name, int value) {
    throw new Blame.MissingMethod(getClass(), "operate", "operations");
  }

  private RuntimeException missing(String method) {
    return new Blame.MissingMethod(getClass(), method, "can");
  }
}

package adapter;

import static adapter.Model.FACTORY;
import static adapter.Model.GROUP;

import com.google.gson.JsonElement;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.List;
import whitewater.Adapter;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;

/** The body of a message. Each kind has only some of the fields. */
final class Wire {
  private MessageKind kind;
  private int from;
  private int term;
  private long index;
  private int logTerm;

  /** Whether a response says yes, a vote request is sticky, or a snapshot is from the leader. */
  private boolean yes;

  private Long commit;
  private List<Entry> entries;
  private Long query;
  private Long flow;
  private Integer chunk;
  private Integer chunkCount;
  private String piece;
  private List<Integer> sources;
  private Members members;
  private Long membersIndex;

  static Message encode(int to, RaftMessage sent) {
    Wire wire = new Wire();
    wire.from = Model.numberOf(sent.getSender());
    wire.term = sent.getTerm();
    wire.fill(sent);
    return wire.describe(new Message(wire.kind, to, wire.term, Adapter.JSON.toJsonTree(wire)));
  }

  static RaftMessage decode(JsonElement body) {
    return Adapter.JSON.fromJson(body, Wire.class).build();
  }

  private void fill(RaftMessage sent) {
    switch (sent) {
      case AppendEntriesRequest m -> {
        set(MessageKind.APPEND_REQUEST, m.getPreviousLogIndex(), m.getPreviousLogTerm(), true);
        number(m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
        commit = m.getCommitIndex();
        entries = m.getLogEntries().stream().map(Model::entryOf).toList();
      }
      case AppendEntriesSuccessResponse m -> {
        set(MessageKind.APPEND_RESPONSE, m.getLastLogIndex(), 0, true);
        number(m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
      }
      case AppendEntriesFailureResponse m -> {
        set(MessageKind.APPEND_RESPONSE, m.getExpectedNextIndex(), 0, false);
        number(m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
      }
      case PreVoteRequest m ->
          set(MessageKind.PRE_VOTE_REQUEST, m.getLastLogIndex(), m.getLastLogTerm(), true);
      case PreVoteResponse m -> set(MessageKind.PRE_VOTE_RESPONSE, 0, 0, m.isGranted());
      case VoteRequest m ->
          set(MessageKind.VOTE_REQUEST, m.getLastLogIndex(), m.getLastLogTerm(), m.isSticky());
      case VoteResponse m -> set(MessageKind.VOTE_RESPONSE, 0, 0, m.isGranted());
      case TriggerLeaderElectionRequest m ->
          set(MessageKind.TIMEOUT_NOW, m.getLastLogIndex(), m.getLastLogTerm(), true);
      case InstallSnapshotResponse m -> {
        set(MessageKind.SNAPSHOT_RESPONSE, m.getSnapshotIndex(), 0, true);
        number(m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
        chunk = m.getRequestedSnapshotChunkIndex();
      }
      default -> fillSnapshot((InstallSnapshotRequest) sent);
    }
  }

  private void fillSnapshot(InstallSnapshotRequest m) {
    set(
        MessageKind.SNAPSHOT_REQUEST,
        m.getSnapshotIndex(),
        m.getSnapshotTerm(),
        m.isSenderLeader());
    number(m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
    chunkCount = m.getTotalSnapshotChunkCount();
    sources = m.getSnapshottedMembers().stream().map(Model::numberOf).toList();
    members = Model.membersOf(m.getGroupMembersView());
    membersIndex = m.getGroupMembersView().getLogIndex();
    if (m.getSnapshotChunk() != null) {
      chunk = m.getSnapshotChunk().getSnapshotChunkIndex();
      piece = (String) m.getSnapshotChunk().getOperation();
    }
  }

  private void set(MessageKind newKind, long newIndex, int newLogTerm, boolean isYes) {
    kind = newKind;
    index = newIndex;
    logTerm = newLogTerm;
    yes = isYes;
  }

  private void number(long querySequenceNumber, long flowControlSequenceNumber) {
    query = querySequenceNumber;
    flow = flowControlSequenceNumber;
  }

  /** Adds what checks and diagrams need to know. */
  private Message describe(Message message) {
    return switch (kind) {
      case APPEND_REQUEST ->
          message.index(index).logTerm(logTerm).entries(entries.size()).commit(commit);
      case APPEND_RESPONSE -> message.index(yes ? index : Math.max(index - 1, 0)).refused(!yes);
      case PRE_VOTE_REQUEST -> message.index(index).logTerm(logTerm);
      case VOTE_REQUEST -> message.index(index).logTerm(logTerm).forced(!yes);
      case PRE_VOTE_RESPONSE, VOTE_RESPONSE -> message.refused(!yes);
      // Followers serve chunks too, but in Raft only a leader sends a snapshot-request.
      case SNAPSHOT_REQUEST ->
          yes
              ? message.index(index).logTerm(logTerm)
              : new Message(MessageKind.OTHER, message.to, term, message.body).name("chunk");
      default -> message;
    };
  }

  private RaftMessage build() {
    RaftEndpoint sender = new Model.Endpoint(from);
    return switch (kind) {
      case APPEND_REQUEST -> appendRequest(sender);
      case APPEND_RESPONSE -> yes ? success(sender) : failure(sender);
      case SNAPSHOT_REQUEST -> snapshotRequest(sender);
      case SNAPSHOT_RESPONSE -> snapshotResponse(sender);
      default -> election(sender);
    };
  }

  private RaftMessage appendRequest(RaftEndpoint sender) {
    return FACTORY
        .createAppendEntriesRequestBuilder()
        .setGroupId(GROUP)
        .setSender(sender)
        .setTerm(term)
        .setPreviousLogIndex(index)
        .setPreviousLogTerm(logTerm)
        .setCommitIndex(commit)
        .setLogEntries(entries.stream().map(Model::logEntryOf).toList())
        .setQuerySequenceNumber(query)
        .setFlowControlSequenceNumber(flow)
        .build();
  }

  private RaftMessage success(RaftEndpoint sender) {
    return FACTORY
        .createAppendEntriesSuccessResponseBuilder()
        .setGroupId(GROUP)
        .setSender(sender)
        .setTerm(term)
        .setLastLogIndex(index)
        .setQuerySequenceNumber(query)
        .setFlowControlSequenceNumber(flow)
        .build();
  }

  private RaftMessage failure(RaftEndpoint sender) {
    return FACTORY
        .createAppendEntriesFailureResponseBuilder()
        .setGroupId(GROUP)
        .setSender(sender)
        .setTerm(term)
        .setExpectedNextIndex(index)
        .setQuerySequenceNumber(query)
        .setFlowControlSequenceNumber(flow)
        .build();
  }

  private RaftMessage snapshotRequest(RaftEndpoint sender) {
    RaftGroupMembersView view = Model.viewOf(members, membersIndex);
    SnapshotChunk sent =
        chunk == null ? null : Model.chunkOf(index, logTerm, view, chunk, chunkCount, piece);
    return FACTORY
        .createInstallSnapshotRequestBuilder()
        .setGroupId(GROUP)
        .setSender(sender)
        .setTerm(term)
        .setSenderLeader(yes)
        .setSnapshotIndex(index)
        .setSnapshotTerm(logTerm)
        .setTotalSnapshotChunkCount(chunkCount)
        .setSnapshotChunk(sent)
        .setSnapshottedMembers(Model.endpointsOf(sources))
        .setGroupMembersView(view)
        .setQuerySequenceNumber(query)
        .setFlowControlSequenceNumber(flow)
        .build();
  }

  private RaftMessage snapshotResponse(RaftEndpoint sender) {
    return FACTORY
        .createInstallSnapshotResponseBuilder()
        .setGroupId(GROUP)
        .setSender(sender)
        .setTerm(term)
        .setSnapshotIndex(index)
        .setRequestedSnapshotChunkIndex(chunk)
        .setQuerySequenceNumber(query)
        .setFlowControlSequenceNumber(flow)
        .build();
  }

  private RaftMessage election(RaftEndpoint sender) {
    return switch (kind) {
      case PRE_VOTE_REQUEST ->
          FACTORY
              .createPreVoteRequestBuilder()
              .setGroupId(GROUP)
              .setSender(sender)
              .setTerm(term)
              .setLastLogIndex(index)
              .setLastLogTerm(logTerm)
              .build();
      case PRE_VOTE_RESPONSE ->
          FACTORY
              .createPreVoteResponseBuilder()
              .setGroupId(GROUP)
              .setSender(sender)
              .setTerm(term)
              .setGranted(yes)
              .build();
      case VOTE_REQUEST ->
          FACTORY
              .createVoteRequestBuilder()
              .setGroupId(GROUP)
              .setSender(sender)
              .setTerm(term)
              .setLastLogIndex(index)
              .setLastLogTerm(logTerm)
              .setSticky(yes)
              .build();
      case VOTE_RESPONSE ->
          FACTORY
              .createVoteResponseBuilder()
              .setGroupId(GROUP)
              .setSender(sender)
              .setTerm(term)
              .setGranted(yes)
              .build();
      default ->
          FACTORY
              .createTriggerLeaderElectionRequestBuilder()
              .setGroupId(GROUP)
              .setSender(sender)
              .setTerm(term)
              .setLastLogIndex(index)
              .setLastLogTerm(logTerm)
              .build();
    };
  }
}

package adapter;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;

/** Says what the library's messages mean. A body is the type, a space and the bytes. */
final class Wire {
  private static final String FAILURE = "exception";
  private static final Map<String, MessageLite> TYPES =
      Stream.<MessageLite>of(
              AppendEntriesRequestProto.getDefaultInstance(),
              AppendEntriesReplyProto.getDefaultInstance(),
              RequestVoteRequestProto.getDefaultInstance(),
              RequestVoteReplyProto.getDefaultInstance(),
              InstallSnapshotRequestProto.getDefaultInstance(),
              InstallSnapshotReplyProto.getDefaultInstance(),
              StartLeaderElectionRequestProto.getDefaultInstance(),
              StartLeaderElectionReplyProto.getDefaultInstance(),
              ReadIndexRequestProto.getDefaultInstance(),
              ReadIndexReplyProto.getDefaultInstance())
          .collect(Collectors.toMap(Wire::nameOf, type -> type));

  private Wire() {}

  /** Null for a {@link #failure}. */
  static Object parse(JsonElement body) {
    String text = body.getAsString();
    if (text.equals(FAILURE)) {
      return null;
    }
    int space = text.indexOf(' ');
    byte[] bytes = Base64.getDecoder().decode(text.substring(space + 1));
    try {
      return TYPES.get(text.substring(0, space)).getParserForType().parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Message failure() {
    return new Message(MessageKind.OTHER, 0, 0, new JsonPrimitive(FAILURE)).name(FAILURE);
  }

  static Message requestOf(Object sent) {
    if (sent instanceof AppendEntriesRequestProto append) {
      int to = receiverOf(append.getServerRequest());
      return at(
              append.getPreviousLog(), MessageKind.APPEND_REQUEST, to, append.getLeaderTerm(), sent)
          .entries(append.getEntriesCount())
          .commit(append.getLeaderCommit() + 1);
    }
    if (sent instanceof RequestVoteRequestProto vote) {
      var kind = vote.getPreVote() ? MessageKind.PRE_VOTE_REQUEST : MessageKind.VOTE_REQUEST;
      int to = receiverOf(vote.getServerRequest());
      return at(vote.getCandidateLastEntry(), kind, to, vote.getCandidateTerm(), sent);
    }
    if (sent instanceof InstallSnapshotRequestProto install) {
      TermIndexProto end = install.getSnapshotChunk().getTermIndex();
      int to = receiverOf(install.getServerRequest());
      return at(end, MessageKind.SNAPSHOT_REQUEST, to, install.getLeaderTerm(), sent);
    }
    if (sent instanceof StartLeaderElectionRequestProto order) {
      long term = order.getLeaderLastEntry().getTerm();
      return message(MessageKind.TIMEOUT_NOW, receiverOf(order.getServerRequest()), term, sent);
    }
    int to = receiverOf(((ReadIndexRequestProto) sent).getServerRequest());
    return message(MessageKind.READ_REQUEST, to, 0, sent);
  }

  /** The kit fills in the receiver. */
  static Message responseOf(Object request, Object sent) {
    if (sent instanceof AppendEntriesReplyProto append) {
      Message message = message(MessageKind.APPEND_RESPONSE, 0, append.getTerm(), sent);
      if (!append.getServerReply().getSuccess()) {
        return message
            .refused(true)
            .index(indexOf(((AppendEntriesRequestProto) request).getPreviousLog()));
      }
      // The answer to a heartbeat has no matchIndex.
      return append.getIsHearbeat() ? message : message.index(append.getMatchIndex() + 1);
    }
    if (sent instanceof RequestVoteReplyProto vote) {
      boolean isPreVote = ((RequestVoteRequestProto) request).getPreVote();
      var kind = isPreVote ? MessageKind.PRE_VOTE_RESPONSE : MessageKind.VOTE_RESPONSE;
      return message(kind, 0, vote.getTerm(), sent).refused(!vote.getServerReply().getSuccess());
    }
    if (sent instanceof InstallSnapshotReplyProto install) {
      var chunk = ((InstallSnapshotRequestProto) request).getSnapshotChunk();
      Message message = message(MessageKind.SNAPSHOT_RESPONSE, 0, install.getTerm(), sent);
      message.refused(!install.getServerReply().getSuccess());
      return chunk.getDone() ? message.index(indexOf(chunk.getTermIndex())) : message;
    }
    if (sent instanceof ReadIndexReplyProto read) {
      return message(MessageKind.READ_RESPONSE, 0, 0, sent)
          .refused(!read.getServerReply().getSuccess())
          .index(read.getReadIndex() + 1);
    }
    return message(MessageKind.OTHER, 0, 0, sent).name(nameOf(sent));
  }

  private static Message at(
      TermIndexProto entry, MessageKind kind, int to, long term, Object sent) {
    return message(kind, to, term, sent).index(indexOf(entry)).logTerm(entry.getTerm());
  }

  /** No entry has term 0, which stands for an empty log. */
  private static long indexOf(TermIndexProto entry) {
    return entry.getTerm() == 0 ? 0 : entry.getIndex() + 1;
  }

  private static int receiverOf(RaftRpcRequestProto header) {
    return Entries.idOf(header.getReplyId().toStringUtf8());
  }

  private static Message message(MessageKind kind, int to, long term, Object sent) {
    String bytes = Base64.getEncoder().encodeToString(((MessageLite) sent).toByteArray());
    return new Message(kind, to, term, new JsonPrimitive(nameOf(sent) + " " + bytes));
  }

  private static String nameOf(Object message) {
    return message.getClass().getSimpleName();
  }
}

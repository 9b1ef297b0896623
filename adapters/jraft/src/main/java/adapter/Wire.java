package adapter;

import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.MessageLite;
import java.util.Base64;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;

/** Says what the library's messages mean. A body is the type, a space and the bytes. */
final class Wire {
  private Wire() {}

  static Object parse(JsonElement body) {
    String text = body.getAsString();
    int space = text.indexOf(' ');
    return ProtobufMsgFactory.newMessageByJavaClassName(
        RpcRequests.class.getName() + "$" + text.substring(0, space),
        Base64.getDecoder().decode(text.substring(space + 1)));
  }

  static Message requestOf(int to, Object sent) {
    JsonElement body = bodyOf(sent);
    if (sent instanceof AppendEntriesRequest append) {
      return new Message(MessageKind.APPEND_REQUEST, to, append.getTerm(), body)
          .index(append.getPrevLogIndex())
          .logTerm(append.getPrevLogTerm())
          .entries(append.getEntriesCount())
          .commit(append.getCommittedIndex());
    }
    if (sent instanceof RequestVoteRequest vote) {
      var kind = vote.getPreVote() ? MessageKind.PRE_VOTE_REQUEST : MessageKind.VOTE_REQUEST;
      return new Message(kind, to, vote.getTerm(), body)
          .index(vote.getLastLogIndex())
          .logTerm(vote.getLastLogTerm());
    }
    if (sent instanceof InstallSnapshotRequest install) {
      return new Message(MessageKind.SNAPSHOT_REQUEST, to, install.getTerm(), body)
          .index(install.getMeta().getLastIncludedIndex())
          .logTerm(install.getMeta().getLastIncludedTerm());
    }
    if (sent instanceof TimeoutNowRequest order) {
      return new Message(MessageKind.TIMEOUT_NOW, to, order.getTerm(), body);
    }
    return sent instanceof ReadIndexRequest
        ? new Message(MessageKind.READ_REQUEST, to, 0, body)
        : other(to, sent, body);
  }

  /** The kit fills in the receiver. A response with an error has no term. */
  static Message responseOf(Object request, Object sent) {
    JsonElement body = bodyOf(sent);
    if (sent instanceof AppendEntriesResponse append && !append.hasErrorResponse()) {
      AppendEntriesRequest asked = (AppendEntriesRequest) request;
      Message message = new Message(MessageKind.APPEND_RESPONSE, 0, append.getTerm(), body);
      if (!append.getSuccess()) {
        return message.refused(true).index(asked.getPrevLogIndex());
      }
      // The answer to an empty request waits for no write, and the leader counts it for no entry.
      int count = asked.getEntriesCount();
      return count == 0 ? message : message.index(asked.getPrevLogIndex() + count);
    }
    if (sent instanceof RequestVoteResponse vote && !vote.hasErrorResponse()) {
      boolean isPreVote = ((RequestVoteRequest) request).getPreVote();
      var kind = isPreVote ? MessageKind.PRE_VOTE_RESPONSE : MessageKind.VOTE_RESPONSE;
      return new Message(kind, 0, vote.getTerm(), body).refused(!vote.getGranted());
    }
    if (sent instanceof InstallSnapshotResponse install && !install.hasErrorResponse()) {
      return new Message(MessageKind.SNAPSHOT_RESPONSE, 0, install.getTerm(), body)
          .refused(!install.getSuccess())
          .index(((InstallSnapshotRequest) request).getMeta().getLastIncludedIndex());
    }
    if (sent instanceof ReadIndexResponse read) {
      return new Message(MessageKind.READ_RESPONSE, 0, 0, body)
          .refused(!read.getSuccess())
          .index(read.getIndex());
    }
    return other(0, sent, body);
  }

  private static Message other(int to, Object sent, JsonElement body) {
    return new Message(MessageKind.OTHER, to, 0, body).name(sent.getClass().getSimpleName());
  }

  private static JsonElement bodyOf(Object sent) {
    String bytes = Base64.getEncoder().encodeToString(((MessageLite) sent).toByteArray());
    return new JsonPrimitive(sent.getClass().getSimpleName() + " " + bytes);
  }
}

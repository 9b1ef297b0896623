package adapter;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.UnalignedFileRecords;
import org.apache.kafka.common.utils.Utils;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;

/**
 * Kafka's messages in its own wire format, and what they mean in Raft's words. Followers pull, so
 * the response to a Fetch is an append-request, and the next Fetch is its append-response.
 */
final class Wire {
  private Wire() {}

  /** {@code connection} tells a process from those that had its id before. */
  record Packet(boolean isRequest, int from, int connection, int correlation, ApiMessage data) {
    JsonElement encode() {
      loadRecords(data);
      byte[] bytes =
          Utils.toArray(
              MessageUtil.toByteBufferAccessor(data, data.highestSupportedVersion()).buffer());
      ByteBuffer packet = ByteBuffer.allocate(15 + bytes.length);
      packet.put((byte) (isRequest ? 1 : 0)).putInt(from).putInt(connection).putInt(correlation);
      packet.putShort(data.apiKey()).put(bytes);
      return new JsonPrimitive(Base64.getEncoder().encodeToString(packet.array()));
    }

    static Packet decode(JsonElement body) {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(body.getAsString()));
      boolean isRequest = bytes.get() == 1;
      int from = bytes.getInt();
      int connection = bytes.getInt();
      int correlation = bytes.getInt();
      ApiMessageType type = ApiMessageType.fromApiKey(bytes.getShort());
      ApiMessage data = isRequest ? type.newRequest() : type.newResponse();
      data.read(new ByteBufferAccessor(bytes), data.highestSupportedVersion());
      return new Packet(isRequest, from, connection, correlation, data);
    }
  }

  /** Kafka's network layer sends records straight from their file. */
  private static void loadRecords(ApiMessage data) {
    if (data instanceof FetchResponseData fetch && !fetch.responses().isEmpty()) {
      var part = fetch.responses().get(0).partitions().get(0);
      part.setRecords(inMemory(part.records()));
    } else if (data instanceof FetchSnapshotResponseData piece && !piece.topics().isEmpty()) {
      var part = piece.topics().get(0).partitions().get(0);
      part.setUnalignedRecords(inMemory(part.unalignedRecords()));
    }
  }

  private static BaseRecords inMemory(BaseRecords records) {
    try {
      if (records instanceof FileRecords file) {
        ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
        file.readInto(bytes, 0);
        return MemoryRecords.readableRecords(bytes);
      }
      if (records instanceof UnalignedFileRecords file) {
        return MemoryRecords.readableRecords(Sink.bytesOf(file));
      }
      return records == null ? MemoryRecords.EMPTY : records;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@code request} is the one that the packet answers, or null. */
  static Message describe(Packet packet, ApiMessage request, int to, int epoch) {
    Message message = new Message(MessageKind.OTHER, to, epoch, packet.encode());
    ApiMessage data = packet.data();
    if (data instanceof VoteRequestData vote) {
      var part = vote.topics().get(0).partitions().get(0);
      message.kind = part.preVote() ? MessageKind.PRE_VOTE_REQUEST : MessageKind.VOTE_REQUEST;
      message.term = part.replicaEpoch();
      message.index(part.lastOffset()).logTerm(part.lastOffsetEpoch());
    } else if (data instanceof VoteResponseData vote && !vote.topics().isEmpty()) {
      var part = vote.topics().get(0).partitions().get(0);
      boolean isPreVote = ((VoteRequestData) request).topics().get(0).partitions().get(0).preVote();
      message.kind = isPreVote ? MessageKind.PRE_VOTE_RESPONSE : MessageKind.VOTE_RESPONSE;
      message.term = part.leaderEpoch();
      message.refused(!part.voteGranted());
    } else if (data instanceof FetchRequestData fetch) {
      var part = fetch.topics().get(0).partitions().get(0);
      message.kind = MessageKind.APPEND_RESPONSE;
      message.term = part.currentLeaderEpoch();
      message.index(part.fetchOffset()).logTerm(part.lastFetchedEpoch());
      message.logEnd(true).refused(false);
    } else if (data instanceof FetchResponseData fetch && !fetch.responses().isEmpty()) {
      describeFetched(fetch, (FetchRequestData) request, message);
    } else if (data instanceof FetchSnapshotRequestData) {
      message.kind = MessageKind.SNAPSHOT_RESPONSE;
      message.refused(false);
    } else if (data instanceof FetchSnapshotResponseData piece && !piece.topics().isEmpty()) {
      var part = piece.topics().get(0).partitions().get(0);
      if (part.errorCode() == 0) {
        message.kind = MessageKind.SNAPSHOT_REQUEST;
        message.index(part.snapshotId().endOffset()).logTerm(part.snapshotId().epoch());
      }
    } else if (data instanceof EndQuorumEpochRequestData) {
      message.kind = MessageKind.TIMEOUT_NOW;
    }
    if (message.kind == MessageKind.OTHER && message.name == null) {
      message.name(data.getClass().getSimpleName().replace("Data", ""));
    }
    return message;
  }

  private static void describeFetched(
      FetchResponseData response, FetchRequestData request, Message message) {
    var part = response.responses().get(0).partitions().get(0);
    var asked = request.topics().get(0).partitions().get(0);
    message.term = part.currentLeader().leaderEpoch();
    if (part.errorCode() != 0) {
      message.name("FetchError");
    } else if (part.divergingEpoch().epoch() >= 0) {
      message.name("FetchDiverging");
    } else if (part.snapshotId().epoch() >= 0) {
      message.name("FetchSnapshotId");
    } else {
      int count = 0;
      for (RecordBatch batch : ((MemoryRecords) part.records()).batches()) {
        count += batch.countOrNull();
      }
      message.kind = MessageKind.APPEND_REQUEST;
      message.index(asked.fetchOffset()).logTerm(asked.lastFetchedEpoch());
      message.entries(count).commit(Math.max(0, part.highWatermark()));
    }
  }
}

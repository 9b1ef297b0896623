package adapter;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.KRaftVersionRecord;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.ControlRecord;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;

/**
 * Turns Kafka's batches of records into entries, and back. The record at offset 0 has index 1. The
 * data of a control record is its type and its bytes.
 */
final class Entries {
  private static final short VERSION = 0;

  private Entries() {}

  static List<Entry> of(RecordBatch batch) {
    List<Entry> entries = new ArrayList<>();
    for (Record record : batch) {
      Entry entry = new Entry(record.offset() + 1, batch.partitionLeaderEpoch());
      entries.add(
          batch.isControlBatch()
              ? describe(ControlRecord.of(record.key(), record.value()), entry)
              : entry.data(Utils.utf8(record.value())));
    }
    return entries;
  }

  static List<Entry> of(Batch<String> batch) {
    List<Entry> entries = new ArrayList<>();
    long index = batch.baseOffset() + 1;
    for (String command : batch.records()) {
      entries.add(new Entry(index++, batch.epoch()).data(command));
    }
    for (ControlRecord record : batch.controlRecords()) {
      entries.add(describe(record, new Entry(index++, batch.epoch())));
    }
    return entries;
  }

  private static Entry describe(ControlRecord record, Entry entry) {
    // The empty entry of a made-up log has no data, and must not get any on its way.
    if (record.message() instanceof LeaderChangeMessage change && change.voters().isEmpty()) {
      return entry.kind(Entry.Kind.NO_OP);
    }
    ByteBuffer bytes = MessageUtil.toByteBufferAccessor(record.message(), VERSION).buffer();
    entry.data(record.type() + " " + Base64.getEncoder().encodeToString(Utils.toArray(bytes)));
    if (record.message() instanceof VotersRecord voters) {
      List<Integer> ids =
          voters.voters().stream().map(VotersRecord.Voter::voterId).sorted().toList();
      return entry.kind(Entry.Kind.CONFIGURATION).members(new Members(ids));
    }
    return entry.kind(Entry.Kind.NO_OP);
  }

  /** The entries must be of one term, and either all commands or none. */
  static MemoryRecords toBatch(List<Entry> entries) {
    Entry first = entries.get(0);
    MemoryRecordsBuilder builder =
        new MemoryRecordsBuilder(
            ByteBuffer.allocate(256),
            RecordBatch.CURRENT_MAGIC_VALUE,
            Compression.NONE,
            TimestampType.CREATE_TIME,
            first.index - 1,
            0,
            RecordBatch.NO_PRODUCER_ID,
            RecordBatch.NO_PRODUCER_EPOCH,
            RecordBatch.NO_SEQUENCE,
            false,
            first.kind != null,
            Math.toIntExact(first.term),
            Integer.MAX_VALUE);
    for (Entry entry : entries) {
      if (entry.kind == null) {
        builder.append(0, null, Utils.utf8(entry.data));
      } else if (entry.data == null) {
        builder.appendLeaderChangeMessage(0, new LeaderChangeMessage());
      } else {
        appendControlRecord(builder, entry.data.split(" "));
      }
    }
    return builder.build();
  }

  private static void appendControlRecord(MemoryRecordsBuilder builder, String[] typeAndBytes) {
    ByteBufferAccessor bytes =
        new ByteBufferAccessor(ByteBuffer.wrap(Base64.getDecoder().decode(typeAndBytes[1])));
    switch (ControlRecordType.valueOf(typeAndBytes[0])) {
      case LEADER_CHANGE ->
          builder.appendLeaderChangeMessage(0, new LeaderChangeMessage(bytes, VERSION));
      case KRAFT_VERSION ->
          builder.appendKRaftVersionMessage(0, new KRaftVersionRecord(bytes, VERSION));
      case KRAFT_VOTERS -> builder.appendVotersMessage(0, new VotersRecord(bytes, VERSION));
      default ->
          throw new IllegalArgumentException("unknown type of control record: " + typeAndBytes[0]);
    }
  }
}

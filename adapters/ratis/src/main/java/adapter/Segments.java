package adapter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import whitewater.Protocol.Entry;

/** The files of the library's log: {@code log_FIRST-LAST} and {@code log_inprogress_FIRST}. */
final class Segments {
  static final String PREFIX = "log_";
  private static final String OPEN = PREFIX + "inprogress_";
  private static final int CHECKSUM_BYTES = 4;

  private Segments() {}

  /** In Whitewater's counting. */
  static long firstOf(String name) {
    int end = name.indexOf('-');
    return 1 + Long.parseLong(name, name.lastIndexOf('_') + 1, end < 0 ? name.length() : end, 10);
  }

  /** The largest number if the segment is open. */
  static long lastOf(String name) {
    return name.startsWith(OPEN)
        ? Long.MAX_VALUE
        : 1 + Long.parseLong(name.substring(name.indexOf('-') + 1));
  }

  /** Zeros follow the entries of an open segment. */
  static List<Entry> read(Path file) throws IOException {
    CodedInputStream input = CodedInputStream.newInstance(Files.readAllBytes(file));
    input.skipRawBytes(SegmentedRaftLogFormat.getHeaderLength());
    List<Entry> entries = new ArrayList<>();
    while (!input.isAtEnd()) {
      byte[] bytes = input.readByteArray();
      if (bytes.length == 0) {
        break;
      }
      entries.add(Entries.entryOf(LogEntryProto.parseFrom(bytes)));
      input.skipRawBytes(CHECKSUM_BYTES);
    }
    return entries;
  }

  /** As the library does, begins a segment with each term and when the last is full. */
  static void write(Path folder, List<Entry> log) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(log.isEmpty() ? 0 : Settings.ENTRY_BYTES_MAX + 8);
    List<LogEntryProto> segment = new ArrayList<>();
    int size = 0;
    for (int i = 0; i < log.size(); i++) {
      LogEntryProto entry = Entries.protoOf(log.get(i));
      segment.add(entry);
      size += entry.getSerializedSize() + CHECKSUM_BYTES;
      boolean isOpen = i + 1 == log.size();
      if (isOpen || size >= Settings.SEGMENT_BYTES || log.get(i + 1).term != entry.getTerm()) {
        long first = segment.get(0).getIndex();
        Path file = folder.resolve(isOpen ? OPEN + first : PREFIX + first + "-" + entry.getIndex());
        try (var output = new SegmentedRaftLogOutputStream(file.toFile(), false, 0, 0, buffer)) {
          for (LogEntryProto one : segment) {
            output.write(one);
          }
        }
        segment.clear();
        size = 0;
      }
    }
  }
}

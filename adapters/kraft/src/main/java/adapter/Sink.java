package adapter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.record.internal.UnalignedFileRecords;

/** Takes a piece of a snapshot's file, which Kafka only hands to a channel. */
record Sink(ByteBuffer bytes) implements TransferableChannel {
  static ByteBuffer bytesOf(UnalignedFileRecords piece) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(piece.sizeInBytes());
    piece.writeTo(new Sink(bytes), 0, piece.sizeInBytes());
    return bytes.flip();
  }

  @Override
  public long transferFrom(FileChannel file, long position, long count) throws IOException {
    return file.transferTo(position, count, this);
  }

  @Override
  public int write(ByteBuffer source) {
    int count = source.remaining();
    bytes.put(source);
    return count;
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    long count = 0;
    for (int at = offset; at < offset + length; at++) {
      count += write(sources[at]);
    }
    return count;
  }

  @Override
  public long write(ByteBuffer[] sources) {
    return write(sources, 0, sources.length);
  }

  @Override
  public boolean hasPendingWrites() {
    return false;
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public void close() {}
}

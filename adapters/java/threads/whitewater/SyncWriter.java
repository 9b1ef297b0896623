package whitewater;

import static java.util.Map.entry;

import java.util.Map;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Makes a method of the JDK report a sync as it returns. The thread can block only then: before, it
 * holds the file's monitor, and would keep others from closing the file.
 */
final class SyncWriter extends MethodVisitor implements Opcodes {
  /** A method of {@code FileHooks}, and the local variable that has the file. */
  record Sync(String hook, int variable) {}

  private static final String CHANNEL = "sun/nio/ch/FileChannelImpl.";
  private static final Sync SYNCED = new Sync("synced", 0);
  private static final Sync WROTE = new Sync("wrote", 0);

  /** By class, name and parameters. */
  static final Map<String, Sync> ALL =
      Map.ofEntries(
          entry("java/io/FileDescriptor.sync()", SYNCED),
          entry("sun/nio/ch/SimpleAsynchronousFileChannelImpl.force(Z)", SYNCED),
          entry(CHANNEL + "force(Z)", SYNCED),
          entry(CHANNEL + "write(Ljava/nio/ByteBuffer;)", WROTE),
          entry(CHANNEL + "write(Ljava/nio/ByteBuffer;J)", WROTE),
          entry(CHANNEL + "write([Ljava/nio/ByteBuffer;II)", WROTE),
          entry(CHANNEL + "transferFrom(Ljava/nio/channels/ReadableByteChannel;JJ)", WROTE),
          entry(
              CHANNEL + "transferTo(JJLjava/nio/channels/WritableByteChannel;)",
              new Sync("wrote", 5)),
          entry("java/io/RandomAccessFile.implWrite(I)", WROTE),
          entry("java/io/RandomAccessFile.implWriteBytes([BII)", WROTE));

  private final Sync sync;

  SyncWriter(MethodVisitor next, Sync sync) {
    super(ASM9, next);
    this.sync = sync;
  }

  /** Whether this class of the JDK is rewritten only for its syncs. */
  static boolean isAboutFiles(String name) {
    return name.equals("java/nio/MappedMemoryUtils")
        || name.equals("java/io/FileDescriptor")
        || name.equals("java/io/RandomAccessFile")
        || name.equals("sun/nio/ch/FileChannelImpl")
        || name.equals("sun/nio/ch/SimpleAsynchronousFileChannelImpl");
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= IRETURN && opcode <= RETURN) {
      mv.visitVarInsn(ALOAD, sync.variable());
      mv.visitMethodInsn(
          INVOKESTATIC, Redirects.FILES, sync.hook(), "(Ljava/lang/Object;)V", false);
    }
    mv.visitInsn(opcode);
  }
}

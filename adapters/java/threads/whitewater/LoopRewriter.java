package whitewater;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reports each turn of the library's loops, and whether the loop polls, counts, or neither. */
final class LoopRewriter extends MethodVisitor implements Opcodes {
  private static final Set<String> POLLS =
      Set.of("nanoTime", "currentTimeMillis", "isAlive", "isInterrupted", "interrupted");
  private static final Set<String> CONCURRENT_POLLS =
      Set.of("get", "compareAndSet", "poll", "isEmpty", "isDone", "isTerminated", "tryLock");

  /**
   * For each read so far, whether another thread may change its result. The suppliers are evaluated
   * only for reads inside a loop.
   */
  private final List<BooleanSupplier> reads = new ArrayList<>();

  private final Map<Label, Place> passed = new HashMap<>();
  private int increments;

  private record Place(int reads, int increments) {}

  LoopRewriter(MethodVisitor next) {
    super(ASM9, next);
  }

  @Override
  public void visitLabel(Label label) {
    passed.put(label, new Place(reads.size(), increments));
    mv.visitLabel(label);
  }

  @Override
  public void visitIincInsn(int variable, int increment) {
    increments++;
    mv.visitIincInsn(variable, increment);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String type) {
    if (opcode == GETFIELD || opcode == GETSTATIC) {
      reads.add(() -> ClassInfo.isVolatile(owner, name));
    }
    mv.visitFieldInsn(opcode, owner, name, type);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String type, boolean isInterface) {
    boolean isConcurrent = owner.startsWith("java/util/concurrent/");
    if (POLLS.contains(name) || isConcurrent && CONCURRENT_POLLS.contains(name)) {
      reads.add(() -> true);
    }
    mv.visitMethodInsn(opcode, owner, name, type, isInterface);
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    Place start = passed.get(target);
    if (start != null) {
      mv.visitMethodInsn(INVOKESTATIC, Redirects.JVM, hookFor(start), "()V", false);
    }
    mv.visitJumpInsn(opcode, target);
  }

  private String hookFor(Place start) {
    for (BooleanSupplier isPoll : reads.subList(start.reads, reads.size())) {
      if (isPoll.getAsBoolean()) {
        return "pollingTurn";
      }
    }
    return increments > start.increments ? "countingTurn" : "turn";
  }
}

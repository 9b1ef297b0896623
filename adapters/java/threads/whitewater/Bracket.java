package whitewater;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes a method {@code begin(this); try { … } finally { end(this); }}, or so with its class. */
final class Bracket extends MethodVisitor implements Opcodes {
  private final Place place;
  private final String hooks;
  private final String begin;
  private final String end;
  private final Label start = new Label();
  private final Label body = new Label();
  private boolean hasLine;

  record Place(String owner, boolean isStatic, boolean hasFrames) {}

  Bracket(MethodVisitor next, Place place, String hooks, String begin, String end) {
    super(ASM9, next);
    this.place = place;
    this.hooks = hooks;
    this.begin = begin;
    this.end = end;
  }

  /** A thread that waits to begin is at the method's first line. */
  @Override
  public void visitLineNumber(int line, Label label) {
    if (!hasLine) {
      hasLine = true;
      mv.visitLineNumber(line, start);
    }
    mv.visitLineNumber(line, label);
  }

  @Override
  public void visitCode() {
    mv.visitCode();
    mv.visitLabel(start);
    call(begin);
    mv.visitLabel(body);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= IRETURN && opcode <= RETURN) {
      call(end);
    }
    mv.visitInsn(opcode);
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    Label thrown = new Label();
    mv.visitTryCatchBlock(body, thrown, thrown, null);
    mv.visitLabel(thrown);
    if (place.hasFrames) {
      Object[] failure = {"java/lang/Throwable"};
      mv.visitFrame(F_FULL, place.isStatic ? 0 : 1, new Object[] {place.owner}, 1, failure);
    }
    call(end);
    mv.visitInsn(ATHROW);
    mv.visitMaxs(stack + 2, locals);
  }

  private void call(String hook) {
    if (place.isStatic) {
      mv.visitLdcInsn(Type.getObjectType(place.owner));
    } else {
      mv.visitVarInsn(ALOAD, 0);
    }
    mv.visitMethodInsn(INVOKESTATIC, hooks, hook, "(Ljava/lang/Object;)V", false);
  }
}

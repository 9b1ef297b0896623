package whitewater;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import whitewater.Detours.Detour;
import whitewater.Redirects.Hook;

/** Puts a {@link Detour} before the code of one of the JDK's methods. */
final class DetourWriter extends MethodVisitor implements Opcodes {
  private final Detour detour;
  private final Type result;

  DetourWriter(MethodVisitor next, Detour detour, String type) {
    super(ASM9, next);
    this.detour = detour;
    result = Type.getReturnType(type);
  }

  @Override
  public void visitCode() {
    Label original = new Label();
    mv.visitCode();
    if (detour.guard() == null) {
      call(detour.hook(), detour.first());
      return;
    }
    call(detour.guard(), 0);
    mv.visitJumpInsn(IFEQ, original);
    if (detour.hook() != null) {
      call(detour.hook(), detour.first());
      if (result.getSort() == Type.OBJECT) {
        // A hook without a result ends the node.
        if (detour.hook().type().endsWith("V")) {
          mv.visitInsn(ACONST_NULL);
        }
        mv.visitTypeInsn(CHECKCAST, result.getInternalName());
      }
    }
    mv.visitInsn(result.getOpcode(IRETURN));
    mv.visitLabel(original);
    mv.visitFrame(F_SAME, 0, null, 0, null);
    // The original code may begin with a frame of its own.
    mv.visitInsn(NOP);
  }

  private void call(Hook hook, int first) {
    int variable = first;
    for (Type parameter : Type.getArgumentTypes(hook.type())) {
      mv.visitVarInsn(parameter.getOpcode(ILOAD), variable);
      variable += parameter.getSize();
    }
    mv.visitMethodInsn(INVOKESTATIC, hook.owner(), hook.name(), hook.type(), false);
  }
}

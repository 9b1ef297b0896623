package whitewater;

import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import whitewater.Redirects.Hook;

/** Replaces single instructions: calls, monitors and static fields. */
class CodeRewriter extends MethodVisitor implements Opcodes {
  /** The most that any rewriting adds to the operand stack. */
  private static final int EXTRA_STACK = 4;

  private final String self;
  private final boolean isOfLibrary;
  private final boolean replacesMonitors;
  private final boolean addsMonitors;
  private final boolean keepsCalls;

  /**
   * Whether the hook that exits the node's monitor has yet to be called. The real monitor was just
   * exited, and its object is still on the operand stack.
   */
  private boolean owesExit;

  CodeRewriter(MethodVisitor next, String self, String method) {
    super(ASM9, next);
    this.self = self;
    isOfLibrary = ClassInfo.isOfLibrary(self);
    replacesMonitors = isOfLibrary || Redirects.JDK_MONITORS.contains(self);
    addsMonitors = Redirects.addsMonitors(self);
    // Most of these classes' code is about the real thread.
    keepsCalls =
        self.equals("java/lang/VirtualThread")
            || SyncWriter.isAboutFiles(self)
            || self.equals("java/lang/Thread")
                && !method.equals("<init>")
                && !method.equals("interrupted")
                && !method.equals("getStackTrace");
  }

  @Override
  public void visitInsn(int opcode) {
    if (replacesMonitors && (opcode == MONITORENTER || opcode == MONITOREXIT)) {
      call(Redirects.MONITORS, opcode == MONITORENTER ? "enter" : "exit", "(Ljava/lang/Object;)V");
      return;
    }
    if (addsMonitors && opcode == MONITORENTER) {
      mv.visitInsn(DUP);
      call(Redirects.MONITORS, "enter", "(Ljava/lang/Object;)V");
    } else if (addsMonitors && opcode == MONITOREXIT) {
      mv.visitInsn(DUP);
      owesExit = true;
    }
    mv.visitInsn(opcode);
  }

  /**
   * Calls the exit hook after the label that ends a synchronized block. A call before that label
   * would keep the JIT from compiling the method.
   */
  @Override
  public void visitLabel(Label label) {
    mv.visitLabel(label);
    if (owesExit) {
      owesExit = false;
      call(Redirects.MONITORS, "exit", "(Ljava/lang/Object;)V");
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String type, boolean isInterface) {
    Hook hook = hookOf(opcode == INVOKESTATIC, owner, name, type);
    if (hook != null) {
      call(hook.owner(), hook.name(), hook.type());
    } else if (isOfLibrary && owner.equals("java/util/SplittableRandom") && type.equals("()V")) {
      call(Redirects.SYSTEM, "nextSeed", "()J");
      mv.visitMethodInsn(opcode, owner, name, "(J)V", false);
    } else {
      mv.visitMethodInsn(opcode, owner, name, type, isInterface);
    }
  }

  /** References to methods, such as {@code System::nanoTime} and {@code lock::notifyAll}. */
  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... values) {
    String newType = type;
    if (factory.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && values[1] instanceof Handle method) {
      boolean isStatic = method.getTag() == H_INVOKESTATIC;
      Hook hook = hookOf(isStatic, method.getOwner(), method.getName(), method.getDesc());
      if (hook != null) {
        values[1] = new Handle(H_INVOKESTATIC, hook.owner(), hook.name(), hook.type(), false);
        // A captured receiver must have exactly the type of the hook's parameter.
        if (!isStatic && !type.startsWith("()")) {
          newType =
              Type.getMethodDescriptor(
                  Type.getReturnType(type), Type.getArgumentTypes(hook.type())[0]);
        }
      }
    }
    mv.visitInvokeDynamicInsn(name, newType, factory, values);
  }

  /** With its type. Null if the call stays. */
  private Hook hookOf(boolean isStatic, String owner, String name, String type) {
    if (replacesMonitors && !isStatic && Redirects.MONITOR_CALLS.contains(name + type)) {
      return new Hook(Redirects.MONITORS, name + "On", "(Ljava/lang/Object;" + type.substring(1));
    }
    if (keepsCalls || addsMonitors || !Redirects.CALLED_NAMES.contains(name)) {
      return null;
    }
    String method = Redirects.signatureOf(name, type);
    // A call names the class through which it is made, as `currentThread()` in a subclass does.
    for (String next = owner;
        next != null;
        next = isOfLibrary ? ClassInfo.inheritedFrom(next, method) : null) {
      Hook hook = Redirects.hookOf(self, next + "." + method);
      if (hook != null) {
        String receiver = isStatic ? "" : "L" + next + ";";
        return hook.type() != null
            ? hook
            : new Hook(hook.owner(), hook.name(), "(" + receiver + type.substring(1));
      }
    }
    return null;
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    boolean isStatic = opcode == GETSTATIC || opcode == PUTSTATIC;
    ClassInfo.Slot slot = isOfLibrary && isStatic ? ClassInfo.slotOf(owner, name) : null;
    if (slot == null) {
      mv.visitFieldInsn(opcode, owner, name, descriptor);
    } else if (opcode == PUTSTATIC) {
      box(Type.getType(descriptor));
      mv.visitLdcInsn(slot.type());
      mv.visitLdcInsn(slot.field());
      call(Redirects.STATICS, "put", "(Ljava/lang/Object;II)V");
    } else {
      mv.visitLdcInsn(slot.type());
      mv.visitLdcInsn(slot.field());
      call(Redirects.STATICS, "get", "(II)Ljava/lang/Object;");
      unbox(Type.getType(descriptor));
    }
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    mv.visitMaxs(stack + EXTRA_STACK, locals);
  }

  private void box(Type type) {
    if (type.getSort() < Type.ARRAY) {
      String box = boxOf(type);
      call(box, "valueOf", "(" + type.getDescriptor() + ")L" + box + ";");
    }
  }

  private void unbox(Type type) {
    if (type.getSort() >= Type.ARRAY) {
      mv.visitTypeInsn(CHECKCAST, type.getInternalName());
    } else {
      String box = type.getSort() <= Type.CHAR ? boxOf(type) : "java/lang/Number";
      mv.visitTypeInsn(CHECKCAST, box);
      mv.visitMethodInsn(
          INVOKEVIRTUAL, box, type.getClassName() + "Value", "()" + type.getDescriptor(), false);
    }
  }

  private static String boxOf(Type primitive) {
    String name = primitive.getClassName();
    return switch (primitive.getSort()) {
      case Type.INT -> "java/lang/Integer";
      case Type.CHAR -> "java/lang/Character";
      default -> "java/lang/" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    };
  }

  private void call(String owner, String name, String type) {
    mv.visitMethodInsn(INVOKESTATIC, owner, name, type, false);
  }
}

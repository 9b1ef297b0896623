package whitewater;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import whitewater.Redirects.Hook;

/** Replaces single instructions: calls, monitors, static fields, and jumps that close a loop. */
class CodeRewriter extends MethodVisitor implements Opcodes {
  /** The most that any rewriting adds to the operand stack. */
  private static final int EXTRA_STACK = 4;

  private final String self;
  private final boolean isOfLibrary;
  private final boolean replacesMonitors;
  private final boolean keepsCalls;
  private final Set<Label> passed = new HashSet<>();

  CodeRewriter(MethodVisitor next, String self, String method) {
    super(ASM9, next);
    this.self = self;
    isOfLibrary = ClassInfo.isOfLibrary(self);
    replacesMonitors = isOfLibrary || Redirects.JDK_MONITORS.contains(self);
    // Most of these classes' code is about the real thread.
    keepsCalls =
        self.equals("java/lang/VirtualThread")
            || self.equals("java/lang/Thread")
                && !method.equals("<init>")
                && !method.equals("interrupted");
  }

  @Override
  public void visitInsn(int opcode) {
    if (replacesMonitors && (opcode == MONITORENTER || opcode == MONITOREXIT)) {
      call(Redirects.MONITORS, opcode == MONITORENTER ? "enter" : "exit", "(Ljava/lang/Object;)V");
    } else {
      mv.visitInsn(opcode);
    }
  }

  @Override
  public void visitLabel(Label label) {
    passed.add(label);
    mv.visitLabel(label);
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    if (isOfLibrary && passed.contains(target)) {
      call(Redirects.JVM, "turn", "()V");
    }
    mv.visitJumpInsn(opcode, target);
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

  /** References to static methods, such as {@code System::nanoTime}. */
  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... values) {
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof Handle method && method.getTag() == H_INVOKESTATIC) {
        Hook hook = hookOf(true, method.getOwner(), method.getName(), method.getDesc());
        if (hook != null) {
          values[i] = new Handle(H_INVOKESTATIC, hook.owner(), hook.name(), hook.type(), false);
        }
      }
    }
    mv.visitInvokeDynamicInsn(name, type, factory, values);
  }

  /** With its type. Null if the call stays. */
  private Hook hookOf(boolean isStatic, String owner, String name, String type) {
    if (replacesMonitors && !isStatic && Redirects.MONITOR_CALLS.contains(name + type)) {
      return new Hook(Redirects.MONITORS, name + "On", "(Ljava/lang/Object;" + type.substring(1));
    }
    if (keepsCalls || !owner.startsWith("java/") && !owner.startsWith("jdk/")) {
      return null;
    }
    if (self.equals("java/lang/Enum") && name.equals("identityHashCode")) {
      return new Hook(Redirects.SYSTEM, "hashOfEnum", type);
    }
    String key = Redirects.keyOf(owner, name, type);
    Hook hook = Redirects.CALLS.get(key);
    hook = hook == null && isOfLibrary ? Redirects.LIBRARY_CALLS.get(key) : hook;
    if (hook == null || hook.type() != null) {
      return hook;
    }
    String receiver = isStatic ? "" : "L" + owner + ";";
    return new Hook(hook.owner(), hook.name(), "(" + receiver + type.substring(1));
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
      loadFields(slot.type());
      mv.visitLdcInsn(slot.field());
      mv.visitInsn(AALOAD);
      unbox(Type.getType(descriptor));
    }
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    mv.visitMaxs(stack + EXTRA_STACK, locals);
  }

  void loadFields(int type) {
    mv.visitLdcInsn(type);
    call(Redirects.STATICS, "fieldsOf", "(I)[Ljava/lang/Object;");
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

package whitewater;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import whitewater.boot.Layout;
import whitewater.boot.ReflectionHooks;

/** Gives each method of a class the rewritings that it needs. */
final class ClassRewriter extends ClassVisitor implements Opcodes {
  private static final String HASH = ReflectionHooks.HASH;

  private final String name;
  private final ClassInfo info;
  private final boolean isOfLibrary;
  private final boolean getsHash;
  private final boolean replacesMonitors;
  private boolean hasFrames;

  ClassRewriter(ClassVisitor next, String name, ClassInfo info, boolean isNew) {
    super(ASM9, next);
    this.name = name;
    this.info = info;
    isOfLibrary = ClassInfo.isOfLibrary(name);
    // A pool keeps its workers in a HashSet, and interrupts them in that order.
    boolean isWorker = name.equals("java/util/concurrent/ThreadPoolExecutor$Worker");
    getsHash = (isOfLibrary || isWorker && isNew) && info.needsHashCode();
    // The JVM lets no method of a loaded class lose its `synchronized`.
    replacesMonitors = isOfLibrary || isNew && Redirects.JDK_MONITORS.contains(name);
    if (info.isPerNode()) {
      // Register the class now, because reflection may use it before any rewritten code does.
      info.number();
    }
  }

  @Override
  public void visit(
      int version, int access, String self, String signature, String parent, String[] interfaces) {
    hasFrames = (version & 0xffff) >= V1_6;
    // An older class file cannot name a class as a constant.
    super.visit(hasFrames ? version : V1_5, access, self, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] thrown) {
    boolean isStatic = (access & ACC_STATIC) != 0;
    boolean isInitializer = method.equals("<clinit>");
    boolean isSynchronized = (access & ACC_SYNCHRONIZED) != 0 && (access & ACC_NATIVE) == 0;
    boolean locks = replacesMonitors && isSynchronized;
    int newAccess = locks ? access & ~ACC_SYNCHRONIZED : access;
    boolean isRenamed = isInitializer && info.isPerNode();
    MethodVisitor next =
        isRenamed
            ? cv.visitMethod(
                ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, Layout.INITIALIZER, type, null, null)
            : cv.visitMethod(newAccess, method, type, signature, thrown);
    Bracket.Place place = new Bracket.Place(name, isStatic, hasFrames);
    if (locks) {
      next = new Bracket(next, place, Redirects.MONITORS, "enter", "exit");
    } else if (isOfLibrary && isInitializer && !isRenamed) {
      String begin = info.isUnlistedEnum() ? "beginEnum" : "beginShared";
      next = new Bracket(next, place, Redirects.STATICS, begin, "endShared");
    } else if (isSynchronized && !isStatic && Redirects.CHECKED_MONITORS.contains(name)) {
      next = new DetourWriter(next, Detours.CHECK_MONITOR, type);
    }
    Detours.Detour detour = Detours.ALL.get(Redirects.keyOf(name, method, type));
    if (detour != null) {
      next = new DetourWriter(next, detour, type);
    }
    SyncWriter.Sync sync = SyncWriter.ALL.get(Redirects.keyOf(name, method, type));
    if (sync != null) {
      next = new SyncWriter(next, sync);
    }
    boolean isConstructor = method.equals("<init>");
    ClassInfo initialized = isConstructor || isStatic && !isInitializer ? info.initialized() : null;
    MethodVisitor code =
        new CodeRewriter(next, name, method) {
          @Override
          public void visitCode() {
            super.visitCode();
            if (initialized != null) {
              mv.visitLdcInsn(initialized.number());
              mv.visitMethodInsn(
                  INVOKESTATIC, Redirects.STATICS, "fieldsOf", "(I)[Ljava/lang/Object;", false);
              mv.visitInsn(POP);
            }
            if (isConstructor && getsHash) {
              mv.visitVarInsn(ALOAD, 0);
              mv.visitLdcInsn(info.number());
              mv.visitMethodInsn(INVOKESTATIC, Redirects.STATICS, "nextHash", "(I)I", false);
              mv.visitFieldInsn(PUTFIELD, name, HASH, "I");
            }
          }
        };
    return isOfLibrary ? new LoopRewriter(code) : code;
  }

  @Override
  public void visitEnd() {
    if (getsHash) {
      cv.visitField(ACC_PRIVATE | ACC_TRANSIENT | ACC_SYNTHETIC, HASH, "I", null, null).visitEnd();
      MethodVisitor code = cv.visitMethod(ACC_PUBLIC, "hashCode", "()I", null, null);
      code.visitCode();
      code.visitVarInsn(ALOAD, 0);
      code.visitFieldInsn(GETFIELD, name, HASH, "I");
      code.visitInsn(IRETURN);
      code.visitMaxs(1, 1);
      code.visitEnd();
    }
    super.visitEnd();
  }
}

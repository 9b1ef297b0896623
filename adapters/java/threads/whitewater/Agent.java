package whitewater;

import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;

/** Puts the threads of a library under the kit's control, before the adapter starts. */
public final class Agent {
  private static final String JDK = "25";
  private static final String[] BOOT_CLASSES = {
    "Kit",
    "Internals",
    "Fiber",
    "Jvm",
    "Monitors",
    "Layout",
    "Statics",
    "ThreadHooks",
    "SystemHooks",
    "FileHooks",
    "ForkJoinHooks",
    "ReflectionHooks"
  };
  private static final Set<String> OPENED_PACKAGES =
      Set.of(
          "jdk.internal.vm",
          "jdk.internal.misc",
          "java.io",
          "java.lang",
          "java.util.concurrent",
          "java.util.concurrent.locks",
          "sun.nio.ch");

  private Agent() {}

  /** Called by {@code java -jar}, because the manifest names this class. */
  public static void agentmain(String arguments, Instrumentation jvm)
      throws ReflectiveOperationException, UnmodifiableClassException {
    String version = System.getProperty("java.specification.version");
    if (!version.equals(JDK)) {
      System.err.printf(
          "This adapter needs JDK %s, but %s is JDK %s: start it with the `java` of a JDK %1$s.%n",
          JDK, System.getProperty("java.home"), version);
      System.exit(2);
    }
    System.setOut(System.err);
    Logs.install();
    ImmutableOrder.use(jvm);
    open(jvm, Set.of("jdk.internal.misc"), Agent.class.getModule());
    for (String name : BOOT_CLASSES) {
      defineForJdk("whitewater/boot/" + name);
    }
    open(jvm, OPENED_PACKAGES, Class.forName("whitewater.boot.Kit", false, null).getModule());
    Transformer.install(jvm);
    RealThreads.install();
  }

  private static void open(Instrumentation jvm, Set<String> packages, Module to) {
    Map<String, Set<Module>> opened =
        packages.stream().collect(Collectors.toMap(name -> name, name -> Set.of(to)));
    jvm.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opened, Set.of(), Map.of());
  }

  /** The JDK's classes call the hooks, and see only the boot class loader. */
  private static void defineForJdk(String name) throws ReflectiveOperationException {
    byte[] bytes = ClassInfo.bytesOf(name);
    Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
    Method define =
        unsafe.getMethod(
            "defineClass",
            String.class,
            byte[].class,
            int.class,
            int.class,
            ClassLoader.class,
            ProtectionDomain.class);
    define.invoke(
        unsafe.getMethod("getUnsafe").invoke(null), null, bytes, 0, bytes.length, null, null);
    Stream.Builder<String> nested = Stream.builder();
    new ClassReader(bytes)
        .accept(
            new ClassVisitor(Opcodes.ASM9) {
              @Override
              public void visitNestMember(String member) {
                nested.add(member);
              }
            },
            ClassReader.SKIP_CODE);
    for (String member : nested.build().toList()) {
      defineForJdk(member);
    }
  }
}

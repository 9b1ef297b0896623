package whitewater;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import whitewater.boot.Jvm;

/** Decides which classes are rewritten as the JVM loads them. It knows no library by name. */
final class Transformer implements ClassFileTransformer {
  private static final Set<String> WITH_DETOURS =
      Detours.ALL.keySet().stream()
          .map(key -> key.substring(0, key.indexOf('.')))
          .collect(Collectors.toSet());

  private Transformer() {}

  static void install(Instrumentation jvm) throws UnmodifiableClassException {
    Jvm.prepare();
    // The rewriting must not need a class that is just being rewritten.
    for (String name : List.of("java/lang/Thread", "java/util/Timer")) {
      rewrite(name, ClassInfo.bytesOf(name), true);
    }
    jvm.addTransformer(new Transformer(), true);
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      if (jvm.isModifiableClass(type) && isRewrittenInJdk(type.getName().replace('.', '/'))) {
        loaded.add(type);
      }
    }
    jvm.retransformClasses(loaded.toArray(new Class<?>[0]));
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
    boolean isOnClassPath = loader == ClassLoader.getSystemClassLoader();
    if (name == null || !(isOnClassPath ? ClassInfo.isOfLibrary(name) : isRewrittenInJdk(name))) {
      return null;
    }
    try {
      return rewrite(name, bytes, loaded == null);
    } catch (RuntimeException | Error failure) {
      // The JVM would silently load the class as it was.
      System.err.println("The kit cannot rewrite " + name + ": " + failure);
      Jvm.haltProcess();
      return null;
    }
  }

  private static boolean isRewrittenInJdk(String name) {
    if (Redirects.addsMonitors(name) || Redirects.CHECKED_MONITORS.contains(name)) {
      return true;
    }
    if (name.startsWith("java/util/concurrent/Concurrent")
        || name.startsWith("java/util/concurrent/atomic/")) {
      return false;
    }
    return WITH_DETOURS.contains(name)
        || SyncWriter.isAboutFiles(name)
        || Redirects.JDK_MONITORS.contains(name)
        || ClassInfo.startsWithAny(name, Redirects.JDK_CLASSES);
  }

  private static synchronized byte[] rewrite(String name, byte[] bytes, boolean isNew) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new ClassRewriter(writer, name, ClassInfo.of(name, bytes), isNew), 0);
    return writer.toByteArray();
  }
}

package whitewater;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import whitewater.boot.Layout;

/**
 * What the rewriting must know about a class. It is read from the class file, because the JVM would
 * not rewrite a class that is loaded meanwhile.
 */
final class ClassInfo extends ClassVisitor {
  private static final Map<String, ClassInfo> ALL = new HashMap<>();
  private static final String[] JDK = {"java/", "javax/", "jdk/", "sun/", "com/sun/"};
  private static final String[] KIT = {
    "whitewater/", "com/google/gson/", "org/slf4j/", "org/objectweb/asm/", "org/jacoco/"
  };
  private static final String[] SHARED = readShared();

  private final String name;
  private final List<String> parents = new ArrayList<>();
  private final List<String> constants = new ArrayList<>();
  private final List<String> fields = new ArrayList<>();
  private final List<Object> zeros = new ArrayList<>();
  private final List<String> volatiles = new ArrayList<>();

  /** Names and parameters, only of those that may have a hook. */
  private final List<String> methods = new ArrayList<>();

  private boolean isInterface;
  private boolean isEnum;
  private boolean mustBeShared;
  private boolean hasInitializer;
  private boolean declaresHashCode;
  private int number = -1;

  /** A static field that each node has for itself. */
  record Slot(int type, int field) {}

  private ClassInfo(String name) {
    super(Opcodes.ASM9);
    this.name = name;
  }

  static ClassInfo of(String name) {
    ClassInfo info = ALL.get(name);
    return info == null ? of(name, bytesOf(name)) : info;
  }

  /** The bytes are null if the class path lacks the class. */
  static ClassInfo of(String name, byte[] bytes) {
    ClassInfo info = ALL.get(name);
    if (info == null) {
      info = new ClassInfo(name);
      if (bytes != null) {
        new ClassReader(bytes).accept(info, ClassReader.SKIP_CODE);
      }
      ALL.put(name, info);
    }
    return info;
  }

  static byte[] bytesOf(String name) {
    return resource(name + ".class");
  }

  /** The adapter's classes count too. */
  static boolean isOfLibrary(String name) {
    return !startsWithAny(name, JDK) && !startsWithAny(name, KIT);
  }

  static boolean isListedAsShared(String name) {
    return startsWithAny(name, SHARED);
  }

  /** Null if the field is a constant, or if all nodes share it. */
  static Slot slotOf(String owner, String field) {
    if (!isOfLibrary(owner) || isListedAsShared(owner) && !inheritsFromUnlisted(owner)) {
      return null;
    }
    ClassInfo info = of(owner);
    if (info.fields.contains(field) || info.constants.contains(field)) {
      boolean isOwn = info.isPerNode() && info.fields.contains(field);
      return isOwn ? new Slot(info.number(), info.fields.indexOf(field)) : null;
    }
    for (String parent : info.parents) {
      Slot inherited = slotOf(parent, field);
      if (inherited != null) {
        return inherited;
      }
    }
    return null;
  }

  private static boolean inheritsFromUnlisted(String name) {
    for (String parent : of(name).parents) {
      if (isOfLibrary(parent) && (!isListedAsShared(parent) || inheritsFromUnlisted(parent))) {
        return true;
      }
    }
    return false;
  }

  static boolean isVolatile(String owner, String field) {
    if (!isOfLibrary(owner)) {
      return false;
    }
    ClassInfo info = of(owner);
    return info.volatiles.contains(field)
        || !info.parents.isEmpty() && isVolatile(info.parents.get(0), field);
  }

  /** The superclass from which a class inherits a method that may have a hook, or else null. */
  static String inheritedFrom(String owner, String method) {
    ClassInfo info = of(owner);
    return info.methods.contains(method) || info.parents.isEmpty() ? null : info.parents.get(0);
  }

  /**
   * The class whose initializer a node must run before any code of this class, or null. It is this
   * class or its nearest superclass of which each node has its own static fields.
   */
  ClassInfo initialized() {
    if (isPerNode()) {
      return this;
    }
    boolean inherits = isOfLibrary(name) && !mustBeShared && !isListedAsShared(name);
    return inherits && !parents.isEmpty() && isOfLibrary(parents.get(0))
        ? of(parents.get(0)).initialized()
        : null;
  }

  boolean isUnlistedEnum() {
    return isEnum && !isListedAsShared(name);
  }

  boolean isPerNode() {
    return (hasInitializer || !fields.isEmpty())
        && !mustBeShared
        && isOfLibrary(name)
        && !isListedAsShared(name);
  }

  /** Whether it is the first class outside the JDK that inherits {@link Object#hashCode}. */
  boolean needsHashCode() {
    return !isInterface && !isOfLibrary(parents.get(0)) && inheritsIdentityHash();
  }

  private boolean inheritsIdentityHash() {
    return parents.isEmpty() || !declaresHashCode && of(parents.get(0)).inheritsIdentityHash();
  }

  int number() {
    if (number < 0) {
      number =
          Layout.register(
              name.replace('/', '.'), fields, zeros.toArray(), hasInitializer, isPerNode());
    }
    return number;
  }

  @Override
  public void visit(
      int version, int access, String self, String signature, String parent, String[] interfaces) {
    if (parent != null) {
      parents.add(parent);
    }
    parents.addAll(List.of(interfaces));
    isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
    isEnum = (access & Opcodes.ACC_ENUM) != 0;
    // The JDK caches the constants of an enum, synthetic classes hold the tables of switches, and
    // an old interface can have no method for its initializer.
    mustBeShared =
        (access & (Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC)) != 0
            || isInterface && (version & 0xffff) < Opcodes.V1_8;
  }

  @Override
  public FieldVisitor visitField(
      int access, String field, String type, String signature, Object constant) {
    if ((access & Opcodes.ACC_VOLATILE) != 0) {
      volatiles.add(field);
    }
    if (constant != null) {
      constants.add(field);
    } else if ((access & Opcodes.ACC_STATIC) != 0) {
      fields.add(field);
      zeros.add(zeroOf(type));
    }
    return null;
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] thrown) {
    if (Redirects.CALLED_NAMES.contains(method)) {
      methods.add(Redirects.signatureOf(method, type));
    }
    hasInitializer |= method.equals("<clinit>");
    declaresHashCode |= method.equals("hashCode") && type.equals("()I");
    return null;
  }

  private static Object zeroOf(String type) {
    return switch (type.charAt(0)) {
      case 'L', '[' -> null;
      case 'Z' -> Boolean.FALSE;
      case 'C' -> Character.valueOf('\0');
      case 'B' -> Byte.valueOf((byte) 0);
      case 'S' -> Short.valueOf((short) 0);
      case 'J' -> Long.valueOf(0);
      case 'F' -> Float.valueOf(0);
      case 'D' -> Double.valueOf(0);
      default -> Integer.valueOf(0);
    };
  }

  static boolean startsWithAny(String name, String[] prefixes) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  private static String[] readShared() {
    byte[] list = resource("whitewater-shared.txt");
    return (list == null ? "" : new String(list, StandardCharsets.UTF_8))
        .lines()
        .map(line -> line.strip().replace('.', '/'))
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toArray(String[]::new);
  }

  private static byte[] resource(String path) {
    try (InputStream input = ClassLoader.getSystemResourceAsStream(path)) {
      return input == null ? null : input.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

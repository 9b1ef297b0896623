package whitewater;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImmutableOrderTest {
  /** Has the JVM compile its first order into the iterators, and then prints the fixed one. */
  static final class Printer {
    private Printer() {}

    public static void main(String[] args) {
      IntStream.range(0, 1000).forEach(count -> orders());
      ImmutableOrder.fix();
      System.out.println(orders());
    }

    private static String orders() {
      Set<Integer> many = Set.copyOf(IntStream.range(0, 40).boxed().toList());
      return List.of(Set.of(1, 2), many, Map.of(1, 1, 2, 2, 3, 3, 4, 4, 5, 5)).toString();
    }
  }

  @Test
  void everyProcessHasTheSameOrder(@TempDir Path folder) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Main-Class", Printer.class.getName());
    attributes.putValue("Class-Path", folderOf(Printer.class) + " " + folderOf(Adapter.class));
    attributes.putValue("Launcher-Agent-Class", ImmutableOrder.class.getName());
    attributes.putValue("Can-Retransform-Classes", "true");
    Path jar = folder.resolve("printer.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Set<String> orders = new HashSet<>();
    for (int count = 0; count < 4; count++) {
      Process process =
          new ProcessBuilder(java, "-Xbatch", "-XX:TieredStopAtLevel=1", "-jar", jar.toString())
              .redirectErrorStream(true)
              .start();
      orders.add(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
    assertEquals(1, orders.size(), orders.toString());
    assertEquals("[[1, 2], [", orders.iterator().next().substring(0, 10));
  }

  @Test
  void withoutTheAgentTheJdkDoesNotWarn() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process process =
        new ProcessBuilder(java, "-Xint", "-cp", classes, Printer.class.getName())
            .redirectErrorStream(true)
            .start();
    List<String> said = process.inputReader().lines().toList();
    assertEquals(1, said.size(), said.toString());
    assertEquals("[[1, 2], [", said.getFirst().substring(0, 10));
  }

  private static String folderOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().toString();
  }
}

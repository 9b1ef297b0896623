package whitewater;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import whitewater.Protocol.Write;

/** What a crash leaves of a folder. The Go kit passes the same cases. */
class FolderTest {
  private static Folder open(String image) throws IOException {
    Folder folder = new Folder(Scratch.newFolder(), 1);
    folder.restore(image);
    return folder;
  }

  /** Returns the last write, or null. */
  private static Write run(Folder folder, String steps) throws IOException {
    Write last = null;
    for (String step : steps.split("; ")) {
      String[] words = step.split(" ");
      Path path = folder.path.resolve(words[1]);
      switch (words[0]) {
        case "write" -> Files.writeString(path, words[2]);
        case "mkdir" -> Files.createDirectory(path);
        case "remove" -> Files.delete(path);
        case "rename" -> Files.move(path, folder.path.resolve(words[2]), ATOMIC_MOVE);
        case "link" -> Files.createLink(folder.path.resolve(words[2]), path);
        case "resize" -> {
          try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(Long.parseLong(words[2]));
          }
        }
        default -> {
          Write write =
              folder.sync(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
          last = write == null ? last : write;
        }
      }
    }
    return last;
  }

  private static String restored(Write write) throws IOException {
    List<String> files = new ArrayList<>();
    try (Folder folder = open(write == null ? null : write.state);
        Stream<Path> paths = Files.walk(folder.path)) {
      for (Path path : paths.skip(1).sorted().toList()) {
        String rest = Files.isDirectory(path) ? "/" : "=" + Files.readString(path);
        files.add(folder.path.relativize(path) + rest.replace('\0', '0'));
      }
    }
    return files.isEmpty() ? "nothing" : String.join(" ", files);
  }

  @TestFactory
  Stream<DynamicTest> aCrashLeavesWhatWasSynced() throws IOException {
    return DynamicTest.stream(
        Files.readAllLines(Path.of("../files/crashes.txt")).stream()
            .filter(line -> line.contains(" => ")),
        line -> line,
        line -> {
          try (Folder folder = open(null)) {
            String[] sides = line.split(" => ");
            assertEquals(sides[1], restored(run(folder, sides[0])), line);
          }
        });
  }

  @Test
  void aTornAppendKeepsOrLosesWholeSectors() {
    byte[] old = "a".repeat(500).getBytes(StandardCharsets.UTF_8);
    byte[] now = ("a".repeat(500) + "b".repeat(100)).getBytes(StandardCharsets.UTF_8);
    Set<String> shapes = new TreeSet<>();
    for (int seed = 0; seed < 500; seed++) {
      FileContent torn =
          new FileContent(old, 500).tornBy(new FileContent(now, 600), new SplittableRandom(seed));
      String text = new String(torn.data(), StandardCharsets.UTF_8);
      assertTrue(text.startsWith("a".repeat(500)));
      shapes.add(torn.size() + ":" + text.chars().filter(c -> c == 'b').count());
    }
    assertEquals(
        Set.of("500:0", "512:0", "512:12", "600:0", "600:12", "600:88", "600:100"), shapes);
  }

  @Test
  void unsyncedChangesAreNamed() throws IOException {
    try (Folder folder = open(null)) {
      run(folder, "write a 1; write b 1; sync a; sync b; write a 2; rename b c");
      assertEquals(
          List.of("the data of a", "the name of c", "the removal of b"), folder.unsynced());
      assertEquals("a=2 c=1", restored(folder.capture()));
      assertNull(folder.capture());
    }
  }

  @Test
  void preallocationTakesNoRoomInAnImage() throws IOException {
    try (Folder folder = open(null)) {
      assertTrue(run(folder, "write a 1; resize a 4000000; sync a").state.length() < 100);
    }
  }

  @Test
  void whatCannotBeRestoredIsRefused() throws IOException {
    for (String text : List.of("x".repeat(1 << 21), "PATH")) {
      try (Folder folder = open(null)) {
        String steps = "write a " + text.replace("PATH", "" + folder.path) + "; sync a";
        assertThrows(IOException.class, () -> run(folder, steps));
      }
    }
  }
}

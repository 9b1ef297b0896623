package whitewater;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import threaded.ClassIdioms;
import threaded.Gives;
import threaded.LockIdioms;
import threaded.RefusedIdioms;
import threaded.Syncs;
import threaded.ThreadIdioms;
import whitewater.Protocol.Output;
import whitewater.Protocol.TickAnswer;

/** Run with {@code mvn -P threads test}. Each script gets a node in one process. */
@EnabledIf("hasProfile")
class RealThreadsTest {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static Process process;
  private static BufferedReader answers;
  private static int node;

  /** Of the node during which the JDK initializes its own generators. */
  private static List<String> firstDraws;

  static boolean hasProfile() {
    return RealThreadsTest.class.getResource("Agent.class") != null;
  }

  @BeforeAll
  static void startAdapter(@TempDir Path folder) throws IOException {
    process =
        command(jarWith("whitewater.Agent", folder))
            .redirectError(new File("target/real-threads.log"))
            .start();
    answers = process.inputReader();
    firstDraws = linesOf("draws", 1);
  }

  private static Path jarWith(String agent, Path folder) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Main-Class", "threaded.Main");
    attributes.putValue("Launcher-Agent-Class", agent);
    attributes.putValue("Can-Retransform-Classes", "true");
    attributes.putValue(
        "Class-Path",
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" ")));
    Path file = folder.resolve("adapter.jar");
    new JarOutputStream(Files.newOutputStream(file), manifest).close();
    return file;
  }

  @AfterAll
  static void stopAdapter() throws IOException, InterruptedException {
    process.getOutputStream().close();
    assertEquals(0, process.waitFor());
  }

  private static ProcessBuilder command(Path jar) {
    // The JVM would trust its own classes, although they are rewritten.
    return new ProcessBuilder(JAVA, "-Xverify:all", "-XX:TieredStopAtLevel=1", "-jar", "" + jar);
  }

  private static <T> T ask(String call, Class<T> type) throws IOException {
    PrintStream calls = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    calls.println(call.replace('\'', '"').replace("NODE", "" + node));
    return Adapter.JSON.fromJson(answers.readLine(), type);
  }

  private static Output propose(String script) throws IOException {
    return ask("{'call':'propose','node':NODE,'data':'" + script + "'}", Output.class);
  }

  private static void startNode(int seed) throws IOException {
    node++;
    String options = "'options':{'electionTimeoutTicksMin':10}";
    ask(
        "{'call':'start','node':NODE,'id':0,'seed':%d,'verbose':true,%s}".formatted(seed, options),
        Output.class);
  }

  /** What a new node logs and how it fails, up to the end of a tick of 100 ms. */
  private static List<String> linesOf(String script, int seed) throws IOException {
    startNode(seed);
    List<Output> outputs = new ArrayList<>(List.of(propose(script)));
    if (outputs.get(0).panic == null && outputs.get(0).adapterError == null) {
      TickAnswer ticked = ask("{'call':'tick','nodes':[NODE],'count':1}", TickAnswer.class);
      outputs.addAll(ticked.outputs == null ? List.of() : ticked.outputs);
    }
    List<String> lines = new ArrayList<>();
    for (Output output : outputs) {
      lines.addAll(output.log == null ? List.of() : output.log);
      Stream.ofNullable(output.panic).forEach(text -> lines.add("panic: " + text));
      Stream.ofNullable(output.adapterError).forEach(text -> lines.add("error: " + text));
    }
    return lines;
  }

  private static void assertLines(String script, String... expected) throws IOException {
    assertEquals(List.of(expected), linesOf(script, 1));
  }

  /** The place of the line of Scripts.java that has this text. */
  private static String at(String text) throws IOException {
    List<String> lines = Files.readAllLines(Path.of("src/test/java/threaded/Scripts.java"));
    String line = lines.stream().filter(one -> one.contains(text)).findFirst().orElseThrow();
    return "Scripts.java:" + (lines.indexOf(line) + 1);
  }

  private static void assertRefused(String script, String what) throws IOException {
    String line = linesOf(script, 1).get(0);
    assertTrue(line.startsWith("error: the thread caller " + what + ", which the kit"), line);
  }

  private static Stream<DynamicTest> idioms(Class<?> type, ThrowingConsumer<Method> check) {
    return DynamicTest.stream(
        Stream.of(type.getDeclaredMethods())
            .filter(idiom -> idiom.isAnnotationPresent(Gives.class))
            .sorted(Comparator.comparing(Method::getName)),
        Method::getName,
        check);
  }

  private static List<String> linesOf(Method idiom) throws IOException {
    List<String> lines = linesOf(idiom.getDeclaringClass().getName() + "#" + idiom.getName(), 1);
    return lines.stream().filter(line -> !line.startsWith("ERROR")).toList();
  }

  /** Twice, because the first node might leave something behind. */
  @TestFactory
  Stream<DynamicTest> anIdiomGivesWhatItGivesOnAPlainJvm() {
    ThrowingConsumer<Method> check =
        idiom -> {
          List<String> expected = List.of(idiom.getAnnotation(Gives.class).value());
          assertEquals(expected, linesOf(idiom), idiom.getName());
          assertEquals(expected, linesOf(idiom), idiom.getName());
        };
    return Stream.of(ThreadIdioms.class, LockIdioms.class, ClassIdioms.class)
        .flatMap(type -> idioms(type, check));
  }

  @TestFactory
  Stream<DynamicTest> anIdiomBeyondTheKitIsAnErrorOfTheAdapterInEveryNode() {
    return idioms(
        RefusedIdioms.class,
        idiom -> {
          List<String> lines = linesOf(idiom);
          String what = idiom.getAnnotation(Gives.class).value();
          String start = "error: the thread " + what + " at RefusedIdioms.java:";
          assertTrue(lines.get(0).startsWith(start), lines.toString());
          assertEquals(lines, linesOf(idiom));
        });
  }

  @Test
  void everyKindOfTimerRunsOnTheNodesClock() throws IOException {
    assertLines("timers", "timer 10", "pool 20", "future 30", "TERMINATED 40");
  }

  @Test
  void everyClockIsTheNodes() throws IOException {
    assertLines(
        "clocks", "[1000000000000, 1000000000000, 2001-09-09T01:46:40Z, 2001-09-09T01:46:40Z]");
  }

  @Test
  void aMonitorStaysLockedWhileItsOwnerSleeps() throws IOException {
    assertLines("monitors", "waits", "other unset", "caller's");
  }

  @Test
  void aPoolInterruptsItsThreadsInOneOrder() throws IOException {
    assertLines("interrupts", "0", "1", "2", "3", "4", "5", "true");
  }

  @Test
  void eachNodeHasItsOwnStaticFields() throws IOException {
    assertLines("statics", "1");
    assertEquals(List.of("2"), propose("statics").log);
    assertLines("statics", "1");
  }

  @Test
  void randomNumbersDependOnlyOnTheSeed() throws IOException {
    List<String> first = linesOf("draws", 1);
    assertEquals(firstDraws, first);
    List<String> other = linesOf("draws", 2);
    assertEquals(11, first.size());
    for (int i = 0; i < first.size(); i++) {
      assertNotEquals(first.get(i), other.get(i));
    }
  }

  @Test
  void hashesDoNotDependOnTheProcess() throws IOException {
    assertLines("orders", "[0, 1, 2, 3, 4]", "[RED, BLUE, BLACK, GREEN]", "4950", "6 1");
  }

  @Test
  void aWriteBlocksOnlyItsThreadAndPrintingIsLogged() throws IOException {
    assertLines("stores", "not an answer");
    assertEquals(List.of("stored"), ask("{'call':'written','node':NODE}", Output.class).log);
  }

  @Test
  void theAdapterHearsOfChangedFiles() throws IOException {
    assertLines("files", "a", "b", "b", "true");
  }

  @Test
  void eachKindOfSyncBlocksUntilItsFileIsDurable() throws IOException {
    startNode(1);
    Output output = propose("syncs");
    for (String name : Syncs.NAMES) {
      String entry = "{'path':'%s','size':1,'data':'eA=='}".formatted(name).replace('\'', '"');
      assertTrue(output.write != null && output.write.state.contains(entry), name);
      assertEquals(null, output.log, name);
      output = ask("{'call':'written','node':NODE}", Output.class);
    }
    assertEquals(List.of("done"), output.log);
  }

  @Test
  void theAdapterHearsOfEachKindOfSync() throws IOException {
    assertEquals(Syncs.NAMES, linesOf("syncsForListener", 1).stream().distinct().toList());
  }

  @Test
  void temporaryFilesInTheFolderAreNamedByTheSeed() throws IOException {
    assertEquals(linesOf("temporaryFiles", 1), linesOf("temporaryFiles", 1));
    assertNotEquals(linesOf("temporaryFiles", 1), linesOf("temporaryFiles", 2));
  }

  @Test
  void anInterruptAbortsASync() throws IOException {
    assertLines("interruptedSync", "false", "true");
  }

  @Test
  void aThreadThatYieldsLetsTimePass() throws IOException {
    assertLines("yields", "set");
  }

  @Test
  void anUncaughtExceptionNamesItsThreadAndLine() throws IOException {
    assertLines(
        "throwsUp",
        "panic: java.util.NoSuchElementException, uncaught in the thread worker at "
            + at("iterator().next()"));
  }

  @Test
  void aHandlerThatOnlyLogsHidesNoException() throws IOException {
    assertLines(
        "onlyLogs",
        "ERROR lost",
        "panic: java.util.NoSuchElementException, uncaught in the thread worker at "
            + at("Set.of().iterator()"));
  }

  @Test
  void aDeadlockNamesItsThreadsAndLines() throws IOException {
    assertLines(
        "deadlocks",
        "panic: deadlock: the thread caller waits at %s for a lock of worker, and the thread worker"
                .formatted(at("lock.lock()"))
            + " waits at %s for a lock of caller".formatted(at("notifyAll()")));
  }

  @Test
  void anEndlessLoopNamesItsThreadAndLine() throws IOException {
    assertLines("spins", "panic: the thread worker loops without blocking at " + at("count--"));
  }

  @Test
  void aLoopMayWaitForAWrite() throws IOException {
    assertLines("spinsDuringWrite");
    assertEquals(List.of("stored"), ask("{'call':'written','node':NODE}", Output.class).log);
    TickAnswer ticked = ask("{'call':'tick','nodes':[NODE],'count':1}", TickAnswer.class);
    assertEquals(List.of("ended"), ticked.outputs.get(0).log);
  }

  @Test
  void aCrashedNodeLeavesTheMemory() throws IOException {
    assertLines("leavesTasks");
    ask("{'call':'stop','node':NODE}", Output.class);
    assertLines("collects", "[true]");
  }

  @Test
  void anExitEndsOnlyTheNode() throws IOException {
    assertLines("exits", "panic: the thread caller exits with status 3 at " + at("System.exit"));
  }

  @Test
  void whatTheKitCannotControlIsAnErrorOfTheAdapter() throws IOException {
    assertRefused("listens", "opens a socket at " + at("new ServerSocket"));
    assertRefused("connects", "opens a socket at " + at("new Socket"));
    assertRefused("startsVirtual", "starts a virtual thread at " + at("startVirtualThread"));
    assertRefused(
        "startsInEnum",
        "starts a thread in the initializer of an enum or a shared class at " + at("() -> {}"));
    assertLines("sharesPool", "ran");
    assertRefused("sharesPool", "wakes a thread of another node at " + at("Shared.POOL.execute"));
  }

  @Test
  void theKitWithoutThisPartAlsoNoticesASocket(@TempDir Path folder) throws IOException {
    Path plain = jarWith("whitewater.ImmutableOrder", folder);
    Process other = new ProcessBuilder(JAVA, "-jar", "" + plain).start();
    try (Writer calls = other.outputWriter()) {
      calls.write("{call:start,node:1,id:0,seed:1,options:{electionTimeoutTicksMin:10}}\n");
      calls.write("{call:propose,node:1,data:clocks}\n{call:propose,node:1,data:listens}\n");
    }
    List<String> said = other.inputReader().lines().toList();
    assertEquals(List.of("{}", "{}"), said.subList(0, 2));
    assertTrue(said.get(2).contains("\"adapterError\":\"the library has opened a socket"));
  }

  /** Starts the kit's agent as if on a later JDK. */
  public static final class LaterJdk {
    private LaterJdk() {}

    public static void agentmain(String arguments, Instrumentation jvm)
        throws ReflectiveOperationException {
      System.setProperty("java.specification.version", "26");
      Class.forName("whitewater.Agent")
          .getMethod("agentmain", String.class, Instrumentation.class)
          .invoke(null, arguments, jvm);
    }
  }

  @Test
  void anotherJdkGetsOneSentence(@TempDir Path folder) throws IOException, InterruptedException {
    Process other = command(jarWith(LaterJdk.class.getName(), folder)).start();
    other.getOutputStream().close();
    List<String> said = other.errorReader().lines().toList();
    assertEquals(2, other.waitFor());
    assertEquals(1, said.size(), said.toString());
    assertTrue(said.get(0).startsWith("This adapter needs JDK 25, but "), said.get(0));
  }
}

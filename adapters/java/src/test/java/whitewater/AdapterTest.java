package whitewater;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import library.Library;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;
import whitewater.Protocol.Report;
import whitewater.Protocol.Role;
import whitewater.Protocol.Status;
import whitewater.Protocol.Write;

/** Each test is a conversation with a node that runs a function when it gets a command. */
class AdapterTest {
  private static final String PROPOSE = "{'call':'propose','node':1,'data':'a'}";
  private static final String WRITTEN = "{'call':'written','node':1}";
  private static final String TICKS = "{'call':'tick','nodes':[1],'count':50}";
  private static final String REQUEST = "{'whitewater.rpc':'0 1 0','request':'ping'}";
  private static final String RESPONSE = "{'whitewater.rpc':'0 1 0','response':'pong'}";

  private final CompletableFuture<Long> outcome = new CompletableFuture<>();
  private int reads;
  private int seed = 1;
  private final About about = new About(5, "test", "1", List.of(), List.of());
  private Status status = new Status(Role.FOLLOWER, 0, -1, -1, 0);

  private List<String> answers(Consumer<Host> onCommand, String... calls) {
    String start =
        "{'call':'start','node':1,'id':0,'seed':%d,'verbose':true,".formatted(seed)
            + "'options':{'electionTimeoutTicksMin':10}}\n";
    StringWriter output = new StringWriter();
    Adapter.serve(
        about,
        (host, call) -> new Scripted(host, onCommand),
        new StringReader((start + String.join("\n", calls)).replace('\'', '"')),
        output);
    return output.toString().replace('"', '\'').lines().skip(1).toList();
  }

  private final class Scripted implements Node {
    private final Host host;
    private final Consumer<Host> onCommand;

    Scripted(Host host, Consumer<Host> onCommand) {
      this.host = host;
      this.onCommand = onCommand;
    }

    @Override
    public Status status() {
      return status;
    }

    @Override
    public CompletionStage<?> propose(String data) {
      onCommand.accept(host);
      return outcome;
    }

    @Override
    public CompletionStage<Long> read(boolean byLease) {
      reads++;
      return outcome;
    }

    @Override
    public CompletionStage<?> shutdown() {
      host.store(new Write());
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<?> operate(String name, int value) {
      if (value == 0) {
        throw new Refusal("no " + name);
      }
      host.write();
      return host.durable();
    }

    @Override
    public Message serve(JsonElement body) {
      return message("pong");
    }
  }

  private static Message message(String body) {
    return new Message(MessageKind.OTHER, 9, 0, new JsonPrimitive(body));
  }

  private static String logAfter(int ticks, String line) {
    return "{'ticks':%d,'outputs':[{'node':1,'log':['%s']}]}".formatted(ticks, line);
  }

  @Test
  void entriesBeyondTheLimitWaitUntilItRises() {
    String limit = "{'call':'apply','node':1,'limit':%d}";
    String applied = "{'committed':[{'index':%d,'term':1}]}";
    assertEquals(
        List.of("{}", applied.formatted(1), applied.formatted(2), applied.formatted(3)),
        answers(
            host -> List.of(1, 2, 3).forEach(index -> host.apply(new Entry(index, 1))),
            limit.formatted(1),
            PROPOSE,
            limit.formatted(2),
            limit.formatted(-1)));
  }

  @Test
  void panicCountsAsCrashOnlyRightAfterStorageError() {
    String fail = "{'call':'failStorage','node':1,'access':'%s'}";
    assertEquals("{'stopped':'1'}", answers(writing(1), fail.formatted("write"), PROPOSE).get(1));
    assertEquals("{'panic':'1'}", answers(writing(2), fail.formatted("write"), PROPOSE).get(1));
    assertEquals("{'panic':'0'}", answers(writing(1), fail.formatted("read"), PROPOSE).get(1));
  }

  /** Writes so often, and then panics with the number of errors. */
  private static Consumer<Host> writing(int times) {
    return host -> {
      int errors = 0;
      for (int count = 0; count < times; count++) {
        try {
          host.access(Call.Access.WRITE);
        } catch (IOException e) {
          errors++;
        }
      }
      host.panic(String.valueOf(errors));
    };
  }

  @Test
  void lateErrorComesWhenTheDiskHasAnswered() {
    String fail = "{'call':'failStorage','node':1,'access':'write','when':'%s'}";
    Consumer<Host> voting =
        host -> {
          try {
            host.tryStore(new Write().term(7L));
          } catch (IOException e) {
            host.panic("error");
          }
        };
    assertEquals(
        List.of("{}", "{'write':{'term':0,'vote':-1}}", "{'stopped':'error'}"),
        answers(voting, fail.formatted("late"), PROPOSE, WRITTEN));
    assertEquals(
        List.of("{}", "{'write':{'term':7,'vote':-1}}", "{'stopped':'error'}"),
        answers(voting, fail.formatted("stored"), PROPOSE, WRITTEN));
  }

  @Test
  void givingUpCountsAsCrashAfterAnyEarlierError() {
    String fail = "{'call':'failStorage','node':1,'access':'%s'}";
    Consumer<Host> saving =
        host -> {
          for (Call.Access access : List.of(Call.Access.SAVE, Call.Access.WRITE)) {
            try {
              host.access(access);
            } catch (IOException e) {
              // The library notices it later.
            }
          }
          host.giveUp("error");
        };
    assertEquals("{'stopped':'error'}", answers(saving, fail.formatted("save"), PROPOSE).get(1));
    assertEquals("{'panic':'error'}", answers(saving, fail.formatted("load"), PROPOSE).get(1));
  }

  @Test
  void shutdownIsReportedWheneverItsOpenCallsChange() {
    String read = "{'call':'read','node':1,'request':'r'}";
    String shutdown = "{'call':'shutdown','node':1}";
    assertEquals(
        List.of(
            "{'shutDown':{'open':1}}",
            "{}",
            "{'reads':[{'request':'r','index':3}],'shutDown':{'open':0}}"),
        answers(host -> outcome.complete(3L), read, shutdown, WRITTEN, read, PROPOSE)
            .subList(2, 5));
  }

  @Test
  void flushHoldsUpItsExecutorButNoOther() {
    Consumer<Host> writing =
        host -> {
          ScheduledExecutorService executor = host.newExecutor(1);
          executor.execute(() -> {
            host.write().term(3);
            host.flush();
            host.log("durable");
          });
          executor.execute(() -> host.log("next"));
          host.newExecutor(1).execute(() -> host.log("beside"));
        };
    assertEquals(
        List.of(
            "{'write':{'term':3},'log':['beside']}",
            "{'ticks':50}",
            "{'log':['durable','next']}",
            "{}"),
        answers(writing, PROPOSE, TICKS, WRITTEN, WRITTEN));
  }

  @Test
  void storeKeepsTheOrderAndHidesTheMiddleOfTheCall() {
    Consumer<Host> storing =
        host -> {
          status = new Status(Role.LEADER, 2, 0, 0, 1);
          host.store(new Write().term(2));
          host.apply(new Entry(1, 1));
          host.store(new Write().vote(4));
          status = new Status(Role.FOLLOWER, 2, 4, -1, 1);
          host.send(9, new JsonPrimitive("a"));
        };
    String follower = "'status':{'role':'follower','term':%d,'vote':%d,'leader':-1,'commit':1}";
    assertEquals(
        List.of(
            "{'write':{'term':2,'vote':-1}}",
            "{%s,'write':{'term':2,'vote':4},'committed':[{'index':1,'term':1}]}"
                .formatted(follower.formatted(0, -1)),
            "{%s,'messages':[{'kind':'other','to':9,'term':0,'body':'a'}]}"
                .formatted(follower.formatted(2, 4))),
        answers(storing, PROPOSE, WRITTEN, WRITTEN));
  }

  @Test
  void statusBetweenTwoBlockingTasksIsReported() {
    Consumer<Host> storing =
        host -> {
          ScheduledExecutorService executor = host.newExecutor(1);
          executor.execute(() -> status = new Status(Role.CANDIDATE, 1, 0, -1, 0));
          executor.execute(() -> host.store(new Write()));
        };
    assertTrue(answers(storing, PROPOSE).get(0).startsWith("{'status':{'role':'candidate'"));
  }

  @Test
  void storesOfTwoTasksAreTwoWrites() {
    about.reports(List.of());
    Consumer<Host> storing =
        host -> {
          host.newExecutor(1).execute(() -> host.store(new Write().state("b")));
          host.store(new Write().state("a"));
        };
    assertEquals(
        List.of("{'write':{'state':'a'}}", "{'write':{'state':'b'}}", "{}"),
        answers(storing, PROPOSE, WRITTEN, WRITTEN));
  }

  @Test
  void blackBoxReportsOnlyCommands() {
    about.reports(List.of());
    Consumer<Host> applying =
        host -> {
          status = new Status(Role.LEADER, 2, 0, 0, 3);
          host.applyCommand("a");
          host.restore(List.of("a", "b"));
          host.apply(new Entry(3, 1).kind(Entry.Kind.NO_OP));
          host.apply(new Entry(4, 1).data("c"));
        };
    assertEquals(List.of("{'applied':['c'],'restored':['a','b']}"), answers(applying, PROPOSE));
  }

  @Test
  void statusHasNoVoteAndCommitWithoutWrites() {
    about.reports(List.of(Report.STATUS));
    assertEquals(
        List.of("{'status':{'role':'leader','term':2,'vote':-1,'leader':0,'commit':0}}"),
        answers(host -> status = new Status(Role.LEADER, 2, 0, 0, 3), PROPOSE));
  }

  @Test
  void onlyExceptionsOfTheAdapterAreItsErrors() {
    Runnable slip = () -> Collections.emptyList().get(1);
    Runnable complaint =
        () -> {
          throw new IllegalStateException("compacted");
        };
    String own = "\\{'adapterError':'java.* at AdapterTest.java:\\d+'}";
    assertTrue(endOf(complaint).matches(own));
    assertTrue(endOf(() -> Library.callBack(slip)).matches(own));
    assertTrue(endOf(() -> Library.callBack(complaint)).startsWith("{'panic'"));
    assertTrue(endOf(Library::slip).startsWith("{'panic'"));
    assertTrue(
        endOf(() -> CompletableFuture.runAsync(Library::slip, Runnable::run).join())
            .startsWith("{'panic'"));
    assertTrue(
        answers(null, "{'call':'stepDown','node':1}").get(0).matches(".*adapterError.*lacks.*"));
  }

  @Test
  void panicHasTheFramesOfTheLibrary() {
    String frame = "{'function':'Library.slip','file':'library/Library.java','line':11}";
    assertTrue(endOf(Library::slip).endsWith("[{'at':'panic','frames':[" + frame + "]}]}"));
  }

  private String endOf(Runnable failing) {
    return answers(host -> failing.run(), PROPOSE).get(0);
  }

  @Test
  void crashFreesWhatWasOpenedLastFirst() {
    List<String> freed = new ArrayList<>();
    Consumer<Host> opening =
        host -> List.of("folder", "file").forEach(name -> host.onStop(() -> freed.add(name)));
    answers(opening, PROPOSE, "{'call':'stop','node':1}");
    assertEquals(List.of("file", "folder"), freed);
  }

  @Test
  void laterEntriesOfOneWriteReplaceEarlierOnes() {
    Consumer<Host> appending =
        host -> {
          host.append(List.of(new Entry(1, 1), new Entry(2, 1), new Entry(3, 1)));
          host.append(List.of(new Entry(2, 2)));
        };
    assertEquals(
        List.of("{'write':{'entries':[{'index':1,'term':1},{'index':2,'term':2}]}}"),
        answers(appending, PROPOSE));
  }

  @Test
  void fractionsOfTicksAddUp() {
    Consumer<Host> timer =
        host ->
            host.newExecutor(1)
                .scheduleWithFixedDelay(() -> host.log("due"), 250, 250, TimeUnit.MILLISECONDS);
    assertEquals(
        List.of("{}", logAfter(3, "due"), logAfter(2, "due"), logAfter(3, "due")),
        answers(timer, PROPOSE, TICKS, TICKS, TICKS));
  }

  @Test
  void cancelledTimerDoesNotRun() {
    Consumer<Host> timer =
        host ->
            host.newExecutor(1).schedule(() -> host.log("due"), 1, TimeUnit.SECONDS).cancel(false);
    assertEquals(List.of("{}", "{'ticks':50}"), answers(timer, PROPOSE, TICKS));
  }

  @Test
  void futureOfAnExecutorWaitsInTheTimeOfTheNode() {
    Consumer<Host> waiting =
        host -> {
          try {
            host.newExecutor(1).schedule(() -> 1, 9, TimeUnit.HOURS).get(2, TimeUnit.SECONDS);
          } catch (Exception e) {
            host.log(e.getClass().getSimpleName());
          }
        };
    assertEquals(List.of("{}", logAfter(20, "TimeoutException")), answers(waiting, PROPOSE, TICKS));
  }

  @Test
  void crashUnwindsWhatWaits() {
    List<String> seen = new ArrayList<>();
    Consumer<Host> sleeping =
        host -> {
          try {
            host.sleep(host.ticks(5));
            seen.add("woke up");
          } finally {
            seen.add("unwound");
          }
        };
    assertEquals(List.of("{}", "{}"), answers(sleeping, PROPOSE, "{'call':'stop','node':1}"));
    assertEquals(List.of("unwound"), seen);
  }

  @Test
  void refusalComesAtOnceOrLater() {
    Consumer<Host> atOnce =
        host -> {
          throw new Refusal("no");
        };
    assertEquals(List.of("{'refused':'no'}"), answers(atOnce, PROPOSE));
    Consumer<Host> later =
        host -> {
          host.sleep(host.ticks(2));
          atOnce.accept(host);
        };
    assertEquals(
        "{'ticks':2,'outputs':[{'node':1,'failed':[{'call':'propose','request':'a','why':'no'}]}]}",
        answers(later, PROPOSE, TICKS).get(1));
  }

  @Test
  void repeatedReadReachesTheLibraryOnce() {
    String read = "{'call':'read','node':1,'request':'r'}";
    assertEquals(
        List.of("{}", "{}", "{'reads':[{'request':'r','index':7}]}"),
        answers(host -> outcome.complete(7L), read, read, PROPOSE));
    assertEquals(1, reads);
  }

  @Test
  void exceptionBecomesPanicWithoutIdentityHashes() {
    Runnable task =
        () -> {
          throw new IllegalStateException("bad " + new Object());
        };
    String answer =
        answers(host -> host.newExecutor(1).execute(() -> Library.callBack(task)), PROPOSE).get(0);
    String panic = "{'panic':'java.lang.IllegalStateException: bad java.lang.Object',";
    assertTrue(answer.startsWith(panic), answer);
  }

  @Test
  void endlessTasksPanic() {
    assertTrue(answers(host -> spin(host.newExecutor(1)), PROPOSE).get(0).contains("without end"));
  }

  private static void spin(ScheduledExecutorService executor) {
    executor.execute(() -> spin(executor));
  }

  @Test
  void realThreadIsNamed() {
    Consumer<Host> escaping =
        host -> CompletableFuture.runAsync(host::write, task -> new Thread(task).start()).join();
    assertTrue(answers(escaping, PROPOSE).get(0).contains("a real thread uses the node"));
  }

  @Test
  void realThreadThatOutlivesACallIsAnErrorOfTheAdapter() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    String answer = answers(host -> new Thread(end::join, "ticker").start(), PROPOSE).get(0);
    assertTrue(answer.startsWith("{'adapterError':'the real thread ticker runs beside"), answer);
    Consumer<Host> ignoring =
        host -> {
          host.ignoreThreads("tick");
          new Thread(end::join, "ticker").start();
        };
    assertEquals(List.of("{}"), answers(ignoring, PROPOSE));
    end.complete(null);
  }

  @Test
  void folderOfANodeIsGoneAfterItsCrash() {
    List<Path> folders = new ArrayList<>();
    Consumer<Host> failing =
        host -> {
          folders.add(host.newFolder());
          host.panic(Files.isDirectory(folders.get(0)) + " " + folders.get(0).resolve("log"));
        };
    String stop = "{'call':'stop','node':1}";
    assertEquals("{'panic':'true FOLDER/log'}", answers(failing, PROPOSE, stop).get(0));
    assertTrue(Files.notExists(folders.get(0)));
  }

  @Test
  void requestEndsWithItsResponseItsLossOrItsTimeout() {
    Consumer<Host> calling =
        host ->
            host.call(message("ping"), host.ticks(4))
                .whenComplete(
                    (body, why) -> host.log(why == null ? body.getAsString() : why.getMessage()));
    String response = "{'call':'step','node':1,'body':" + RESPONSE + "}";
    List<String> answered = answers(calling, PROPOSE, response, response, TICKS);
    assertTrue(answered.get(0).contains(REQUEST));
    assertEquals(List.of("{'log':['pong']}", "{}", "{'ticks':50}"), answered.subList(1, 4));
    String lost = "{'call':'lost','node':1,'body':" + REQUEST + "}";
    assertEquals("{'log':['connection lost']}", answers(calling, PROPOSE, lost).get(1));
    assertEquals(logAfter(4, "no response"), answers(calling, PROPOSE, TICKS).get(1));
    seed = 2;
    assertEquals("{}", answers(calling, PROPOSE, response).get(1), "it is for an earlier start");
  }

  @Test
  void operationReturnsWhenItsFutureCompletes() {
    String operate = "{'call':'operate','node':1,'name':'flush','value':%d,'request':'%1$d'}";
    assertEquals(
        List.of(
            "{'write':{}}",
            "{'returned':[{'request':'0','error':'no flush'}]}",
            "{'returned':[{'request':'3'}]}"),
        answers(null, operate.formatted(3), operate.formatted(0), WRITTEN));
  }

  @Test
  void violationHasItsStack() {
    Consumer<Host> checking = host -> Library.callBack(() -> host.violate("in-order", "got 3"));
    String answer = answers(checking, PROPOSE).get(0);
    String start = "{'violations':[{'rule':'in-order','message':'got 3','frames':[{'function':";
    assertTrue(answer.startsWith(start + "'Library.callBack'"), answer);
  }

  @Test
  void requestIsServedOnce() {
    String step = "{'call':'step','node':1,'body':" + REQUEST + "}";
    assertEquals(
        List.of("{'messages':[{'kind':'other','to':0,'term':0,'body':" + RESPONSE + "}]}", "{}"),
        answers(null, step, step));
  }

  @Test
  void snapshotIsAskedForUntilItHasTheIndex() {
    String offer = "{'call':'snapshot','node':1,'snapshot':{'index':%d,'data':'state'}}";
    assertEquals(
        List.of("{'wantsSnapshot':true}", "{'wantsSnapshot':true}", "{'log':['state']}"),
        answers(
            host -> host.log(host.snapshotAt(5).data),
            PROPOSE,
            offer.formatted(4),
            offer.formatted(5)));
  }

  @Test
  void numbersFollowFromTheSeed() {
    Consumer<Host> drawing = host -> host.log("" + host.random().nextInt(1000));
    List<String> first = answers(drawing, PROPOSE);
    assertEquals(first, answers(drawing, PROPOSE));
    seed = 2;
    assertNotEquals(first, answers(drawing, PROPOSE));
  }

  @Test
  void slf4jLogsIntoTheAnswer() {
    Logs.install();
    assertEquals(
        List.of("{'log':['INFO term 3']}"),
        answers(host -> LoggerFactory.getLogger("raft").info("term\n{}", 3), PROPOSE));
  }

  @Test
  void failedAssertionPanicsAlthoughTheLibraryCatchesIt() {
    Logs.install();
    Logger logger = LoggerFactory.getLogger("raft");
    assertEquals(
        List.of("{'log':['ERROR a: java.lang.Error: b']}"),
        answers(host -> logger.error("a", new Error("b")), PROPOSE));
    String answer = endOf(() -> Library.callBack(() -> logger.error("a", new AssertionError("b"))));
    assertTrue(answer.contains("'panic':'java.lang.AssertionError: b'"), answer);
  }

  @Test
  void givingUpCanNameTheLastLoggedError() {
    Logs.install();
    Logger logger = LoggerFactory.getLogger("raft");
    Consumer<Host> closing = host -> host.giveUpWithLoggedError("closed");
    assertEquals(List.of("{'panic':'closed'}"), answers(closing, PROPOSE));
    Consumer<Host> logging =
        host -> {
          logger.error("a", new Error("earlier"));
          logger.error("a", new Error("last"));
          logger.warn("a", new Error("harmless"));
        };
    String answer = answers(logging.andThen(closing), PROPOSE).get(0);
    assertTrue(answer.contains("'panic':'closed: java.lang.Error: last'"), answer);
  }

  @Test
  void aNodePrintsARepeatedErrorOnce() {
    Logs.install();
    Logger logger = LoggerFactory.getLogger("raft");
    PrintStream original = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true));
    try {
      answers(host -> logger.error("again", new Error("b")), PROPOSE, PROPOSE);
    } finally {
      System.setErr(original);
    }
    assertEquals(1, printed.toString().lines().filter("again"::equals).count());
  }

  @Test
  void badInputIsNamed() {
    for (String line : List.of("hello", "{'call':'dance'}", "{'call':'written','node':5}")) {
      Exception e = assertThrows(CompletionException.class, () -> answers(null, line));
      assertTrue(e.getMessage().matches(".*(no call of Whitewater|node 5 was not).*"), line);
    }
  }
}

package whitewater;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import java.util.function.Supplier;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Capability;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Failing;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;
import whitewater.Protocol.Output;
import whitewater.Protocol.Raised;
import whitewater.Protocol.Report;
import whitewater.Protocol.Returned;
import whitewater.Protocol.Snapshot;
import whitewater.Protocol.Stack;
import whitewater.Protocol.Violation;
import whitewater.Protocol.Write;

/** The clock, the threads, the disk, the network and the state machine of one node. */
public final class Host {
  /** Libraries take a time near 0 for "never". */
  private static final Instant START = Instant.ofEpochSecond(1_000_000_000);

  /** One more than Whitewater shows of an answer, so that it says when some are left out. */
  private static final int LOG_LINES_MAX = 101;

  final Scheduler scheduler;
  final Rpc rpc;
  final Set<String> printedErrors = new HashSet<>();

  /** The last exception that this node has logged as an error, or null. */
  Throwable loggedError;

  /** Whether the function that starts the node is running. */
  boolean isStarting;

  /** Null until the adapter asks for {@link #folder}. */
  OwnFiles files;

  private final Supplier<OwnFiles> openFiles;
  private final boolean wantsStacks;
  private final boolean reportsErrors;
  private final Blame blame;
  private final Threads threads;
  private final List<Report> reports;
  private final Random random;
  private final boolean isVerbose;
  private final Queue<CompletableFuture<Void>> writes = new ArrayDeque<>();
  private CompletableFuture<Void> lastWrite = CompletableFuture.completedFuture(null);
  private final List<Runnable> cleanUps = new ArrayList<>();
  private final List<Path> folders = new ArrayList<>();
  private long storedTerm;
  private int storedVote;

  /** How many tasks are in {@link #store}. */
  private int storing;

  private long lastApplied;
  private CompletableFuture<Snapshot> wantedSnapshot;

  /** The kinds of access whose next one fails, each with its call of {@code failStorage}. */
  private final Map<Call.Access, Call> failing = new EnumMap<>(Call.Access.class);

  /** Whether the last access has failed. */
  private boolean hasFailed;

  private boolean hasEverFailed;
  private long applyLimit = Long.MAX_VALUE;
  private CompletableFuture<Void> nextLimit = new CompletableFuture<>();
  private Duration tick;
  private Output out;
  private List<String> log;
  private List<Stack> stacks;
  private List<Raised> raised;
  private Predicate<String> isShown = line -> true;

  /** The last answer of a node that has ended. */
  private Output end;

  Host(About about, Call start, Threads threads, Blame blame) {
    this.blame = blame;
    this.threads = threads;
    openFiles = () -> new OwnFiles(this, about, start);
    wantsStacks = Boolean.TRUE.equals(start.stacks);
    reports = about.reports == null ? List.of(Report.values()) : about.reports;
    storedTerm = start.term == null ? 0 : start.term;
    storedVote = start.vote == null ? -1 : start.vote;
    scheduler = new Scheduler(threads);
    rpc = new Rpc(start.id, start.seed, scheduler, this::send);
    // The first numbers of a Random hardly differ between neighbouring seeds.
    random = new Random(new SplittableRandom(start.seed).nextLong());
    scheduler.runner = Scheduler.runners == null ? null : Scheduler.runners.apply(this);
    isVerbose = Boolean.TRUE.equals(start.verbose);
    setTick(Duration.ofSeconds(1), start.options.electionTimeoutTicksMin);
    reportsErrors = about.can != null && about.can.contains(Capability.START_ERRORS);
    if (start.failing != null) {
      start.failing.forEach(each -> failNext(callOf(each)));
    }
  }

  private static Call callOf(Failing failing) {
    Call call = new Call(Call.Name.FAIL_STORAGE);
    call.access = Call.Access.valueOf(failing.access.name());
    call.when = failing.when == null ? null : Call.When.valueOf(failing.when.name());
    return call;
  }

  /** A generator that is seeded with the node's seed. */
  public Random random() {
    return random;
  }

  /** The node's clock, which moves only in ticks. */
  public Clock clock() {
    return ((InstantSource) () -> START.plusNanos(scheduler.now())).withZone(ZoneOffset.UTC);
  }

  /** The duration of this many ticks on the node's clock. */
  public Duration ticks(long count) {
    return tick.multipliedBy(count);
  }

  /** Lets {@code count} ticks take this time. By default, the minimum election timeout is 1 s. */
  public void setTick(Duration time, int count) {
    // Rounded up, so that a timer of this length is not a tick late.
    tick = time.plusNanos(count - 1).dividedBy(count);
  }

  /** An executor with this many threads. With 1, a blocked task delays all later tasks. */
  public ScheduledExecutorService newExecutor(int threads) {
    return new TaskExecutor(scheduler, threads);
  }

  /** Blocks this task until the future is done, and then acts as {@link CompletableFuture#join}. */
  public <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    scheduler.waitFor(future);
    return future.join();
  }

  /** Blocks this task for a time on the node's clock. */
  public void sleep(Duration time) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    scheduler.postAfter(time.toNanos(), () -> end.complete(null));
    await(end);
  }

  /**
   * Blocks this task until the write is durable, as a library's synchronous storage does. What the
   * task has sent or applied before leaves first. The term and the vote stay as they were last
   * stored, unless the write has them.
   */
  public void store(Write write) {
    storing++;
    try {
      // An answer has room for one write.
      while (hasOutput() && out.write != null) {
        flush();
      }
      if (isReported(Report.WRITES)) {
        write.term = write.term == null ? storedTerm : write.term;
        write.vote = write.vote == null ? storedVote : write.vote;
      }
      begin(write);
      flush();
    } finally {
      storing--;
    }
  }

  /**
   * Replaces {@link #access} and {@link #store}, with {@code late-write-errors} in {@code can}. The
   * error can come after the time that the disk takes, and the write can then be durable.
   */
  public void tryStore(Write write) throws IOException {
    Call fault = failing.remove(Call.Access.WRITE);
    hasFailed = false;
    if (fault == null || fault.when == Call.When.STORED) {
      store(write);
    } else if (fault.when == Call.When.LATE) {
      Write empty = new Write();
      empty.diskOnly = write.diskOnly;
      store(empty);
    }
    raise(fault);
  }

  /** Begins a write, for you to fill in. Until the call is answered, it is the same one. */
  public Write write() {
    if (out().write == null) {
      begin(new Write());
    } else {
      noteStack(Stack.At.STORE);
    }
    return out.write;
  }

  private void begin(Write write) {
    noteStack(Stack.At.STORE);
    out().write = write;
    lastWrite = new CompletableFuture<>();
    writes.add(lastWrite);
  }

  /** Adds entries to {@link #write}. They replace the log from the first one's index on. */
  public void append(List<Entry> entries) {
    for (Entry entry : entries) {
      Write write = write();
      if (write.entries != null
          && write.entries.get(write.entries.size() - 1).index >= entry.index) {
        write.entries.removeIf(earlier -> earlier.index >= entry.index);
      }
      write.entries = with(write.entries, entry);
    }
  }

  /** Completes when all writes so far are durable. */
  public CompletionStage<Void> durable() {
    return lastWrite;
  }

  /** Blocks this task until all writes so far are durable. */
  public void flush() {
    await(lastWrite);
  }

  /**
   * Call it before each access to the storage that may fail, with {@code write-errors}, {@code
   * read-errors} or {@code snapshot-errors} in {@code can}. A {@link #panic} between an error and
   * the next access is no finding: the library gives up, which counts as a crash.
   */
  public void access(Call.Access access) throws IOException {
    hasFailed = false;
    raise(failing.remove(access));
  }

  /** The fault is null if the access succeeds. */
  private void raise(Call fault) throws IOException {
    if (fault != null) {
      hasFailed = true;
      hasEverFailed = true;
      if (reportsErrors) {
        raised = with(raised, new Raised(Raised.Access.valueOf(fault.access.name())));
      }
      throw new IOException("the test makes this access to the storage fail");
    }
  }

  /** Sends a message now. Its receiver gets the body in {@link Node#step}. */
  public void send(Message message) {
    if (isStarting && files != null && isWriting()) {
      sendAfterWrite(message);
      return;
    }
    noteStack(Stack.At.SEND);
    out().messages = with(out.messages, message);
  }

  /** Sends a message without saying what it means, as a black box does. */
  public void send(int to, JsonElement body) {
    send(new Message(MessageKind.OTHER, to, 0, body));
  }

  /** Sends a message once all writes so far are durable. */
  public void sendAfterWrite(Message message) {
    noteStack(Stack.At.SEND);
    out().messagesAfterWrite = with(out.messagesAfterWrite, message);
  }

  /**
   * Sends a request to {@link Node#serve}, and completes with the body of the response. It fails
   * after the timeout or, with {@code lost-messages} in {@code can}, when the request is lost.
   */
  public CompletableFuture<JsonElement> call(Message request, Duration timeout) {
    return rpc.call(request, timeout);
  }

  /**
   * Hands a committed entry to the state machine. With {@code slow-apply} in {@code can}, it blocks
   * this task while the state machine lags.
   */
  public void apply(Entry entry) {
    while (entry.index > applyLimit) {
      await(nextLimit);
    }
    if (isReported(Report.WRITES)) {
      noteStack(Stack.At.APPLY);
      lastApplied = entry.index;
      out().committed = with(out.committed, entry);
    } else if (entry.kind == null) {
      applyCommand(entry.data);
    }
  }

  /** Hands a command to the state machine, if {@code reports} lacks {@code writes}. */
  public void applyCommand(String command) {
    noteStack(Stack.At.APPLY);
    out().applied = with(out.applied, command);
  }

  /**
   * If {@code reports} lacks {@code writes}: the library has loaded a snapshot of its own, which
   * holds these commands, from the first ever applied.
   */
  public void restore(List<String> commands) {
    out().restored = List.copyOf(commands);
    out.applied = null;
  }

  /** Blocks this task until it has the state at this index, which must be the last one applied. */
  public Snapshot snapshotAt(long index) {
    while (true) {
      out().wantsSnapshot = true;
      wantedSnapshot = new CompletableFuture<>();
      Snapshot offered = await(wantedSnapshot);
      if (offered.index == index) {
        return offered;
      }
      if (offered.index > index) {
        panic("the library wants the state at " + index + ", but has applied " + offered.index);
      }
    }
  }

  /** Whether the run is traced, so that {@link #log} is shown. */
  public boolean isVerbose() {
    return isVerbose;
  }

  /** Shows a line beside the events of a trace. What is logged with SLF4J arrives here too. */
  public void log(String line) {
    if (isVerbose && (log == null || log.size() < LOG_LINES_MAX)) {
      keepInLog(line);
    }
  }

  void keepInLog(String line) {
    if (isShown.test(line)) {
      log = with(log, withoutFolders(line));
    }
  }

  /** Keeps only these lines, for instance to leave out those that differ from run to run. */
  public void filterLog(Predicate<String> filter) {
    isShown = filter;
  }

  /**
   * Reports a violation of a rule of your own, with the stack. The rule has a name such as {@code
   * applies-in-order}. The node goes on.
   */
  public void violate(String rule, String message) {
    Violation violation = new Violation(rule, repeatable(message));
    out().violations = with(out.violations, violation.frames(Blame.framesOf(new Throwable())));
  }

  /** Ends the node with a failure. Use it where the library would swallow an exception. */
  public void panic(String why) {
    fail(why, false, new Throwable());
  }

  /**
   * The library has entered its error state. That counts as a crash if any access to this node's
   * storage has failed, and otherwise as a {@link #panic}.
   */
  public void giveUp(String why) {
    hasFailed = hasEverFailed;
    panic(why);
  }

  /**
   * Like {@link #giveUp}, for a library that only logs the cause. The report has the text and the
   * stack of the last exception that this node has logged as an error with SLF4J, if there is one.
   */
  public void giveUpWithLoggedError(String why) {
    if (loggedError == null) {
      giveUp(why);
      return;
    }
    hasFailed = hasEverFailed;
    fail(why + ": " + loggedError, false, loggedError);
  }

  /** Lets real threads run whose names begin like this, such as one that only updates metrics. */
  public void ignoreThreads(String namePrefix) {
    threads.ignore(namePrefix);
  }

  /** Frees real files and the like when the node crashes. What is added last runs first. */
  public void onStop(Runnable cleanUp) {
    cleanUps.add(0, cleanUp);
  }

  /** An empty real folder until the node crashes. Logs and panics call it {@code FOLDER}. */
  public Path newFolder() {
    Path folder = Scratch.newFolder();
    folders.add(folder);
    return folder;
  }

  /**
   * A real folder for the library's own files, with what a crash has left of them. Each sync in it
   * is a {@link #store}, so use no other way to write. See "Files" in threads/README.md.
   */
  public Path folder() {
    if (files == null) {
      files = openFiles.get();
    }
    return files.path();
  }

  /** Their names differ from run to run. */
  private String withoutFolders(String text) {
    return folders.stream()
        .map(Path::toString)
        .reduce(text, (rest, folder) -> rest.replace(folder, "FOLDER"));
  }

  /** Removes folder names and identity hashes from a text, because they differ between runs. */
  private String repeatable(String text) {
    return withoutFolders(String.valueOf(text)).replaceAll("(?<=[\\w;])@\\p{XDigit}{5,8}\\b", "");
  }

  /** The refusal is null if the operation has succeeded. */
  void endOperation(String request, Throwable refusal) {
    String error = refusal == null ? null : repeatable(refusal.getMessage());
    out().returned = with(out.returned, new Returned(request).error(error));
  }

  void cleanUp() {
    cleanUps.forEach(Runnable::run);
    folders.forEach(folder -> Scratch.remove(folder.toFile()));
  }

  private void noteStack(Stack.At at) {
    if (wantsStacks) {
      blame
          .stackAt(at, new Throwable())
          .filter(stack -> stacks == null || !stacks.contains(stack))
          .ifPresent(stack -> stacks = with(stacks, stack));
    }
  }

  void crash(Throwable failure) {
    crash(failure, "");
  }

  void crash(Throwable failure, String where) {
    if (!scheduler.isStopped()) {
      failure.printStackTrace(Printed.unlogged());
      Optional<String> own = blame.onAdapter(failure);
      fail(own.orElse(failure + where), own.isPresent(), failure);
    }
  }

  void fail(String why, boolean isByAdapter, Throwable cause) {
    if (!scheduler.isStopped()) {
      String text = repeatable(why);
      end = new Output();
      if (hasFailed) {
        end.stopped = text;
      } else if (isByAdapter) {
        end.adapterError = text;
      } else if (files != null && OwnFiles.isOfMachine(text)) {
        end.adapterError =
            "this machine cannot hold the files of all nodes, so make the library's files smaller"
                + " or fewer: "
                + text;
      } else {
        end.panic = text;
        end.stacks = blame.stackOfPanic(cause).map(List::of).orElse(null);
      }
      scheduler.stop();
    }
  }

  /** The next answer, for what has no method here, such as {@code statusAfterWrite}. */
  public Output out() {
    scheduler.requireOwnThread();
    if (out == null) {
      out = new Output();
    }
    return out;
  }

  boolean isReported(Report report) {
    return reports.contains(report);
  }

  /** A library with threads is always in the middle of something, so its adapter must judge. */
  boolean isStoring() {
    return storing > 0 && scheduler.runner == null;
  }

  boolean isWriting() {
    return !writes.isEmpty();
  }

  long lastApplied() {
    return lastApplied;
  }

  boolean hasOutput() {
    return out != null;
  }

  /** Null if there is nothing to say. */
  Output takeOutput() {
    if (end != null) {
      List<Violation> violations = out == null ? null : out.violations;
      out = new Output();
      out.violations = violations;
      out.panic = end.panic;
      out.stopped = end.stopped;
      out.adapterError = end.adapterError;
      out.stacks = end.stacks;
    } else if (stacks != null) {
      out().stacks = stacks;
    }
    if (log != null) {
      out().log = log;
    }
    if (raised != null) {
      out().raised = raised;
    }
    Output taken = out;
    if (taken != null && taken.write != null) {
      storedTerm = taken.write.term == null ? storedTerm : taken.write.term;
      storedVote = taken.write.vote == null ? storedVote : taken.write.vote;
    }
    out = null;
    log = null;
    stacks = null;
    raised = null;
    return taken;
  }

  void written() {
    // Whitewater may guess that there is a write.
    if (!writes.isEmpty()) {
      writes.poll().complete(null);
    }
  }

  void failNext(Call call) {
    failing.put(call.access, call);
  }

  void limitApply(long limit) {
    applyLimit = limit < 0 ? Long.MAX_VALUE : limit;
    CompletableFuture<Void> waiting = nextLimit;
    nextLimit = new CompletableFuture<>();
    waiting.complete(null);
  }

  /** Returns whether a task was waiting for it. */
  boolean offer(Snapshot snapshot) {
    return wantedSnapshot != null && wantedSnapshot.complete(snapshot);
  }

  static <T> List<T> with(List<T> list, T item) {
    List<T> longer = list == null ? new ArrayList<>() : list;
    longer.add(item);
    return longer;
  }
}

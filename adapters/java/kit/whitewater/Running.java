package whitewater;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import whitewater.Protocol.Call;
import whitewater.Protocol.Failed;
import whitewater.Protocol.Members;
import whitewater.Protocol.Output;
import whitewater.Protocol.OwnValue;
import whitewater.Protocol.Progress;
import whitewater.Protocol.Read;
import whitewater.Protocol.Report;
import whitewater.Protocol.ShutDown;
import whitewater.Protocol.Status;

/** A node from its start to its crash. Turns calls into tasks, and what follows into answers. */
final class Running {
  private static final int TASKS_PER_CALL_MAX = 1_000_000;

  final Host host;
  private final BiFunction<Host, Call, Node> starter;
  private final Set<String> reading = new HashSet<>();

  /** The proposals, reads and membership changes that wait for the library. */
  private final Set<Call> open = new HashSet<>();

  private boolean hasShutDown;
  private Node node;

  /** The call that is being answered. */
  private Call current;

  private String refusal;
  private int taskCount;

  /** The status before the task that is running, or that is in {@link Host#store}. */
  private Status betweenTasks;

  // What was last reported.
  private Status status;
  private Members members;
  private List<Progress> progress;
  private String view;
  private ShutDown shutDown;
  private final OwnValues own = new OwnValues();

  Running(Host host, BiFunction<Host, Call, Node> starter) {
    this.host = host;
    this.starter = starter;
  }

  void begin(Call call) {
    current = call;
    refusal = null;
    taskCount = 0;
    Printed.listen(host.isVerbose());
    host.scheduler.isHeld &= call.call != Call.Name.WRITTEN;
    if (call.call == Call.Name.STOP) {
      host.scheduler.stop();
    } else if (node != null || call.call == Call.Name.START) {
      host.scheduler.post(() -> make(call));
    }
  }

  /** Null when the call can be answered. */
  Runnable nextTask() {
    if (++taskCount == TASKS_PER_CALL_MAX) {
      host.panic("its tasks start each other without end, although no time passes");
    }
    Runnable task = host.scheduler.next();
    Scheduler.Runner runner = host.scheduler.runner;
    if (task != null && runner != null) {
      return () -> guard(() -> runner.run(task));
    }
    if (task != null && canAskStatus()) {
      guard(() -> betweenTasks = statusOfNode());
    }
    return task == null ? null : () -> guard(task);
  }

  private boolean canAskStatus() {
    return node != null && !host.isStoring() && !host.scheduler.isStopped();
  }

  /** Null if the node wants nothing. */
  Output answer() {
    if (current.call == Call.Name.STOP) {
      host.cleanUp();
    }
    if (node != null && !host.scheduler.isStopped()) {
      Scheduler.Runner runner = host.scheduler.runner;
      guard(runner == null ? this::report : () -> runner.inspect(this::report));
    } else if (refusal != null) {
      host.out().refused = refusal;
    } else if (current.call == Call.Name.START) {
      String why = "the function that starts it waits: move that part into a task of an executor";
      host.fail(why, true, new Throwable());
    }
    if (host.files != null && host.hasOutput() && !host.scheduler.isStopped()) {
      host.files.finish(host.out());
    }
    Printed.take().forEach(host::keepInLog);
    return host.takeOutput();
  }

  private void make(Call call) {
    try {
      dispatch(call);
    } catch (Refusal e) {
      settle(call, e);
    }
  }

  private void dispatch(Call call) {
    switch (call.call) {
      case START -> start(call);
      case TICK -> {
        host.scheduler.advance(host.ticks(1).toNanos());
        node.tick();
      }
      case STEP -> {
        if (Rpc.carries(call.body)) {
          host.rpc.receive(call.body.getAsJsonObject(), node);
        } else {
          node.step(call.body);
        }
      }
      case LOST -> {
        if (Rpc.carries(call.body)) {
          host.rpc.lose(call.body.getAsJsonObject());
        } else {
          node.lost(call.body);
        }
      }
      case WRITTEN -> host.written();
      case PROPOSE -> request(call, () -> node.propose(call.data));
      case READ -> read(call);
      case CHANGE -> request(call, () -> node.change(call.members));
      case TRANSFER -> watch(call, node.transfer(call.to));
      case CAMPAIGN -> node.campaign(Boolean.TRUE.equals(call.force));
      case STEP_DOWN -> node.stepDown();
      case FORGET_LEADER -> node.forgetLeader();
      case CONFIGURE -> node.configure(call.options);
      case TIMEOUT -> node.timeout(call.ticks);
      case SNAPSHOT -> {
        if (!host.offer(call.snapshot)) {
          node.snapshot(call.snapshot);
        }
      }
      case COMPACT -> node.compact(call.index);
      case DELIVERED -> node.delivered(call.to, call.arrived);
      case UNREACHABLE -> node.unreachable(call.to);
      case APPLY -> host.limitApply(call.limit);
      case FAIL_STORAGE -> host.failNext(call);
      case SHUTDOWN -> watch(call, node.shutdown().thenRun(() -> hasShutDown = true));
      case OPERATE -> watch(call, node.operate(call.name, call.value));
      default -> throw new IllegalArgumentException("no node takes the call " + call.call);
    }
  }

  private void start(Call call) {
    host.isStarting = true;
    node = starter.apply(host, call);
    host.isStarting = false;
    // Syncs during the start did not block, so the node must not run until they are durable.
    host.scheduler.isHeld = host.files != null && host.isWriting();
  }

  /** The call may be repeated while the library is working on it. */
  private void read(Call call) {
    if (reading.add(call.request)) {
      boolean byLease = Boolean.TRUE.equals(call.lease);
      request(call, () -> node.read(byLease).thenAccept(index -> confirm(call.request, index)));
    }
  }

  private void confirm(String request, long index) {
    host.out().reads = Host.with(host.out().reads, new Read(request, index));
  }

  /** The call is open from the start, because the library may block before it returns a future. */
  private void request(Call call, Supplier<CompletionStage<?>> making) {
    open.add(call);
    watch(call, making.get());
  }

  private void watch(Call call, CompletionStage<?> outcome) {
    outcome.whenComplete((result, failure) ->
        settle(call, failure instanceof CompletionException ? failure.getCause() : failure));
  }

  private void settle(Call call, Throwable failure) {
    open.remove(call);
    if (call.call == Call.Name.READ) {
      reading.remove(call.request);
    }
    if (call.call == Call.Name.OPERATE && (failure == null || failure instanceof Refusal)) {
      host.endOperation(call.request, failure);
    } else if (failure instanceof Refusal && call == current) {
      refusal = failure.getMessage();
    } else if (failure instanceof Refusal) {
      reportFailed(call, failure.getMessage());
    } else if (failure != null) {
      host.crash(failure);
    }
  }

  private void reportFailed(Call call, String why) {
    Failed failed =
        switch (call.call) {
          case PROPOSE -> new Failed(Failed.Name.PROPOSE, call.data, why);
          case READ -> new Failed(Failed.Name.READ, call.request, why);
          case CHANGE -> new Failed(Failed.Name.CHANGE, call.request, why);
          default -> null;
        };
    if (failed != null) {
      host.out().failed = Host.with(host.out().failed, failed);
    }
  }

  private void report() {
    Status newStatus = host.isStoring() ? statusBeforeStore() : statusOfNode();
    if (host.hasOutput() && host.out().statusAfterWrite != null) {
      status = host.out().statusAfterWrite;
    } else if (newStatus != null && !newStatus.equals(status)) {
      status = newStatus;
      host.out().status = status;
      // A new leader may begin with the numbers of its last term.
      progress = null;
    }
    List<Progress> newProgress = host.isStoring() ? null : node.progress();
    if (newProgress != null && !newProgress.equals(progress)) {
      progress = List.copyOf(newProgress);
      host.out().progress = progress;
    }
    if (hasShutDown && (shutDown == null || shutDown.open() != open.size())) {
      shutDown = new ShutDown(open.size());
      host.out().shutDown = shutDown;
    }
    // `refused` promises that nothing has changed.
    if (refusal != null && host.hasOutput()) {
      reportFailed(current, refusal);
    } else if (refusal != null) {
      host.out().refused = refusal;
    }
    String newView = host.isVerbose() && !host.isStoring() ? node.view() : null;
    if (newView != null && !newView.equals(view)) {
      view = newView;
      host.out().view = view;
    }
    List<OwnValue> changed = host.isStoring() ? List.of() : own.news(node.own());
    if (!changed.isEmpty()) {
      host.out().own = changed;
    }
  }

  /** Null if the adapter reports none. */
  private Status statusOfNode() {
    if (!host.isReported(Report.STATUS)) {
      return null;
    }
    Status now = node.status();
    if (now != null && now.members() != null) {
      now = now.members(keptCopyOf(now.members()));
    }
    return host.isReported(Report.WRITES)
        ? now
        : new Status(now.role(), now.term(), -1, now.leader(), 0, now.members());
  }

  /** The same object while the configuration stays, even if the library changes its own lists. */
  private Members keptCopyOf(Members now) {
    if (members == null
        || !Objects.equals(members.voters, now.voters)
        || !Objects.equals(members.outgoing, now.outgoing)
        || !Objects.equals(members.learners, now.learners)) {
      members = new Members(copyOf(now.voters));
      members.outgoing(copyOf(now.outgoing)).learners(copyOf(now.learners));
    }
    return members;
  }

  private static List<Integer> copyOf(List<Integer> ids) {
    return ids == null ? null : List.copyOf(ids);
  }

  /** The library is in the middle of a call, where its fields need not agree with each other. */
  private Status statusBeforeStore() {
    Status old = betweenTasks;
    if (old == null || old.commit() >= host.lastApplied()) {
      return old;
    }
    long commit = host.lastApplied();
    return new Status(old.role(), old.term(), old.vote(), old.leader(), commit, old.members());
  }

  private void guard(Runnable task) {
    try {
      task.run();
    } catch (Throwable failure) {
      host.crash(failure);
    }
  }
}

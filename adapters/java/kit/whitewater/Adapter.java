package whitewater;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Output;
import whitewater.Protocol.SettingRange;
import whitewater.Protocol.SettingValue;
import whitewater.Protocol.TickAnswer;

/** Reads the calls of Whitewater, hands them to your nodes, and writes their answers. */
public final class Adapter {
  static {
    ImmutableOrder.fix();
  }

  /** Turns the protocol's types, and records of your own, into JSON and back. */
  public static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

  private final About about;
  private final BiFunction<Host, Call, Node> starter;
  private final Blame blame;
  private final BufferedReader input;
  private final Writer output;
  private final Threads threads = new Threads(this::nextTask);
  private final Map<Integer, Running> nodes = new HashMap<>();

  // A call's progress is kept in fields, because another thread goes on when a task waits.
  private Call call;
  private Running active;
  private TickAnswer ticked;

  /** Of the active node in {@code call.nodes}. */
  private int position;

  private Adapter(
      About about, BiFunction<Host, Call, Node> starter, Blame blame, Reader input, Writer output) {
    this.about = about;
    this.blame = blame;
    this.starter = starter;
    this.input = new BufferedReader(input, 1 << 16);
    this.output = new BufferedWriter(output, 1 << 16);
  }

  /**
   * Answers calls until standard input ends, and then exits. The starter makes a node from what its
   * disk holds. If it throws a {@link Refusal}, the test is skipped, or fails at a restart.
   *
   * <p>An exception is reported as an error of the adapter if the adapter's code has thrown it.
   * That is the class that calls this method, and the packages in {@code own}.
   */
  public static void run(About about, BiFunction<Host, Call, Node> starter, Package... own) {
    Printed.install();
    Logs.install();
    try {
      serve(
          about,
          starter,
          new InputStreamReader(System.in, StandardCharsets.UTF_8),
          new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), StandardCharsets.UTF_8),
          own);
    } catch (CompletionException e) {
      System.err.println(e.getCause());
      System.exit(1);
    }
    System.exit(0);
  }

  /** The value that a node starts with, for one of the {@code settings} of {@link About}. */
  public static int valueOf(SettingRange setting, Call start) {
    return Stream.ofNullable(start.settings)
        .flatMap(List::stream)
        .filter(chosen -> chosen.name().equals(setting.name))
        .map(SettingValue::value)
        .findFirst()
        .orElse(setting.usual);
  }

  /** Answers the calls of any input, and returns at its end. */
  public static void serve(
      About about,
      BiFunction<Host, Call, Node> starter,
      Reader input,
      Writer output,
      Package... own) {
    new Adapter(about, starter, new Blame(own), input, output).threads.run();
  }

  /** Null when the input has ended. */
  private Runnable nextTask() {
    try {
      while (active != null || readCall()) {
        Runnable task = active == null ? null : active.nextTask();
        if (task != null) {
          return task;
        }
        if (active != null) {
          checkThreads();
          take(active.answer());
        }
      }
      return null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For speed, only once in each tick. */
  private void checkThreads() {
    boolean isDue = call.call != Call.Name.TICK || position == 0;
    String complaint = isDue ? threads.complaint() : null;
    if (complaint != null) {
      active.host.fail(complaint, true, new Throwable());
    }
  }

  private boolean readCall() throws IOException {
    // Several calls may come at once. Their answers go back together.
    if (!input.ready()) {
      output.flush();
    }
    String line = input.readLine();
    if (line == null) {
      output.flush();
      return false;
    }
    call = parse(line);
    switch (call.call) {
      case HELLO -> write(about);
      case START -> {
        nodes.put(call.node, new Running(new Host(about, call, threads, blame), starter));
        activate(call.node);
      }
      case TICK -> {
        ticked = new TickAnswer(call.nodes.isEmpty() ? call.count : 0);
        position = call.nodes.size();
        tickNext();
      }
      case STOP -> {
        activate(call.node);
        nodes.remove(call.node);
      }
      default -> activate(call.node);
    }
    return true;
  }

  private static Call parse(String line) {
    Call parsed;
    try {
      parsed = JSON.fromJson(line, Call.class);
    } catch (JsonParseException e) {
      parsed = null;
    }
    if (parsed == null || parsed.call == null) {
      throw new IllegalArgumentException(
          "this is no call of Whitewater; try `whitewater check-adapter COMMAND`: " + line);
    }
    return parsed;
  }

  private void activate(Integer number) {
    active = nodes.get(number);
    if (active == null) {
      throw new IllegalArgumentException("node " + number + " was not started, or has stopped");
    }
    Logs.directTo(active.host);
    active.begin(call);
  }

  private void take(Output out) throws IOException {
    active = null;
    if (call.call != Call.Name.TICK) {
      write(out == null || call.call == Call.Name.STOP ? Map.of() : out);
      return;
    }
    if (out != null) {
      out.node = call.nodes.get(position);
      ticked.outputs = Host.with(ticked.outputs, out);
    }
    position++;
    tickNext();
  }

  /** The ticks end after the first one in which a node wants something. */
  private void tickNext() throws IOException {
    if (position == call.nodes.size()) {
      if (ticked.ticks >= call.count || ticked.outputs != null) {
        write(ticked);
        return;
      }
      ticked.ticks++;
      position = 0;
    }
    activate(call.nodes.get(position));
  }

  private void write(Object answer) throws IOException {
    StringBuilder line = new StringBuilder(256);
    JSON.toJson(answer, line);
    output.append(line.append('\n'));
  }
}

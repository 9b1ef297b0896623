package raft;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import raft.Raft.LogEntry;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Setting;
import whitewater.Protocol.Write;
import whitewater.Refusal;

/** Connects {@link Raft} to Whitewater. To connect another library, change this file. */
public final class Main implements Node, Raft.Environment {
  private static final Map<String, Class<? extends Rpc>> TYPES =
      Map.of(
          "VoteRequest", Rpc.VoteRequest.class,
          "VoteResponse", Rpc.VoteResponse.class,
          "AppendRequest", Rpc.AppendRequest.class,
          "AppendResponse", Rpc.AppendResponse.class);

  private final Host host;
  private final ScheduledExecutorService executor;
  private final Raft raft;

  /** Declares the library and its capabilities, and then answers calls. */
  public static void main(String[] args) {
    // As `java -ea` does, this turns on the assertions of classes that are not loaded yet.
    ClassLoader.getSystemClassLoader().setDefaultAssertionStatus(true);
    List<Setting> options = List.of(Setting.ELECTION_TIMEOUT_TICKS_MAX);
    About about = new About(5, "Raft.java", "1", List.of(), options);
    Adapter.run(about.reports(List.of()), Main::new);
  }

  /** Starts a node from its persisted state. */
  private Main(Host host, Call start) {
    this.host = host;
    executor = host.newExecutor(1);
    int min = start.options.electionTimeoutTicksMin;
    int max = start.options.electionTimeoutTicksMax;
    Raft.Config config =
        new Raft.Config(
            start.id,
            start.members.voters,
            host.ticks(start.options.heartbeatTicks),
            () -> host.ticks(host.random().nextInt(min, max + 1)));
    Raft.Stored stored =
        start.state == null
            ? new Raft.Stored(0, Raft.NOBODY, List.of())
            : Adapter.JSON.fromJson(start.state, Raft.Stored.class);
    raft = new Raft(config, stored, this, executor);
  }

  // What Whitewater asks of the library.

  @Override
  public CompletionStage<?> propose(String data) {
    return CompletableFuture.runAsync(
        () -> {
          if (!raft.propose(data)) {
            throw new Refusal("only a leader takes commands");
          }
        },
        executor);
  }

  @Override
  public void step(JsonElement body) {
    String type = body.getAsJsonObject().get("type").getAsString();
    executor.execute(() -> raft.receive(Adapter.JSON.fromJson(body, TYPES.get(type))));
  }

  // What the library asks of its host.

  @Override
  public void store(Raft.Stored stored) {
    Raft.Stored all = new Raft.Stored(stored.term(), stored.vote(), raft.entries());
    host.store(new Write().state(Adapter.JSON.toJson(all)));
  }

  @Override
  public void apply(LogEntry entry) {
    if (entry.command() != null) {
      host.applyCommand(entry.command());
    }
  }

  @Override
  public void send(int to, Rpc rpc) {
    JsonObject body = Adapter.JSON.toJsonTree(rpc).getAsJsonObject();
    body.addProperty("type", rpc.getClass().getSimpleName());
    host.send(to, body);
  }
}

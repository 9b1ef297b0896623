package raft;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import raft.Raft.LogEntry;
import whitewater.Adapter;
import whitewater.Host;
import whitewater.Node;
import whitewater.Protocol.About;
import whitewater.Protocol.Call;
import whitewater.Protocol.Report;
import whitewater.Protocol.Role;
import whitewater.Protocol.Setting;
import whitewater.Protocol.Status;
import whitewater.Refusal;

/**
 * The example Raft on a {@link FileStore}, for adapters/files/check.sh. The first argument is the
 * step that the store leaves out. With a second one, the adapter declares unseen syncs.
 */
public final class WithFiles implements Node, Raft.Environment {
  private final Host host;
  private final ScheduledExecutorService executor;
  private final FileStore store;
  private final Raft raft;
  private Status status;
  private boolean isStoring;

  public static void main(String[] args) {
    List<Setting> options = List.of(Setting.ELECTION_TIMEOUT_TICKS_MAX);
    About about = new About(5, "Raft.java with files", "1", List.of(), options);
    about.reports(List.of(Report.STATUS)).unseenSyncs(args.length > 1 ? "its store" : null);
    Adapter.run(about, (host, start) -> new WithFiles(host, start, args[0]));
  }

  private WithFiles(Host host, Call start, String omitted) {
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
    try {
      store = new FileStore(host.folder(), omitted);
      raft = new Raft(config, store.load(), this, executor);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Status status() {
    if (!isStoring) {
      status = new Status(Role.valueOf(raft.role.name()), raft.currentTerm, -1, raft.leader, 0);
    }
    return status;
  }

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
    String name = body.getAsJsonObject().get("type").getAsString();
    for (Class<?> type : Rpc.class.getDeclaredClasses()) {
      if (type.getSimpleName().equals(name)) {
        executor.execute(() -> raft.receive((Rpc) Adapter.JSON.fromJson(body, type)));
      }
    }
  }

  @Override
  public void store(Raft.Stored stored) {
    isStoring = true;
    try {
      store.save(stored);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    isStoring = false;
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

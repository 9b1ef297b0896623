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
import whitewater.Protocol.Entry;
import whitewater.Protocol.Message;
import whitewater.Protocol.MessageKind;
import whitewater.Protocol.Role;
import whitewater.Protocol.Setting;
import whitewater.Protocol.Status;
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

  /** Says what the implementation is and can do, and then answers calls. */
  public static void main(String[] args) {
    List<Setting> options = List.of(Setting.ELECTION_TIMEOUT_TICKS_MAX);
    Adapter.run(new About(2, "Raft.java", "1", List.of(), options), Main::new);
  }

  /** Starts a node with what its disk holds. */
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
    List<LogEntry> entries = start.entries.stream().map(Main::logEntryOf).toList();
    raft = new Raft(config, new Raft.Stored(start.term, start.vote, entries), this, executor);
  }

  // What Whitewater asks of the library.

  @Override
  public Status status() {
    Role role = Role.valueOf(raft.role.name());
    return new Status(role, raft.currentTerm, raft.votedFor, raft.leader, raft.commitIndex);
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
    String type = body.getAsJsonObject().get("type").getAsString();
    executor.execute(() -> raft.receive(Adapter.JSON.fromJson(body, TYPES.get(type))));
  }

  // What the library asks of its host.

  @Override
  public void store(Raft.Stored stored) {
    host.write().term(stored.term()).vote(stored.vote());
    host.append(stored.entries().stream().map(Main::entryOf).toList());
    host.flush();
  }

  @Override
  public void apply(LogEntry entry) {
    host.apply(entryOf(entry));
  }

  /** Only the body is delivered. The rest tells checks and diagrams what it says. */
  @Override
  public void send(int to, Rpc rpc) {
    JsonObject body = Adapter.JSON.toJsonTree(rpc).getAsJsonObject();
    body.addProperty("type", rpc.getClass().getSimpleName());
    Message message = new Message(MessageKind.OTHER, to, rpc.term(), body);
    if (rpc instanceof Rpc.VoteRequest request) {
      message.kind = MessageKind.VOTE_REQUEST;
      message.index(request.lastLogIndex()).logTerm(request.lastLogTerm());
    } else if (rpc instanceof Rpc.VoteResponse response) {
      message.kind = MessageKind.VOTE_RESPONSE;
      message.refused(!response.granted());
    } else if (rpc instanceof Rpc.AppendRequest request) {
      message.kind = MessageKind.APPEND_REQUEST;
      message.index(request.prevLogIndex()).logTerm(request.prevLogTerm());
      message.entries(request.entries().size()).commit(request.leaderCommit());
    } else if (rpc instanceof Rpc.AppendResponse response) {
      message.kind = MessageKind.APPEND_RESPONSE;
      message.index(response.index()).refused(!response.success());
    }
    host.send(message);
  }

  private static Entry entryOf(LogEntry entry) {
    Entry plain = new Entry(entry.index(), entry.term());
    return entry.command() == null ? plain.kind(Entry.Kind.NO_OP) : plain.data(entry.command());
  }

  private static LogEntry logEntryOf(Entry entry) {
    return new LogEntry(Math.toIntExact(entry.index), entry.term, entry.data);
  }
}

package findings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a leader that is elected in a joint configuration leaves it at once. */
class SplitBrainTest {
  private static final RaftGroupId GROUP = RaftGroupId.randomId();
  private static final Set<String> LEFT = Set.of("n0", "n3");

  private final List<RaftPeer> peers = new ArrayList<>();
  private final List<RaftServer> servers = new CopyOnWriteArrayList<>();
  private volatile boolean appendsAreCut;
  private volatile boolean votesAreCut;

  private interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  @Test
  void onlyOneSideOfAPartitionCommits(@TempDir Path folder)
      throws IOException, InterruptedException {
    injectFaults();
    for (int id = 0; id < 4; id++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        String address = "127.0.0.1:" + free.getLocalPort();
        peers.add(RaftPeer.newBuilder().setId("n" + id).setAddress(address).build());
      }
    }
    for (int id = 0; id < 4; id++) {
      start(id, folder.resolve("n" + id));
    }
    await(() -> write(0));

    // n0 begins to replace n2 by n3. Only n3 gets the joint configuration.
    await(() -> {
      requestChange();
      return appendsAreCut;
    });

    // n0 steps down, and wins the next election with both majorities. Then the partition is full.
    long term = info(0).getCurrentTerm();
    await(() -> info(0).isLeader() && info(0).getCurrentTerm() > term);
    votesAreCut = true;

    // n1 and n2 are a majority of the only configuration that they know.
    await(() -> write(1) || write(2));
    for (int tries = 0; tries < 20; tries++) {
      assertFalse(write(0), "split brain: both {n0, n3} and {n1, n2} acknowledge writes");
      Thread.sleep(500);
    }
  }

  @AfterEach
  void stop() throws IOException {
    for (RaftServer server : servers) {
      server.close();
    }
  }

  /** A request fails at its receiver if it crosses a cut. Until the end, only n0 gets votes. */
  private void injectFaults() {
    CodeInjectionForTesting.put(
        "RaftServerImpl.appendEntries",
        (to, from, arguments) -> {
          if (((AppendEntriesRequestProto) arguments[1])
              .getEntriesList().stream()
                  .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() > 0)) {
            appendsAreCut = true;
          }
          return failIf(appendsAreCut && crosses(from, to));
        });
    CodeInjectionForTesting.put(
        "RaftServerImpl.requestVote",
        (to, from, arguments) -> failIf(votesAreCut ? crosses(from, to) : !"n0".equals("" + from)));
  }

  private static boolean crosses(Object from, Object to) {
    return LEFT.contains("" + from) != LEFT.contains("" + to);
  }

  private static boolean failIf(boolean isLost) {
    if (isLost) {
      throw new IllegalStateException("the request is lost");
    }
    return true;
  }

  private List<RaftPeer> voters(int... ids) {
    return IntStream.of(ids).mapToObj(peers::get).toList();
  }

  private void start(int id, Path folder) throws IOException {
    RaftProperties properties = new RaftProperties();
    properties.set("raft.grpc.server.host", "127.0.0.1");
    properties.set("raft.grpc.server.port", peers.get(id).getAddress().split(":")[1]);
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    // The default timeouts are too short for a busy machine.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
    servers.add(
        RaftServer.newBuilder()
            .setServerId(peers.get(id).getId())
            .setGroup(RaftGroup.valueOf(GROUP, id < 3 ? voters(0, 1, 2) : voters()))
            .setOption(StartupOption.FORMAT)
            .setProperties(properties)
            .setStateMachine(new BaseStateMachine())
            .build());
    servers.get(id).start();
  }

  private DivisionInfo info(int id) throws IOException {
    return servers.get(id).getDivision(GROUP).getInfo();
  }

  /** Repeating the request does no harm. */
  private void requestChange() throws IOException {
    var request =
        new SetConfigurationRequest(
            ClientId.randomId(), peers.get(0).getId(), GROUP, 0, voters(0, 1, 3));
    servers.get(0).setConfigurationAsync(request);
  }

  private boolean write(int id) throws IOException, InterruptedException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(peers.get(id).getId())
            .setGroupId(GROUP)
            .setMessage(Message.valueOf("a command"))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      return servers.get(id).submitClientRequestAsync(request).get(5, TimeUnit.SECONDS).isSuccess();
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  private static void await(Condition condition) throws IOException, InterruptedException {
    for (int tries = 0; !condition.holds(); tries++) {
      assertTrue(tries < 600, "the setup of the test has failed");
      Thread.sleep(200);
    }
  }
}

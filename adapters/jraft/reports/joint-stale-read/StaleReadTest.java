package findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fails while a leader in a joint configuration confirms a read with the new voters alone. */
class StaleReadTest {
  private static final int SHORT_MILLIS = 2000;
  private static final int LONG_MILLIS = 600_000;

  private final List<PeerId> peers = new ArrayList<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<Register> registers = new ArrayList<>();

  /** These nodes are cut off from the others. */
  private volatile Set<Integer> side = Set.of();

  private static final class Register extends StateMachineAdapter {
    volatile String value;

    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        value = UTF_8.decode(entries.getData().duplicate()).toString();
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
      }
    }
  }

  @Test
  @Timeout(240)
  void readSeesAnAcknowledgedWrite(@TempDir Path folder) throws IOException, InterruptedException {
    for (int id = 0; id < 4; id++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        peers.add(new PeerId("127.0.0.1", free.getLocalPort()));
      }
    }
    for (int id = 0; id < 4; id++) {
      start(id, Files.createDirectory(folder.resolve("n" + id)));
    }
    // Timeouts only decide who campaigns when. ReadOnlySafe does not depend on them.
    nodes.get(0).resetElectionTimeoutMs(SHORT_MILLIS);
    await(() -> write(0, "old"));
    nodes.get(0).resetElectionTimeoutMs(LONG_MILLIS);

    // n0 begins to replace n2 by n3, but reaches only n3.
    side = Set.of(0, 3);
    nodes.get(0).changePeers(voters(0, 1, 3), status -> {});
    await(() -> nodes.get(0).listPeers().contains(peers.get(3)));

    // n1 and n2 are a majority of the old voters.
    nodes.get(1).resetElectionTimeoutMs(SHORT_MILLIS);
    nodes.get(2).resetElectionTimeoutMs(SHORT_MILLIS);
    await(() -> write(1, "new"));

    CompletableFuture<Boolean> isConfirmed = new CompletableFuture<>();
    nodes
        .get(0)
        .readIndex(
            new byte[0],
            new ReadIndexClosure(10_000) {
              @Override
              public void run(Status status, long index, byte[] context) {
                isConfirmed.complete(status.isOk());
              }
            });
    if (isConfirmed.join()) {
      assertEquals("new", registers.get(0).value, "a confirmed read is stale");
    }
  }

  private Configuration voters(int... ids) {
    return new Configuration(IntStream.of(ids).mapToObj(peers::get).toList());
  }

  private void start(int id, Path folder) {
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(id == 0 ? SHORT_MILLIS : LONG_MILLIS);
    options.setInitialConf(id < 3 ? voters(0, 1, 2) : voters());
    options.setLogUri(folder.resolve("log").toString());
    options.setRaftMetaUri(folder.resolve("meta").toString());
    registers.add(new Register());
    options.setFsm(registers.get(id));
    RpcServer server = RpcFactoryHelper.rpcFactory().createRpcServer(peers.get(id).getEndpoint());
    RaftRpcServerFactory.addRaftRequestProcessors(
        proxy(
            RpcServer.class,
            (method, arguments) -> {
              if (arguments[0] instanceof RpcProcessor<?> processor
                  && method.getName().equals("registerProcessor")) {
                arguments[0] = behindPartition(id, processor);
              }
              return method.invoke(server, arguments);
            }));
    nodes.add(new RaftGroupService("group", peers.get(id), options, server).start());
  }

  private RpcProcessor<?> behindPartition(int id, RpcProcessor<?> processor) {
    return proxy(
        RpcProcessor.class,
        (method, arguments) ->
            method.getName().equals("handleRequest") && isDropped((Message) arguments[1], id)
                ? null
                : method.invoke(processor, arguments));
  }

  private boolean isDropped(Message request, int to) {
    var field = request.getDescriptorForType().findFieldByName("server_id");
    if (field == null) {
      return false;
    }
    int from = peers.indexOf(PeerId.parsePeer((String) request.getField(field)));
    // The vote must not split, so n2 never campaigns.
    return from == 2 || side.contains(from) != side.contains(to);
  }

  private interface Handler {
    Object handle(java.lang.reflect.Method method, Object[] arguments)
        throws ReflectiveOperationException;
  }

  private static <T> T proxy(Class<T> type, Handler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> handler.handle(method, arguments)));
  }

  private boolean write(int id, String value) {
    CompletableFuture<Status> result = new CompletableFuture<>();
    nodes.get(id).apply(new Task(ByteBuffer.wrap(value.getBytes(UTF_8)), result::complete));
    return result.join().isOk();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    for (int tries = 0; !condition.getAsBoolean(); tries++) {
      assertTrue(tries < 1000, "the setup of the test has failed");
      Thread.sleep(100);
    }
  }
}

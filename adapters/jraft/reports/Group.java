package findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Nodes on loopback, with Bolt and RocksDB. A test decides which requests arrive. */
final class Group {
  static final int SHORT_MILLIS = 2000;
  static final int LONG_MILLIS = 600_000;

  final List<PeerId> peers = new ArrayList<>();
  private final Path root;
  private final Map<Integer, RaftGroupService> services = new HashMap<>();

  /** The only node whose vote requests arrive, so that no vote splits. */
  volatile int candidate;

  volatile Filter filter = (from, to, request) -> true;

  interface Filter {
    boolean passes(int from, int to, Message request);
  }

  private static final class Machine extends StateMachineAdapter {
    final List<String> applied = new CopyOnWriteArrayList<>();

    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        applied.add(UTF_8.decode(entries.getData().duplicate()).toString());
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
      }
    }
  }

  Group(Path root, int size) throws IOException {
    this.root = root;
    for (int id = 0; id < size; id++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        peers.add(new PeerId("127.0.0.1", free.getLocalPort()));
      }
    }
  }

  Node node(int id) {
    return services.get(id).getRaftNode();
  }

  List<String> applied(int id) {
    return List.copyOf(((Machine) node(id).getOptions().getFsm()).applied);
  }

  void cutOff(Set<Integer> side) {
    filter = (from, to, request) -> side.contains(from) == side.contains(to);
  }

  void stop(int id) throws InterruptedException {
    services.get(id).shutdown();
    services.get(id).join();
  }

  Configuration voters(int... ids) {
    return new Configuration(IntStream.of(ids).mapToObj(peers::get).toList());
  }

  void start(int id, Configuration first, int timeoutMillis) throws IOException {
    Path folder = Files.createDirectories(root.resolve("n" + id));
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(timeoutMillis);
    options.setInitialConf(first);
    options.setLogUri(folder.resolve("log").toString());
    options.setRaftMetaUri(folder.resolve("meta").toString());
    options.setFsm(new Machine());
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
    services.put(id, new RaftGroupService("group", peers.get(id), options, server));
    services.get(id).start();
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
    boolean isRival = request instanceof RequestVoteRequest && from != candidate;
    return isRival || !filter.passes(from, to, request);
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

  boolean write(int id, String value) {
    return propose(id, value).join().isOk();
  }

  CompletableFuture<Status> propose(int id, String value) {
    CompletableFuture<Status> result = new CompletableFuture<>();
    node(id).apply(new Task(ByteBuffer.wrap(value.getBytes(UTF_8)), result::complete));
    return result;
  }

  static void await(BooleanSupplier condition) throws InterruptedException {
    for (int tries = 0; !condition.getAsBoolean(); tries++) {
      assertTrue(tries < 1000, "the setup of the test has failed");
      Thread.sleep(100);
    }
  }
}

package adapter;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.ConnectionClosedEventListener;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import com.google.gson.JsonElement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeoutException;
import whitewater.Host;
import whitewater.Protocol.Message;

/** Stands in for Bolt. The library's request processors and their threads stay. */
public final class Network implements RpcClient {
  /** Each node has its own static fields. */
  private static Network own;

  private final Host host;
  private final Map<String, RpcProcessor<Object>> processors = new HashMap<>();

  /** Found by the library's service loader. */
  @SPI
  public static final class Factory implements RaftRpcFactory {
    @Override
    public void registerProtobufSerializer(String name, Object... arguments) {}

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
      return own;
    }

    @Override
    public RpcServer createRpcServer(Endpoint at, ConfigHelper<RpcServer> helper) {
      return own.new Listener();
    }
  }

  private final class Listener implements RpcServer {
    @Override
    @SuppressWarnings("unchecked")
    public void registerProcessor(RpcProcessor<?> processor) {
      processors.put(processor.interest(), (RpcProcessor<Object>) processor);
    }

    @Override
    public void registerConnectionClosedEventListener(ConnectionClosedEventListener listener) {}

    @Override
    public boolean init(Void none) {
      return true;
    }

    @Override
    public boolean isStarted() {
      return true;
    }

    @Override
    public int boundPort() {
      return 0;
    }

    @Override
    public void shutdown() {}
  }

  private record Exchange(CompletableFuture<Object> response) implements RpcContext {
    @Override
    public void sendResponse(Object sent) {
      response.complete(sent);
    }

    @Override
    public Connection getConnection() {
      return null;
    }

    @Override
    public String getRemoteAddress() {
      return "a peer";
    }
  }

  Network(Host host) {
    this.host = host;
    own = this;
    RaftRpcServerFactory.addRaftRequestProcessors(new Listener());
  }

  Message serve(JsonElement body) {
    Object request = Wire.parse(body);
    String type = request.getClass().getName();
    RpcProcessor<Object> processor = processors.get(type);
    Executor executor = null;
    if (request instanceof AppendEntriesRequest append) {
      var header = AppendEntriesRequestHeader.newBuilder().setGroupId(append.getGroupId());
      header.setPeerId(append.getPeerId()).setServerId(append.getServerId());
      executor = processor.executorSelector().select(type, header.build());
    }
    Exchange exchange = new Exchange(new CompletableFuture<>());
    (executor == null ? ForkJoinPool.commonPool() : executor)
        .execute(() -> processor.handleRequest(exchange, request));
    return Wire.responseOf(request, exchange.response.join());
  }

  @Override
  public void invokeAsync(
      Endpoint to, Object request, InvokeContext context, InvokeCallback done, long millis) {
    host.call(Wire.requestOf(Entries.idAt(to.getPort()), request), Duration.ofMillis(millis))
        .whenComplete((body, failure) -> {
          Object response = failure == null ? Wire.parse(body) : null;
          done.executor().execute(() -> done.complete(response, errorOf(failure)));
        });
  }

  private static Throwable errorOf(Throwable failure) {
    if (failure instanceof TimeoutException) {
      return new InvokeTimeoutException(failure.getMessage());
    }
    return failure == null ? null : new RemotingException(failure.getMessage());
  }

  @Override
  public Object invokeSync(Endpoint to, Object request, InvokeContext context, long millis) {
    throw new UnsupportedOperationException("the library pings only without a connection");
  }

  @Override
  public boolean checkConnection(Endpoint to) {
    return true;
  }

  @Override
  public boolean checkConnection(Endpoint to, boolean creates) {
    return true;
  }

  @Override
  public void closeConnection(Endpoint to) {}

  @Override
  public void registerConnectEventListener(ReplicatorGroup group) {}

  @Override
  public boolean init(RpcOptions options) {
    return true;
  }

  @Override
  public void shutdown() {}
}

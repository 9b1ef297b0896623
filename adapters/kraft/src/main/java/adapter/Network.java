package adapter;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import adapter.Wire.Packet;
import com.google.gson.JsonElement;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.KRaftVersion;
import whitewater.Host;
import whitewater.Protocol.Call;

/**
 * Stands in for Kafka's network client and server. A response reaches only the process that asked,
 * and only once. A request that is lost or times out fails as a broken connection does.
 */
final class Network implements NetworkChannel {
  private final Host host;
  private final Platform platform;
  private final int id;
  private final int connection;
  private final int timeoutMs;
  private final IntSupplier epoch;
  private final Map<Integer, Waiting> waiting = new HashMap<>();
  private int correlationCount;

  private record Waiting(
      RaftRequest.Outbound request,
      CompletableFuture<RaftResponse.Inbound> response,
      Future<?> timer) {}

  Network(Host host, Platform platform, Call start, int timeoutMs, IntSupplier epoch) {
    this.host = host;
    this.platform = platform;
    this.timeoutMs = timeoutMs;
    this.epoch = epoch;
    id = start.id;
    connection = start.seed;
  }

  @Override
  public int newCorrelationId() {
    return correlationCount++;
  }

  @Override
  public ListenerName listenerName() {
    return Cluster.LISTENER;
  }

  @Override
  public void close() {}

  @Override
  public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
    int correlation = request.correlationId();
    // Kafka's client gives up once more than the timeout has passed.
    Future<?> timer =
        platform.timers.schedule(() -> complete(correlation, null), timeoutMs + 1, MILLISECONDS);
    Waiting call = new Waiting(request, new CompletableFuture<>(), timer);
    waiting.put(correlation, call);
    Packet packet = new Packet(true, id, connection, correlation, request.data());
    int to = Cluster.idOf(request.destination().host());
    host.send(Wire.describe(packet, null, to, epoch.getAsInt()));
    return call.response();
  }

  void receive(JsonElement body, Function<ApiMessage, CompletionStage<ApiMessage>> library) {
    Packet packet = Packet.decode(body);
    if (!packet.isRequest()) {
      if (packet.connection() == connection) {
        complete(packet.correlation(), packet.data());
      }
    } else if (packet.data() instanceof ApiVersionsRequestData) {
      respond(packet, supportedVersions());
    } else {
      library
          .apply(packet.data())
          .thenAccept(response -> respond(packet, response))
          .exceptionally(this::rethrow);
    }
  }

  /** A future would swallow it. */
  private Void rethrow(Throwable failure) {
    platform.timers.execute(() -> {
      throw new IllegalStateException("a request got no response: " + failure, failure);
    });
    return null;
  }

  void lose(JsonElement body) {
    Packet packet = Packet.decode(body);
    if (packet.isRequest() && packet.connection() == connection) {
      complete(packet.correlation(), null);
    }
  }

  private void respond(Packet request, ApiMessage response) {
    Packet packet = new Packet(false, id, request.connection(), request.correlation(), response);
    host.send(Wire.describe(packet, request.data(), request.from(), epoch.getAsInt()));
  }

  /** Without a response, the connection is broken. */
  private void complete(int correlation, ApiMessage response) {
    Waiting call = waiting.remove(correlation);
    if (call == null) {
      return;
    }
    call.timer().cancel(false);
    ApiKeys api = ApiKeys.forId(call.request().data().apiKey());
    ApiMessage data =
        response == null ? RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE) : response;
    call.response()
        .complete(new RaftResponse.Inbound(correlation, data, call.request().destination()));
  }

  /** Kafka's server answers this request, and not its Raft client. */
  private static ApiMessage supportedVersions() {
    ApiVersionsResponseData response = new ApiVersionsResponseData();
    response
        .supportedFeatures()
        .add(
            new ApiVersionsResponseData.SupportedFeatureKey()
                .setName(KRaftVersion.FEATURE_NAME)
                .setMinVersion(Cluster.VERSIONS.min())
                .setMaxVersion(Cluster.VERSIONS.max()));
    return response;
  }
}

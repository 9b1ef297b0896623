package whitewater;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import whitewater.Protocol.Message;

/**
 * Requests and responses on top of messages. As over TCP, a running node serves a request at most
 * once, but it may do so long after its caller has given up.
 */
final class Rpc {
  private static final String NAME = "whitewater.rpc";

  private final Scheduler scheduler;
  private final Consumer<Message> network;

  /** A restarted node has another seed, so it takes no response to its earlier requests. */
  private final String caller;

  private final Map<String, CompletableFuture<JsonElement>> waiting = new HashMap<>();
  private final Set<String> served = new HashSet<>();
  private long count;

  Rpc(int id, int seed, Scheduler scheduler, Consumer<Message> network) {
    this.caller = id + " " + seed + " ";
    this.scheduler = scheduler;
    this.network = network;
  }

  static boolean carries(JsonElement body) {
    return body instanceof JsonObject object && object.has(NAME);
  }

  CompletableFuture<JsonElement> call(Message request, Duration timeout) {
    String name = caller + count++;
    CompletableFuture<JsonElement> response = new CompletableFuture<>();
    waiting.put(name, response);
    send(request, name, "request");
    scheduler.postAfter(timeout.toNanos(), () -> fail(name, new TimeoutException("no response")));
    return response;
  }

  void receive(JsonObject packet, Node node) {
    String name = packet.get(NAME).getAsString();
    if (packet.has("response")) {
      if (waiting.containsKey(name)) {
        waiting.remove(name).complete(packet.get("response"));
      }
    } else if (served.add(name)) {
      Message response = node.serve(packet.get("request"));
      if (response != null) {
        response.to = Integer.parseInt(name.substring(0, name.indexOf(' ')));
        send(response, name, "response");
      }
    }
  }

  void lose(JsonObject packet) {
    if (packet.has("request")) {
      fail(packet.get(NAME).getAsString(), new IOException("connection lost"));
    }
  }

  private void fail(String name, Exception why) {
    if (waiting.containsKey(name)) {
      waiting.remove(name).completeExceptionally(why);
    }
  }

  private void send(Message message, String name, String part) {
    JsonObject packet = new JsonObject();
    packet.addProperty(NAME, name);
    packet.add(part, message.body);
    message.body = packet;
    network.accept(message);
  }
}

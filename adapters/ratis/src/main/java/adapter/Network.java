package adapter;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.IOUtils;
import whitewater.Host;
import whitewater.Protocol.Message;

/** Stands in for the Netty transport, so a leader sends each peer one request at a time. */
public final class Network implements RaftServerRpc, RaftServerAsynchronousProtocol {
  private static final String KEY = "network";

  private final Host host;
  private final Duration timeout;
  private RaftServer server;
  private long termOfCandidacy;

  /** The library creates this from its name. */
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return Type.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return new ServerFactory() {
        @Override
        public RpcType getRpcType() {
          return Type.this;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
          Network network = parameters.get(KEY, Network.class);
          network.server = server;
          return network;
        }
      };
    }
  }

  Network(Host host, Duration timeout) {
    this.host = host;
    this.timeout = timeout;
  }

  Parameters parameters() {
    Parameters parameters = new Parameters();
    parameters.put(KEY, this, Network.class);
    return parameters;
  }

  /** The library has one role for both phases of an election. */
  boolean asksForVotesIn(long term) {
    return term > 0 && term == termOfCandidacy;
  }

  /** Like the library's transports, it sends any exception back. */
  Message serve(JsonElement body) {
    Object request = Wire.parse(body);
    Object reply;
    try {
      reply = replyTo(request);
    } catch (IOException | RuntimeException e) {
      host.log("the request fails: " + e);
      return Wire.failure();
    }
    return Wire.responseOf(request, reply);
  }

  private Object replyTo(Object request) throws IOException {
    if (request instanceof AppendEntriesRequestProto append) {
      return server.appendEntries(append);
    }
    if (request instanceof RequestVoteRequestProto vote) {
      return server.requestVote(vote);
    }
    if (request instanceof InstallSnapshotRequestProto install) {
      return server.installSnapshot(install);
    }
    if (request instanceof StartLeaderElectionRequestProto order) {
      return server.startLeaderElection(order);
    }
    return server.readIndexAsync((ReadIndexRequestProto) request).join();
  }

  private <T> CompletableFuture<T> send(Object request, Class<T> replyType) {
    return host.call(Wire.requestOf(request), timeout)
        .handle((body, failure) -> {
          Object reply = failure == null ? Wire.parse(body) : null;
          if (reply == null) {
            String why = failure == null ? "the peer has failed" : failure.getMessage();
            throw new CompletionException(new IOException(why));
          }
          return replyType.cast(reply);
        });
  }

  private <T> T call(Object request, Class<T> replyType) throws IOException {
    return IOUtils.getFromFuture(send(request, replyType), () -> "a request");
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    termOfCandidacy = request.getPreVote() ? 0 : request.getCandidateTerm();
    return call(request, RequestVoteReplyProto.class);
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    return call(request, AppendEntriesReplyProto.class);
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return call(request, InstallSnapshotReplyProto.class);
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return call(request, StartLeaderElectionReplyProto.class);
  }

  @Override
  public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
      AppendEntriesRequestProto request) {
    return send(request, AppendEntriesReplyProto.class);
  }

  @Override
  public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
    return send(request, ReadIndexReplyProto.class);
  }

  @Override
  public RaftServerAsynchronousProtocol async() {
    return this;
  }

  @Override
  public RpcType getRpcType() {
    return new Type();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return null;
  }

  @Override
  public void handleException(RaftPeerId peer, Exception e, boolean reconnects) {}

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {}

  @Override
  public void start() {}

  @Override
  public void close() {}
}

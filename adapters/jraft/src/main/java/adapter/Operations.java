package adapter;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.UserLog;
import com.alipay.sofa.jraft.error.LogIndexOutOfBoundsException;
import com.alipay.sofa.jraft.error.LogNotFoundException;
import com.alipay.sofa.jraft.util.Describer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import whitewater.Host;
import whitewater.Protocol.Operation;
import whitewater.Refusal;

/** The calls of an operator for which Whitewater has no statement. README.md describes them. */
record Operations(Host host, Node node, Machine machine) {
  static List<Operation> declared() {
    return List.of(
        new Operation("transferToAnyPeer"),
        new Operation("snapshot"),
        new Operation("resetElectionTimeout"),
        new Operation("readCommittedUserLog").max(20),
        new Operation("listPeers"),
        new Operation("describe"));
  }

  CompletionStage<?> begin(String name, int value) {
    CompletableFuture<?> outcome = new CompletableFuture<>();
    Closure done =
        result -> {
          if (result.isOk()) {
            outcome.complete(null);
          } else {
            outcome.completeExceptionally(new Refusal(result.toString()));
          }
        };
    switch (name) {
      case "transferToAnyPeer" -> done.run(node.transferLeadershipTo(PeerId.ANY_PEER));
      case "snapshot" -> node.snapshot(machine.saveUnoffered(done));
      default -> {
        callAtOnce(name, value);
        done.run(Status.OK());
      }
    }
    return outcome;
  }

  private void callAtOnce(String name, int value) {
    try {
      switch (name) {
        case "resetElectionTimeout" ->
            node.resetElectionTimeoutMs(node.getOptions().getElectionTimeoutMs());
        case "readCommittedUserLog" -> readCommand(machine.applied() - value);
        case "listPeers" -> host.log(node.listAlivePeers() + " of " + node.listPeers() + " live");
        case "describe" ->
            node.describe(new Describer.DefaultPrinter(new PrintWriter(new StringWriter())));
        default -> throw new IllegalArgumentException("there is no operation " + name);
      }
    } catch (LogNotFoundException | LogIndexOutOfBoundsException e) {
      throw new Refusal(e.getMessage());
    } catch (IllegalStateException e) {
      boolean isRejected = String.valueOf(e.getMessage()).matches("Not leader|No user log .*");
      throw isRejected ? new Refusal(e.getMessage()) : e;
    }
  }

  private void readCommand(long from) {
    UserLog found = node.readCommittedUserLog(from);
    String text = Entries.textOf(found.getData());
    String applied = machine.commandAt(found.getIndex());
    if (applied != null && !applied.equals(text)) {
      host.violate(
          "reads-what-it-applied",
          "entry %d reads as %s, but was applied as %s".formatted(found.getIndex(), text, applied));
    }
  }
}

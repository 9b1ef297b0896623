package adapter;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import whitewater.Protocol.Entry;
import whitewater.Protocol.Members;

/** Translates members and entries between the library and the protocol. */
final class Model {
  static final RaftModelFactory FACTORY = new DefaultRaftModelFactory();
  static final String GROUP = "g";

  /** What the state machine is given besides commands. */
  enum Operation {
    NEW_TERM,
    READ
  }

  record Endpoint(int number) implements RaftEndpoint {
    @Override
    public Object getId() {
      return toString();
    }

    @Override
    public String toString() {
      return "n" + number;
    }
  }

  private Model() {}

  static int numberOf(RaftEndpoint endpoint) {
    return endpoint == null ? -1 : ((Endpoint) endpoint).number();
  }

  static List<RaftEndpoint> endpointsOf(List<Integer> numbers) {
    return numbers.stream().<RaftEndpoint>map(Endpoint::new).toList();
  }

  static Members membersOf(Collection<RaftEndpoint> all, Collection<RaftEndpoint> voters) {
    List<Integer> learners =
        all.stream().filter(one -> !voters.contains(one)).map(Model::numberOf).sorted().toList();
    return new Members(voters.stream().map(Model::numberOf).sorted().toList())
        .learners(learners.isEmpty() ? null : learners);
  }

  static Members membersOf(RaftGroupMembersView view) {
    return membersOf(view.getMembers(), view.getVotingMembers());
  }

  static RaftGroupMembersView viewOf(Members members, long index) {
    List<RaftEndpoint> voters = endpointsOf(members.voters);
    List<RaftEndpoint> all = new ArrayList<>(voters);
    if (members.learners != null) {
      all.addAll(endpointsOf(members.learners));
    }
    return FACTORY
        .createRaftGroupMembersViewBuilder()
        .setLogIndex(index)
        .setMembers(all)
        .setVotingMembers(voters)
        .build();
  }

  static Entry entryOf(LogEntry logged) {
    Entry entry = new Entry(logged.getIndex(), logged.getTerm());
    if (logged.getOperation() instanceof UpdateRaftGroupMembersOp change) {
      return entry
          .kind(Entry.Kind.CONFIGURATION)
          .data(change.getMode() + " " + numberOf(change.getEndpoint()))
          .members(membersOf(change.getMembers(), change.getVotingMembers()));
    }
    return logged.getOperation() instanceof String command
        ? entry.data(command)
        : entry.kind(Entry.Kind.NO_OP);
  }

  static LogEntry logEntryOf(Entry entry) {
    return FACTORY
        .createLogEntryBuilder()
        .setIndex(entry.index)
        .setTerm(Math.toIntExact(entry.term))
        .setOperation(entry.kind == null ? entry.data : operationOf(entry))
        .build();
  }

  private static Object operationOf(Entry entry) {
    if (entry.kind == Entry.Kind.NO_OP) {
      return Operation.NEW_TERM;
    }
    RaftGroupMembersView view = viewOf(entry.members, entry.index);
    String[] words = entry.data.split(" ");
    return FACTORY
        .createUpdateRaftGroupMembersOpBuilder()
        .setMembers(view.getMembers())
        .setVotingMembers(view.getVotingMembers())
        .setMode(MembershipChangeMode.valueOf(words[0]))
        .setEndpoint(new Endpoint(Integer.parseInt(words[1])))
        .build();
  }

  static SnapshotChunk chunkOf(
      long index, int term, RaftGroupMembersView view, int number, int count, String piece) {
    return FACTORY
        .createSnapshotChunkBuilder()
        .setIndex(index)
        .setTerm(term)
        .setGroupMembersView(view)
        .setSnapshotChunkIndex(number)
        .setSnapshotChunkCount(count)
        .setOperation(piece)
        .build();
  }
}

package adapter;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Write;

/** Stands in for LocalRaftMetaStorage, which also replaces the term and the vote together. */
final class DiskVote implements RaftMetaStorage {
  private final Host host;
  private long term;
  private PeerId vote;

  DiskVote(Host host, Call start) {
    this.host = host;
    term = start.term;
    vote = Entries.peerOf(start.vote);
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    return true;
  }

  @Override
  public void shutdown() {}

  @Override
  public long getTerm() {
    return term;
  }

  @Override
  public PeerId getVotedFor() {
    return vote;
  }

  @Override
  public boolean setTerm(long next) {
    return setTermAndVotedFor(next, vote);
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    return setTermAndVotedFor(term, peer);
  }

  @Override
  public boolean setTermAndVotedFor(long next, PeerId peer) {
    term = next;
    vote = peer;
    host.store(new Write().term(next).vote(Entries.idOf(peer)).diskOnly(true));
    return true;
  }
}

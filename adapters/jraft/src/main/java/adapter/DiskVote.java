package adapter;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import whitewater.Host;
import whitewater.Protocol.Call;
import whitewater.Protocol.Write;

/** Stands in for LocalRaftMetaStorage, which also replaces the term and the vote together. */
final class DiskVote implements RaftMetaStorage {
  private final Host host;
  private NodeImpl node;
  private long term;
  private PeerId vote;

  DiskVote(Host host, Call start) {
    this.host = host;
    term = start.term;
    vote = Entries.peerOf(start.vote);
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    node = options.getNode();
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
    try {
      host.tryStore(new Write().term(next).vote(Entries.idOf(peer)).diskOnly(true));
      return true;
    } catch (IOException e) {
      // LocalRaftMetaStorage also reports the error itself.
      node.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO, e.getMessage()));
      return false;
    }
  }
}

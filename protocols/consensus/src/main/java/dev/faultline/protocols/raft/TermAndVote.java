package dev.faultline.protocols.raft;

import dev.faultline.values.NodeId;
import java.util.Optional;

/** A server's persistent election state: figure 2's {@code currentTerm} and {@code votedFor}. */
public record TermAndVote(long term, Optional<NodeId> votedFor) {
  static final TermAndVote NONE = new TermAndVote(0, Optional.empty());
}

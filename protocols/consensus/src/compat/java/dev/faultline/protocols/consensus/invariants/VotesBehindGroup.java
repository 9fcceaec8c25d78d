package dev.faultline.protocols.consensus.invariants;

import dev.faultline.protocols.consensus.Groups;

/**
 * @deprecated Use {@link GroupVoteQuorumInvariant}.
 */
@Deprecated
public final class VotesBehindGroup extends GroupVoteQuorumInvariant {
  public VotesBehindGroup(String protocol, Groups groups) {
    super(protocol, groups);
  }
}

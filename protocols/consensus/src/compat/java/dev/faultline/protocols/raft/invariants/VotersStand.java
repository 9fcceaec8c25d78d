package dev.faultline.protocols.raft.invariants;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link OnlyVotersCampaignInvariant}.
 */
@Deprecated
public final class VotersStand extends OnlyVotersCampaignInvariant {
  public VotersStand(List<NodeId> initialMembers) {
    super(initialMembers);
  }
}

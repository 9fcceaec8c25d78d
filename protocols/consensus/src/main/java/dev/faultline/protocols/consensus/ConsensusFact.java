package dev.faultline.protocols.consensus;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The facts about votes of whole groups. The votes of single members are reported as {@link
 * dev.faultline.protocols.paxos.PaxosFact}s.
 */
public sealed interface ConsensusFact extends Fact {
  /** A group leader has promises from a quorum of its members, so the group promises. */
  record GroupPromised(int group, String key, Ballot ballot, List<NodeId> voters)
      implements ConsensusFact {
    public GroupPromised {
      voters = List.copyOf(voters);
    }

    @Override
    public String describe() {
      return "has group " + group + "'s votes for ballot " + ballot + " of " + key + from(voters);
    }
  }

  /** A group leader has acceptances from a quorum of its members, so the group accepts. */
  record GroupAccepted(int group, String key, Proposal proposal, List<NodeId> voters)
      implements ConsensusFact {
    public GroupAccepted {
      voters = List.copyOf(voters);
    }

    @Override
    public String describe() {
      return "has group " + group + "'s votes for " + key + " = " + proposal + from(voters);
    }
  }

  /** A member took over as group leader because the previous one did not respond. */
  record TookOver(int group, NodeId silent) implements ConsensusFact, Detection {
    @Override
    public NodeId suspect() {
      return silent;
    }

    @Override
    public String describe() {
      return "took over group " + group + " from " + silent + ", which was silent";
    }
  }

  /** A proposer has acceptances from a quorum of groups, so its value is chosen. */
  record Decided(String key, Proposal proposal) implements ConsensusFact {
    @Override
    public String describe() {
      return "has the votes of enough groups: " + key + " = " + proposal;
    }
  }

  private static String from(List<NodeId> voters) {
    return voters.stream().map(NodeId::name).collect(Collectors.joining(", ", ": ", ""));
  }
}

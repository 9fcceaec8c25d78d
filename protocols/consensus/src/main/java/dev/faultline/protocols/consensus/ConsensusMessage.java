package dev.faultline.protocols.consensus;

import dev.faultline.protocols.paxos.PaxosMessage;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The messages between servers, and between servers and clients. */
public sealed interface ConsensusMessage {
  /** A message from a proposer to the presumed leader of a group. */
  sealed interface ToGroup extends ConsensusMessage {
    PaxosMessage content();

    /** Returns the group member that the proposer tried last and that timed out, if any. */
    Optional<NodeId> silent();

    /** Returns a copy for the member that takes over from {@code silentMember}. */
    ToGroup insteadOf(NodeId silentMember);
  }

  /** Asks a group to vote. */
  record AskGroup(ToAcceptor content, Optional<NodeId> silent) implements ToGroup {
    @Override
    public ToGroup insteadOf(NodeId silentMember) {
      return new AskGroup(content, Optional.of(silentMember));
    }
  }

  /** Notifies a group of a decision. */
  record TellGroup(Decided content, Optional<NodeId> silent) implements ToGroup {
    @Override
    public ToGroup insteadOf(NodeId silentMember) {
      return new TellGroup(content, Optional.of(silentMember));
    }
  }

  /** A group leader asks a member of its group to vote. */
  record CallVote(NodeId proposer, ToAcceptor request) implements ConsensusMessage {}

  /** A member sends its durable vote, or its refusal, to its group leader. */
  record Vote(ToAcceptor request, FromAcceptor vote) implements ConsensusMessage {}

  /** A group leader reports to the proposer that a quorum voted, or that a member refused. */
  record GroupVote(ToAcceptor request, List<MemberVote> votes) implements ConsensusMessage {
    public GroupVote {
      votes = List.copyOf(votes);
    }
  }

  record MemberVote(NodeId member, FromAcceptor vote) {}

  /** A group leader forwards a decision to its members. */
  record Tell(Decided decided) implements ConsensusMessage {}

  /** A group leader acknowledges a decision to the proposer. */
  record GroupTold(Decided decided) implements ConsensusMessage {}

  /** Wraps a message between a server and a client. */
  record WithClient(PaxosMessage message) implements ConsensusMessage {}
}

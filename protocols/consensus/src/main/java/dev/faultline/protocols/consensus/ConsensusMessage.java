package dev.faultline.protocols.consensus;

import dev.faultline.protocols.paxos.PaxosMessage;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Everything that travels between servers, and between servers and clients. */
public sealed interface ConsensusMessage {
  /** Between groups: from a proposer to whom it takes for the leader of a group. */
  sealed interface ToGroup extends ConsensusMessage {
    /** What the group is told or asked. */
    PaxosMessage content();

    /** The member in whose place this one is asked, because that one was silent. */
    Optional<NodeId> silent();

    /** The same for the member that takes over. */
    ToGroup insteadOf(NodeId silentMember);
  }

  /** Asks a group to vote. */
  record AskGroup(ToAcceptor content, Optional<NodeId> silent) implements ToGroup {
    @Override
    public ToGroup insteadOf(NodeId silentMember) {
      return new AskGroup(content, Optional.of(silentMember));
    }
  }

  /** Tells a group what is decided. */
  record TellGroup(Decided content, Optional<NodeId> silent) implements ToGroup {
    @Override
    public ToGroup insteadOf(NodeId silentMember) {
      return new TellGroup(content, Optional.of(silentMember));
    }
  }

  /** Inside a group: its leader calls a member to vote. */
  record CallVote(NodeId proposer, ToAcceptor request) implements ConsensusMessage {}

  /** Inside a group: a member has voted, durably, or refuses. */
  record Vote(ToAcceptor request, FromAcceptor vote) implements ConsensusMessage {}

  /** Between groups: enough members of a group have voted, or one has refused. */
  record GroupVote(ToAcceptor request, List<MemberVote> votes) implements ConsensusMessage {
    public GroupVote {
      votes = List.copyOf(votes);
    }
  }

  /** Whose vote it is. */
  record MemberVote(NodeId member, FromAcceptor vote) {}

  /** Inside a group: its leader passes on what is decided. */
  record Tell(Decided decided) implements ConsensusMessage {}

  /** Between groups: the leader of a group knows what is decided. */
  record GroupTold(Decided decided) implements ConsensusMessage {}

  /** Between a server and a client. */
  record WithClient(PaxosMessage message) implements ConsensusMessage {}
}

package dev.faultline.protocols.consensus.invariants;

import dev.faultline.protocols.consensus.ConsensusFact.GroupAccepted;
import dev.faultline.protocols.consensus.ConsensusFact.GroupPromised;
import dev.faultline.protocols.consensus.Groups;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GroupVoteQuorumInvariantTest {
  private static final List<NodeId> FIRST = members("n1", "n2", "n3");
  private static final List<NodeId> SECOND = members("n4", "n5", "n6");
  private static final Ballot ONE = new Ballot(1, NodeId.of("n1"), 1);
  private static final Ballot TWO = new Ballot(2, NodeId.of("n1"), 1);
  private static final Promised PROMISED = new Promised("k", ONE, Optional.empty());

  private final InvariantHarness harness =
      new InvariantHarness(
          new GroupVoteQuorumInvariant(
              "consensus",
              Groups.of(
                  new Quorum.Groups(List.of(FIRST, SECOND)),
                  members("n1", "n2", "n3", "n4", "n5", "n6"))));

  @Test
  @DisplayName("two of three members have voted")
  void enough() {
    harness
        .sees("n4", PROMISED)
        .sees("n6", PROMISED)
        .sees("n4", new GroupPromised(2, "k", ONE, members("n4", "n6")));
    harness.findsNothing();
  }

  @Test
  @DisplayName("one of three members has voted")
  void tooFew() {
    GroupPromised alone = new GroupPromised(2, "k", ONE, members("n4"));
    harness.sees("n4", PROMISED).sees("n4", alone);
    harness.finds(
        "n4 answered for group 2 without a quorum of it, with votes only from [n4]", alone);
  }

  @Test
  @DisplayName("the members have voted in another ballot")
  void otherBallot() {
    GroupPromised other = new GroupPromised(2, "k", TWO, members("n4", "n6"));
    harness.sees("n4", PROMISED).sees("n6", PROMISED).sees("n5", other);
    harness.finds("n5 answered for group 2 without a quorum of it, with votes only from []", other);
  }

  @Test
  @DisplayName("the members belong to another group")
  void otherGroup() {
    GroupPromised other = new GroupPromised(1, "k", ONE, members("n4", "n6"));
    harness.sees("n4", PROMISED).sees("n6", PROMISED).sees("n1", other);
    harness.finds(
        "n1 answered for group 1 without a quorum of it, with votes only from [n4, n6]", other);
  }

  @Test
  @DisplayName("one of the members has accepted another value")
  void otherValue() {
    ProposalAccepted right = new ProposalAccepted("k", new Proposal(ONE, "a"));
    ProposalAccepted wrong = new ProposalAccepted("k", new Proposal(ONE, "b"));
    GroupAccepted group = new GroupAccepted(1, "k", right.proposal(), members("n1", "n2"));
    harness.sees("n1", right).sees("n2", wrong).sees("n1", group);
    harness.finds(
        "n1 answered for group 1 without a quorum of it, with votes only from [n1]", group);
  }

  private static List<NodeId> members(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }
}

package dev.faultline.protocols.paxos.invariants;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Every invariant, with facts that break it and similar ones that do not. */
class InvariantsTest {
  private static final QuorumSystem THREE =
      new Quorum.Majority().over(List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3")));
  private static final Ballot ONE = new Ballot(1, NodeId.of("n1"), 1);
  private static final Ballot TWO = new Ballot(2, NodeId.of("n2"), 1);
  private static final Proposal A1 = new Proposal(ONE, "a");
  private static final Proposal A2 = new Proposal(TWO, "a");
  private static final Proposal B1 = new Proposal(ONE, "b");
  private static final Proposal B2 = new Proposal(TWO, "b");

  private static Learned learned(String key, Proposal proposal) {
    return new Learned(key, proposal, true);
  }

  @Test
  @DisplayName("agreement: two learners learn different values for one key")
  void agreement() {
    InvariantHarness harness = new InvariantHarness(new AgreementInvariant("paxos"));
    harness.sees("n1", learned("k", A1)).sees("n2", learned("k", A2), learned("other", B2));
    harness.findsNothing();
    harness.sees("n3", learned("k", B2));
    harness.finds(
        "n1 learned that the value chosen for k is a, but n3 learned that it is b",
        learned("k", A1),
        learned("k", B2));
  }

  @Test
  @DisplayName("validity: a value that nobody proposed, for this key, is issued or learned")
  void validity() {
    InvariantHarness harness = new InvariantHarness(new ValidityInvariant("paxos"));
    harness.sees("n1", new Proposed("k", "a"), new Issued("k", A1)).sees("n2", learned("k", A1));
    harness.findsNothing();
    harness.sees("n2", learned("other", A1));
    harness.finds(
        "n2 used the value a for other, which no client had proposed", learned("other", A1));
  }

  @Test
  @DisplayName("integrity: a learner learns a key twice in one life")
  void integrity() {
    InvariantHarness harness = new InvariantHarness(new LearnOnceInvariant("paxos"));
    harness
        .sees("n1", learned("k", A1), new Started(1), learned("k", A1))
        .sees("n2", learned("k", A1));
    harness.findsNothing();
    harness.sees("n1", learned("k", A2));
    harness.finds(
        "n1 learned the chosen value of k a second time", learned("k", A1), learned("k", A2));
  }

  @Test
  @DisplayName("promises grow: an acceptor answers a lower ballot")
  void answersLower() {
    InvariantHarness harness = new InvariantHarness(new MonotonicPromiseInvariant("paxos"));
    Promised two = new Promised("k", TWO, Optional.empty());
    ProposalAccepted one = new ProposalAccepted("k", A1);
    harness.sees("n1", two, two).sees("n2", one);
    harness.findsNothing();
    harness.sees("n1", one);
    harness.finds("n1 answered ballot 1.n1 after the higher ballot 2.n2", two, one);
  }

  @Test
  @DisplayName("promises grow: an acceptor does not tell what it has accepted")
  void keepsSilent() {
    InvariantHarness harness = new InvariantHarness(new MonotonicPromiseInvariant("paxos"));
    ProposalAccepted accepted = new ProposalAccepted("k", A1);
    Promised silent = new Promised("k", TWO, Optional.empty());
    harness.sees("n1", accepted, new Promised("k", TWO, Optional.of(A1)));
    harness.findsNothing();
    harness.sees("n1", silent);
    harness.finds(
        "n1 promised ballot 2.n2 without reporting that it had accepted a in ballot 1.n1",
        accepted,
        silent);
  }

  @Test
  @DisplayName("one value per ballot: a ballot is issued twice")
  void oneValue() {
    InvariantHarness harness = new InvariantHarness(new OneValuePerBallotInvariant("paxos"));
    harness.sees("n1", new Issued("k", A1), new Issued("k", A2), new Issued("other", B1));
    harness.findsNothing();
    harness.sees("n2", new Issued("k", B1));
    harness.finds(
        "n1 and n2 both proposed a value for k in ballot 1.n1",
        new Issued("k", A1),
        new Issued("k", B1));
  }

  @Test
  @DisplayName("chosen by quorum: acceptances of two ballots do not add up")
  void chosenByQuorum() {
    InvariantHarness harness = new InvariantHarness(new ChosenByQuorumInvariant("paxos", THREE));
    harness.sees("n1", new ProposalAccepted("k", A1)).sees("n2", new ProposalAccepted("k", A2));
    harness.sees("n3", new ProposalAccepted("k", A2), learned("k", A2));
    harness.findsNothing();
    harness.sees("n3", learned("k", A1));
    harness.finds(
        "n3 learned that k is a in ballot 1.n1, which no quorum had accepted", learned("k", A1));
  }

  @Test
  @DisplayName("chosen stays: another value is issued in a higher ballot")
  void chosenStays() {
    InvariantHarness harness =
        new InvariantHarness(new ChosenValueStabilityInvariant("paxos", THREE));
    ProposalAccepted accepted = new ProposalAccepted("k", A1);
    harness.sees("n1", new Issued("k", A1), accepted).sees("n2", accepted, new Issued("k", A2));
    harness.findsNothing();
    harness.sees("n2", new Issued("k", B2));
    harness.finds(
        "k = a in ballot 1.n1 was chosen, but b in ballot 2.n2 was proposed in a later ballot",
        accepted,
        new Issued("k", B2));
  }

  @Test
  @DisplayName("chosen stays: the other value was issued before this one was chosen")
  void issuedBefore() {
    InvariantHarness harness =
        new InvariantHarness(new ChosenValueStabilityInvariant("paxos", THREE));
    ProposalAccepted accepted = new ProposalAccepted("k", A1);
    harness.sees("n2", new Issued("k", B2)).sees("n1", accepted).sees("n2", accepted);
    harness.finds(
        "k = a in ballot 1.n1 was chosen, but b in ballot 2.n2 was proposed in a later ballot",
        new Issued("k", B2),
        accepted);
  }

  @Test
  @DisplayName("highest accepted: a proposer may go by any quorum of those who promised")
  void highestAccepted() {
    InvariantHarness harness =
        new InvariantHarness(new HighestAcceptedValueInvariant("paxos", THREE));
    harness.sees("n1", new Promised("k", TWO, Optional.of(A1)));
    harness.sees("n2", new Promised("k", TWO, Optional.empty()), new Issued("k", A2));
    harness.sees("n3", new Promised("k", TWO, Optional.empty()), new Issued("k", B2));
    harness.findsNothing();
  }

  @Test
  @DisplayName("highest accepted: a proposer insists on its own value")
  void insists() {
    InvariantHarness harness =
        new InvariantHarness(new HighestAcceptedValueInvariant("paxos", THREE));
    harness.sees("n1", new Promised("k", TWO, Optional.of(A1)));
    harness.sees("n2", new Promised("k", TWO, Optional.empty()), new Issued("k", B2));
    harness.finds(
        "n2 proposed k = b in ballot 2.n2, which is not the highest-ballot value in the promises of its quorum",
        new Issued("k", B2));
  }

  @Test
  @DisplayName("quorums intersect: a value is issued by promises of none that chose another")
  void quorumsIntersect() {
    InvariantHarness harness = new InvariantHarness(new QuorumIntersectionInvariant("paxos"));
    Promised promised = new Promised("k", TWO, Optional.empty());
    ProposalAccepted accepted = new ProposalAccepted("k", A1);
    harness.sees("n1", accepted).sees("n2", accepted, promised, new Issued("k", B2));
    harness.sees("n1", learned("k", A1), new Learned("k", B2, false));
    harness.findsNothing();

    Ballot three = new Ballot(3, NodeId.of("n3"), 1);
    Issued issued = new Issued("k", new Proposal(three, "c"));
    harness.sees("n3", new Promised("k", three, Optional.empty()), issued);
    harness.finds("n1 and n3 used disjoint quorums for k", learned("k", A1), issued);
  }
}

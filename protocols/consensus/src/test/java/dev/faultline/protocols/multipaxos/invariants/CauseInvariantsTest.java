package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.LostQuorum;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The invariants that see a mistake itself, with facts that break them and similar ones. */
class CauseInvariantsTest {
  private static final List<NodeId> SERVERS = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
  private static final Configuration MEMBERS = Configuration.initial(SERVERS);
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);
  private static final Command A = new Write(SESSION, 1, new Put("k", "a"));
  private static final Ballot ONE = new Ballot(1, NodeId.of("n1"));
  private static final Ballot TWO = new Ballot(2, NodeId.of("n2"));
  private static final int WINDOW = 8;

  /** What the disks of the first members are numbered. */
  private static final long DISK = 0;

  private static Configurations configurations() {
    return new Configurations(new Quorum.Majority(), WINDOW, MEMBERS);
  }

  private static Recovered recovered(long lastSlot) {
    return new Recovered(DISK, ONE, 0, 0, lastSlot);
  }

  @Nested
  @DisplayName("a leader proposes the highest that a quorum accepted")
  class Highest {
    private final InvariantHarness harness =
        new InvariantHarness(new HighestAcceptedValueInvariant(configurations()));
    private final Promised promise = new Promised(DISK, TWO);

    @Test
    void nobodyHadAcceptedAnything() {
      harness.sees("n2", promise).sees("n3", promise).sees("n2", new Proposed(1, TWO, A));
      harness.findsNothing();
    }

    @Test
    void findsAProposalWithoutAQuorumOfPromises() {
      harness.sees("n2", promise, new Proposed(1, TWO, A));
      harness.finds(
          "n2 proposed under ballot 2.n2, which only [n2] promised, and that is not a quorum",
          new Proposed(1, TWO, A));
    }

    @Test
    void theHighestAcceptedValueMayBeProposedAgain() {
      harness.sees("n1", new Promised(DISK, ONE)).sees("n3", new Promised(DISK, ONE));
      harness
          .sees("n1", new Proposed(1, ONE, A))
          .sees("n3", new Accepted(DISK, 1, ONE, A), promise);
      harness.sees("n2", promise, new Proposed(1, TWO, A));
      harness.findsNothing();
    }

    @Test
    void findsAProposalThatReplacesTheHighestAcceptedValue() {
      harness.sees("n3", new Accepted(DISK, 1, ONE, A), promise);
      harness.sees("n2", promise, new Proposed(1, TWO, new NoOp()));
      harness.finds(
          "n2 proposed a value for slot 1 in ballot 2.n2 that is not the highest-ballot value accepted in its quorum",
          new Proposed(1, TWO, new NoOp()));
    }

    /** Its disk has ended a later sync first. */
    @Test
    void proposesWhatNobodyReported() {
      Ballot three = new Ballot(3, NodeId.of("n2"));
      Promised last = new Promised(DISK, three);
      harness.sees("n1", new Promised(DISK, ONE)).sees("n3", new Promised(DISK, ONE));
      harness.sees("n1", new Proposed(1, ONE, A)).sees("n3", new Accepted(DISK, 1, ONE, A));
      harness.sees("n1", promise).sees("n2", promise, new Proposed(1, TWO, new NoOp()), last);
      harness.sees("n3", last).sees("n2", new Proposed(1, three, new NoOp()));
      harness.findsNothing();
    }

    @Test
    void needNotHaveHeardOfIt() {
      harness.sees("n3", new Accepted(DISK, 1, ONE, A), promise).sees("n1", promise);
      harness.sees("n2", promise, new Proposed(1, TWO, new NoOp()));
      harness.findsNothing();
    }
  }

  @Test
  @DisplayName("an acceptor comes back with what it accepted, unless it has another disk")
  void accepted() {
    InvariantHarness harness = new InvariantHarness(new AcceptanceDurabilityInvariant());
    Accepted accepted = new Accepted(DISK, 4, ONE, A);
    harness.sees("n1", accepted, recovered(4), new Recovered(7, ONE, 0, 0, 0));
    harness.findsNothing();
    harness.sees("n1", recovered(3));
    harness.finds(
        "n1 had accepted a value for slot 4, but recovered only the slots up to 3 after a restart",
        accepted,
        recovered(3));
  }

  @Nested
  @DisplayName("reads are current")
  class Reads {
    private final InvariantHarness harness =
        new InvariantHarness(
            new LinearizableReadInvariant(configurations(), Duration.ofNanos(150)));
    private final Acknowledged acknowledged = new Acknowledged(SESSION, 1, 5);

    @Test
    void leaderKnowsWhatWasAcknowledged() {
      harness.sees("n1", acknowledged).sees("n2", new BecameLeader(TWO, 3));
      harness.sees("n2", new ReadsBegan(TWO, 5, false));
      harness.findsNothing();
    }

    @Test
    void leaderLacksWhatWasAcknowledged() {
      harness.sees("n1", acknowledged).sees("n2", new BecameLeader(TWO, 3));
      harness.sees("n2", new ReadsBegan(TWO, 4, false));
      harness.finds(
          "n2, leader with ballot 2.n2, answers reads as of slot 4, although slot 5 was already acknowledged",
          acknowledged,
          new ReadsBegan(TWO, 4, false));
    }

    @Test
    void findsAReadWithoutConfirmedLeadership() {
      harness.sees("n1", new BecameLeader(ONE, 1), new ReadsBegan(ONE, 0, true));
      harness.finds(
          "n1, leader with ballot 1.n1, answers reads without confirming its leadership with a quorum",
          new ReadsBegan(ONE, 0, true));
    }

    @Test
    void newerLeaderDecidesNothing() {
      harness.sees("n1", new Executed(1, A)).sees("n2", new BecameLeader(TWO, 1));
      harness.sees("n2", new Chosen(1, TWO, A)).sees("n1", new ReadByLease(ONE));
      harness.findsNothing();
    }

    @Test
    void findsALeaseReadWhileANewerLeaderDecides() {
      harness.sees("n1", new Executed(1, A)).sees("n2", new Chosen(2, TWO, A));
      harness.sees("n1", new ReadByLease(ONE));
      harness.finds(
          "n1, leader with ballot 1.n1, answers reads from its lease, although a higher ballot has chosen a slot that it has not executed",
          new ReadByLease(ONE));
    }

    @Test
    void findsAReadAfterTheLeaseExpired() {
      harness.sees("n1", new ReadByLateLease(ONE, 149, false));
      harness.findsNothing();
      harness.sees("n1", new ReadByLateLease(ONE, 150, false));
      harness.finds(
          "n1, leader with ballot 1.n1, answers reads from a lease that has expired: it lasts only 150ns",
          new ReadByLateLease(ONE, 150, false));
    }

    @Test
    void leaseWasGivenUp() {
      harness.sees("n1", new ReadByLateLease(ONE, 10, true));
      harness.finds(
          "n1, leader with ballot 1.n1, answers reads from its lease, although it has begun to transfer its leadership",
          new ReadByLateLease(ONE, 10, true));
    }
  }

  @Test
  @DisplayName("a command takes effect in one slot")
  void once() {
    InvariantHarness harness = new InvariantHarness(new ExecutedOnce());
    harness.sees("n1", new Executed(3, A), new Acknowledged(SESSION, 1, 3), new Executed(4, A));
    harness.findsNothing();
    harness.sees("n1", new Acknowledged(SESSION, 1, 4));
    harness.finds(
        "n1 executed c1's command 1 again at index 4, although it had taken effect at index 3",
        new Executed(3, A),
        new Acknowledged(SESSION, 1, 4));
  }

  @Nested
  @DisplayName("the members change once the last ones govern")
  class Changes {
    private final InvariantHarness harness =
        new InvariantHarness(new SingleMembershipChangeInvariant(WINDOW));

    @Test
    void membersMayChangeOnceTheLastChangeIsInEffect() {
      harness.sees("n1", new Proposed(3, ONE, MEMBERS), new Executed(3, MEMBERS));
      harness.sees("n1", new Proposed(11, ONE, MEMBERS));
      harness.findsNothing();
    }

    @Test
    void lastOnesAreChosen() {
      harness.sees("n1", new Executed(3, MEMBERS), new Proposed(10, ONE, MEMBERS));
      harness.finds(
          "n1 changes the membership in slot 10, before the change in slot 3 has taken effect",
          new Executed(3, MEMBERS),
          new Proposed(10, ONE, MEMBERS));
    }

    @Test
    void lastOnesAreProposed() {
      harness.sees("n1", new Proposed(3, ONE, MEMBERS), new Proposed(4, ONE, MEMBERS));
      harness.finds(
          "n1 changes the membership in slot 4, before the change in slot 3 has taken effect",
          new Proposed(3, ONE, MEMBERS),
          new Proposed(4, ONE, MEMBERS));
    }

    /** Nobody whom the second leader asked knew of the first one's change. */
    @Test
    void earlierLeadersChangeIsProposedAgain() {
      Ballot three = new Ballot(3, NodeId.of("n1"));
      harness.sees("n1", new Proposed(5, ONE, MEMBERS));
      harness.sees("n2", new Proposed(1, TWO, MEMBERS), new Executed(1, MEMBERS));
      harness.sees("n1", new Executed(1, MEMBERS), new Proposed(5, three, MEMBERS));
      harness.findsNothing();
    }
  }

  @Test
  @DisplayName("a leader proposes no more than a window ahead")
  void window() {
    InvariantHarness harness = new InvariantHarness(new ProposalWindowInvariant(WINDOW));
    harness.sees("n1", new Executed(3, A), new Proposed(11, ONE, A));
    harness.findsNothing();
    harness.sees("n1", new Proposed(12, ONE, A));
    harness.finds(
        "n1 proposed for slot 12, although it knows the membership only up to slot 11",
        new Proposed(12, ONE, A));
  }

  @Test
  @DisplayName("a leader that finds no quorum steps down")
  void quorum() {
    InvariantHarness harness = new InvariantHarness(new LeaderHasQuorum());
    harness.sees("n1", new BecameLeader(ONE, 1), new LostQuorum(ONE), new LostQuorum(TWO));
    harness.findsNothing();
    harness.sees("n1", new LostQuorum(TWO));
    harness.finds(
        "n1 stayed leader with ballot 2.n2 although no quorum answered it",
        new LostQuorum(TWO),
        new LostQuorum(TWO));
  }

  @Test
  @DisplayName("nobody helps to replace a leader that it hears")
  void heeded() {
    InvariantHarness harness = new InvariantHarness(new LeaderStickinessInvariant());
    HeededRival rival = new HeededRival(ONE, NodeId.of("n2"));
    harness.sees("n2", new BecameLeader(TWO, 1));
    harness.findsNothing();
    harness.sees("n3", rival);
    harness.finds(
        "n3 supports the candidate n2, although it still hears from the leader of ballot 1.n1",
        rival);
  }
}

package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Every invariant, with facts that break it and similar ones that do not. */
class InvariantsTest {
  private static final List<NodeId> SERVERS = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);
  private static final Command A = new Write(SESSION, 1, new Put("k", "a"));
  private static final Command B = new Write(SESSION, 2, new Put("k", "b"));
  private static final Ballot ONE = new Ballot(1, NodeId.of("n1"));
  private static final Ballot TWO = new Ballot(2, NodeId.of("n2"));

  /** What the disks of the first members are numbered. */
  private static final long FIRST = 0;

  @Test
  @DisplayName("agreement: a server executes another value than was chosen")
  void agreement() {
    InvariantHarness harness = new InvariantHarness(new Agreement());
    harness.sees("n1", new Chosen(1, ONE, A), new Executed(1, A)).sees("n2", new Executed(1, A));
    harness.sees("n2", new Chosen(2, TWO, B));
    harness.findsNothing();
    harness.sees("n3", new Executed(1, B));
    harness.finds(
        "n1 and n3 learned different values for slot 1", new Chosen(1, ONE, A), new Executed(1, B));
  }

  @Test
  @DisplayName("validity: an acceptor accepts what was proposed for another slot")
  void validity() {
    InvariantHarness harness = new InvariantHarness(new Validity());
    harness.sees("n1", new Proposed(1, ONE, A)).sees("n2", new Accepted(FIRST, 1, ONE, A));
    harness.findsNothing();
    Accepted other = new Accepted(FIRST, 2, ONE, A);
    harness.sees("n2", other);
    harness.finds("n2 accepted a value for slot 2 in ballot 1.n1 that was never proposed", other);
  }

  @Test
  @DisplayName("one value per ballot: a leader proposes two values for a slot")
  void oneValue() {
    InvariantHarness harness = new InvariantHarness(new OneValuePerBallot());
    harness.sees("n1", new Proposed(1, ONE, A), new Proposed(1, ONE, A), new Proposed(2, ONE, B));
    harness.sees("n2", new Proposed(1, TWO, B));
    harness.findsNothing();
    harness.sees("n1", new Proposed(1, ONE, B));
    harness.finds(
        "two values were proposed for slot 1 under ballot 1.n1",
        new Proposed(1, ONE, A),
        new Proposed(1, ONE, B));
  }

  @Test
  @DisplayName("promises grow: an acceptor that has its disk answers a lower ballot")
  void promises() {
    InvariantHarness harness = new InvariantHarness(new MonotonicPromiseInvariant());
    Accepted accepted = new Accepted(FIRST, 1, ONE, A);
    harness.sees("n1", accepted, new Promised(FIRST, TWO), new Promised(FIRST, TWO));
    harness.sees("n1", new Accepted(7, 1, ONE, A)).sees("n2", accepted);
    harness.findsNothing();
    harness.sees("n1", accepted);
    harness.finds(
        "the promise of n1 went back from ballot 2.n2 to 1.n1", new Promised(FIRST, TWO), accepted);
  }

  @Test
  @DisplayName("chosen by quorum: another disk has no vote")
  void chosenByQuorum() {
    InvariantHarness harness = new InvariantHarness(new ChosenByQuorum(configurations()));
    Accepted accepted = new Accepted(FIRST, 1, ONE, A);
    harness.sees("n1", accepted).sees("n2", accepted).sees("n1", new Chosen(1, ONE, A));
    harness.findsNothing();
    harness.sees("n1", new Accepted(FIRST, 2, ONE, B)).sees("n2", new Accepted(7, 2, ONE, B));
    harness.sees("n1", new Chosen(2, ONE, B));
    harness.finds(
        "n1 considers slot 2 chosen in ballot 1.n1, although only [n1, n2 with disk 7] accepted it",
        new Chosen(2, ONE, B));
  }

  private static Configurations configurations() {
    return new Configurations(new Quorum.Majority(), 8, Configuration.initial(SERVERS));
  }

  @Test
  @DisplayName("quorums intersect: a leader proposes by promises of none that chose the slot")
  void promisedByOthers() {
    InvariantHarness harness = new InvariantHarness(new QuorumsIntersect());
    Accepted accepted = new Accepted(FIRST, 1, ONE, A);
    harness.sees("n1", new Promised(FIRST, ONE), new Proposed(1, ONE, A), accepted);
    harness.sees("n2", accepted, new Promised(FIRST, TWO)).sees("n1", new Chosen(1, ONE, A));
    harness.sees("n2", new Proposed(1, TWO, A));
    harness.findsNothing();

    Ballot three = new Ballot(3, NodeId.of("n3"));
    harness.sees("n3", new Promised(FIRST, three)).sees("n2", new Promised(7, three));
    harness.sees("n3", new Proposed(2, three, B));
    harness.findsNothing();
    harness.sees("n3", new Proposed(1, three, B));
    harness.finds(
        "n1 and n3 used disjoint quorums for slot 1",
        new Chosen(1, ONE, A),
        new Proposed(1, three, B));
  }

  @Test
  @DisplayName("quorums intersect: a value is chosen by none that promised a later ballot")
  void chosenByOthers() {
    InvariantHarness harness = new InvariantHarness(new QuorumsIntersect());
    harness.sees("n3", new Promised(FIRST, TWO)).sees("n2", new Promised(FIRST, TWO));
    harness.sees("n2", new Proposed(1, TWO, B)).sees("n1", new Accepted(FIRST, 1, ONE, A));
    harness.findsNothing();
    harness.sees("n1", new Chosen(1, ONE, A));
    harness.finds(
        "n2 and n1 used disjoint quorums for slot 1",
        new Proposed(1, TWO, B),
        new Chosen(1, ONE, A));
  }

  @Test
  @DisplayName("holes are filled: a leader leaves a slot out that it has not executed")
  void holes() {
    InvariantHarness harness = new InvariantHarness(new NoLogGapsInvariant());
    harness.sees("n1", new BecameLeader(ONE, 3), new Proposed(3, ONE, A), new Executed(4, B));
    harness.sees("n1", new Proposed(5, ONE, new NoOp()));
    harness.findsNothing();
    harness.sees("n1", new Proposed(7, ONE, B));
    harness.finds(
        "n1 proposed for slot 7 and left slot 6 empty, although a leader must fill every gap in its log",
        new Proposed(7, ONE, B));
  }

  @Test
  @DisplayName("execution in order: a server executes a slot again")
  void execution() {
    InvariantHarness harness = new InvariantHarness(new ExecutionInOrder());
    harness.sees("n1", new Executed(1, A), new InstalledSnapshot(5, 9), new Executed(6, B));
    harness.sees("n1", new Recovered(FIRST, ONE, 5, 6, 6), new Executed(6, B));
    harness.findsNothing();
    harness.sees("n1", new Executed(6, B));
    harness.finds(
        "n1 executed slot 6 after slot 6, but slots must be executed in order and without gaps",
        new Executed(6, B));
  }

  @Test
  @DisplayName("acknowledged is chosen: a client is told of a slot that has another value")
  void acknowledged() {
    InvariantHarness harness = new InvariantHarness(new AckedWriteChosenInvariant());
    harness.sees("n1", new Chosen(1, ONE, A), new Acknowledged(SESSION, 1, 1));
    harness.findsNothing();
    harness.sees("n1", new Acknowledged(SESSION, 2, 1));
    harness.finds(
        "n1 acknowledged c1's command 2 in slot 1, where something else was chosen",
        new Chosen(1, ONE, A),
        new Acknowledged(SESSION, 2, 1));
  }

  @Test
  @DisplayName("snapshots agree: two of the same slots differ")
  void snapshots() {
    InvariantHarness harness = new InvariantHarness(new SnapshotsAgree());
    harness.sees("n1", new TookSnapshot(5, 9)).sees("n2", new InstalledSnapshot(5, 9));
    harness.sees("n2", new TookSnapshot(6, 8));
    harness.findsNothing();
    harness.sees("n3", new TookSnapshot(5, 8));
    harness.finds(
        "the snapshots of n1 and n3 up to slot 5 differ",
        new TookSnapshot(5, 9),
        new TookSnapshot(5, 8));
  }
}

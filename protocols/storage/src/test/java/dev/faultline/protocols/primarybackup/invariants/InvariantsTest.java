package dev.faultline.protocols.primarybackup.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LostWrites;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Lag;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.WriteId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InvariantsTest {
  private static WriteId id(long sequence) {
    return new WriteId(new Session(NodeId.of("c1"), 0), 1, sequence);
  }

  private static Acknowledged acknowledged(long index) {
    return new Acknowledged(id(index), 1, new Position(1, index), List.of());
  }

  private static Promoted promoted(long epoch, long baseEpoch, long index) {
    return new Promoted(1, epoch, new Position(baseEpoch, index), List.of());
  }

  @Test
  void aLossMayEqualTheLagButNotExceedIt() {
    InvariantHarness court =
        new InvariantHarness(new BoundedWriteLossInvariant())
            .sees("n1", promoted(1, 0, 0), acknowledged(1), new Lag(1, 1), acknowledged(2))
            .sees("n2", promoted(2, 1, 1));
    court.findsNothing();
    court
        .sees("n1", new Lag(1, 2), acknowledged(3))
        .finds(
            "n2 was promoted with a replication lag of 1, but lacks 2 of the writes that n1 acknowledged",
            promoted(2, 1, 1),
            acknowledged(3));
  }

  @Test
  void eachLostWriteIsCountedOnce() {
    LostWrites lost = PrimaryBackupInvariants.lostWrites();
    Stream<Fact> facts =
        Stream.of(
            acknowledged(1),
            acknowledged(2),
            acknowledged(2),
            promoted(2, 1, 1),
            acknowledged(2),
            acknowledged(3),
            promoted(3, 2, 9),
            promoted(4, 0, 0));
    assertThat(facts.map(fact -> lost.on(fact, NodeId.of("n1"))))
        .containsExactly(0L, 0L, 0L, 1L, 0L, 1L, 0L, 1L);
  }

  @Test
  void aCopyThatWasConsultedMustSurvive() {
    List<NodeId> holder = List.of(NodeId.of("n1"));
    Acknowledged write = new Acknowledged(id(1), 1, new Position(1, 1), holder);
    Promoted informed = new Promoted(1, 2, new Position(0, 0), holder);
    new InvariantHarness(AckedWriteDurabilityInvariant.withAnyCopy())
        .sees("n1", write)
        .sees("n2", promoted(2, 0, 0))
        .findsNothing();
    new InvariantHarness(AckedWriteDurabilityInvariant.withAnyCopy())
        .sees("n1", write)
        .sees("n2", informed)
        .finds(
            "n1 acknowledged write 1 of c1, but it is missing on n2, the primary of epoch 2",
            write,
            informed);
  }

  @Test
  void anEpochIsBegunOnce() {
    Promoted twice = promoted(1, 0, 0);
    new InvariantHarness(new OnePrimaryPerEpochInvariant())
        .sees("n1", twice)
        .sees("n2", twice)
        .finds("n2 became primary of epoch 1, which already had the primary n1", twice, twice);
  }

  @Test
  void serversOfOneGroupConverge() {
    ReplicaConvergenceInvariant rule = new ReplicaConvergenceInvariant();
    Position end = new Position(1, 1);
    InvariantHarness court =
        new InvariantHarness(rule)
            .sees("n1", new Holds(1, end, 7))
            .sees("n2", new Holds(2, end, 8))
            .sees("n3", new Holds(1, end, 9));
    rule.atRest(court);
    court.finds(
        "n1 and n3 hold different data at quiescence", new Holds(1, end, 7), new Holds(1, end, 9));
  }

  @Test
  void aHintThatStaysIsFound() {
    HintedHandoffInvariant rule = new HintedHandoffInvariant();
    InvariantHarness court =
        new InvariantHarness(rule)
            .sees(
                "n2",
                acknowledged(1),
                new Hinted(id(1)),
                new Hinted(id(2)),
                acknowledged(2),
                new Hinted(id(3)));
    rule.atRest(court);
    court.finds(
        "n2 stored a hint for write 3 of c1, which its replica group never acknowledged",
        new Hinted(id(3)));
  }
}

package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warm-up ends at 100, and the fault phase at 1000. */
class InDoubtTimeBoundariesTest {
  private static final NodeId NODE = NodeId.of("n2");

  private final InDoubtTimeCollector collector = new InDoubtTimeCollector(100, 1000);
  private long transactions;

  private Txid vote(long time) {
    Txid id = new Txid(1, ++transactions);
    collector.on(new VotedYes(id), NODE, time);
    return id;
  }

  private void waits(long from, long to) {
    collector.on(new Finished(vote(from), true, 0), NODE, to);
  }

  private void fault(long from, long to, String skipped) {
    collector.onFaults(
        List.of(
            new FaultSpan(
                "f", FaultKind.CRASH, "crash n1", List.of(NodeId.of("n1")), from, to, skipped)));
  }

  private String longest() {
    MetricValue value = collector.measure(2000).values().getFirst();
    assertThat(collector.metrics()).containsExactly(value.metric());
    return value
        .knownAmount()
        .map(amount -> (value.isExact() ? "" : ">= ") + amount.longValue())
        .orElse("none");
  }

  @ParameterizedTest
  @CsvSource({
    "40, 99, none",
    "40, 100, 60",
    "900, 999, 99",
    "900, 1000, >= 100",
    "1000, 1050, none"
  })
  void aWaitCountsIfItEndsAfterTheWarmUpAndBeginsBeforeTheRecovery(
      long from, long to, String expected) {
    waits(from, to);

    assertThat(longest()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"999, '', 400", "1000, '', >= 100", "1000, no target, 400"})
  void aWaitIsFollowedIntoTheRecoveryUnlessAFaultLastedUntilThen(
      long faultEnd, String skipped, String expected) {
    fault(500, faultEnd, skipped);
    waits(200, 210);
    waits(900, 1300);

    assertThat(longest()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"499, 1000, 100", "500, 1000, >= 100", "700, 950, >= 100", "700, 949, 100"})
  void anOpenWaitIsInFlightOnlyIfAnotherHasBegunAndEndedUnderItsFaults(
      long from, long to, String expected) {
    fault(from, to, "");
    waits(500, 600);
    vote(950);

    assertThat(longest()).isEqualTo(expected);
  }

  @Test
  void aParticipantThatLostItsLogIsNoLongerInDoubt() {
    vote(200);
    collector.on(new DoubtLevel(0), NODE, 500);

    assertThat(longest()).isEqualTo("300");
  }

  @ParameterizedTest
  @CsvSource({"990, >= 10", "1000, none"})
  void anUnsentVoteIsInDoubtSinceItsBranchWasPrepared(long prepared, String expected) {
    collector.on(new DoubtLevel(1), NODE, prepared);
    collector.on(new InDoubt(new Txid(1, 1)), NODE, 1200);

    assertThat(longest()).isEqualTo(expected);
  }
}

package dev.faultline.workload;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.history.OperationClass.CLIENT_DIED;
import static dev.faultline.history.OperationClass.NEVER_STARTED;
import static dev.faultline.history.OperationClass.OPEN_AT_END;
import static dev.faultline.history.OperationClass.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The classes of operations that the end of the fault phase or a crash cuts off. One client
 * performs one operation at a time; times are milliseconds.
 */
class CutOffTest {
  private static final long MILLI = 1_000_000;
  private static final long FOREVER = 1_000_000;

  private final Runs runs = new Runs().lasting(Duration.ofSeconds(100));
  private final List<Long> serviceTimes = new ArrayList<>();

  private void due(long at, long takes) {
    Record put = ServiceRegistry.named("kv").draw("put", "k1", "v", "");
    runs.operations(List.of(new PlannedOperation(Duration.ofMillis(at), NodeId.of("c1"), put)));
    serviceTimes.add(takes);
  }

  /** The entries of the fault phase, in the order in which they were due. */
  private List<LedgerEntry> entries(long timeout) {
    WorkloadSettings usual = Runs.kv(1, Optional.empty());
    runs.workload(
        new WorkloadSettings(
            "kv", 1, usual.rate(), usual.keys(), usual.mix(), Duration.ofMillis(timeout)));
    RunResult result =
        new Stage()
            .serving((context, operation, done) ->
                context
                    .timer("answer", () -> done.accept(new Outcome.Ok<>("done")))
                    .restart(serviceTimes.isEmpty() ? 0 : serviceTimes.removeFirst() * MILLI))
            .play(runs)
            .run();
    return result.history().stream()
        .filter(operation -> operation.intended() < result.duration())
        .sorted(Comparator.comparingLong(Operation::intended))
        .map(result.readings().ledger()::entryOf)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"99, false", "100, true"})
  void aStartedOperationHasAGracePeriodOfAtMost100Milliseconds(long age, boolean counted) {
    due(100_000 - age, FOREVER);

    assertThat(entries(60_000).getLast())
        .returns(OPEN_AT_END, LedgerEntry::type)
        .returns(counted, LedgerEntry::counted);
  }

  @ParameterizedTest
  @CsvSource({"9999, false", "10000, true"})
  void slowSuccessesExcuseAtMostATenthOfTheFaultPhase(long age, boolean counted) {
    due(0, 9_000);
    due(9_500, 1);
    due(100_000 - age, FOREVER);

    assertThat(entries(60_000).getLast().counted()).isEqualTo(counted);
  }

  @Test
  void aQueuedOperationIsAsOldAsTheOpenOneAheadOfIt() {
    due(95_000, FOREVER);
    due(99_990, 1);

    assertThat(entries(60_000))
        .allMatch(LedgerEntry::isLost)
        .extracting(LedgerEntry::type)
        .containsExactly(OPEN_AT_END, NEVER_STARTED);
  }

  @Test
  void theAgeOfAnOpenOperationIncludesItsWaitForTheClient() {
    due(0, 1);
    due(95_000, 4_990);
    due(96_000, FOREVER);

    LedgerEntry open = entries(60_000).getLast();

    assertThat(open.cutOffAfter()).hasValue(4_000 * MILLI);
    assertThat(open.isLost()).isTrue();
  }

  @Test
  void anOperationThatIsOverdueFromItsWaitForTheClientIsAStall() {
    runs.fault(fault("a", 90_000, crash("n1"))).recovering();
    due(0, 1);
    due(95_000, 4_900);
    due(96_000, 500);

    assertThat(entries(60_000))
        .extracting(LedgerEntry::type)
        .containsExactly(SUCCEEDED, SUCCEEDED, OPEN_AT_END);
  }

  @ParameterizedTest
  @CsvSource({"9001, false", "9000, true"})
  void aCrashExcusesAWaitUnlessItWasOverdueSinceTheFirstFault(long firstFault, boolean counted) {
    runs.fault(fault("a", firstFault, crash("n1"))).fault(fault("b", 10_000, crash("c1")));
    due(1_000, FOREVER);

    assertThat(entries(60_000).getFirst())
        .returns(CLIENT_DIED, LedgerEntry::type)
        .returns(counted, LedgerEntry::counted);
  }

  @ParameterizedTest
  @CsvSource({"21999, false", "22000, true"})
  void whereEveryOperationIsSlowTheFastestSetsTheUsualAge(long age, boolean counted) {
    due(20_000, 12_000);
    due(100_000 - age, FOREVER);

    assertThat(entries(60_000).getLast().counted()).isEqualTo(counted);
  }

  @Test
  void aCrashDoesNotExcuseAQueuedOperationWhoseTimeoutHadPassed() {
    runs.fault(fault("a", 4_000, crash("c1")));
    due(1_000, 1_900);
    due(1_100, FOREVER);
    due(1_200, 1);

    assertThat(entries(2_000))
        .extracting(LedgerEntry::type)
        .containsExactly(SUCCEEDED, CLIENT_DIED, NEVER_STARTED);
  }
}

package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.EVENTUAL;
import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.VIOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.consistency.ReplicatedStore.Clock;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicatedStoreTest {
  private static final int OPERATIONS = 100;
  private static final ConsistencyChecker CHECKER =
      ConsistencyChecker.of(new StoreModel()).withFinalReadsFrom(OPERATIONS);

  @ParameterizedTest
  @CsvSource({
    "CAUSAL, LAMPORT",
    "EVENTUAL, SKEWED",
    "READ_YOUR_WRITES, EXACT",
    "MONOTONIC_READS, EXACT"
  })
  void aStorePassesItsModel(ConsistencyModel model, Clock clock) {
    for (List<Operation> history : histories(model, clock)) {
      assertThat(CHECKER.check(history, model).verdict()).isEqualTo(PASS);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "READ_YOUR_WRITES, SKEWED",
    "MONOTONIC_READS, SKEWED",
    "MONOTONIC_WRITES, LAMPORT",
    "WRITES_FOLLOW_READS, LAMPORT"
  })
  void aStoreViolatesItsGuaranteeOnlyUnderAStatedAssumption(ConsistencyModel model, Clock clock) {
    for (List<Operation> history : histories(model, clock)) {
      HistoryReport report = CHECKER.check(history, model);
      if (report.verdict() == VIOLATION) {
        assertThat(report.warnings()).contains(ReplicaAssumptions.warning(model));
      }
      assertThat(CHECKER.check(history, CAUSAL).ruledOut()).doesNotContain(model);
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"READ_YOUR_WRITES", "MONOTONIC_READS", "MONOTONIC_WRITES", "WRITES_FOLLOW_READS"})
  void aStoreWithoutGuaranteesIsCaughtWithoutAssumptions(ConsistencyModel model) {
    assertThat(histories(EVENTUAL, Clock.SKEWED))
        .map(history -> CHECKER.check(history, model))
        .filteredOn(report -> report.verdict() == VIOLATION && report.warnings().isEmpty())
        .hasSizeGreaterThan(10);
  }

  private static List<List<Operation>> histories(ConsistencyModel model, Clock clock) {
    return IntStream.range(0, 40)
        .mapToObj(seed -> new ReplicatedStore(model, clock, seed).run(OPERATIONS, seed % 2 == 0))
        .toList();
  }
}

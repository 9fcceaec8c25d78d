package dev.faultline.histories.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RandomHistoriesTest {
  private static final int HISTORIES = Integer.getInteger("faultline.histories", 400);

  @ParameterizedTest
  @EnumSource
  void smallHistoriesGetTheVerdictOfBruteForce(TestedType type) {
    Random random = new Random(1);
    int passes = 0;
    for (int i = 0; i < HISTORIES; i++) {
      List<Operation> history = RandomHistory.small(type, random);
      boolean linearizable = BruteForce.isLinearizable(type, history);
      HistoryReport report = new LinearizabilityChecker(type.model).check(history);
      assertThat(report.verdict())
          .as(() -> history + "\n" + report)
          .isEqualTo(linearizable ? Verdict.PASS : Verdict.VIOLATION);
      for (Finding finding : report.findings()) {
        assertThat(finding.witnesses())
            .map(Finding.Witness::operation)
            .isNotEmpty()
            .doesNotHaveDuplicates()
            .isSubsetOf(history);
      }
      passes += linearizable ? 1 : 0;
    }
    assertThat(passes).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*REPEATS")
  void longHistoriesWithTimeoutsPass(TestedType type) {
    assertThat(checkLong(type, 2, id -> false).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*REPEATS")
  void bugsInLongHistoriesHaveFewWitnesses(TestedType type) {
    // Where states recur, an operation that timed out explains almost any result.
    boolean recurs =
        List.of(
                TestedType.CAS_REGISTER,
                TestedType.MULTI_REGISTER,
                TestedType.MUTEX,
                TestedType.COUNTER_SIGNED)
            .contains(type);
    HistoryReport report = checkLong(type, recurs ? 0 : 2, id -> id >= 1_000 && id < 1_100);
    assertThat(report.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(report.findings().getFirst().witnesses())
        .hasSizeLessThan(8)
        .anyMatch(witness -> witness.operation().id() >= 990);
  }

  private static HistoryReport checkLong(TestedType type, int unknownPercent, IntPredicate buggy) {
    return new LinearizabilityChecker(type.model)
        .check(RandomHistory.realistic(type, 1, 3_000, unknownPercent, buggy));
  }
}

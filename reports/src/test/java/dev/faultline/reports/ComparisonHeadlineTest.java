package dev.faultline.reports;

import static dev.faultline.reports.SampleRun.MILLIS;
import static dev.faultline.reports.SampleRun.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.service.KvResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonHeadlineTest {
  /** Every tenth operation takes the slow time. */
  private static ComparedRun run(
      String name, int due, int failed, long usualMillis, long slowMillis) {
    SampleRun run = new SampleRun(60 * SECONDS, 60 * SECONDS);
    for (int i = 0; i < due; i++) {
      Outcome<?> outcome =
          i >= due - failed ? new Outcome.Failed<>("no") : new Outcome.Ok<>(new KvResult.Written());
      run.operation(i * MILLIS, (i % 10 == 0 ? slowMillis : usualMillis) * MILLIS, outcome);
    }
    return new ComparedRun(name, run.result());
  }

  private static ComparedRun run(String name, int due, int failed) {
    return run(name, due, failed, 10, 10);
  }

  private static String headline(ComparedRun... subjects) {
    return ComparisonHeadline.of(List.of(subjects));
  }

  @Test
  void runsThatDoDifferentWorkHaveNoWinner() {
    ComparedRun better = new ComparedRun("b", run("b", 1_000, 0).result(), List.of("steps"), false);

    assertThat(headline(run("a", 1_000, 500), better))
        .isEqualTo("No winner, because the runs do different work: steps");
  }

  @Test
  void itGivesTheRangeOfTheFiguresAndNamesNoWinner() {
    assertThat(headline(run("a", 1_000, 200, 10, 100), run("b", 1_000, 0, 10, 60)))
        .isEqualTo("Availability 80 % to 100 %, p99 60 ms to 100 ms");
    assertThat(headline(run("a", 5, 5), run("b", 5, 0)))
        .isEqualTo("Availability 0 % to 100 %, p99 10 ms");
  }

  @Test
  void withoutSuccessesThereIsNothingToCompare() {
    assertThat(headline(run("a", 5, 5), run("b", 5, 5))).isEqualTo("No operation succeeded");
    assertThat(headline(run("a", 0, 0), run("b", 0, 0))).isEqualTo("No operations");
  }
}

package dev.faultline.metrics;

import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.GaugeSeries.Change;
import dev.faultline.history.Operation;
import dev.faultline.history.RunMeasurements;
import dev.faultline.metrics.GaugeThreshold.Measure;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdsTest {
  private static Ending ending(Histories history, long messages) {
    return new Ending(history.list(), millis(1000), millis(1200), messages, 0);
  }

  @Test
  void availabilityBelowItsLimitIsAViolation() {
    Histories history = new Histories().ok(0, 1).ok(1, 2).failed(500, 501).failed(505, 512);
    Validation met = new AvailabilityThreshold(Share.parse("50%"));
    assertThat(met.name()).isEqualTo("availability");
    assertThat(met.judge(ending(history, 0)))
        .isEqualTo(
            new Judgement(
                Verdict.PASS, 4, Optional.of("50% of 4 operations succeeded"), Optional.empty()));
    String message = "50% of 4 operations succeeded, expected at least 50.1%";
    assertThat(new AvailabilityThreshold(Share.parse("50.1%")).judge(ending(history, 0)))
        .isEqualTo(
            new Judgement(
                Verdict.VIOLATION,
                4,
                Optional.of(message),
                Optional.of(
                    new Violation(
                        "availability",
                        message,
                        millis(1200),
                        Violation.AT_THE_END,
                        List.of(),
                        Optional.empty()))));
  }

  @Test
  @DisplayName("a share just below the limit does not read as the limit")
  void roundsDown() {
    Histories history = new Histories();
    for (int i = 0; i < 1999; i++) {
      history.ok(i / 2, i / 2 + 1);
    }
    history.failed(999, 1000);
    Judgement judgement = new AvailabilityThreshold(Share.ALL).judge(ending(history, 0));
    assertThat(judgement.why())
        .contains("99.95% of 2000 operations succeeded, expected at least 100%");
  }

  @Test
  @DisplayName("operations that never started count as lost, and as slower than any limit")
  void clientsBusy() {
    Ending ending = ending(new Histories().ok(0, 1).busy(2, 300).busy(3, 300).ok(500, 512), 0);
    assertThat(new AvailabilityThreshold(Share.parse("51%")).judge(ending))
        .returns(Verdict.VIOLATION, Judgement::verdict)
        .returns(
            Optional.of(
                "50% of 4 operations succeeded, 2 never started because their clients were busy,"
                    + " expected at least 51%"),
            Judgement::why);
    assertThat(new AvailabilityThreshold(Share.parse("50%")).judge(ending).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(latency(Quantile.P50, "< 1s", ending)).isEqualTo(Verdict.PASS);
    assertThat(latency(Quantile.MAX, "< 1s", ending)).isEqualTo(Verdict.UNDECIDED);
    assertThat(latency(Quantile.P90, "< 200ms", ending)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  @DisplayName("giving up the slowest operations does not meet a latency gate")
  void unansweredOperations() {
    Histories history = new Histories().unknown(0, 100).unknown(1, 101);
    for (int i = 0; i < 8; i++) {
      history.ok(i, i + 1);
    }
    Ending ending = ending(history, 0);
    assertThat(latency(Quantile.P50, "< 2ms", ending)).isEqualTo(Verdict.PASS);
    assertThat(latency(Quantile.P90, "< 50ms", ending)).isEqualTo(Verdict.VIOLATION);
    assertThat(latency(Quantile.P90, "< 500ms", ending)).isEqualTo(Verdict.UNDECIDED);
    assertThat(latency(Quantile.MEAN, "< 10ms", ending)).isEqualTo(Verdict.VIOLATION);
    assertThat(latency(Quantile.MEAN, "< 50ms", ending)).isEqualTo(Verdict.UNDECIDED);
  }

  private static Verdict latency(Quantile quantile, String limit, Ending ending) {
    return new LatencyThreshold(quantile, Threshold.parse(limit)).judge(ending).verdict();
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          P50 | < 3ms  | PASS      | p50 of 10 operations is 1
          P50 | < 1ms  | VIOLATION | p50 of 10 operations is 1
          P90 | <= 2ms | PASS      | p90 of 10 operations is 1
          P95 | < 3ms  | VIOLATION | p95 of 10 operations is 7.654ms, expected < 3ms
          P99 | < 3ms  | VIOLATION | p99 of 10 operations is 7.654ms, expected < 3ms
          MAX | < 7ms  | VIOLATION | max of 10 operations is 7.654ms, expected < 7ms
          MAX | < 8ms  | PASS      | max of 10 operations is 7.654ms
          """)
  void latencyIsComparedWithItsLimit(
      Quantile quantile, String threshold, Verdict verdict, String why) {
    Histories history = new Histories();
    for (int i = 0; i < 9; i++) {
      history.ok(i, i + 1);
    }
    history.ok(990, 997).failed(5, 500);
    Ending ending = slower(ending(history, 0));
    Validation validation = new LatencyThreshold(quantile, Threshold.parse(threshold));
    assertThat(validation.name()).isEqualTo("latency." + quantile.key());
    Judgement judgement = validation.judge(ending);
    assertThat(judgement.verdict()).isEqualTo(verdict);
    assertThat(judgement.evaluations()).isEqualTo(10);
    assertThat(judgement.why().orElseThrow()).startsWith(why);
    assertThat(judgement.violation().isPresent()).isEqualTo(verdict == Verdict.VIOLATION);
  }

  /** The same with the slowest success taking 7.654321 ms. */
  private static Ending slower(Ending ending) {
    List<Operation> operations =
        ending.history().stream()
            .map(operation ->
                operation.completed() != millis(997)
                    ? operation
                    : new Operation(
                        operation.id(),
                        operation.client(),
                        operation.process(),
                        operation.operation(),
                        operation.outcome(),
                        operation.intended(),
                        operation.invoked(),
                        operation.intended() + 7_654_321))
            .toList();
    return new Ending(operations, ending.duration(), ending.end(), 0, 0);
  }

  /** The fault phase lasts a second, the run 1.2 s. */
  @ParameterizedTest(name = "{0}: {1} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          100 1, 400 0, 500 7, 600 0           | LASTS | < 1s      | PASS      | q is above 0 for 300ms from 100ms
          100 1, 400 0, 500 7, 600 0           | LASTS | < 300ms   | VIOLATION | q is above 0 for 300ms from 100ms, expected < 300ms
          100 1, 400 0, 500 7, 600 0           | MOST  | <= 7      | PASS      | q is at most 7
          100 1, 400 0, 500 7, 600 0           | MOST  | < 7       | VIOLATION | q is at most 7, expected < 7
          100 1, 200 0, 200 2, 300 0           | LASTS | < 1s      | PASS      | q is above 0 for 200ms from 100ms
          900 1, 1150 0, 1150 9, 1160 0        | LASTS | < 1s      | PASS      | q is above 0 for 260ms from 900ms
          900 1                                | LASTS | < 1s      | UNDECIDED | q is above 0 for 300ms from 900ms; it was still above 0 at the end, and was not observed for long enough to decide
          900 1, 910 0, 1000 9                 | LASTS | < 1s      | PASS      | q is above 0 for 10ms from 900ms
          900 1, 910 0, 1000 9                 | MOST  | < 9       | PASS      | q is at most 1
          100 0                                | LASTS | < 1s      | PASS      | q is never above 0 for any time
          """)
  void aGaugeIsComparedWithItsLimit(
      String changes, Measure measure, String limit, Verdict verdict, String why) {
    List<Change> curve =
        Stream.of(changes.split(", "))
            .map(change -> change.split(" "))
            .map(change -> new Change(millis(Long.parseLong(change[0])), Long.parseLong(change[1])))
            .toList();
    Validation validation = new GaugeThreshold("q", measure, Threshold.parse(limit));
    Judgement judgement = validation.judge(ending(new GaugeSeries("q", curve)));
    assertThat(validation.name()).isEqualTo("level.q." + measure.key());
    assertThat(judgement.why()).contains(why);
    assertThat(judgement.verdict()).isEqualTo(verdict);
  }

  @Test
  @DisplayName("a level that nobody reports is undecided, and those that are reported are named")
  void unknownLevel() {
    Validation validation = new GaugeThreshold("indoubt", Measure.MOST, Threshold.parse("< 1"));
    assertThat(validation.judge(ending()))
        .isEqualTo(ThresholdResultBuilder.undecided("no node reported indoubt"))
        .extracting(Judgement::verdict)
        .isEqualTo(Verdict.UNDECIDED);
    assertThat(
            validation
                .judge(
                    ending(new GaugeSeries("inDoubt", List.of()), new GaugeSeries("q", List.of())))
                .why())
        .contains("no node reported indoubt, only inDoubt, q");
  }

  private static Ending ending(GaugeSeries... levels) {
    return new Ending(
        List.of(),
        millis(1000),
        millis(1200),
        0,
        0,
        List.of(levels),
        RunMeasurements.NONE,
        List.of());
  }

  @Test
  @DisplayName("messages count for the successes of the fault phase")
  void messagesPerOperation() {
    Histories history = new Histories().ok(0, 1).ok(1, 2).failed(2, 3).ok(1000, 1001);
    Validation validation = new MessagesPerOperation(Threshold.parse("< 9"));
    assertThat(validation.name()).isEqualTo("messagesPerOperation");
    assertThat(validation.judge(ending(history, 17)).why())
        .contains("8.5 messages for each of 2 operations");
    assertThat(validation.judge(ending(history, 17)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(validation.judge(ending(history, 18)).why())
        .contains("9 messages for each of 2 operations, expected < 9");
    assertThat(validation.judge(ending(history, 18)).verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  @DisplayName("thresholds over no operation are undecided")
  void nothing() {
    Histories late = new Histories().ok(1000, 1001);
    assertUndecided(new AvailabilityThreshold(Share.ALL), late, "no operation was scheduled");
    Threshold duration = Threshold.parse("< 1s");
    Histories failed = new Histories().failed(0, 1);
    assertUndecided(new LatencyThreshold(Quantile.P99, duration), failed, "no operation succeeded");
    assertUndecided(
        new MessagesPerOperation(Threshold.parse("< 9")), failed, "no operation succeeded");
  }

  private static void assertUndecided(Validation validation, Histories history, String why) {
    assertThat(validation.judge(ending(history, 10)))
        .isEqualTo(new Judgement(Verdict.UNDECIDED, 0, Optional.of(why), Optional.empty()));
  }
}

package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gates in few words, and what they say about a run. */
final class Gates {
  private Gates() {}

  static AvailabilityThreshold availability(String atLeast) {
    return new AvailabilityThreshold(Share.parse(atLeast));
  }

  static AvailabilityThreshold availability(String atLeast, String kind) {
    return new AvailabilityThreshold(Share.parse(atLeast), Optional.of(kind));
  }

  static LatencyThreshold latency(Quantile quantile, String limit) {
    return new LatencyThreshold(quantile, Threshold.parse(limit));
  }

  /** Reads {@code failed <= 3, succeeded >= 90%}. */
  static OperationOutcomeThreshold outcomes(String bounds) {
    return new OperationOutcomeThreshold(
        Stream.of(bounds.split(", ", -1))
            .map(bound -> bound.split(" ", 2))
            .map(words -> new OperationOutcomeThreshold.Bound(words[0], Threshold.parse(words[1])))
            .toList());
  }

  static TimeToRecover timeToRecover(String limit) {
    return new TimeToRecover(Threshold.parse(limit));
  }

  static TimeToDetect timeToDetect(String limit) {
    return new TimeToDetect(Threshold.parse(limit));
  }

  static RequestsLost requestsLost(String limit) {
    return new RequestsLost(Threshold.parse(limit));
  }

  static ErrorBudgetThreshold errorBudget(String limit) {
    return new ErrorBudgetThreshold(Threshold.parse(limit));
  }

  static WindowedThreshold perWindow(long length, Validation gate) {
    return new WindowedThreshold(gate, Optional.of(Duration.ofMillis(length)));
  }

  static WindowedThreshold duringFaults(Validation gate) {
    return new WindowedThreshold(gate, Optional.empty());
  }

  static TimeSinceFault took(long time) {
    return TimeSinceFault.took(millis(time));
  }

  static Verdict verdict(Validation gate, Ending ending) {
    return gate.judge(ending).verdict();
  }

  static String why(Validation gate, Ending ending) {
    return gate.judge(ending).why().orElseThrow();
  }

  /** Returns the warning of a gate that must pass, or else an empty text. */
  static String warning(Gate gate, Ending ending) {
    Judgement judgement = gate.judge(ending);
    assertThat(judgement.verdict()).as("%s", judgement.why()).isEqualTo(PASS);
    return gate.warning(ending).orElse("");
  }

  /** Returns why a gate that must not be violated is undecided, or else an empty text. */
  static String missingEvidence(Validation gate, Ending ending) {
    Judgement judgement = gate.judge(ending);
    assertThat(judgement.verdict()).as("%s", judgement.why()).isNotEqualTo(VIOLATION);
    return judgement.verdict() == PASS ? "" : judgement.why().orElseThrow();
  }

  /** Asserts that a gate measures exactly an amount. */
  static void assertMeasures(Function<String, Validation> gate, Ending ending, String amount) {
    assertThat(
            Stream.of("<", "<=", ">=", ">").map(sign -> verdict(gate.apply(sign + amount), ending)))
        .as(() -> why(gate.apply("<=" + amount), ending))
        .containsExactly(VIOLATION, PASS, PASS, VIOLATION);
  }
}

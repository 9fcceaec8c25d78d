package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.answering;
import static dev.faultline.metrics.Behaviour.neverStarting;
import static dev.faultline.metrics.Behaviour.ordering;
import static dev.faultline.metrics.Behaviour.serving;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Gates.availability;
import static dev.faultline.metrics.Gates.duringFaults;
import static dev.faultline.metrics.Gates.errorBudget;
import static dev.faultline.metrics.Gates.latency;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.outcomes;
import static dev.faultline.metrics.Gates.perWindow;
import static dev.faultline.metrics.Gates.requestsLost;
import static dev.faultline.metrics.Gates.timeToDetect;
import static dev.faultline.metrics.Gates.timeToRecover;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What summaries, campaigns and the run itself ask of every gate. */
class GateContractTest {
  private static final List<Gate> ON_OPERATIONS =
      List.of(
          availability("50%"),
          latency(Quantile.P50, "< 5s"),
          outcomes("failed < 1"),
          perWindow(2000, availability("50%")));
  private static final List<Gate> ON_FAULTS =
      List.of(timeToRecover("< 5s"), requestsLost("< 5"), errorBudget("< 50%"));

  private static Threshold limit(String text) {
    return Threshold.parse(text);
  }

  @Test
  void aGateHasItsDocumentedNameAndStatesItsLimit() {
    Map.<String, Validation>ofEntries(
            Map.entry("availability.put at least 9%", availability("9%", "put")),
            Map.entry("availability.faults at least 9%", duringFaults(availability("9%"))),
            Map.entry("latency.p99 < 1s", latency(Quantile.P99, "< 1s")),
            Map.entry("latency.p99.window < 1s", perWindow(1, latency(Quantile.P99, "< 1s"))),
            Map.entry("outcomes.failed < 1", outcomes("failed < 1")),
            Map.entry("outcomes < 1, < 2%", outcomes("failed < 1, refused < 2%")),
            Map.entry("timeToDetect < 1s", timeToDetect("< 1s")),
            Map.entry("timeToRecover < 1s", timeToRecover("< 1s")),
            Map.entry("requestsLost < 1", requestsLost("< 1")),
            Map.entry("errorBudget < 1%", errorBudget("< 1%")),
            Map.entry("executedTwice < 1", new ExecutedTwice(limit("< 1"))),
            Map.entry("writesLost < 1", new WritesLost(limit("< 1"))),
            Map.entry("messagesPerOperation < 1", new MessagesPerOperation(limit("< 1"))),
            Map.entry(
                "level.q.most < 1",
                new GaugeThreshold("q", GaugeThreshold.Measure.MOST, limit("< 1"))),
            Map.entry(
                "facts.a-b < 1",
                new CountThreshold(CountThreshold.Counted.FACTS, "a_b", limit("< 1"))))
        .forEach((words, gate) -> {
          assertThat(gate.name() + " " + ((StatedLimit) gate).describeLimit()).isEqualTo(words);
          assertThat(gate.readsHistory()).as(words).isEqualTo(gate instanceof WindowedThreshold);
        });
  }

  @Test
  void onlyAGateThatBoundsEveryOperationBoundsThoseThatNeverStarted() {
    assertThat(
            List.of(
                availability("9%"),
                latency(Quantile.P99, "< 1s"),
                outcomes("failed < 1"),
                outcomes("succeeded > 1"),
                perWindow(1, availability("9%"))))
        .allMatch(Gate::countsUnstarted);
    assertThat(
            List.of(
                availability("9%", "put"),
                latency(Quantile.P99, "> 1s"),
                outcomes("failed > 1"),
                duringFaults(availability("9%")),
                perWindow(1, availability("9%", "put")),
                requestsLost("< 1")))
        .noneMatch(Gate::countsUnstarted);
  }

  @Test
  void aPassSaysHowItCountedTheOperationsThatNeverStarted() {
    Ending busy = run(neverStarting(100, 130)).lasting(200).ending();
    Ending idle = run().lasting(200).ending();

    Map.<Gate, String>of(
            availability("9%"), "as lost",
            availability("9%", "put"), "as lost if of kind put",
            latency(Quantile.P50, "< 1s"), "as missing the limit",
            latency(Quantile.MEAN, "< 1s"), "with the time waited",
            outcomes("failed < 9"), "against the limit",
            perWindow(100, availability("9%")), "as lost",
            duringFaults(availability("9%")), "covers them")
        .forEach((gate, how) -> {
          assertThat(gate.assumption(busy).orElseThrow()).startsWith("3 operations").endsWith(how);
          assertThat(gate.assumption(idle)).isEmpty();
        });
    assertThat(outcomes("neverStarted < 9").assumption(busy)).isEmpty();
  }

  @Test
  void aFaultThatBeginsAmidOnlyRefusalsLeavesGatesUndecided() {
    ScriptedRun run =
        run(ordering(1000, END, BusinessOutcome.REFUSED))
            .lasting(2000)
            .sloAvailability("99%", Duration.ofDays(1))
            .crash(200, 300);
    Ending tested = run.ending();
    Ending untested = run.crash(1500, 1600).ending();

    assertThat(Stream.concat(ON_OPERATIONS.stream(), ON_FAULTS.stream()))
        .allSatisfy(gate -> {
          assertThat(missingEvidence(gate, tested)).isEmpty();
          assertThat(missingEvidence(gate, untested))
              .contains("refused", "1.002s..1.992s", "at 1.5s");
        });
    assertThat(missingEvidence(outcomes("refused < 101"), untested)).isEmpty();
  }

  /** A hundred refusals take 990 ms. */
  @Test
  void aPeriodWithOnlyRefusalsNeedsAHundredOfThemAndATenthOfTheRun() {
    assertThat(onlyRefusals(9900, refusing(1000, 2000)))
        .contains(new OperationSummary.Span(millis(1002), millis(1992)));
    assertThat(onlyRefusals(9910, refusing(1000, 2000))).isEmpty();
    assertThat(onlyRefusals(3000, refusing(1000, 1990))).isEmpty();
    assertThat(onlyRefusals(3000, refusing(1000, 2500), serving(1700, 1710))).isEmpty();
    assertThat(onlyRefusals(3000, answering(1000, 2500, Behaviour.ERROR, OperationClass.REFUSED)))
        .isEmpty();
    assertThat(onlyRefusals(4000, refusing(500, 2000), refusing(2100, 4000)))
        .contains(new OperationSummary.Span(millis(502), millis(1992)));
  }

  private static Behaviour refusing(long from, long to) {
    return ordering(from, to, BusinessOutcome.REFUSED);
  }

  private static Optional<OperationSummary.Span> onlyRefusals(long duration, Behaviour... answers) {
    return ClientStatistics.of(run(answers).lasting(duration).ending())
        .serviceLevels()
        .onlyRefusals();
  }

  @Test
  void successesThatOnlyTheRecoveryPhaseBroughtLeaveLimitsThatTheyDecideUndecided() {
    Ending ending =
        run().lasting(2000).withRecovery().crash(1500, 2000, stalling(1500, 2500)).ending();

    assertThat(missingEvidence(requestsLost("< 50"), ending))
        .contains("50 operations", "raise duration");
    assertThat(missingEvidence(requestsLost("<= 50"), ending)).isEmpty();
    assertThat(missingEvidence(latency(Quantile.P90, "< 5s"), ending)).contains("recovery phase");
    assertThat(missingEvidence(latency(Quantile.P50, "< 5s"), ending)).isEmpty();
    assertThat(missingEvidence(perWindow(1000, availability("51%")), ending)).contains("1s..2s");
    assertThat(missingEvidence(perWindow(1000, availability("50%")), ending)).isEmpty();
  }
}

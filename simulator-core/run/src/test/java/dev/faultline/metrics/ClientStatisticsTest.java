package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.ordering;
import static dev.faultline.metrics.Gates.took;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.Ending;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.RunMeasurements;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The statistics are the same whether a run keeps its history or only counts its operations. */
class ClientStatisticsTest {
  private static final long UNTIL = millis(1200);
  private static final Period PERIOD = new Period(0, UNTIL, Windows.of(UNTIL).length());

  /** In order of completion. One ends with the fault phase, and the last begins then. */
  private static final List<Operation> HISTORY =
      new Histories()
          .ok(0, 2)
          .ok(5, 11)
          .failed(20, 21)
          .busy(30, 31)
          .unknown(40, 90)
          .ok(1190, 1200)
          .ok(1200, 1201)
          .list();

  static Stream<ClientStatistics> both() {
    StreamingOperationStats counter =
        new StreamingOperationStats(PERIOD, new OperationStatsAccumulator(PERIOD));
    HISTORY.forEach(operation -> counter.ended(operation, true));
    return Stream.of(Optional.<OperationSummary>empty(), Optional.of(counter.tally(UNTIL)))
        .map(tally -> new RunMeasurements(PERIOD, tally, List.of(), List.of(), false))
        .map(readings -> ClientStatistics.of(HISTORY, readings, UNTIL, UNTIL));
  }

  @ParameterizedTest
  @MethodSource("both")
  void theTotalsCoverTheOperationsOfTheFaultPhase(ClientStatistics traffic) {
    assertThat(traffic.outcomes()).isEqualTo(new OperationSummary.Outcomes(3, 1, 1, 1));
    assertThat(traffic.clientBusy()).isOne();
    assertThat(traffic.neverStarted()).isOne();
    assertThat(traffic.anySucceeded()).isTrue();
    assertThat(traffic.availability().share()).isEqualTo(0.5);
    assertThat(traffic.byKind().values()).containsExactly(new OperationSummary.Served(6, 3));
    assertThat(traffic.latency().orElseThrow().max()).isEqualTo(millis(10));
    assertThat(traffic.meanLatency()).contains(millis(6));
  }

  @ParameterizedTest
  @MethodSource("both")
  void aWindowHasTheOperationsScheduledInItAndTheSuccessesThatEndedInIt(ClientStatistics traffic) {
    List<Availability.Counts> windows = traffic.availability().perWindow();

    assertThat(windows)
        .hasSize(120)
        .startsWith(
            new Availability.Counts(2, 2, 1),
            new Availability.Counts(0, 0, 1),
            new Availability.Counts(1, 0, 0))
        .endsWith(new Availability.Counts(1, 1, 0));
    assertThat(
            Availability.perWindow(
                HISTORY, RunMeasurements.NONE.ledger(), UNTIL, Windows.of(UNTIL)))
        .isEqualTo(windows);
    assertThat(traffic.latencyPerWindow())
        .extracting(window -> window.map(Latency::count).orElse(0L))
        .startsWith(2L, 0L, 0L)
        .endsWith(1L);
    assertThat(traffic.businessPerWindow()).hasSize(120);
  }

  @Test
  void resultsAreCountedByCategoryAndBusinessOutcomesByWindow() {
    ClientStatistics traffic =
        ClientStatistics.of(run(ordering(10, 30, BusinessOutcome.REFUSED)).lasting(1200).ending());

    assertThat(traffic.answers()).isEqualTo(Map.of("refused", 2L));
    assertThat(traffic.outcomes().ok()).isEqualTo(120);
    assertThat(traffic.businessPerWindow().subList(0, 2))
        .isEqualTo(List.of(Map.of(), Map.of(BusinessOutcome.REFUSED, 1L)));
  }

  @Test
  void withoutASuccessThereIsNoLatency() {
    ClientStatistics traffic = ClientStatistics.of(run(failing(0, END)).lasting(100).ending());

    assertThat(traffic.anySucceeded()).isFalse();
    assertThat(traffic.meanLatency()).isEmpty();
  }

  @Test
  void outagesAreClippedToTheTimeAfterTheWarmUp() {
    assertThat(
            Availability.outagesAfter(
                10, List.of(new OperationSummary.Span(0, 10), new OperationSummary.Span(5, 11))))
        .containsExactly(new Availability.Outage(10, 11));
  }

  /** Otherwise the operations of the fault would be their own baseline. */
  @Test
  void aHistoryIsComparedWithItsPartBeforeTheFirstFault() {
    Ending scripted = run().lasting(3000).crash(1000, 2000, failing(1000, 1500)).ending();
    Ending history =
        new Ending(
            scripted.history(),
            millis(3000),
            millis(3000),
            0,
            0,
            List.of(),
            RunMeasurements.NONE,
            scripted.faults());

    assertThat(FaultImpact.of(history))
        .extracting(FaultImpact::lost, FaultImpact::recover)
        .containsExactly(tuple(50L, took(502)));
  }
}

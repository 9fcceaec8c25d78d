package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.callgraph.Alert;
import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.ClusterLog;
import dev.faultline.callgraph.RoutineCommands;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.PagingReport.FaultPage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagingReportTest {
  private static Alert page(long from, long to, long lag) {
    return new Alert("burn", true, millis(from), millis(to), millis(lag));
  }

  private static Measurements details(Record details) {
    return Measurements.NONE.withSection(MetricReportSection.of(List.of()).withDetails(details));
  }

  private static PagingReport report(ScriptedRun run, Alert... alerts) {
    CallGraphFigures figures =
        new CallGraphFigures(
            List.of(), List.of(), 1, List.of(), Optional.of(List.of(alerts)), ClusterLog.EMPTY);
    return PagingReport.of(run.arrivalsEvery(50).measuring(details(figures)).ending())
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "1999, 2000, , true",
    "1999, 2001, 0, true",
    "2000, 2001, 0, false",
    "4500, 5000, 2500, false",
    "4501, 5000, , true"
  })
  void aPageBelongsToAFaultFromItsStartUntilTheLagAfterItsEnd(
      long from, long to, Long timeToPage, boolean isFalse) {
    PagingReport report = report(run().crash(2000, 4000), page(from, to, 500));
    FaultPage fault = report.faults().getFirst();

    assertThat(fault.nanos()).isEqualTo(Optional.ofNullable(timeToPage).map(Histories::millis));
    assertThat(fault.wasAlreadyFiring()).isEqualTo(isFalse && timeToPage != null);
    assertThat(report.falsePages()).hasSize(isFalse ? 1 : 0);
  }

  @Test
  void ticketsAndPagesOfTheWarmUpAreNotFalse() {
    assertThat(
            report(
                    run().warmUp(1000),
                    page(999, 1000, 0),
                    page(1000, 2000, 0),
                    new Alert("slow", false, millis(3000), millis(4000), 0))
                .falsePages())
        .containsExactly(page(1000, 2000, 0));
    assertThat(PagingReport.of(run().lasting(10).ending())).isEmpty();
  }

  @Test
  void aFaultWithoutAPageWaitedUntilTheEndOfTheRun() {
    assertThat(report(run().crash(2000, 4000)).faults().getFirst().timeToPage())
        .isEqualTo(new TimeSinceFault(TimeSinceFault.Kind.NEVER, millis(8000)));
    assertThat(report(run().stoppedAt(5000).crash(2000, 4000)).faults().getFirst().timeToPage())
        .isEqualTo(new TimeSinceFault(TimeSinceFault.Kind.CUT_SHORT, millis(3000)));
  }

  @ParameterizedTest
  @CsvSource({
    "3000, 600, 4000, false",
    "3000, 500, 4000, true",
    "2950, 600, 4000, true",
    "3000, 600, 2500, true"
  })
  void aFaultThatHasEndedYieldsItsPageToALaterOneThatLostMore(
      long next, long outage, long pagedAt, boolean keepsPage) {
    ScriptedRun run =
        run()
            .crash(1000, 3000, failing(1000, 1500))
            .crash(next, 5000, failing(next, next + outage));

    assertThat(report(run, page(pagedAt, 6000, 5000)).faults().getFirst().page().isPresent())
        .isEqualTo(keepsPage);
  }

  @ParameterizedTest
  @CsvSource({
    "rollout, 2000, 0, true",
    "rollout, 2000, 50, false",
    "rollout, 1000, 0, false",
    "crash, 2000, 0, false"
  })
  void aRoutineCommandThatLosesNothingExplainsNoPage(
      String kind, long routineAt, long lossesFor, boolean isFalse) {
    ScriptedRun run =
        run()
            .measuring(details(new RoutineCommands(List.of(millis(routineAt)))))
            .fault(kind, 2000, 4000, failing(2000, 2000 + lossesFor));
    PagingReport report = report(run, page(3000, 4000, 0));

    assertThat(report.falsePages()).hasSize(isFalse ? 1 : 0);
    assertThat(report.faults().getFirst().page().isEmpty()).isEqualTo(isFalse);
  }
}

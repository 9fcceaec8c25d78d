package dev.faultline.protocols.services.metrics;

import static dev.faultline.protocols.services.metrics.MonitoredRun.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultKind;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which page belongs to which fault; times in seconds. */
class PagingReportTest {
  private final MonitoredRun run = new MonitoredRun().outage("f", 20, 30);

  private PagingReport report() {
    return report(run);
  }

  private static PagingReport report(MonitoredRun run) {
    return PagingReport.of(run.ending()).orElseThrow();
  }

  private FaultPage onlyFault() {
    assertThat(report().faults()).hasSize(1);
    return report().faults().getFirst();
  }

  @Test
  void theFirstPageOfAFaultCounts() {
    run.page("Fast", 24, 40, 0).page("Slow", 28, 60, 0);

    assertThat(onlyFault().page().map(Alert::name)).contains("Fast");
    assertThat(onlyFault().nanos()).contains(seconds(4));
    assertThat(onlyFault().wasAlreadyFiring()).isFalse();
    assertThat(report().falsePages()).isEmpty();
  }

  @Test
  void aPageAfterTheImpactBelongsToTheFaultOnlyWithinItsLag() {
    run.page("ShortLag", 40, 45, 5).page("LongLag", 42, 45, 15);

    assertThat(onlyFault().nanos()).contains(seconds(22));
    assertThat(report().falsePages()).extracting(Alert::name).containsExactly("ShortLag");
  }

  @Test
  void aPageThatWasAlreadyFiringTakesNoTimeAndIsFalse() {
    run.page("Noisy", 10, 25, 0);

    assertThat(onlyFault().wasAlreadyFiring()).isTrue();
    assertThat(onlyFault().nanos()).contains(0L);
    assertThat(report().falsePages()).hasSize(1);
  }

  @Test
  void aPageThatEndedAsTheFaultStartedIsNotItsPage() {
    run.page("Noisy", 10, 20, 60);

    assertThat(onlyFault().page()).isEmpty();
  }

  @Test
  void ticketsAreNoPages() {
    run.ticket("Early", 5, 10).ticket("During", 22, 40);

    assertThat(onlyFault().page()).isEmpty();
    assertThat(report().falsePages()).isEmpty();
  }

  @Test
  void aPageInTheWarmUpIsNotFalse() {
    run.warmUp(10).page("Cold", 9, 12, 0).page("Warm", 10, 12, 0);

    assertThat(report().falsePages()).extracting(Alert::name).containsExactly("Warm");
  }

  @Test
  void overlappingFaultsShareAPage() {
    run.outage("g", 25, 35).page("Errors", 27, 40, 0);

    assertThat(report().faults())
        .extracting(fault -> fault.nanos().orElseThrow())
        .containsExactly(seconds(7), seconds(2));
  }

  @Test
  void aFaultYieldsItsPageOnlyToALaterFaultThatLostMore() {
    run.harmlessFault("g", 40, 45).outage("h", 60, 70).page("Errors", 65, 80, 300);

    assertThat(report().faults())
        .extracting(FaultPage::nanos)
        .containsExactly(Optional.of(seconds(45)), Optional.empty(), Optional.of(seconds(5)));
  }

  @Test
  void thereIsNoReportWithoutMonitoring() {
    assertThat(PagingReport.of(run.withoutMonitoring())).isEmpty();
    assertThat(PagingReport.of(run.ending(Optional.empty()))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "19, 20, , true",
    "19, 21, 0, true",
    "20, 21, 0, false",
    "45, 50, 25, false",
    "46, 50, , true"
  })
  void aPageBelongsToAFaultFromItsStartUntilTheLagAfterItsEnd(
      long from, long to, Long timeToPage, boolean isFalse) {
    PagingReport report =
        report(new MonitoredRun().harmlessFault("f", 20, 40).page("Burn", from, to, 5));

    FaultPage fault = report.faults().getFirst();
    assertThat(fault.nanos()).isEqualTo(Optional.ofNullable(timeToPage).map(MonitoredRun::seconds));
    assertThat(fault.wasAlreadyFiring()).isEqualTo(isFalse && timeToPage != null);
    assertThat(report.falsePages()).hasSize(isFalse ? 1 : 0);
  }

  @Test
  void aFaultWithoutAPageWaitedUntilTheEndOfTheRun() {
    assertThat(onlyFault().timeToPage())
        .isEqualTo(new TimeSinceFault(TimeSinceFault.Kind.NEVER, seconds(80)));
    run.stoppedAt(50);
    assertThat(onlyFault().timeToPage())
        .isEqualTo(new TimeSinceFault(TimeSinceFault.Kind.CUT_SHORT, seconds(30)));
  }

  @ParameterizedTest
  @CsvSource({"30, 6, 40, false", "30, 5, 40, true", "29, 6, 40, true", "30, 6, 25, true"})
  void aFaultThatHasEndedYieldsItsPageToALaterOneThatLostMore(
      long next, long outage, long pagedAt, boolean keepsPage) {
    MonitoredRun two =
        new MonitoredRun()
            .harmlessFault("f", 10, 30)
            .failing(10, 15)
            .harmlessFault("g", next, 50)
            .failing(next, next + outage)
            .page("Burn", pagedAt, 60, 50);

    assertThat(report(two).faults().getFirst().page().isPresent()).isEqualTo(keepsPage);
  }

  @ParameterizedTest
  @CsvSource({
    "ROLLOUT, 20, 0, true",
    "ROLLOUT, 20, 1, false",
    "ROLLOUT, 10, 0, false",
    "CRASH, 20, 0, false"
  })
  void aRoutineCommandThatLosesNothingExplainsNoPage(
      FaultKind kind, long routineAt, long lossesFor, boolean isFalse) {
    PagingReport report =
        report(
            new MonitoredRun()
                .routineCommandAt(routineAt)
                .fault("f", kind, 20, 40)
                .failing(20, 20 + lossesFor)
                .page("Burn", 30, 40, 0));

    assertThat(report.falsePages()).hasSize(isFalse ? 1 : 0);
    assertThat(report.faults().getFirst().page().isEmpty()).isEqualTo(isFalse);
  }
}

package dev.faultline.protocols.services.metrics;

import static dev.faultline.protocols.services.metrics.MonitoredRun.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.callgraph.Alert;
import dev.faultline.metrics.PagingReport;
import dev.faultline.metrics.PagingReport.FaultPage;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which page belongs to which fault; times in seconds. */
class PagingReportTest {
  private final MonitoredRun run = new MonitoredRun().outage("f", 20, 30);

  private PagingReport report() {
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
}

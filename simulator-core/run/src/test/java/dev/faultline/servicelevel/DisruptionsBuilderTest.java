package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.cutOff;
import static dev.faultline.servicelevel.RecordedRun.empty;
import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.timeout;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Disruptions;
import dev.faultline.history.OperationSummary;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionsBuilderTest {
  @Test
  void operationsAreCountedPerSecondAndApartWhereAFaultBeginsOrEnds() {
    RecordedRun run =
        empty(4000)
            .fault(1500, 3200)
            .at(1100, ok(300))
            .at(1200, error(20))
            .at(1300, timeout(200))
            .at(1400, error(99))
            .at(1500, ok(200).afterWaiting(50))
            .at(1600, ok(101))
            .at(1700, ok(100))
            .at(3500, timeout(500))
            .at(3950, cutOff(50));
    Disruptions disruptions = run.levels().get();

    assertThat(disruptions.buckets())
        .containsExactly(
            new Disruptions.Bucket(
                ms(1000), ms(1500), 1, 3, 1, ms(1200), ms(1400), ms(119), 0, 0, ms(300), 0),
            new Disruptions.Bucket(
                ms(1500), ms(2000), 3, 0, 0, Long.MAX_VALUE, 0, 0, 2, ms(351), ms(200), ms(1750)),
            new Disruptions.Bucket(ms(3200), ms(4000), 0, 1, 0, ms(3500), ms(3500), 0, 0, 0, 0, 0));
    assertThat(disruptions.lastSuccess()).isEqualTo(ms(1800));
    assertThat(disruptions.outageThreshold()).isEqualTo(ms(100));
    assertThat(run.withoutOutages().levels().get().outageThreshold())
        .isEqualTo(Disruptions.NO_THRESHOLD);
  }

  @Test
  void anOutageHasTheSuccessesOfTheRestOfItsLastSecond() {
    Disruptions disruptions =
        steady(10, 3000).fault(1000, 1500).every(10, 1000, 1500, error(5)).levels().get();

    assertThat(disruptions.outages())
        .containsExactly(new OperationSummary.Span(ms(1000), ms(1505)));
    assertThat(disruptions.servedAfter()).isEqualTo(Map.of(ms(1505), 49L));
  }

  @Test
  void aRunIsSteadilySlowIfItLosesOnlyOperationsInProgressAndHasNoSuccessBeforeItsFault() {
    RecordedRun run = empty(1000).fault(80, 1000).every(100, 0, 900, ok(80));

    assertThat(run.levels().get().steadilySlow()).isFalse();
    assertThat(run.at(950, cutOff(50)).levels().get().steadilySlow()).isTrue();
    assertThat(run.at(0, ok(79)).levels().get().steadilySlow()).isFalse();
    assertThat(run.at(0, ok(80)).at(850, cutOff(150)).levels().get().steadilySlow()).isFalse();
  }

  @Test
  void aClientIsBlockedByALossOf100MillisOrAHangAfterTheFirstFault() {
    RecordedRun run =
        steady(10, 9000)
            .fault(3000, 4000)
            .at(500, error(99))
            .at(1003, error(100))
            .at(1500, timeout(57))
            .at(2500, ok(1490))
            .at(5000, ok(1000))
            .at(7000, ok(999))
            .at(8800, timeout(900));

    assertThat(blockedMillis(run)).as("an open loop").isZero();
    assertThat(blockedMillis(run.closedLoop())).isEqualTo(100 + 50 + 1000 + 200);
  }

  @Test
  void inAnOutageBriefErrorsAndSlowSuccessesBlockToo() {
    RecordedRun run =
        steady(10, 3000)
            .closedLoop()
            .fault(1000, 1500)
            .every(10, 1000, 1500, error(10))
            .at(1000, ok(510));

    assertThat(blockedMillis(run)).isEqualTo(49 * 10 + 510);
  }

  private static long blockedMillis(RecordedRun run) {
    return Math.round(
        9000 * run.levels().get().blocked().share(new OperationSummary.Span(0, ms(9000)), 1));
  }
}

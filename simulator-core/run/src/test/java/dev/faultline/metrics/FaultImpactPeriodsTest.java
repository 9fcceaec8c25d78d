package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FaultImpactPeriodsTest {
  private static FaultImpact stretch(long from, long until) {
    return new FaultImpact(
        new FaultSpan("f" + from, "slow", "", List.of(), from, until, ""),
        until,
        true,
        0,
        0,
        List.of(),
        TimeTo.UNTOLD,
        TimeTo.NO_DIP,
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aShortFaultDoesNotHideALongerOneThatGoesOn() {
    List<FaultImpact> impacts = List.of(stretch(0, 100), stretch(25, 70), stretch(31, 32));
    List<Bucket> buckets =
        LongStream.range(0, 10)
            .mapToObj(i -> new Bucket(10 * i, 10 * i + 10, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0))
            .toList();

    assertThat(new FaultImpactPeriods(impacts, 100).withoutLaterFaults(buckets, impacts.getFirst()))
        .extracting(Bucket::from)
        .containsExactly(0L, 10L, 70L, 80L, 90L);
  }
}

package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultTimelineTest {
  private final FaultTimeline faults =
      new FaultTimeline(
          List.of(
              fault("inner", 20, 30, ""),
              fault("outer", 10, 50, ""),
              fault("next", 50, 60, ""),
              fault("skipped", 70, 80, "no target"),
              fault("late", 100, 110, "")),
          100);

  @ParameterizedTest
  @CsvSource({
    "9, 0, 10, 0, 10, false",
    "10, 10, 20, 10, 20, true",
    "30, 20, 50, 30, 50, true",
    "60, 50, 100, 60, 100, false"
  })
  void aTimeHasItsNeighbouringStartsAndChanges(
      long time, long start, long nextStart, long change, long nextChange, boolean isActive) {
    assertThat(List.of(faults.startUpTo(time), faults.startAfter(time)))
        .containsExactly(start, nextStart);
    assertThat(List.of(faults.changeUpTo(time), faults.changeAfter(time)))
        .containsExactly(change, nextChange);
    assertThat(faults.isAnyActiveAt(time)).isEqualTo(isActive);
    assertThat(faults.startsAt(time)).isEqualTo(start == time);
  }

  @Test
  void onlyFaultsThatActedInTheFaultPhaseCount() {
    assertThat(faults.faults()).map(FaultSpan::id).containsExactly("outer", "inner", "next");
    assertThat(List.of(faults.first(), faults.healedAt(), faults.settledAt()))
        .containsExactly(10L, 60L, 60L);
    assertThat(faults.startAfterEndOf(faults.faults().getFirst())).isEqualTo(50);
    assertThat(faults.without(Set.of("next")).healedAt()).isEqualTo(50);
  }

  @Test
  void theEndOfTheFaultPhaseIsNoChange() {
    FaultTimeline endless = new FaultTimeline(List.of(fault("endless", 10, 100, "")), 100);

    assertThat(endless.changeUpTo(100)).isEqualTo(10);
  }

  private static FaultSpan fault(String id, long from, long to, String skipped) {
    return new FaultSpan(id, FaultKind.CRASH, "", List.of(), from, to, skipped);
  }
}

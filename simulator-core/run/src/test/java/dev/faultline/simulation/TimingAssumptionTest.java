package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a system may rely on beside clocks that run true. */
class TimingAssumptionTest {
  private static final Duration SHORT = Duration.ofMillis(10);
  private static final Duration LONG = Duration.ofMillis(50);

  @Test
  @DisplayName("a budget that does not say relies on nothing")
  void usual() {
    assertThat(FaultBudget.majority(3).timing()).isEqualTo(TimingAssumption.NONE);
    assertThat(new FaultBudget(1, 0, new ClockAssumption.None(), false).timing())
        .isEqualTo(TimingAssumption.NONE);
  }

  @Test
  @DisplayName("two systems rely on what either does, and on the shorter of two times")
  void together() {
    TimingAssumption one = TimingAssumption.NONE.messagesWithin(SHORT).withoutPartitions();
    TimingAssumption other =
        TimingAssumption.NONE.messagesWithin(LONG).pausesWithin(LONG).withoutClockJumps();
    TimingAssumption both = new TimingAssumption(Optional.of(SHORT), true, Optional.of(LONG), true);
    FaultBudget budget = FaultBudget.majority(5);
    assertThat(budget.assuming(one).and(budget.assuming(other))).isEqualTo(budget.assuming(both));
    assertThat(budget.assuming(other).and(budget.assuming(one))).isEqualTo(budget.assuming(both));
  }

  @Test
  @DisplayName("another assumption about clocks leaves that about the network as it is")
  void assuming() {
    FaultBudget budget =
        FaultBudget.majority(3).assuming(TimingAssumption.NONE.withoutPartitions());
    assertThat(budget.assuming(new ClockAssumption.None())).isEqualTo(budget);
  }

  @Test
  @DisplayName("a bound of nothing cannot be kept")
  void bounds() {
    assertThatThrownBy(() -> TimingAssumption.NONE.messagesWithin(Duration.ZERO))
        .hasMessage("the longest delay must be above 0, got 0s");
  }
}

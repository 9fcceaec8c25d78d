package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Stage;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption.None;
import dev.faultline.simulation.ClockAssumption.Rates;
import dev.faultline.values.Drift;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a system promises whose servers run two versions. */
class UpgradableTest {
  private static final ClockAssumption STRICT = new Rates(Drift.parse("1%"));
  private static final ClockAssumption LENIENT = new Rates(Drift.parse("2%"));

  @Test
  @DisplayName("it tolerates what both versions tolerate")
  void budget() {
    FaultBudget one = new FaultBudget(2, 0, new None(), true);
    FaultBudget other = new FaultBudget(1, 3, STRICT, false);
    FaultBudget both = new FaultBudget(1, 0, STRICT, false);
    assertThat(one.and(other)).isEqualTo(both);
    assertThat(other.and(one)).isEqualTo(both);
  }

  @Test
  @DisplayName("it has the groups of the first version, and tolerates of each what both tolerate")
  void groups() {
    Stage one = new Stage().grouping("participants", 2, "n2", "n3").grouping("zones", 1, "n1");
    Stage other = new Stage().grouping("participants", 1, "n2", "n3");
    Upgradable<Stage.Message> both = new Upgradable<>(one, other);
    assertThat(both.groups().keySet()).containsExactly("participants", "zones");
    assertThat(both.budget("participants").stopped()).isEqualTo(1);
    assertThat(both.budget("zones").stopped()).isEqualTo(1);
  }

  @Test
  @DisplayName("it relies on the clocks of the version that is pickier")
  void clocks() {
    assertThat(STRICT.and(LENIENT)).isEqualTo(STRICT);
    assertThat(LENIENT.and(STRICT)).isEqualTo(STRICT);
    assertThat(new None().and(new None())).isEqualTo(new None());
  }

  @Test
  @DisplayName("it takes as long as the slower version and needs the larger core")
  void recovery() {
    Recovery one = recovery(9, 1, 2, Optional.of(4));
    Recovery other = recovery(5, 3, 4, Optional.of(6));
    assertThat(one.orLater(other)).isEqualTo(recovery(9, 3, 4, Optional.of(6)));
    assertThat(other.orLater(one)).isEqualTo(recovery(9, 3, 4, Optional.of(6)));
    Recovery needsAll = recovery(1, 1, 2, Optional.empty());
    assertThat(one.orLater(needsAll).settling()).isEmpty();
    assertThat(needsAll.orLater(one).settling()).isEmpty();
  }

  /** What is needed for each operation is needed for each client too. */
  private static Recovery recovery(int bound, int catchUp, int core, Optional<Integer> settling) {
    Distribution soon = new Distribution.Constant(Duration.ofMillis(1));
    return new Recovery(
        soon,
        soon,
        Duration.ofSeconds(bound),
        Duration.ofSeconds(catchUp),
        Duration.ofSeconds(catchUp),
        core,
        settling.map(Duration::ofSeconds));
  }
}

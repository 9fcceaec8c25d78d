package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThroughputFallTest {
  /** One client completes 50 operations a second. */
  private static ScriptedRun loop(Behaviour... withoutFaults) {
    return run(Stream.concat(Stream.of(taking(0, END, 20)), Stream.of(withoutFaults))
            .toArray(Behaviour[]::new))
        .closedLoop(1);
  }

  private static List<Optional<ThroughputFall>> falls(ScriptedRun run) {
    Ending ending = run.ending();
    return FaultImpact.of(ending).stream()
        .map(impact -> ThroughputFall.of(impact, ending))
        .toList();
  }

  @Test
  void aFallAtLeastHalvesTheThroughputOfAClosedLoop() {
    ThroughputFall fall =
        falls(loop().warmUp(1000).fault("slow", 2000, 4000, taking(2000, 4000, 40)))
            .getFirst()
            .orElseThrow();

    assertThat(fall)
        .extracting(
            ThroughputFall::nanos,
            ThroughputFall::during,
            ThroughputFall::normal,
            ThroughputFall::exceedsOutages)
        .containsExactly(millis(2000), 25.0, 50.0, true);
    assertThat(fall.describe()).containsPattern("25.*/s instead of 50.*/s");
    assertThat(falls(loop().fault("slow", 2000, 4000, taking(2000, 4000, 39))).getFirst())
        .isEmpty();
    assertThat(falls(run().crash(2000, 4000, failing(2000, 4000))).getFirst())
        .as("open loop")
        .isEmpty();
  }

  @Test
  void twentySuccessesMustBeExpectedAndHaveComeBefore() {
    assertThat(falls(loop().warmUp(1600).crash(2000, 2400, stalling(2000, 2400))).getFirst())
        .isPresent();
    assertThat(falls(loop().warmUp(1600).crash(2000, 2380, stalling(2000, 2380))).getFirst())
        .isEmpty();
    assertThat(falls(loop().warmUp(1620).crash(2000, 2400, stalling(2000, 2400))).getFirst())
        .isEmpty();
  }

  @Test
  void aThroughputThatIsAsLowBeforeOrInTheBaselineIsNoFall() {
    assertThat(falls(loop(taking(2000, END, 50)).crash(2000, 4000)).getFirst()).isEmpty();
    assertThat(falls(loop().crash(500, 1000, taking(1000, END, 50)).crash(4000, 6000)).getLast())
        .isEmpty();
  }

  @Test
  void aFallExceedsTheOutagesOnlyIfTheRestOfTheTimeIsHalvedToo() {
    assertThat(
            falls(loop().crash(2000, 6000, stalling(2000, 5000)))
                .getFirst()
                .orElseThrow()
                .exceedsOutages())
        .isFalse();
    assertThat(
            falls(loop().crash(2000, 6000, stalling(2000, 4000), taking(4000, 6000, 50)))
                .getFirst()
                .orElseThrow()
                .exceedsOutages())
        .isTrue();
  }

  @Test
  void overlappingFaultsAreComparedWithTheBaseline() {
    ScriptedRun run =
        loop()
            .fault("slow", 2000, 8000, taking(2000, 8000, 40))
            .fault("slow", 4000, 8000, taking(4000, 8000, 80));

    ThroughputFall second = falls(run).getLast().orElseThrow();

    assertThat(second).returns(12.5, ThroughputFall::during).returns(50.0, ThroughputFall::normal);
    assertThat(second.withFault(run.ending()))
        .endsWith("during the fault at 4 s (while the slow fault at 2 s was active too)");
  }
}

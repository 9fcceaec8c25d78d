package dev.faultline.protocols.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.blocks.config.HadoopFraction;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.testkit.ConfigOverrides;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapReduceRulesTest {
  private static final HadoopConfig DEFAULTS = HadoopConfig.DEFAULT;

  private final MapReduceRules rules = new MapReduceRules();

  @ParameterizedTest
  @CsvSource({
    "NODE_LOCAL, 0, true",
    "NO_PREFERENCE, 0, true",
    "RACK_LOCAL, 2, false",
    "RACK_LOCAL, 3, true",
    "OFF_RACK, 5, false",
    "OFF_RACK, 6, true"
  })
  void eachStepAwayFromTheInputTakesOneWait(TaskLocality locality, long waited, boolean allowed) {
    assertThat(rules.mayRunAt(locality, waited, 3)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({"0, 10, 0", "0.05, 10, 1", "0.07, 100, 7", "1, 10, 10"})
  void slowStartRoundsUp(double share, int maps, int threshold) {
    assertThat(
            rules.slowStartThreshold(
                ConfigOverrides.with(DEFAULTS, "slowStart", new HadoopFraction(share)), maps))
        .isEqualTo(threshold);
  }

  @ParameterizedTest
  @CsvSource({"0.5, 0.29, 100, 29", "0.5, 0.9, 11, 5", "1, 1, 4, 3", "1, 1, 1, 0"})
  void rampUpLeavesASlotForMaps(double limit, double completed, int slots, int early) {
    assertThat(
            rules.earlySlots(
                ConfigOverrides.with(DEFAULTS, "rampUpLimit", new HadoopFraction(limit)),
                completed,
                slots))
        .isEqualTo(early);
  }

  @ParameterizedTest
  @CsvSource({"2, 1, false", "3, 1, true", "3, 6, true", "3, 7, false"})
  void anOutputIsLostAfterThreeFailuresFromHalfOfItsReaders(
      int failures, int readers, boolean lost) {
    assertThat(rules.isOutputLost(DEFAULTS, failures, readers)).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({"1, 13", "2, 16.9", "7, 60", "100000, 60"})
  void theDelayAfterAFailedFetchGrowsToItsLimit(int failures, double seconds) {
    assertThat(rules.fetchDelayNanos(DEFAULTS, failures) / 1e9).isCloseTo(seconds, within(1e-6));
  }
}

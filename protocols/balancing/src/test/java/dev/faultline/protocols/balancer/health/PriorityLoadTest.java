package dev.faultline.protocols.balancer.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.health.PriorityLoad.HostCounts;
import dev.faultline.values.Share;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of Envoy's pages "Priority levels" and "Panic threshold". A ! marks panic. */
class PriorityLoadTest {
  private static String loads(double threshold, List<HostCounts> levels) {
    return PriorityLoad.of(levels, 1.4, new Share(threshold)).stream()
        .map(load -> load.percent() + (load.panics() ? "!" : ""))
        .collect(Collectors.joining(" "));
  }

  private static List<HostCounts> levels(String healthy) {
    return Stream.of(healthy.split(" "))
        .map(percent -> new HostCounts(100, Integer.parseInt(percent), 0))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "100 100, 100 0",
    "72 100, 100 0",
    "71 100, 99 1",
    "50 100, 70 30",
    "25 100, 35 65",
    "0 100, 0 100",
    "72 72, 100 0",
    "71 71, 99 1",
    "50 50, 70 30",
    "25 25, 50 50",
    "100 100 100, 100 0 0",
    "72 72 100, 100 0 0",
    "71 71 100, 99 1 0",
    "50 50 100, 70 30 0",
    "25 100 100, 35 65 0",
    "25 25 100, 35 35 30",
    "25 25 20, 36 36 28"
  })
  void loadIsDividedAmongLevelsByTheirHealth(String healthy, String expected) {
    assertThat(loads(0, levels(healthy))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "72 100, 100 0",
    "71 100, 99 1",
    "50 100, 70 30",
    "25 100, 35 65",
    "0 100, 0 100",
    "72 72, 100 0",
    "71 71, 99 1",
    "25 25, 50! 50!",
    "5 65, 7! 93"
  })
  void thePanicThresholdChangesTheLoadOfUnhealthyLevels(String healthy, String expected) {
    assertThat(loads(0.5, levels(healthy))).isEqualTo(expected);
  }

  @Test
  void totalPanicGoesBySizeAndWithoutPanicNobodyGetsAnything() {
    List<HostCounts> dead = List.of(new HostCounts(2, 0, 0), new HostCounts(8, 0, 0));
    assertThat(loads(0.5, dead)).isEqualTo("20! 80!");
    assertThat(loads(0, dead)).isEqualTo("0 0");
  }

  @Test
  void theLastOfAThousandStillServes() {
    assertThat(loads(0, List.of(new HostCounts(1000, 1, 0)))).isEqualTo("100");
  }

  @Test
  void drainingCausesNoPanic() {
    assertThat(loads(0.5, List.of(new HostCounts(10, 1, 8)))).isEqualTo("100");
  }
}

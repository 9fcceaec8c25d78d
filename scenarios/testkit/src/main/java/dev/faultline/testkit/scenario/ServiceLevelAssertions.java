package dev.faultline.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** Checks how a protocol's clients label their operations, by the outages and losses of a run. */
public final class ServiceLevelAssertions {
  private ServiceLevelAssertions() {}

  /**
   * Asserts that all outages of a run coincide, and returns the names of their subjects.
   *
   * @param toleranceSeconds a few arrival gaps of a subject
   * @param share their share of the load together, which may be off by 0.05
   */
  public static List<String> assertOutage(
      RunResult result,
      double fromSeconds,
      double toSeconds,
      double toleranceSeconds,
      double share) {
    List<OutageGroup> groups = OutageGroup.of(result.traffic().serviceLevels().outages());
    assertThat(groups).hasSize(1);
    OutageGroup group = groups.getFirst();
    assertThat(group.from() / 1e9)
        .as(group.describe())
        .isCloseTo(fromSeconds, within(toleranceSeconds));
    assertThat(group.to() / 1e9)
        .as(group.describe())
        .isCloseTo(toSeconds, within(toleranceSeconds));
    assertThat(group.share()).as(group.describe()).isCloseTo(share, within(0.05));
    return group.outages().stream().map(outage -> outage.subject().name()).toList();
  }

  /** Returns the errors of the lost operations, the most frequent first. */
  public static List<String> errors(RunResult result) {
    return result.traffic().serviceLevels().failures(0, Long.MAX_VALUE).stream()
        .flatMap(count -> count.reason().error().stream())
        .distinct()
        .toList();
  }
}

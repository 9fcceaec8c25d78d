package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Finds the times at which faults can be active, assuming the worst for triggered ones. */
public final class FaultIntervalFinder {
  private FaultIntervalFinder() {}

  /**
   * Returns the intervals of the faults that expand to a selected effect, sorted by their starts.
   */
  public static List<DurationRange> find(
      Scenario scenario, Protocols protocols, Predicate<Effect> isSelected) {
    PreparedRun run = scenario.prepare(protocols);
    return FaultWindow.of(run.settings(), Budgets.of(run.deployment())).stream()
        .filter(window -> isSelected.test(window.effect()))
        .map(window ->
            new DurationRange(Duration.ofNanos(window.from()), Duration.ofNanos(window.to())))
        .toList();
  }
}

package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.List;

/**
 * @deprecated Use {@link SharedComparisonConditions}.
 */
@Deprecated
public final class Circumstances {
  private final SharedComparisonConditions conditions;

  private Circumstances(SharedComparisonConditions conditions) {
    this.conditions = conditions;
  }

  public static Circumstances of(String name, CompletedRun run, String version) {
    return new Circumstances(SharedComparisonConditions.of(name, run, version));
  }

  public Scenario around(Scenario other, String label, Protocols protocols) {
    return conditions.around(other, label, protocols);
  }

  public List<String> ownSections(Scenario other) {
    return conditions.ownSections(other);
  }
}

package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.values.Sections;
import java.util.List;

/**
 * The default checks of a scenario that its {@code checks} do not list, by name.
 *
 * @param added those that the loader has added
 * @param tooLarge those that it has not added, because the run's history would not fit in memory
 * @param areOptional whether the scenario lists other checks. It then does not depend on these, and
 *     one that gives up does not make its run undecided
 */
public record UnlistedChecks(List<String> added, List<String> tooLarge, boolean areOptional) {

  public static final UnlistedChecks NONE = new UnlistedChecks(List.of(), List.of(), false);

  public UnlistedChecks {
    added = List.copyOf(added);
    tooLarge = List.copyOf(tooLarge);
  }

  /** Returns those among the sections of a scenario. */
  public static UnlistedChecks in(Sections sections) {
    return sections.get(UnlistedChecks.class).orElse(NONE);
  }

  /**
   * Returns whether the run may pass although this check gave up. That excludes {@code eventual},
   * without which a recording would be another run.
   */
  boolean excuses(CheckResult check) {
    return areOptional
        && added.contains(check.name())
        && check.evaluations() > 0
        && !check.name().equals(ConsistencyModel.EVENTUAL.key());
  }
}

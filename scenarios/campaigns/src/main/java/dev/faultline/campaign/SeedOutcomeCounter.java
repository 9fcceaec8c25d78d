package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import java.util.Collection;

/** Counts the outcomes and the coverage of seeds, from which the verdict of a campaign follows. */
public final class SeedOutcomeCounter {
  private final CoverageAccumulator coverage;
  private SeedCounts counts = SeedCounts.NONE;

  /** Starts at zero for each kind of fact that the system is known to report. */
  public SeedOutcomeCounter(Collection<String> facts) {
    this.coverage = new CoverageAccumulator(facts);
  }

  public void add(SeedRun run) {
    counts = counts.plus(run.outcome());
    coverage.add(run);
  }

  public SeedCounts counts() {
    return counts;
  }

  public Coverage coverage() {
    return coverage.coverage();
  }
}

package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import java.util.Collection;

/** Counts the outcomes and the coverage of seeds, from which the verdict of a campaign follows. */
public final class SeedOutcomeCounter {
  private final CoverageCount coverage;
  private SeedCounts counts = SeedCounts.NONE;

  /**
   * Creates a tally that has counted no seeds.
   *
   * @param facts the kinds of facts that the system can report, as far as they are known
   */
  public SeedOutcomeCounter(Collection<String> facts) {
    this.coverage = new CoverageCount(facts);
  }

  /** Counts one more seed. */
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

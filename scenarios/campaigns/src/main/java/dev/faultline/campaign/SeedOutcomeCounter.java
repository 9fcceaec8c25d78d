package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.fault.FaultSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the outcomes and the coverage of seeds, from which the verdict of a campaign follows. */
public final class SeedOutcomeCounter {
  private final CoverageAccumulator coverage;
  private final List<UndecidedSeed> undecided = new ArrayList<>();
  private final SortedMap<String, Long> faults = new TreeMap<>();
  private SeedCounts counts = SeedCounts.NONE;

  /** Starts at zero for each kind of fact that the system is known to report. */
  public SeedOutcomeCounter(Collection<String> facts) {
    this.coverage = new CoverageAccumulator(facts);
  }

  public void add(SeedRun run) {
    counts = counts.plus(run.outcome());
    coverage.add(run);
    for (FaultSpan fault : run.result().faults()) {
      if (fault.skipped().isEmpty()) {
        faults.merge(fault.kind().word(), 1L, Long::sum);
      }
    }
    if (run.outcome() == SeedOutcome.UNDECIDED) {
      UndecidedSeed.of(run).addTo(undecided);
    }
  }

  /** Returns the first undecided seed for each of a few reasons. */
  public List<UndecidedSeed> undecided() {
    return List.copyOf(undecided);
  }

  /** Returns how many faults of each kind were injected. */
  SortedMap<String, Long> faults() {
    return new TreeMap<>(faults);
  }

  public SeedCounts counts() {
    return counts;
  }

  public Coverage coverage() {
    return coverage.coverage();
  }
}

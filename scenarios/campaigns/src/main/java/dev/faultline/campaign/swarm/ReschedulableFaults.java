package dev.faultline.campaign.swarm;

import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * The faults of a base scenario that some seeds of a campaign get at other times.
 *
 * @param faults empty if all seeds keep the faults, or {@code fuzz.faults} allows none of them
 * @param isBeyondBudget whether the base scenario exceeds the fault budget with these faults
 */
record ReschedulableFaults(List<Fault> faults, boolean isBeyondBudget) {
  private static final double SHARE_WITHIN_BUDGET = 0.25;

  /** No generated fault resembles one beyond the budget, so more seeds get those. */
  private static final double SHARE_BEYOND_BUDGET = 0.5;

  private static final int SAMPLED_SEEDS = 400;

  ReschedulableFaults {
    faults = List.copyOf(faults);
  }

  static ReschedulableFaults of(PinnedScenarioSections pinned, Protocols protocols) {
    Optional<List<String>> kinds = pinned.fuzz().faults();
    List<Fault> faults =
        pinned.base().faults().stream()
            .filter(fault ->
                kinds.isEmpty() || kinds.get().contains(fault.effect().kind().listedAs().word()))
            .filter(
                fault -> pinned.generator().map(family -> family.reschedules(fault)).orElse(true))
            .toList();
    if (faults.isEmpty() || pinned.includes(Kept.FAULTS)) {
      return new ReschedulableFaults(List.of(), false);
    }
    Scenario withFaults = pinned.base().edited(draft -> draft.faults = faults);
    return new ReschedulableFaults(
        faults, !FaultBudgetCheck.excess(withFaults, protocols).isEmpty());
  }

  /** Returns the share of the seeds that get them. */
  double share() {
    if (faults.isEmpty()) {
      return 0;
    }
    return isBeyondBudget ? SHARE_BEYOND_BUDGET : SHARE_WITHIN_BUDGET;
  }

  /** Returns a note on the faults that none of the first seeds gets, if there are any. */
  Optional<String> describeUnused(LongFunction<Optional<Scenario>> scenarios) {
    Set<String> unused = new LinkedHashSet<>(faults.stream().map(Fault::id).toList());
    for (long seed = 1; seed <= SAMPLED_SEEDS && !unused.isEmpty(); seed++) {
      scenarios
          .apply(seed)
          .ifPresent(drawn -> drawn.faults().forEach(fault -> unused.remove(fault.id())));
    }
    return unused.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "only the seeds that run the scenario as written get these faults: "
                + String.join(", ", unused)
                + ". The other seeds have too few nodes or are too short for that; widen the ranges in the 'fuzz' section");
  }
}

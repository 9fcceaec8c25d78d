package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.budget.FaultBudgetCheck.Status;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The drawn scenarios of a campaign's first seeds, divided by the fault budget. Generated faults
 * are within it, but what the scenario keeps may exceed it, always or only with some drawn
 * settings.
 *
 * @param firsts the first drawn scenario of each status that occurs, in the order of their seeds
 */
record BudgetSample(SequencedMap<Status, Scenario> firsts) {
  private static final int SAMPLED_SEEDS = 20;

  static BudgetSample of(Scenario base, Seeds seeds, Swarm swarm, Protocols protocols) {
    SequencedMap<Status, Scenario> firsts = new LinkedHashMap<>();
    Swarm untargeted = swarm.untargeted();
    // Only the section `fuzz` combines the user's values with drawn ones that may not suit them.
    long count = seeds.first(base.fuzz().isPresent() ? SAMPLED_SEEDS : 1).count();
    for (long i = 0; i < count; i++) {
      Scenario drawn = untargeted.draw(base, seeds.first() + i);
      firsts.putIfAbsent(FaultBudgetCheck.statusOf(drawn, protocols), drawn);
    }
    return new BudgetSample(firsts);
  }

  /** Returns a scenario within the budget if there is one, so that mutations must stay within. */
  Scenario strictest() {
    return first(Status.WITHIN).orElse(firsts.firstEntry().getValue());
  }

  Optional<Diagnostic> warning(Scenario base) {
    return first(Status.UNSAFE)
        .map(first ->
            CommonDiagnostics.BROKEN_ASSUMPTION.of(
                excess(base, first) + "; a violation may not be a bug"))
        .or(() ->
            first(Status.TOO_MANY_STOPPED)
                .map(first ->
                    CommonDiagnostics.BEYOND_BUDGET.of(
                        excess(base, first) + "; too many servers stay down")));
  }

  private Optional<Scenario> first(Status status) {
    return Optional.ofNullable(firsts.get(status));
  }

  private String excess(Scenario base, Scenario first) {
    return "the faults and settings that "
        + base.name()
        + " keeps in every seed exceed what "
        + base.system().protocol()
        + " tolerates"
        + (firsts.containsKey(Status.WITHIN) ? " in some seeds, such as " + first.seed() : "");
  }
}

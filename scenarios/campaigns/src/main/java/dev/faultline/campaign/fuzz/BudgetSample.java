package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The drawn scenarios of a campaign's first seeds, divided by the fault budget. Generated faults
 * are within it, but what the scenario keeps may exceed it, always or only with some drawn
 * settings.
 */
record BudgetSample(List<Scenario> within, List<Scenario> beyond) {
  private static final int SAMPLED_SEEDS = 20;

  static BudgetSample of(Scenario base, Seeds seeds, Swarm swarm, Protocols protocols) {
    BudgetSample sample = new BudgetSample(new ArrayList<>(), new ArrayList<>());
    Swarm untargeted = swarm.untargeted();
    // Only the section `fuzz` combines the user's values with drawn ones that may not suit them.
    long count = seeds.first(base.fuzz().isPresent() ? SAMPLED_SEEDS : 1).count();
    for (long i = 0; i < count; i++) {
      Scenario drawn = untargeted.draw(base, seeds.first() + i);
      (FaultBudgetCheck.permits(drawn, protocols) ? sample.within : sample.beyond).add(drawn);
    }
    return sample;
  }

  /** Returns a scenario within the budget if there is one, so that mutations must stay within. */
  Scenario strictest() {
    return (within.isEmpty() ? beyond : within).getFirst();
  }

  Optional<Diagnostic> warning(Scenario base, Protocols protocols) {
    Optional<Scenario> unsafe =
        beyond.stream()
            .filter(drawn -> !FaultBudgetCheck.excess(drawn, protocols).isEmpty())
            .findFirst();
    return unsafe
        .map(first ->
            CommonDiagnostics.BROKEN_ASSUMPTION.of(
                excess(base, first) + "; a violation may not be a bug"))
        .or(() ->
            beyond.stream()
                .findFirst()
                .map(first ->
                    CommonDiagnostics.BEYOND_BUDGET.of(
                        excess(base, first) + "; too many servers stay down")));
  }

  private String excess(Scenario base, Scenario first) {
    return "the faults and settings that "
        + base.name()
        + " keeps in every seed exceed what "
        + base.system().protocol()
        + " tolerates"
        + (within.isEmpty() ? "" : " in some seeds, such as " + first.seed());
  }
}

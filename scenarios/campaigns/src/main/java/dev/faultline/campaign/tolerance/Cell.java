package dev.faultline.campaign.tolerance;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.HealingPolicy;
import java.util.List;
import java.util.Optional;

/**
 * The results of running a protocol under one fault condition with several seeds: one cell of the
 * tolerance table.
 *
 * @param seeds the number of runs
 * @param unsafe the number of runs that violated safety
 * @param unserved the number of runs that violated only availability or liveness
 * @param undecided the number of runs that hit a resource limit, or in which a check reached no
 *     verdict
 * @param availability the mean share of operations that succeeded, in [0, 1]
 * @param counterexample the first failed run, preferring one that violated safety
 */
public record Cell(
    Condition condition,
    int seeds,
    long unsafe,
    long unserved,
    long undecided,
    double availability,
    Optional<SeedRun> counterexample) {
  /** The names of the availability and liveness checks. All other checks are safety checks. */
  private static final List<String> LIVENESS_CHECKS = List.of("availability", "liveness");

  static Cell of(Condition condition, List<SeedRun> runs) {
    List<SeedRun> unsafe = runs.stream().filter(run -> unsafe(run).isPresent()).toList();
    List<SeedRun> unserved =
        runs.stream().filter(run -> run.failed() && unsafe(run).isEmpty()).toList();
    Optional<SeedRun> example = unsafe.stream().findFirst().or(() -> unserved.stream().findFirst());
    return new Cell(
        condition,
        runs.size(),
        unsafe.size(),
        unserved.size(),
        runs.stream().filter(run -> run.outcome() == SeedOutcome.UNDECIDED).count(),
        runs.stream().mapToDouble(Cell::availabilityOf).average().orElse(1),
        example);
  }

  /** Takes the counts, because {@code availability()} may need a second run for its outages. */
  private static double availabilityOf(SeedRun run) {
    ClassCounts counts = run.result().traffic().measured().counts();
    return counts.counted() == 0
        ? 1
        : (double) counts.of(OperationClass.SUCCEEDED) / (double) counts.counted();
  }

  /**
   * Returns the first safety violation. A system that lost data may be reported as stalled first.
   */
  private static Optional<Violation> unsafe(SeedRun run) {
    return run.result().violations().stream()
        .filter(found -> !LIVENESS_CHECKS.contains(found.check()))
        .findFirst();
  }

  /** Returns the violation of the counterexample, preferring a safety violation. */
  public Optional<Violation> violation() {
    return counterexample.flatMap(run -> unsafe(run).or(run::violation));
  }

  /** Returns whether the violation is of availability or liveness, rather than safety. */
  public boolean isOfService() {
    return violation().filter(found -> LIVENESS_CHECKS.contains(found.check())).isPresent();
  }

  /**
   * Returns the scenario of the counterexample, adjusted so that {@link #violation} is the first
   * violation of its run. Availability and liveness checks are removed if one of them would fail
   * first.
   */
  public Optional<Scenario> showing() {
    return counterexample.map(run ->
        violation().equals(run.violation())
            ? run.scenario()
            : withoutLivenessChecks(run.scenario()));
  }

  private static Scenario withoutLivenessChecks(Scenario scenario) {
    return scenario.edited(draft -> {
      draft.recovery = HealingPolicy.NONE;
      draft.checks =
          draft.checks.stream().filter(check -> !(check instanceof Check.Limit)).toList();
    });
  }

  /** Returns whether any run under this condition violated a check. */
  public boolean isBroken() {
    return unsafe + unserved > 0;
  }
}

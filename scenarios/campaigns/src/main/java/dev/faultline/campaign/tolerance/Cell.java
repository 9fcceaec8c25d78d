package dev.faultline.campaign.tolerance;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Healing;
import java.util.List;
import java.util.Optional;

/**
 * What came of the trials of a condition.
 *
 * @param seeds how many there were
 * @param unsafe in how many of them a promise about results was broken
 * @param unserved in how many clients were not served as they should have been
 * @param undecided in how many a bound was hit, or a check gave up
 * @param availability the mean share of operations that succeeded, in [0, 1]
 * @param counterexample the first of the runs that broke something, an unsafe one if there is one
 */
public record Cell(
    Condition condition,
    int seeds,
    long unsafe,
    long unserved,
    long undecided,
    double availability,
    Optional<SeedRun> counterexample) {
  /** Checks that tell of service; all others tell of safety. */
  private static final List<String> SERVICE = List.of("availability", "liveness");

  static Cell of(Condition condition, List<SeedRun> runs) {
    List<SeedRun> unsafe = runs.stream().filter(Cell::isUnsafe).toList();
    List<SeedRun> unserved = runs.stream().filter(run -> run.failed() && !isUnsafe(run)).toList();
    Optional<SeedRun> example = unsafe.stream().findFirst().or(() -> unserved.stream().findFirst());
    return new Cell(
        condition,
        runs.size(),
        unsafe.size(),
        unserved.size(),
        runs.stream().filter(run -> run.outcome() == SeedOutcome.UNDECIDED).count(),
        runs.stream().mapToDouble(Cell::availability).average().orElse(1),
        example);
  }

  /** A system that lost data may be stuck too, and that may be found out first. */
  private static boolean isUnsafe(SeedRun run) {
    return unsafe(run).isPresent();
  }

  private static Optional<Violation> unsafe(SeedRun run) {
    return run.result().violations().stream()
        .filter(found -> !SERVICE.contains(found.check()))
        .findFirst();
  }

  private static double availability(SeedRun run) {
    return run.result().availability().share();
  }

  /** What the counter-example broke; a promise about results, if it broke one. */
  public Optional<Violation> violation() {
    return counterexample.flatMap(run -> unsafe(run).or(run::violation));
  }

  /** Is what broke service, rather than a rule? */
  public boolean isOfService() {
    return violation().filter(found -> SERVICE.contains(found.check())).isPresent();
  }

  /**
   * The scenario of the counter-example, judged so that {@link #violation} is the first that it
   * breaks: without the checks of service, when one of those comes first.
   */
  public Optional<Scenario> showing() {
    return counterexample.map(run ->
        violation().equals(run.violation()) ? run.scenario() : withoutService(run.scenario()));
  }

  private static Scenario withoutService(Scenario scenario) {
    return scenario.edited(draft -> {
      draft.recovery = Healing.NONE;
      draft.checks =
          draft.checks.stream().filter(check -> !(check instanceof Check.Limit)).toList();
    });
  }

  /** Was a promise broken in any of the trials? */
  public boolean isBroken() {
    return unsafe + unserved > 0;
  }
}

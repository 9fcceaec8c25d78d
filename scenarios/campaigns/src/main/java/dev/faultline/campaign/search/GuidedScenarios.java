package dev.faultline.campaign.search;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.scenario.Scenario;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/**
 * The scenarios of a family whose generator learns from the runs of earlier seeds. {@link
 * Search#over} gives them a {@link GuidedStrategy}, which learns from the campaign's own runs.
 */
public final class GuidedScenarios implements LongFunction<Scenario> {
  private final Generator first;
  private final LongPredicate isReserved;
  private final Function<Scenario, SeedRun> runner;
  private final Strategy onDemand;

  /** Generates scenarios with what it has learned. It is immutable. */
  public interface Generator {

    Scenario scenario(long seed);

    Generator after(SeedRun run);
  }

  /**
   * @param first has learned nothing
   * @param isReserved selects the seeds that are generated without feedback, and give none
   * @param runner runs an earlier seed that the caller has not run
   */
  public GuidedScenarios(
      Generator first, LongPredicate isReserved, Function<Scenario, SeedRun> runner) {
    this.first = first;
    this.isReserved = isReserved;
    this.runner = runner;
    this.onDemand = strategy(Search.RANDOM);
  }

  Strategy strategy(Search search) {
    return new GuidedStrategy(first, isReserved, runner, search);
  }

  /** Returns the scenario of a seed under the default strategy, which can take several runs. */
  @Override
  public synchronized Scenario apply(long seed) {
    return onDemand.next(seed).scenario();
  }
}

package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A greedy shrinking pass: it repeatedly takes the first candidate scenario that still fails and
 * has a lower {@link Cost}. The number of runs is limited, so that other passes get their turn.
 *
 * @param neighbours generates the candidates for a scenario, simplest first
 */
record GreedyByCost(Function<Scenario, List<Scenario>> neighbours, Cost cost) implements Pass {
  private static final long MAX_RUNS = 1_000;

  @Override
  public Sample shrink(Sample sample, CandidateRunner runner) {
    Sample simplest = sample;
    Optional<Sample> simpler = Optional.of(sample);
    long last = runner.runs() + MAX_RUNS;
    while (simpler.isPresent() && runner.runs() < last) {
      simplest = simpler.get();
      simpler = simpler(simplest, runner);
    }
    return simpler.orElse(simplest);
  }

  private Optional<Sample> simpler(Sample sample, CandidateRunner runner) {
    long points = cost.of(sample);
    return neighbours.apply(sample.scenario()).stream()
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .filter(found -> cost.of(found) < points)
        .findFirst();
  }
}

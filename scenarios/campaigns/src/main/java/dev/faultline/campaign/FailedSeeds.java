package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import java.util.List;
import java.util.stream.Stream;

/**
 * The seeds that failed with one signature, as plain data.
 *
 * @param seeds the first ones, at most {@link FailureGroup#SHOWN}
 * @param shortest the earliest of the seeds whose runs have the fewest events
 * @param events the number of events in that run
 */
public record FailedSeeds(
    FailureSignature signature,
    long count,
    List<Long> seeds,
    SeedFingerprint shortest,
    long events) {
  /** Ends the signature of a run beyond the fault budget. */
  public static final String BEYOND_BUDGET = " (beyond the fault budget)";

  public FailedSeeds {
    seeds = List.copyOf(seeds);
  }

  /**
   * Returns one failed seed. A run beyond the fault budget gets a signature of its own, so that it
   * cannot hide a bug that violates the same check.
   */
  static FailedSeeds of(long seed, SeedRun run, Violation violation, Protocols protocols) {
    FailureSignature shape = FailureSignature.of(violation);
    return new FailedSeeds(
        FaultBudgetCheck.excess(run.scenario(), run.result(), protocols).isEmpty()
            ? shape
            : new FailureSignature(shape.check(), shape.text() + BEYOND_BUDGET, shape.standstill()),
        1,
        List.of(seed),
        new SeedFingerprint(seed, run.result().fingerprint()),
        run.result().events());
  }

  FailedSeeds under(FailureSignature other) {
    return new FailedSeeds(other, count, seeds, shortest, events);
  }

  /** Returns the union with other seeds, under this signature. */
  FailedSeeds plus(FailedSeeds other) {
    boolean isShorter =
        other.events == events
            ? compare(other.shortest.seed(), shortest.seed()) < 0
            : other.events < events;
    FailedSeeds best = isShorter ? other : this;
    List<Long> first =
        Stream.concat(seeds.stream(), other.seeds.stream())
            .sorted(FailedSeeds::compare)
            .limit(FailureGroup.SHOWN)
            .toList();
    return new FailedSeeds(signature, count + other.count, first, best.shortest, best.events);
  }

  /** Orders the seeds of one campaign, whose range may wrap around at {@link Long#MAX_VALUE}. */
  private static int compare(long one, long other) {
    return Long.signum(one - other);
  }
}

package dev.faultline.consistency;

import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * How far reads lag behind writes. A read is stale if it misses a write that was acknowledged
 * before the read began, and that began after the value read had been written. No read of a
 * linearizable history is stale. Where a history has several explanations, the freshest counts.
 *
 * @param reads how many successful read-only operations were measured
 * @param staleReads how many of those were stale
 * @param unmeasuredReads how many others could not be traced to writes
 * @param ageNanos over the stale reads, the time from the first acknowledgement of a missed write
 *     to the invocation of the read
 * @param versions over the stale reads, the number of missed writes
 */
@API(status = API.Status.STABLE)
public record Staleness(
    long reads, long staleReads, long unmeasuredReads, Quantiles ageNanos, Quantiles versions) {
  /** Exact nearest-rank quantiles, which are 0 if no read was stale. */
  public record Quantiles(long p50, long p99, long max) {}

  /** Measures a history; the result is empty unless the model is a {@link ReadWriteModel}. */
  public static Optional<Staleness> measure(Model<?, ?, ?> model, List<Operation> history) {
    return Optional.of(UntypedModelAdapter.of(model))
        .filter(UntypedModelAdapter::hasAccesses)
        .map(specification ->
            new ReadStalenessCalculator(new ReadWriteHistory(specification, history)).measure());
  }

  /** Returns whether {@link #measure} has a result for histories of a model. */
  @API(status = API.Status.INTERNAL)
  public static boolean isMeasurable(Model<?, ?, ?> model) {
    return UntypedModelAdapter.of(model).hasAccesses();
  }

  /** Returns the share of the measured reads that were stale, from 0 to 1. */
  public double staleShare() {
    return reads == 0 ? 0 : (double) staleReads / reads;
  }
}

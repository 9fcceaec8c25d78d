package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Symptoms;
import java.util.List;
import java.util.Optional;

/** Signs that a fault did harm that detection within a limit should have ended. */
final class MissedDetections {
  private final long limit;
  private final List<FaultImpact> impacts;
  private final Stretches stretches;
  private final Disruptions found;
  private final List<Symptoms.Suspicion> suspicions;

  MissedDetections(Threshold limit, List<FaultImpact> impacts, Ending ending) {
    this.limit = (long) limit.limit();
    this.impacts = impacts;
    this.stretches = new Stretches(impacts, ending.duration());
    this.found = Traffic.of(ending).disruptions();
    this.suspicions = ending.readings().symptoms().suspicions().orElse(List.of());
  }

  /** Retries can turn the losses of an unnoticed fault into slow answers. */
  boolean isSlowAfterLimit(FaultImpact impact) {
    List<Bucket> late =
        stretches.withoutLaterFaults(
            found.bucketsIn(impact.fault().from() + limit, impact.until()), impact);
    // A wait for a busy client is not the system's.
    long slow =
        late.stream()
            .filter(bucket -> bucket.slowest() >= found.outageThreshold())
            .mapToLong(Bucket::slow)
            .sum();
    return slow > Dips.STRAY && 10 * slow > late.stream().mapToLong(Bucket::succeeded).sum();
  }

  /** The first fault that harmed to its end while some of its nodes were never suspected. */
  Optional<String> doubt() {
    for (FaultImpact impact : impacts) {
      FaultSpan fault = impact.fault();
      long lasted = Math.min(fault.to(), impact.until()) - fault.from();
      if (Impacts.stopsNodes(fault)
          && fault.nodes().size() > 1
          && impact.detect().measured().isPresent()
          && lasted > limit
          && impact.recover().nanos() >= lasted - found.outageThreshold()
          && suspected(impact) < fault.nodes().size()) {
        return Optional.of(
            "only %s of the %s nodes of %s were suspected, and its dip lasted to its end"
                .formatted(suspected(impact), fault.nodes().size(), impact.inWords()));
      }
    }
    return Optional.empty();
  }

  private long suspected(FaultImpact impact) {
    return suspicions.stream()
        .filter(each -> each.time() >= impact.fault().from() && each.time() <= impact.until())
        .map(Symptoms.Suspicion::suspect)
        .filter(impact.fault().nodes()::contains)
        .distinct()
        .count();
  }
}

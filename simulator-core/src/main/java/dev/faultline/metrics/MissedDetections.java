package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Symptoms;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Signs that a fault did harm that detection within a limit should have ended. */
final class MissedDetections {
  private final long limit;
  private final List<FaultImpact> impacts;
  private final Stretches stretches;
  private final Disruptions found;
  private final Supplier<UnseenDips> unseenDips;
  private final NavigableMap<Long, List<Symptoms.Suspicion>> suspicions;

  MissedDetections(Threshold limit, List<FaultImpact> impacts, Ending ending) {
    this.limit = (long) limit.limit();
    this.impacts = impacts;
    this.stretches = new Stretches(impacts, ending.duration());
    this.found = Traffic.of(ending).disruptions();
    this.unseenDips = () -> new UnseenDips(limit, impacts, ending);
    this.suspicions = Impacts.suspicionsByTime(ending);
  }

  /** Retries can turn the losses of an unnoticed fault into slow answers. */
  boolean isSlowAfterLimit(FaultImpact impact) {
    // A wait for a busy client is not the system's.
    return stretches.isSlow(
        found,
        impact,
        impact.fault().from() + limit,
        impact.until(),
        Stretches.byCount(
            bucket -> bucket.slowest() >= found.outageThreshold() ? bucket.slow() : 0));
  }

  /** The first such sign, in words. */
  Optional<String> doubt() {
    return partlySuspected().or(this::suspectedLate).or(this::unnoticedHarm);
  }

  /** An unnoticed fault passes because service was back in time, so that has to be certain. */
  private Optional<String> unnoticedHarm() {
    return unseenDips
        .get()
        .doubt(impact -> impact.detect().stayedOut() && impact.detect().nanos() > limit)
        .map(why -> "detection may have been needed; " + why);
  }

  /** The first fault that harmed to its end while some of its nodes were never suspected. */
  private Optional<String> partlySuspected() {
    return impacts.stream()
        .filter(impact -> affected(impact).size() > 1 && impact.detect().measured().isPresent())
        .filter(impact -> dipsToItsEnd(impact) || isSlowAfterLimit(impact))
        .filter(impact -> suspected(impact) < affected(impact).size())
        .findFirst()
        .map(impact ->
            "only "
                + suspected(impact)
                + " of the "
                + affected(impact).size()
                + " nodes of "
                + impact.inWords()
                + " were suspected, and service stayed degraded");
  }

  private static List<NodeId> affected(FaultImpact impact) {
    return impact.fault().affected().nodes();
  }

  private boolean dipsToItsEnd(FaultImpact impact) {
    long lasted = Math.min(impact.fault().to(), impact.until()) - impact.fault().from();
    return impact.recover().nanos() > Math.max(limit, lasted - Disruptions.QUIET);
  }

  private Stream<Symptoms.Suspicion> suspicions(FaultImpact impact) {
    return suspicions.subMap(impact.fault().from(), true, impact.until(), true).values().stream()
        .flatMap(List::stream)
        .filter(each -> impact.fault().affected().explains(each.node(), each.suspect()));
  }

  /** One end of a link that suspects the other need not be suspected itself. */
  private long suspected(FaultImpact impact) {
    return suspicions(impact)
        .flatMap(each -> Stream.of(each.suspect(), each.node()))
        .filter(affected(impact)::contains)
        .distinct()
        .count();
  }

  /** The time to detect a fault of links goes by its first node, which may not end the harm. */
  private Optional<String> suspectedLate() {
    return impacts.stream()
        .filter(impact -> affected(impact).size() > 1)
        .filter(impact -> impact.recover().nanos() > limit || isSlowAfterLimit(impact))
        .flatMap(impact -> {
          Set<NodeId> seen = new HashSet<>();
          return suspicions(impact)
              .filter(each -> affected(impact).contains(each.suspect()) && seen.add(each.suspect()))
              .filter(each -> each.time() - impact.fault().from() > limit)
              .map(each ->
                  each.suspect()
                      + " of "
                      + impact.inWords()
                      + " was suspected only after "
                      + Measured.time(each.time() - impact.fault().from())
                      + ", and service was not back within the limit");
        })
        .findFirst();
  }
}

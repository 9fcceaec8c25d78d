package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Tally.Span;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.Optional;

/**
 * Measures coordinated omission: the time in which closed-loop clients sent almost nothing because
 * of an outage or a blocked operation. Operation counts understate such time. An open loop has
 * none.
 *
 * @param loops the number of closed-loop senders; 0 for an open loop
 * @param measured the part of the run after the warm-up and the start-up
 */
record CoordinatedOmission(ServiceLevels levels, int loops, Span measured) {

  static final String WHY =
      "without workload.rate a client that waits sends nothing else (coordinated omission)";

  static CoordinatedOmission of(Ending ending) {
    ServiceLevels levels = Traffic.of(ending).serviceLevels();
    return new CoordinatedOmission(
        levels,
        ending.readings().ledger().closedLoops(),
        new Span(levels.measuredFrom(), ending.duration()));
  }

  /** Returns whether closed-loop clients waited for more than this share of a time interval. */
  boolean exceeds(double share, Span span) {
    return loops > 0 && span.from() < span.to() && blockedShare(span) > share;
  }

  private double blockedShare(Span span) {
    return levels.blockedClients().time().share(span, loops);
  }

  /** Returns a warning if closed-loop clients waited for too much of a time interval. */
  Optional<String> ofWaits(double tolerated, Span span) {
    return exceeds(tolerated, span) ? Optional.of(WHY) : Optional.empty();
  }

  /** Returns a warning if quick errors and waits took too much of the clients' time. */
  Optional<String> ofErrors(double tolerated, Span span) {
    if (loops == 0 || span.to() <= span.from()) {
      return Optional.empty();
    }
    double briefErrorNanos = levels.blockedClients().briefErrorNanos(span);
    double brief = briefErrorNanos / loops / (double) (span.to() - span.from());
    return brief > 0 && brief + blockedShare(span) > tolerated
        ? Optional.of(
            "clients spent more of their time on errors and waiting than the limit allows, and "
                + WHY)
        : Optional.empty();
  }
}

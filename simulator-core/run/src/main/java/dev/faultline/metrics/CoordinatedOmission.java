package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Tally.Span;
import dev.faultline.servicelevel.ServiceLevels;

/**
 * Measures coordinated omission: the time in which closed-loop clients sent almost nothing because
 * of an outage or a blocked operation. Operation counts understate such time. An open loop has
 * none.
 *
 * @param loops the number of closed-loop senders; 0 for an open loop
 * @param measured the part of the run after the warm-up
 */
record CoordinatedOmission(ServiceLevels levels, int loops, Span measured) {

  static final String WHY =
      "without workload.rate a client that waits sends nothing else (coordinated omission)";

  static CoordinatedOmission of(Ending ending) {
    return new CoordinatedOmission(
        Traffic.of(ending).serviceLevels(),
        ending.readings().ledger().closedLoops(),
        new Span(ending.readings().period().from(), ending.duration()));
  }

  /** Returns whether closed-loop clients waited for more than this share of a time interval. */
  boolean exceeds(double share, Span span) {
    return loops > 0 && span.from() < span.to() && blockedShare(span) > share;
  }

  private double blockedShare(Span span) {
    return levels.blockedClients().time().share(span, loops);
  }

  /** Turns a pass into undecided if closed-loop clients waited for too much of a time interval. */
  SloGateMeasurement limit(SloGateMeasurement reading, double tolerated, Span span) {
    return reading.verdict() == Verdict.PASS && exceeds(tolerated, span)
        ? reading.undecided(WHY)
        : reading;
  }

  /** Turns a pass into undecided if quick errors and waits took too much of the clients' time. */
  SloGateMeasurement limitLosses(SloGateMeasurement reading, double tolerated, Span span) {
    if (loops == 0 || span.to() <= span.from() || reading.verdict() != Verdict.PASS) {
      return reading;
    }
    double briefErrorNanos = levels.blockedClients().briefErrorNanos(span);
    double brief = briefErrorNanos / loops / (double) (span.to() - span.from());
    return brief > 0 && brief + blockedShare(span) > tolerated
        ? reading.undecided(
            "clients spent more of their time on errors and waiting than the limit allows, and "
                + WHY)
        : reading;
  }

  /** Like {@link #limit(SloGateMeasurement, double, Span)}, for the whole run after the warm-up. */
  SloGateMeasurement limit(SloGateMeasurement reading, double tolerated) {
    return limit(reading, tolerated, measured);
  }
}

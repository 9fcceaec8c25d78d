package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.ClosedLoopTime;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NumberFormats;
import java.util.Optional;

/**
 * Finds coordinated omission: closed-loop clients send nothing while they are blocked, so the
 * counts of operations understate such time. An open loop has none.
 *
 * @param loops the number of closed-loop senders; 0 for an open loop
 */
record CoordinatedOmission(Ending ending, ServiceLevels levels, int loops) {
  static final String ADVICE =
      "a closed loop sends nothing while it waits; remove any think or pacing, and set workload.rate";

  static CoordinatedOmission of(Ending ending) {
    return new CoordinatedOmission(
        ending,
        ClientStatistics.of(ending).serviceLevels(),
        ending.readings().ledger().closedLoops());
  }

  /** Returns the part of the run after the warm-up and the start-up. */
  Span measured() {
    return new Span(levels.measuredFrom(), ending.duration());
  }

  private Optional<ClosedLoopTime> timeIn(Span span) {
    return loops == 0 || span.to() <= span.from()
        ? Optional.empty()
        : Optional.of(
            RunAnalyses.once(
                ClosedLoopTime.class, ending, () -> new ClosedLoopTime(levels, loops)));
  }

  /** Says so if clients waited for operations that were lost for over a share of their time. */
  Optional<String> ofLosses(double tolerated, Span span) {
    return timeIn(span).flatMap(time -> ifExceeds(time.lostShare(span), tolerated));
  }

  /**
   * Says so if clients were blocked, or got brief errors, for over a share of their time.
   *
   * @param kind the only kind of operation whose brief errors count
   * @param errorWeight the part of the errors that count against the limit, from 0 to 1
   */
  Optional<String> ofWaitsAndErrors(
      double tolerated, Span span, Optional<String> kind, double errorWeight) {
    return timeIn(span)
        .flatMap(time ->
            ifExceeds(
                time.blockedShare(span) + errorWeight * time.briefErrorShare(span, kind),
                tolerated));
  }

  /** Estimates the operations that blocked clients did not send in a period. */
  long unsent(Span span) {
    return timeIn(span).map(time -> time.unsent(span)).orElse(0L);
  }

  private static Optional<String> ifExceeds(double share, double tolerated) {
    return share > tolerated
        ? Optional.of(
            "clients spent "
                + NumberFormats.compact(ErrorBudget.percent(Math.min(1, share)))
                + " of their time on operations that hung or failed, and "
                + ADVICE)
        : Optional.empty();
  }
}

package dev.faultline.protocols.stream.jobmanager;

import dev.faultline.node.Context;
import dev.faultline.protocols.stream.TimingFact.ClockRead;
import dev.faultline.trace.Fact;

/** Reports facts with the time of the node's own clock, on which its timeouts are measured. */
final class LocalTimeFactReporter {
  private LocalTimeFactReporter() {}

  static void report(Context<?> context, Fact fact) {
    context.report(new ClockRead(context.nanoTime()));
    context.report(fact);
  }
}

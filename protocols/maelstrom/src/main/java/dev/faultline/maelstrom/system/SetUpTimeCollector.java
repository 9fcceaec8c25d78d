package dev.faultline.maelstrom.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.simulation.capability.SetUpPhase.SetUpCompleted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.List;

/** Says when the set-up has taken a notable part of the duration, which in Maelstrom follows it. */
final class SetUpTimeCollector implements DiagnosticCollector {
  private static final double NOTABLE_SHARE = 0.05;

  private final long durationNanos;
  private long completed = Long.MAX_VALUE;

  SetUpTimeCollector(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(SetUpCompleted.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof SetUpCompleted) {
      completed = time;
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    boolean hasFailed = completed == Long.MAX_VALUE && end != durationNanos;
    if (hasFailed || completed < NOTABLE_SHARE * (double) durationNanos) {
      return List.of();
    }
    return List.of(
        completed < durationNanos
            ? MaelstromDiagnostics.SLOW_SET_UP.of(
                "the load and the faults began at "
                    + NumberFormats.moment(completed)
                    + ", when all nodes were set up")
            : MaelstromDiagnostics.UNFINISHED_SET_UP
                .of(
                    "the set-up of the nodes outlasted the duration, so there was no load and no fault")
                .withRemedy("raise duration or --time-limit"));
  }
}

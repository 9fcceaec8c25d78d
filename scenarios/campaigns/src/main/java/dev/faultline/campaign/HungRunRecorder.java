package dev.faultline.campaign;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.DecodingTape;
import dev.faultline.execution.RunRecording;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records a run whose code never returned, up to the event in which it hung. */
public final class HungRunRecorder {
  private HungRunRecorder() {}

  /**
   * Runs the scenario again, twice, and stops before the code that never returns.
   *
   * @return empty when the run had not begun
   */
  public static Optional<RunRecording> record(Hang hang, Protocols protocols) {
    if (hang.event() == 0) {
      return Optional.empty();
    }
    Scenario scenario = hang.scenario();
    UntilEvent recording = new UntilEvent(hang.event());
    recording.filterLogs(protocols.secrets()::redacted);
    if (scenario.retention() == Retention.SUMMARY) {
      recording.keepOnlyEndOf(hang.event(), scenario.system().nodes().size());
    }
    try {
      new SimulationFactory(scenario, protocols, SimulationStartListener.NONE)
          .start(Options.DEFAULT.taping(DecodingTape.around(recording, scenario, protocols)))
          .runUntilEvent(hang.event());
    } catch (Reached reached) {
      // The event is recorded, and its handler has not started.
    }
    SimulationFactory setup =
        new SimulationFactory(scenario, protocols, SimulationStartListener.NONE);
    Simulation before = setup.start(Options.DEFAULT);
    before.runUntilEvent(hang.event() - 1);
    CompletedRun run =
        new CompletedRun(scenario, withHangViolation(before.finish(), hang), List.of(), false, 0);
    return Optional.of(new RunRecording(run, recording, setup.prepared(), protocols));
  }

  private static RunResult withHangViolation(RunResult result, Hang hang) {
    Violation violation =
        new Violation(
            ExplanationBuilder.HANG,
            hang.describe(),
            hang.time().toNanos(),
            hang.event(),
            List.of(),
            Optional.of(hang.stack()));
    return new RunResult(
        result.seed(),
        Verdict.VIOLATION,
        List.of(violation),
        List.of(),
        List.of(),
        result.history(),
        result.faults(),
        result.fingerprint(),
        result.duration(),
        result.end(),
        hang.event(),
        result.messages(),
        result.syncs(),
        result.actions(),
        result.operations(),
        List.of(),
        result.leaders(),
        result.levels(),
        result.readings(),
        result.notes());
  }

  private static final class Reached extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** A recording that aborts the run after recording an event, before its handler starts. */
  private static final class UntilEvent extends Recording {
    private final long last;

    UntilEvent(long last) {
      this.last = last;
    }

    @Override
    public void handled(
        long event,
        long time,
        EventKind kind,
        NodeId node,
        @Nullable NodeId peer,
        TypeName type,
        @Nullable Object content,
        long cause,
        long message) {
      super.handled(event, time, kind, node, peer, type, content, cause, message);
      if (event == last) {
        throw new Reached();
      }
    }
  }
}

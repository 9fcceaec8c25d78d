package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Precheck that graceful stops and rolling restarts get the time that their settings require. */
public final class RestartTimingPrecheck {
  private RestartTimingPrecheck() {}

  public static List<Diagnostic> of(RunSettings run, Budgets budgets) {
    PlannedFaults faults = PlannedFaults.of(run);
    boolean membersChange =
        faults.effects().anyMatch(effect -> FaultDescriptors.of(effect).changesMembers());
    return faults.stream()
        .flatMap(fault ->
            Stream.of(
                fault.duration().flatMap(down -> shortenedGrace(fault, down.max())),
                unfinished(fault, knownTargets(fault, run, budgets, membersChange), run)))
        .flatMap(Optional::stream)
        .distinct()
        .map(CommonDiagnostics.RESTART_TIMING::of)
        .toList();
  }

  /**
   * Warns if the grace period of a {@code stop} is longer than the node's downtime. The default
   * grace period is exempt, because it outlasts most faults and the user did not choose it.
   */
  private static Optional<String> shortenedGrace(PlannedFault fault, Duration down) {
    return fault.effect() instanceof Effect.Stop stop
            && !stop.grace().equals(Effect.Stop.USUAL_GRACE)
            && stop.grace().compareTo(down) > 0
        ? Optional.of(
            "'grace' ("
                + Durations.format(stop.grace())
                + ") is longer than '"
                + (fault.rollingRestart().isPresent() ? "down" : "for")
                + "': a node that has not exited is killed after "
                + Durations.format(down)
                + " at the latest")
        : Optional.empty();
  }

  /** Waiting for the in-sync replicas can only make the last restart end later. */
  private static Optional<String> unfinished(
      PlannedFault fault, List<NodeId> targets, RunSettings run) {
    if (!(fault.start() instanceof PlannedFault.Once(StartCondition.At(Duration start)))) {
      return Optional.empty();
    }
    return fault.rollingRestart().stream()
        .flatMap(rolling ->
            rolling.turns(targets, fault.statedDuration().map(DurationRange::max)).stream())
        .map(turn -> start.plus(turn.end()))
        .max(Comparator.naturalOrder())
        .filter(end -> end.compareTo(run.duration()) > 0)
        .map(end ->
            "the rolling restart at "
                + Durations.words(start)
                + " is cut short: its last restart would end at "
                + Durations.words(end)
                + ", but 'duration' is "
                + Durations.words(run.duration()));
  }

  /** Returns the targets; empty if they are random, or admin commands may change the members. */
  private static List<NodeId> knownTargets(
      PlannedFault fault, RunSettings run, Budgets budgets, boolean membersChange) {
    return switch (budgets.resolveTarget(fault.effect()).aim().orElse(null)) {
      case Target.Named named -> named.nodes();
      case Target.All all when !membersChange -> run.nodes();
      case null, default -> List.of();
    };
  }
}

package dev.faultline.scenario.budget;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.FaultDescriptor;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Precheck that graceful stops and rolling restarts get the time that their settings require. */
public final class RestartTimingPrecheck {
  private RestartTimingPrecheck() {}

  public static List<String> warnings(RunSettings run, Budgets budgets) {
    List<String> warnings = new ArrayList<>();
    for (FaultAction action : run.actions()) {
      shortenedGrace(action.effect(), action.lasts()).ifPresent(warnings::add);
      if (action.anchor() instanceof Anchor.At(Duration start)
          && budgets.resolveTarget(action.effect()) instanceof Effect.RollingRestart rolling) {
        unfinished(rolling, start, action.lasts(), run).ifPresent(warnings::add);
      }
    }
    for (FaultRule rule : run.rules()) {
      shortenedGrace(rule.effect(), rule.lasts().map(DurationRange::max)).ifPresent(warnings::add);
    }
    return warnings.stream().distinct().toList();
  }

  private static Optional<String> shortenedGrace(Effect effect, Optional<Duration> duration) {
    return effect instanceof Effect.RollingRestart rolling
        ? shortenedGrace(rolling.each(), "down", rolling.down())
        : duration.flatMap(down -> shortenedGrace(effect, "for", down));
  }

  /**
   * Warns if the grace period of a {@code stop} is longer than the node's downtime. The default
   * grace period is exempt, because it outlasts most faults and the user did not choose it.
   */
  private static Optional<String> shortenedGrace(Effect effect, String key, Duration down) {
    return effect instanceof Effect.Stop stop
            && !stop.grace().equals(Effect.Stop.USUAL_GRACE)
            && stop.grace().compareTo(down) > 0
        ? Optional.of(
            "'grace' ("
                + Durations.format(stop.grace())
                + ") is longer than '"
                + key
                + "': a node that has not exited is killed after "
                + Durations.format(down)
                + " at the latest")
        : Optional.empty();
  }

  private static Optional<String> unfinished(
      Effect.RollingRestart rolling, Duration start, Optional<Duration> duration, RunSettings run) {
    return rolling.turns(knownTargets(rolling, run), duration).stream()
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
  private static List<NodeId> knownTargets(Effect.RollingRestart rolling, RunSettings run) {
    boolean membersChange =
        Stream.concat(
                run.actions().stream().map(FaultAction::effect),
                run.rules().stream().map(FaultRule::effect))
            .anyMatch(effect -> FaultDescriptor.of(effect).changesMembers());
    return switch (rolling.aim().orElseThrow()) {
      case Target.Named named -> named.nodes();
      case Target.All all when !membersChange -> run.nodes();
      default -> List.of();
    };
  }
}

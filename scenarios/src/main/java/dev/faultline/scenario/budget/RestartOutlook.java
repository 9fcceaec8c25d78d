package dev.faultline.scenario.budget;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks ahead at stops and rolling restarts: do they get the time that their settings ask for? */
public final class RestartOutlook {
  private RestartOutlook() {}

  /** A sentence for each grace period and each rolling restart that is cut short. */
  public static List<String> warnings(RunSettings run, Budgets budgets) {
    List<String> warnings = new ArrayList<>();
    for (FaultAction action : run.actions()) {
      if (budgets.settled(action.effect()) instanceof Effect.RollingRestart rolling) {
        shortenedGrace(rolling.each(), "down", rolling.down()).ifPresent(warnings::add);
        unfinished(action, rolling, run).ifPresent(warnings::add);
      } else {
        action
            .lasts()
            .flatMap(lasts -> shortenedGrace(action.effect(), "for", lasts))
            .ifPresent(warnings::add);
      }
    }
    return warnings.stream().distinct().toList();
  }

  /** The default cannot be told from a stated value, and usually outlasts the fault. */
  private static Optional<String> shortenedGrace(Effect effect, String key, Duration down) {
    return effect instanceof Effect.Stop stop
            && !stop.grace().equals(Effect.Stop.USUAL_GRACE)
            && stop.grace().compareTo(down) > 0
        ? Optional.of(
            "grace, "
                + Durations.format(stop.grace())
                + ", is longer than "
                + key
                + ": a node that has not exited is killed after "
                + Durations.format(down))
        : Optional.empty();
  }

  private static Optional<String> unfinished(
      FaultAction action, Effect.RollingRestart rolling, RunSettings run) {
    if (!(action.anchor() instanceof Anchor.At(Duration start))) {
      return Optional.empty();
    }
    List<NodeId> nodes =
        switch (rolling.aim().orElseThrow()) {
          case Target.Named named -> named.nodes();
          case Target.All all -> run.servers();
          default -> List.of();
        };
    long every = rolling.every().toNanos();
    // Turns that `for` leaves out are meant to be left out.
    long wanted =
        Math.min(
            rolling.batches(nodes).size(),
            action
                .lasts()
                .map(lasts -> Math.ceilDiv(lasts.toNanos(), every))
                .orElse(Long.MAX_VALUE));
    long begun = Math.max(0, Math.ceilDiv(run.duration().minus(start).toNanos(), every));
    return begun < wanted
        ? Optional.of(
            "the rolling restart at "
                + Durations.words(start)
                + " gets "
                + begun
                + " of its "
                + wanted
                + " turns: the last would begin at "
                + Durations.words(start.plus(rolling.every().multipliedBy(wanted - 1)))
                + ", and duration is "
                + Durations.words(run.duration()))
        : Optional.empty();
  }
}

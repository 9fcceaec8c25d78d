package dev.faultline.simulation.precheck;

import dev.faultline.fault.Effect;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import java.time.Duration;
import java.util.stream.Stream;

/** Estimates before a run how far the wall clocks of its servers can be apart. */
public final class ClockSkewEstimate {
  private ClockSkewEstimate() {}

  /** Returns whether the initial offsets, or one fault of a server's clock, can exceed a limit. */
  public static boolean exceeds(RunSettings run, Duration limit) {
    FaultTargetMatcher servers = FaultTargetMatcher.of(run, Tier.SERVERS);
    return Stream.concat(
            Stream.of(run.clock().offset().multipliedBy(2)),
            PlannedFaults.of(run)
                .effects()
                .filter(effect -> effect.aim().filter(servers::mayBeHitBy).isPresent())
                .map(effect -> skew(effect, run.duration())))
        .anyMatch(skew -> skew.abs().compareTo(limit) > 0);
  }

  private static Duration skew(Effect effect, Duration run) {
    return switch (effect) {
      case Effect.ClockJump jump -> jump.by();
      case Effect.ClockDrift drift ->
          run.multipliedBy(drift.drift().partsPerBillion()).dividedBy(1_000_000_000);
      default -> Duration.ZERO;
    };
  }
}

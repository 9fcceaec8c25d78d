package dev.faultline.servicelevel;

import dev.faultline.values.About;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/** The section {@code slo} of a scenario. */
@About("The service level objective (SLO): which operations are good, and how many must be.")
public record ServiceLevelObjective(
    @About("The share of operations that must be good, from which the error budget follows.")
        Optional<Share> availability,
    @About("The period for which the error budget lasts.") Duration window,
    @About(
            "A success that takes longer is slow, and counts against the error budget and the time"
                + " to recover.")
        Optional<Duration> latency) {
  public static final ServiceLevelObjective DEFAULT =
      new ServiceLevelObjective(Optional.empty(), Duration.ofDays(30), Optional.empty());

  public ServiceLevelObjective {
    Require.positive("window", window);
    latency.ifPresent(limit -> Require.positive("latency", limit));
  }
}

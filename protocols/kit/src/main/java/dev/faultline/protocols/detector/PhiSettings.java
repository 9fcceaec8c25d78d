package dev.faultline.protocols.detector;

import dev.faultline.random.NormalQuantile;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;

/** The settings of a {@link PhiAccrual} detector. */
public record PhiSettings(
    @About(
            "The phi at which a peer is suspected, 1 to 16; 8 means an estimated false-positive probability of 10^-8.")
        double threshold,
    @About("The number of recent heartbeat intervals in the sliding window, 1 to 10000.")
        int window,
    @About(
            "The lower bound on the standard deviation of heartbeat intervals; above 0, at most 24h.")
        Duration minDeviation,
    @About(
            "A margin added to the mean heartbeat interval, like Akka's acceptable-heartbeat-pause; 0s to 24h.")
        Duration acceptablePause) {
  @Defaults
  public static final PhiSettings DEFAULT =
      new PhiSettings(8, 100, Duration.ofMillis(20), Duration.ZERO);

  public PhiSettings {
    Require.between("threshold", threshold, 1, 16);
    Require.between("window", window, 1, 10_000);
    Require.positive("minDeviation", minDeviation);
    Require.withinADay("minDeviation", minDeviation);
    Require.withinADay("acceptablePause", acceptablePause);
  }

  /**
   * Returns how many standard deviations above the mean heartbeat interval a silence must last for
   * phi to reach the threshold.
   */
  double deviations() {
    return -NormalQuantile.at(StrictMath.pow(10, -threshold));
  }

  /**
   * Returns the longest time until a silent peer is suspected, if intervals are capped at {@code
   * longest}.
   */
  public Duration longestSilence(Duration longest) {
    return longest
        .plus(acceptablePause)
        .plusNanos((long) (deviations() * Math.max(longest.toNanos() / 2, minDeviation.toNanos())));
  }
}

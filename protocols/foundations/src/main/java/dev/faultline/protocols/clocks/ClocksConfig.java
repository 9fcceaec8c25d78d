package dev.faultline.protocols.clocks;

import dev.faultline.protocols.client.Waits;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of the protocol {@code logical-clocks}. */
public record ClocksConfig(
    @About(
            "Wall-clock readings are rounded down to a multiple of this; whole microseconds, from 1us to 24h.")
        Duration resolution,
    @About(
            "A server ignores a message whose hybrid timestamp is further ahead of its wall clock than this; at most 24h. By default there is no limit.")
        Optional<Duration> maxOffset,
    @About("How long a client waits for a reply before it tries the next server; from 1ms to 24h.")
        Duration clientRetry)
    implements RandomizableConfig {
  private static final Duration MICROSECOND = Duration.ofNanos(1_000);
  private static final Duration MILLISECOND = Duration.ofMillis(1);

  /** Returns the defaults for a network with the given round-trip time. */
  public static ClocksConfig fitting(Duration roundTrip) {
    return new ClocksConfig(
        MILLISECOND, Optional.empty(), Waits.fitting(Duration.ofMillis(100), 2, roundTrip));
  }

  /** Throws an {@link IllegalArgumentException} that names the first invalid setting. */
  public void check() {
    Require.atLeast(MICROSECOND, "resolution", resolution);
    if (resolution.toNanos() % MICROSECOND.toNanos() != 0) {
      throw new IllegalArgumentException(
          "resolution: expected whole microseconds, got " + Durations.format(resolution));
    }
    maxOffset.ifPresent(offset -> Require.withinADay("maxOffset", offset));
    Require.atLeast(MILLISECOND, "clientRetry", clientRetry);
  }

  long resolutionMicros() {
    return resolution.dividedBy(MICROSECOND);
  }

  public long maxOffsetMicros() {
    return maxOffset.map(offset -> offset.dividedBy(MICROSECOND)).orElse(Long.MAX_VALUE);
  }

  @Override
  public Duration timeScale() {
    return clientRetry;
  }

  @Override
  public Duration maxServiceTime() {
    // Waiting clients retry periodically, and one server may get all their requests.
    return clientRetry.dividedBy(100);
  }

  @Override
  public double runLengthShare() {
    return 0.25; // A wrong timestamp is detected at once, so many short runs find the most.
  }

  @Override
  public ClocksConfig draw(List<NodeId> servers, SeededRandom random) {
    Duration tick =
        MICROSECOND.multipliedBy(Math.round(random.at("resolution").logUniform(1, 1e6)));
    // A whole number of ticks, so that some messages are exactly at the limit.
    Duration offset = tick.multipliedBy((long) random.at("maxOffset").logUniform(0.5, 1e4));
    return new ClocksConfig(
        tick,
        random.at("limited").chance(0.25) ? Optional.of(offset) : Optional.empty(),
        random.at("clientRetry").multipleOf(clientRetry, 0.5, 2));
  }
}

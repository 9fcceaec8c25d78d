package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.GuardedRandomizableConfig;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.ValueRange.Between;
import dev.faultline.scenario.ValueRange.OneOf;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Rate;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The default ranges from which fuzzing draws the values that a scenario's {@code fuzz} section
 * does not specify. They favour few servers, short runs and light load, so that a campaign can make
 * many runs. Times are multiples of the protocol's time scale.
 *
 * @param timeScaleNanos the time scale: the longest timeout in the protocol's configuration
 * @param highContention whether many clients share a few keys, on fast disks and a fast network
 *     with a long tail, so that several transactions can commit while one message is delayed
 * @param longOperations whether an operation takes dozens of round trips in sequence, so that few
 *     would finish on the slowest networks or within the usual timeout
 * @param targeted whether the faults are aimed by a profile. The environment is then mild and the
 *     run long, so that the system recovers between many faults
 * @param rotatesQuorums whether those faults are a {@linkplain QuorumRotationGenerator rotation of
 *     quorums}. The load is then light, so that a run has many rounds
 */
public record DefaultFuzzRanges(
    double timeScaleNanos,
    boolean highContention,
    boolean longOperations,
    boolean targeted,
    boolean rotatesQuorums) {
  /** The time scale for a configuration without timeouts. */
  private static final Duration DEFAULT_TIME_SCALE = Duration.ofMillis(100);

  // The bounds of the time scale for any other configuration.
  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofSeconds(2);

  /** The bound of a time scale that a configuration states itself. */
  private static final Duration LONGEST_STATED = Duration.ofMinutes(1);

  private static final int SHORTEST_RUN = 20;

  /** The number of messages that a server may have to handle for one request. */
  private static final int MESSAGES_PER_REQUEST = 15;

  /** The cluster sizes to draw from. */
  static final ValueRange<Integer> NODES = new OneOf<>(List.of(1, 1, 2, 3, 3, 3, 3, 4, 4, 5, 5, 7));

  /** The numbers of spare servers to draw from, for a system that accepts admin commands. */
  static final ValueRange<Integer> SPARES = new OneOf<>(List.of(0, 0, 1, 1, 2));

  static final ValueRange<Integer> LINKS = new Between<>(0, 3);

  static final ValueRange<Share> LOSS = new Between<>(Share.NONE, new Share(0.3));
  static final ValueRange<Share> DUPLICATE = new Between<>(Share.NONE, new Share(0.3));
  static final ValueRange<Share> CORRUPT = new Between<>(Share.NONE, new Share(0.03));
  static final ValueRange<Share> DAMAGE = new Between<>(Share.NONE, new Share(0.5));
  static final ValueRange<Boolean> BURST = new OneOf<>(List.of(false, false, false, true));
  static final ValueRange<Boolean> FIFO = new OneOf<>(List.of(false, false, false, true));
  static final ValueRange<Boolean> HOLES = new OneOf<>(List.of(false, true));
  static final ValueRange<Drift> DRIFT = new Between<>(Drift.NONE, Drift.parse("10%"));

  public DefaultFuzzRanges(double timeScaleNanos) {
    this(timeScaleNanos, false, false, false, false);
  }

  /** Returns the default ranges, scaled to the longest timeout in a protocol configuration. */
  static DefaultFuzzRanges of(Record config) {
    Optional<Duration> stated =
        GuardedRandomizableConfig.of(config).map(RandomizableConfig::timeScale);
    if (stated.isPresent()) {
      return new DefaultFuzzRanges(
          (double)
              Math.clamp(stated.get().toNanos(), SHORTEST.toNanos(), LONGEST_STATED.toNanos()));
    }
    Duration longest = longestTimeout(config);
    return new DefaultFuzzRanges(limited(longest.isZero() ? DEFAULT_TIME_SCALE : longest));
  }

  static boolean hasTimeScale(Record config) {
    return config instanceof RandomizableConfig || !longestTimeout(config).isZero();
  }

  private static Duration longestTimeout(Record config) {
    Duration longest = Duration.ZERO;
    RecordShape shape = RecordShape.of(config.getClass());
    for (int i = 0; i < shape.size(); i++) {
      Duration wait = wait(shape.read(config, i));
      longest = wait.compareTo(longest) > 0 ? wait : longest;
    }
    return longest;
  }

  /** Returns a timeout in nanoseconds, within the bounds of a time scale. */
  static double limited(Duration timeout) {
    return (double) Math.clamp(timeout.toNanos(), SHORTEST.toNanos(), LONGEST.toNanos());
  }

  private static Duration wait(@Nullable Object setting) {
    return switch (setting) {
      case Duration duration -> duration;
      case DurationRange range -> range.max();
      case Optional<?> given -> wait(given.orElse(null));
      case null, default -> Duration.ZERO;
    };
  }

  /** Returns the time scale (the protocol's longest timeout) multiplied by the factor. */
  Duration times(double factor) {
    return ValueRangeSampler.duration(timeScaleNanos * factor);
  }

  /** Draws a log-uniform duration between {@code least} and {@code most} time scales. */
  Duration drawn(double least, double most, SeededRandom random) {
    return times(random.logUniform(least, most));
  }

  DefaultFuzzRanges withHighContention(boolean enabled) {
    return new DefaultFuzzRanges(timeScaleNanos, enabled, longOperations, targeted, rotatesQuorums);
  }

  DefaultFuzzRanges withLongOperations(boolean enabled) {
    return new DefaultFuzzRanges(timeScaleNanos, highContention, enabled, targeted, rotatesQuorums);
  }

  static DefaultFuzzRanges of(Targeting targeting) {
    return new DefaultFuzzRanges(
        targeting.profile().timeScale(), false, false, true, targeting.rotatesQuorums());
  }

  ValueRange<Integer> clients() {
    if (longOperations) {
      return new OneOf<>(List.of(1, 1, 2));
    }
    return new OneOf<>(
        highContention
            ? List.of(8, 12, 16)
            : targeted ? List.of(3, 4, 6, 8) : List.of(1, 2, 2, 3, 3, 4, 6));
  }

  ValueRange<Integer> keys() {
    return new OneOf<>(
        highContention
            ? List.of(3, 4, 6, 8)
            : targeted && !rotatesQuorums ? List.of(1, 2, 4, 8, 16) : List.of(1, 1, 2, 4));
  }

  /** Returns the lower bound of {@link #duration} for an untargeted seed. */
  double shortestRunNanos() {
    return SHORTEST_RUN * timeScaleNanos;
  }

  ValueRange<Duration> duration() {
    if (longOperations) {
      return new Between<>(times(9), times(20));
    }
    if (rotatesQuorums) {
      return new Between<>(times(80), times(150));
    }
    return targeted
        ? new Between<>(times(40), times(80))
        : new Between<>(times(SHORTEST_RUN), times(80));
  }

  /**
   * Returns the range of the time that a server takes per message. It is short enough that client
   * retries cannot overload servers forever.
   *
   * @param clientTimeout the retry timeout of clients, if they retry
   */
  ValueRange<Duration> serviceTime(Optional<Duration> clientTimeout) {
    Duration most = times(0.01);
    return new Between<>(
        Duration.ZERO,
        clientTimeout
            .map(retry -> retry.dividedBy(MESSAGES_PER_REQUEST))
            .filter(share -> share.compareTo(most) < 0)
            .orElse(most));
  }

  ValueRange<Duration> latency() {
    if (longOperations) {
      return new Between<>(times(0.0005), times(0.03));
    }
    return new Between<>(times(0.0005), times(highContention ? 0.004 : targeted ? 0.04 : 0.4));
  }

  ValueRange<Duration> sync() {
    if (longOperations) {
      return new Between<>(times(0.00001), times(0.03));
    }
    return new Between<>(
        times(targeted ? 0.001 : 0.00001), times(highContention ? 0.002 : targeted ? 0.05 : 0.1));
  }

  ValueRange<Duration> offset() {
    return new Between<>(Duration.ZERO, times(100));
  }

  ValueRange<Rate> rate() {
    if (longOperations) {
      return new Between<>(ratePerTimeScale(0.8), ratePerTimeScale(3));
    }
    if (rotatesQuorums && !highContention) {
      return new Between<>(ratePerTimeScale(3), ratePerTimeScale(15));
    }
    return highContention
        ? new Between<>(ratePerTimeScale(100), ratePerTimeScale(300))
        : new Between<>(ratePerTimeScale(targeted ? 5 : 3), ratePerTimeScale(targeted ? 40 : 150));
  }

  ValueRange<Duration> timeout() {
    if (longOperations) {
      return new Between<>(times(4), times(30));
    }
    return targeted ? new Between<>(times(0.7), times(5)) : new Between<>(times(2), times(8));
  }

  Rate ratePerTimeScale(double count) {
    return new Rate(ValueRangeSampler.rounded(Math.min(1e6, count * 1e9 / timeScaleNanos)));
  }
}

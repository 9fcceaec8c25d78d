package dev.faultline.servicelevel;

import dev.faultline.history.Latencies;
import dev.faultline.values.Lazy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The latency above which a success is slow: the scenario's, or a default from the baseline. */
public final class LatencyObjective {
  /** The lowest default, and the shortest outage under a default. */
  public static final long MIN_DEFAULT = 100_000_000;

  private static final int PARTS = 4;
  private static final int MIN_SAMPLE = 250;
  private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.UP);

  private final Optional<Duration> stated;
  private final long lowerBound;
  private final Supplier<OperationTable> baseline;
  private final long warmUp;
  private final Lazy<Long> byDefault = new Lazy<>(this::twiceNormalP99);

  LatencyObjective(Optional<Duration> stated, Supplier<OperationTable> baseline, long warmUp) {
    this.stated = stated;
    this.baseline = baseline;
    this.warmUp = warmUp;
    this.lowerBound = stated.map(Duration::toNanos).orElse(MIN_DEFAULT);
  }

  /** Returns the objective that the run would have if none were stated. */
  LatencyObjective unstated() {
    return new LatencyObjective(Optional.empty(), baseline, warmUp);
  }

  public boolean isStated() {
    return stated.isPresent();
  }

  public long nanos() {
    return isStated() ? lowerBound : byDefault.get();
  }

  private long twiceNormalP99() {
    BigDecimal twice = BigDecimal.valueOf(2 * normalP99(baseline.get()));
    return Math.max(MIN_DEFAULT, twice.round(TWO_DIGITS).longValue());
  }

  /** Leaves out the start-up, and the warm-up unless nothing succeeded after it. */
  private long normalP99(OperationTable table) {
    return LongStream.of(Math.max(warmUp, table.firstSuccess()), table.firstSuccess(), 0)
        .mapToObj(from ->
            IntStream.range(table.rowAt(from), table.size())
                .filter(row -> !table.isLost(row))
                .toArray())
        .filter(successes -> successes.length > 0)
        .findFirst()
        .map(successes -> lowestP99(table, successes))
        .orElse(0L);
  }

  /** Takes the best part of the run, so that overload without a fault does not become the norm. */
  private static long lowestP99(OperationTable table, int[] successes) {
    int parts = Math.clamp(successes.length / MIN_SAMPLE, 1, PARTS);
    List<Latencies> all = Stream.generate(Latencies::coarse).limit(parts).toList();
    for (int i = 0; i < successes.length; i++) {
      all.get((int) ((long) i * parts / successes.length)).add(table.responseTime(successes[i]));
    }
    return all.stream().mapToLong(part -> part.percentile(99)).min().orElseThrow();
  }

  /** Returns whether a latency is slow. A short one needs no baseline run to tell. */
  public boolean isMissedBy(long latency) {
    return latency > lowerBound && latency > nanos();
  }

  /** Returns whether the default objective allows a latency, whatever the scenario states. */
  boolean isUsual(long latency) {
    return latency <= MIN_DEFAULT || latency <= byDefault.get();
  }

  /** Returns the length of the shortest outage. */
  long shortestOutage() {
    return shortestOutage(stated);
  }

  /** Returns the length of the shortest outage under a stated or the default objective. */
  public static long shortestOutage(Optional<Duration> stated) {
    return Math.min(stated.map(Duration::toNanos).orElse(MIN_DEFAULT), MIN_DEFAULT);
  }

  /** Returns whether an operation was lost, and not only in progress when the run ended. */
  boolean isLoss(OperationTable table, int row) {
    return table.isLost(row) && (!table.wasCutOff(row) || isMissedBy(table.latency(row)));
  }
}

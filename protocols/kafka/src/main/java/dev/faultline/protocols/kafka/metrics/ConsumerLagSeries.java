package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.results.KafkaRunMetrics.LagSample;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The lag of a reader over time, as its maximum in each of a bounded number of intervals. */
public final class ConsumerLagSeries {
  private static final int INTERVALS = 600;

  private final long warmUp;
  private final long interval;
  private final List<LagSample> samples = new ArrayList<>();
  private LagSample peak;
  private long lag;
  private long intervalStart;
  private long intervalMax;

  public ConsumerLagSeries(long warmUp, long duration) {
    this.warmUp = warmUp;
    this.interval = Math.max(1, duration / INTERVALS);
    this.peak = new LagSample(warmUp, 0);
  }

  public void change(long records, long time) {
    if (time >= intervalStart + interval) {
      samples.add(new LagSample(intervalStart, intervalMax));
      if (time >= intervalStart + 2 * interval) {
        samples.add(new LagSample(intervalStart + interval, lag));
      }
      intervalStart = time - time % interval;
      intervalMax = lag;
    }
    long highest = lag + Math.max(0, records);
    lag += records;
    intervalMax = Math.max(intervalMax, highest);
    if (time >= warmUp && highest > peak.records()) {
      peak = new LagSample(time, highest);
    }
  }

  /** Returns the samples up to the end of the run. */
  public List<LagSample> until(long end) {
    change(0, end);
    return Stream.concat(samples.stream(), Stream.of(new LagSample(intervalStart, intervalMax)))
        .toList();
  }

  long current() {
    return lag;
  }

  public LagSample peak() {
    return peak;
  }
}

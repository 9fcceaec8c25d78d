package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.util.stream.IntStream;

/** What is shown of the load of servers over time. */
public enum LoadMeasure {
  /** How many requests waited for a worker, on average. */
  QUEUE("queue length"),
  /** The share of their time in which workers had a job. */
  UTILISATION("utilisation"),
  /** How many arrived in a second. */
  REQUESTS("requests/s");

  private static final double NANOS_PER_SECOND = 1e9;

  private final String label;

  LoadMeasure(String label) {
    this.label = label;
  }

  /** What people call it. */
  public String label() {
    return label;
  }

  /** Its value in each window of a run, for one of its servers or groups. */
  public double[] overTime(ServerLoad load, RunResult result) {
    long window = result.readings().period().window();
    return IntStream.range(0, load.overTime().size())
        .mapToDouble(
            i -> of(load.overTime().get(i), Math.clamp(result.measured() - i * window, 1, window)))
        .toArray();
  }

  private double of(ServerLoad.Slice slice, long nanos) {
    return switch (this) {
      case QUEUE -> slice.meanQueue();
      case UTILISATION -> slice.utilisation();
      case REQUESTS -> slice.arrived() * NANOS_PER_SECOND / nanos;
    };
  }

  /** A value as people read it. */
  public String print(double value) {
    return this == UTILISATION ? Math.round(100 * value) + " %" : Units.significant(value);
  }
}

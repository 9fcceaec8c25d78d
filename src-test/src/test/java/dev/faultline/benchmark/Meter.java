package dev.faultline.benchmark;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** What benchmarks measure with. */
final class Meter {
  private Meter() {}

  /** Processor time of this thread: other processes do not count, nor compilers and collectors. */
  static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** By this thread, since it began. */
  static long allocatedBytes() {
    return ManagementFactory.getThreadMXBean() instanceof ThreadMXBean bean
        ? bean.getCurrentThreadAllocatedBytes()
        : 0;
  }

  /**
   * What the heap holds after a collection. The serial collector leaves up to 5 % of the old
   * generation as dead space, except in every fourth full collection.
   */
  static double liveMegabytes() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least / 1e6;
  }

  /**
   * Runs workloads in turns, so that a machine that slows down does so for all of them.
   *
   * @param warmUp rounds that do not count
   * @param workloads each says how many events it had
   * @return processor nanoseconds per event, by workload and round
   */
  static double[][] interleaved(int warmUp, int rounds, LongSupplier... workloads) {
    double[][] nanos = new double[workloads.length][rounds];
    for (int round = -warmUp; round < rounds; round++) {
      for (int i = 0; i < workloads.length; i++) {
        long start = cpuNanos();
        long events = workloads[i].getAsLong();
        if (round >= 0) {
          nanos[i][round] = (cpuNanos() - start) / (double) events;
        }
      }
    }
    return nanos;
  }

  static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  static void print(String what, double value, String unit) {
    System.out.printf(Locale.ROOT, "%-34s %,14.2f %s%n", what, value, unit);
  }

  /** Prints the median and the range of the ratios that the rounds had. */
  static void printRatio(String what, double[] measured, double[] base) {
    double[] ratios =
        IntStream.range(0, base.length).mapToDouble(i -> measured[i] / base[i]).sorted().toArray();
    print(
        what,
        median(ratios),
        String.format(Locale.ROOT, "times (%.2f to %.2f)", ratios[0], ratios[ratios.length - 1]));
  }
}

package dev.faultline.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.random.KeyedRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LatenciesTest {
  private static Latencies of(long... values) {
    Latencies latencies = Latencies.fine();
    for (long nanos : values) {
      latencies.add(nanos);
    }
    return latencies;
  }

  @Test
  @DisplayName("quantiles are those of a histogram, however many values there are")
  void quantiles() {
    for (int count : new int[] {0, 1, 17, 2_048, 2_049, 5_000}) {
      long[] values = new KeyedRandom(count).longs(count, 0, 1_000_000_000).toArray();
      Histogram expected = new Histogram(3);
      for (long nanos : values) {
        expected.recordValue(nanos);
      }

      Latencies latencies = of(values);

      assertThat(latencies.count()).isEqualTo(count);
      for (int percent = 0; percent <= 100; percent++) {
        assertThat(latencies.percentile(percent))
            .isEqualTo(Math.min(latencies.max(), expected.getValueAtPercentile(percent)));
      }
    }
  }

  @Test
  void quantilesOfFewValuesAreThoseOfAHistogramAtEveryMagnitudeAndPrecision() {
    for (int seed = 0; seed < 200; seed++) {
      Latencies latencies = seed % 2 == 0 ? Latencies.fine() : Latencies.coarse();
      Histogram expected = new Histogram(seed % 2 == 0 ? 3 : 2);
      for (long nanos :
          new KeyedRandom(seed).longs(1 + seed * 10L, 0, 2L << (seed / 5)).toArray()) {
        latencies.add(nanos);
        expected.recordValue(nanos);
      }

      for (double percent : new double[] {0.001, 25, 50, 90, 95, 99, 99.9, 100}) {
        assertThat(latencies.percentile(percent))
            .isEqualTo(Math.min(latencies.max(), expected.getValueAtPercentile(percent)));
      }
    }
  }

  @Test
  @DisplayName("reading, merging and clearing in between do not change the result")
  void interleaved() {
    Latencies read = of(5);
    assertThat(read.percentile(50)).isEqualTo(5);
    read.add(7_000_000_000L);
    Latencies merged = of(900);
    merged.clear();
    merged.add(5);
    merged.addAll(of(7_000_000_000L));

    assertThat(read).isEqualTo(of(5, 7_000_000_000L)).isEqualTo(merged);
    assertThat(merged.count()).isEqualTo(2);
  }

  @Test
  void clearingDiscardsTheQuantilesOfManyValues() {
    Latencies latencies = of(new long[5_000]);

    latencies.clear();
    latencies.add(900);

    assertThat(latencies.percentile(50)).isEqualTo(900);
  }
}

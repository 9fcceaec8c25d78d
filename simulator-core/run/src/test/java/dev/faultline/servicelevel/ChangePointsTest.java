package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.servicelevel.ChangePoints.Segment;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangePointsTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5000})
  void noiseAloneIsOneSegment(int size) {
    assertThat(segments(size, i -> 0)).containsExactly(new Segment(0, size));
  }

  @Test
  void aShortSegmentInsideALongOneIsFoundExactly() {
    assertThat(segments(5000, i -> i >= 3000 && i < 3003 ? 10 : 0))
        .containsExactly(new Segment(0, 3000), new Segment(3000, 3003), new Segment(3003, 5000));
  }

  @Test
  void aStepBelowTheNoiseIsPlacedWhereItIsMostLikely() {
    List<Segment> segments = segments(5000, i -> i < 2000 ? 0 : 0.8);

    assertThat(segments).hasSize(2);
    assertThat(segments.getFirst().end())
        .isBetween(1990, 2010)
        .isEqualTo(segments.getLast().first());
  }

  /** Divides a series of normally distributed values with the given means. */
  private static List<Segment> segments(int size, IntToDoubleFunction mean) {
    SplittableRandom random = new SplittableRandom(1);
    double[] sums = new double[size + 1];
    for (int i = 0; i < size; i++) {
      sums[i + 1] = sums[i] + random.nextGaussian(mean.applyAsDouble(i), 1);
    }
    return ChangePoints.segments(
        size, (first, end) -> Math.pow(sums[end] - sums[first], 2) / (2.0 * (end - first)), 16);
  }
}

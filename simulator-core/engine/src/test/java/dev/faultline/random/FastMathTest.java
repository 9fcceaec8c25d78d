package dev.faultline.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FastMathTest {
  /** Random ones, and those at both ends. */
  private static LongStream bits() {
    return LongStream.concat(
        new KeyedRandom(1).longs(200_000),
        LongStream.range(0, 64).flatMap(bit -> LongStream.of(1L << bit, -1L << bit)));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1, 1e6, 1e9, 1e11, 1e17})
  @DisplayName("an exponential quantile is that of StrictMath, to the nanosecond")
  void exponential(double mean) {
    assertThat(
            bits()
                .filter(bits ->
                    FastMath.exponential(mean, bits)
                        != FastMath.clamp(-StrictMath.log1p(-RandomValues.unit(bits)) * mean)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1, 1e6, 1e9, 1e11, 1e17})
  @DisplayName("a power is that of StrictMath, to the nanosecond")
  void power(double scale) {
    assertThat(
            bits()
                .mapToDouble(bits -> StrictMath.tan(Math.PI * RandomValues.unit(bits)))
                .filter(x -> FastMath.exp(scale, x) != FastMath.clamp(scale * StrictMath.exp(x))))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {1e3, 1e6, 1e9})
  @DisplayName("also where the last bit decides between two nanoseconds")
  void onTheEdge(double scale) {
    for (long nanos = 1; nanos < 20 * scale; nanos += nanos / 500 + 1) {
      double x = StrictMath.log(nanos / scale);
      long bits = (long) (-StrictMath.expm1(-nanos / scale) * 0x1p53) << 11;
      assertThat(FastMath.exp(scale, x)).isEqualTo((long) (scale * StrictMath.exp(x)));
      assertThat(FastMath.exponential(scale, bits))
          .isEqualTo((long) (-StrictMath.log1p(-RandomValues.unit(bits)) * scale));
    }
  }
}

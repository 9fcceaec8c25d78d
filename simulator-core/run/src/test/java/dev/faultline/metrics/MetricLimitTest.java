package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricUnitNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetricLimitTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          COUNT,            1234567,  1234567,  1 234 567
          RATIO,            1.256x,   1.256,    1.26
          BYTES,            1MiB,     1048576,  1.05 MB
          BYTES,            999.6 kB, 999600,   1 MB
          NANOSECONDS,      1.5ms,    1500000,  1.5 ms
          NANOSECONDS,      0,        0,        0 s
          SHARE,            99.9996%, 0.999996, 99.9996 %
          SHARE,            0.000004, 0.000004, 0.0004 %
          SHARE,            100%,     1,        100 %
          PER_SECOND,       30/m,     0.5,      0.5/s
          PER_SECOND,       0/s,      0,        0/s
          BYTES_PER_SECOND, 8Mbit/s,  1000000,  1 MB/s
          """)
  void eachUnitIsReadAndShownAsPeopleWriteIt(
      String name, String written, double amount, String shown) {
    MetricUnit unit = MetricUnitNames.parse(name);

    assertThat(new MetricLimit(Threshold.Comparison.AT_MOST, written).in(unit)).isEqualTo(amount);
    assertThat(unit.format(amount)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1.5, 1e-19, 1e40, Double.MAX_VALUE})
  void everyThresholdOnANumberIsALimitOnACount(double amount) {
    Threshold threshold =
        new Threshold(Threshold.Comparison.AT_MOST, amount, Threshold.Unit.NUMBER);

    assertThat(MetricLimit.of(threshold).in(MetricUnit.COUNT)).isEqualTo(amount);
  }

  @Test
  void aNumberThatIsTooLargeToRepresentIsRefused() {
    assertThatThrownBy(() -> MetricUnit.COUNT.parse("9".repeat(400)))
        .hasMessageStartingWith("expected a number such as 100");
  }
}

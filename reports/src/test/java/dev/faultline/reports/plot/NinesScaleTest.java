package dev.faultline.reports.plot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.reports.MetricAxisScale;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class NinesScaleTest {
  @Test
  void eachNineIsAsLongAsTheOneBefore() {
    NinesScale nines = NinesScale.around(DoubleStream.of(0.5, 0.999, 1, Double.NaN));

    assertThat(nines.ticks())
        .extracting(AxisTicks.Tick::label)
        .containsExactly("0 %", "90 %", "99 %", "99.9 %", "99.99 %", "100 %");
    assertThat(nines.at(0.999)).isCloseTo(3 * nines.at(0.9), within(1e-9));
    assertThat(DoubleStream.of(0, 0.9999, 0.99999, 1).map(nines::at).toArray())
        .isSorted()
        .doesNotHaveDuplicates()
        .startsWith(0)
        .endsWith(1);
    assertThat(nines.at(Double.NaN)).isNaN();
  }

  @Test
  void sharesOnBothSidesOfALimitLieApart() {
    MetricAxisScale scale =
        MetricAxisScale.availability(
            List.of(new SeedSpread(0.8, 0.9989, 0.9997)), Optional.of(0.999), 1);

    assertThat(scale.at(0.9997) - scale.at(0.9989)).isGreaterThan(0.1);
  }

  @Test
  void aLimitLiesWithinTheScale() {
    for (double limit : List.of(0.5, 0.95, 0.99, 0.999, 0.99999)) {
      MetricAxisScale scale =
          MetricAxisScale.availability(List.of(new SeedSpread(1, 1, 1)), Optional.of(limit), 1);

      assertThat(scale.at(limit)).as("%s", limit).isBetween(0.0, 0.95);
    }
  }

  @Test
  void aDeepDipWithoutAStrictLimitIsLinear() {
    assertThat(NinesScale.isPreferable(0.4, List.of(0.9))).isFalse();
    assertThat(NinesScale.isPreferable(1, List.of())).isFalse();
    assertThat(NinesScale.isPreferable(0.4, List.of(0.999))).isTrue();
    assertThat(NinesScale.isPreferable(0.97, List.of())).isTrue();
  }
}

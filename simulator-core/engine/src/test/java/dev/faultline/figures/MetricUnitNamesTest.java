package dev.faultline.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

class MetricUnitNamesTest {
  @Test
  void everyUnitCanBeWrittenAndReadBack() throws IllegalAccessException {
    assertThat(MetricUnit.class.getFields()).isNotEmpty();
    for (Field constant : MetricUnit.class.getFields()) {
      MetricUnit unit = (MetricUnit) constant.get(null);

      assertThat(MetricUnitNames.of(unit).unit()).isSameAs(unit);
      assertThat(MetricUnitNames.parse(constant.getName())).isSameAs(unit);
    }
  }
}

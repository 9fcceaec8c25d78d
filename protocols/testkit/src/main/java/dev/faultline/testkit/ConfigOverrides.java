package dev.faultline.testkit;

import dev.faultline.values.RecordShape;
import java.util.stream.IntStream;

/** Changes settings of a configuration by name, as a scenario does. */
public final class ConfigOverrides {
  private ConfigOverrides() {}

  /**
   * Returns a copy of a configuration with another value for one setting.
   *
   * @param value a whole number as a {@code Long}
   */
  public static <C extends Record> C with(C config, String name, Object value) {
    RecordShape shape = RecordShape.of(config.getClass());
    int component =
        IntStream.range(0, shape.size())
            .filter(each -> shape.name(each).equals(name))
            .findFirst()
            .orElseThrow();
    @SuppressWarnings("unchecked")
    C changed = (C) shape.with(config, component, value).orElseThrow();
    return changed;
  }
}

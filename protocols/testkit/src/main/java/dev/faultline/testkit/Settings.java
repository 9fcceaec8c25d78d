package dev.faultline.testkit;

import dev.faultline.values.RecordShape;
import java.util.stream.IntStream;

/** Configurations that differ from a usual one, as scenarios state them: by the settings' names. */
public final class Settings {
  private Settings() {}

  /**
   * The same configuration with another value for one setting.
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

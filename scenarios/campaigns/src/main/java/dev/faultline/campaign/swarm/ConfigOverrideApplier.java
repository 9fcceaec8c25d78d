package dev.faultline.campaign.swarm;

import dev.faultline.values.PropertySection;
import dev.faultline.values.RecordShape;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the values of {@code fuzz.config}, whose keys may be paths into property sections. */
final class ConfigOverrideApplier {
  private ConfigOverrideApplier() {}

  /**
   * Changes several settings at once, because one may be valid only together with another.
   *
   * @return empty if a record rejects the values
   */
  static Optional<Record> with(Record config, Map<String, Object> values) {
    try {
      return Optional.of(edited(config, "", values));
    } catch (RuntimeException rejected) {
      return Optional.empty();
    }
  }

  private static Record edited(Record config, String prefix, Map<String, Object> values) {
    RecordShape shape = RecordShape.of(config.getClass());
    @Nullable Object[] components = new Object[shape.size()];
    for (int i = 0; i < components.length; i++) {
      String path = prefix + shape.key(i);
      Object value = values.containsKey(path) ? values.get(path) : shape.read(config, i);
      if (value instanceof Record section && value instanceof PropertySection) {
        value = edited(section, path + ".", values);
      }
      boolean isBare = shape.type(i) == Optional.class && !(value instanceof Optional);
      components[i] = isBare ? Optional.ofNullable(value) : value;
    }
    return (Record) shape.make(components);
  }
}

package dev.faultline.figures;

import java.util.List;

/**
 * The names of a unit in files.
 *
 * @param json the name in JSON files, where durations are milliseconds
 * @param columnSuffix the end of the heading of a column in {@code sweep.csv}
 */
public record MetricUnitNames(MetricUnit unit, String json, String columnSuffix) {
  private static final List<MetricUnitNames> ALL =
      List.of(
          new MetricUnitNames(MetricUnit.COUNT, "count", ""),
          new MetricUnitNames(MetricUnit.BYTES, "bytes", "_bytes"),
          new MetricUnitNames(MetricUnit.NANOSECONDS, "millis", "_ms"),
          new MetricUnitNames(MetricUnit.SHARE, "share", "_percent"),
          new MetricUnitNames(MetricUnit.RATIO, "ratio", ""),
          new MetricUnitNames(MetricUnit.PER_SECOND, "perSecond", "_per_s"),
          new MetricUnitNames(MetricUnit.BYTES_PER_SECOND, "bytesPerSecond", "_bytes_per_s"));

  public static MetricUnitNames of(MetricUnit unit) {
    return named(unit.toString());
  }

  /** Returns the unit whose {@link MetricUnit#toString} is this name. */
  public static MetricUnit parse(String name) {
    return named(name).unit;
  }

  private static MetricUnitNames named(String name) {
    return ALL.stream()
        .filter(names -> names.unit.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown unit '" + name + "'"));
  }
}

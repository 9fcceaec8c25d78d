package dev.faultline.cli.record;

import dev.faultline.consistency.Staleness;
import dev.faultline.reports.page.JsonValues;
import java.math.BigDecimal;
import java.util.function.LongFunction;
import tools.jackson.core.JsonGenerator;

/** Writes the member {@code staleness} of a result. */
public final class StalenessJson {
  private StalenessJson() {}

  static void write(JsonGenerator json, Staleness staleness) {
    write(json, staleness, true);
  }

  /** Writes the member, without the ages unless the history has timestamps. */
  public static void write(JsonGenerator json, Staleness staleness, boolean hasTimestamps) {
    json.writeObjectPropertyStart("staleness");
    json.writeNumberProperty("reads", staleness.reads());
    json.writeNumberProperty("staleReads", staleness.staleReads());
    json.writeNumberProperty("unmeasuredReads", staleness.unmeasuredReads());
    if (hasTimestamps) {
      quantiles(json, "ageMillis", staleness.ageNanos(), JsonValues::millis);
    }
    quantiles(json, "versions", staleness.versions(), BigDecimal::valueOf);
    json.writeEndObject();
  }

  private static void quantiles(
      JsonGenerator json, String name, Staleness.Quantiles values, LongFunction<BigDecimal> unit) {
    json.writeObjectPropertyStart(name);
    json.writeNumberProperty("p50", unit.apply(values.p50()));
    json.writeNumberProperty("p99", unit.apply(values.p99()));
    json.writeNumberProperty("max", unit.apply(values.max()));
    json.writeEndObject();
  }
}

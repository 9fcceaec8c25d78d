package dev.faultline.output.record;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricUnitNames;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.reports.plot.ChartPanelPreparer;
import java.math.BigDecimal;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Writes a system's own figures, curves and notes into a run's JSON object. */
public final class MeasurementsJson {
  private final JsonGenerator json;

  private MeasurementsJson(JsonGenerator json) {
    this.json = json;
  }

  /** Writes the members of the sections at a position. */
  public static void sections(
      JsonGenerator json, Measurements measured, MetricReportSection.Position position) {
    measured.sectionsAt(position).forEach(section -> section(json, section));
  }

  public static void section(JsonGenerator json, MetricReportSection section) {
    section
        .format()
        .json()
        .forEach((name, value) -> {
          json.writeName(name);
          JsonValues.value(json, value);
        });
  }

  /** Writes the system's sections, and the member {@code figures} unless it would be empty. */
  public static void write(JsonGenerator json, Measurements measured) {
    sections(json, measured, MetricReportSection.Position.SYSTEM);
    if (measured.isEmpty()) {
      return;
    }
    MeasurementsJson writer = new MeasurementsJson(json);
    json.writeObjectPropertyStart("figures");
    json.writeObjectPropertyStart("values");
    measured.values().forEach(writer::value);
    json.writeEndObject();
    JsonHelpers.objects(
        json, "curves", new ChartPanelPreparer(measured.panels()).curves(), writer::curve);
    JsonHelpers.strings(json, "notes", measured.notes());
    json.writeEndObject();
  }

  private void value(MetricValue value) {
    Metric figure = value.metric();
    json.writeObjectPropertyStart(figure.name());
    json.writeStringProperty("description", figure.description());
    if (!figure.subject().isSystem()) {
      json.writeStringProperty("subjectKind", figure.subject().kind());
      json.writeStringProperty("subject", figure.subject().toString());
    }
    json.writeStringProperty("unit", MetricUnitNames.of(figure.unit()).json());
    if (value.isExact()) {
      json.writeNumberProperty("value", number(value.amount(), figure.unit()));
    } else {
      json.writeNullProperty("value");
      value
          .knownAmount()
          .ifPresent(bound -> json.writeNumberProperty("atLeast", number(bound, figure.unit())));
      json.writeStringProperty("reason", value.caveat().orElseThrow());
    }
    json.writeEndObject();
  }

  private void curve(Panel.Curve curve) {
    json.writeStringProperty("title", curve.title());
    json.writeStringProperty("xLabel", curve.xLabel());
    coordinates("x", curve.xUnit(), curve.points().stream().map(Panel.Point::x));
    coordinates("y", curve.unit(), curve.points().stream().map(Panel.Point::y));
  }

  private void coordinates(String axis, MetricUnit unit, Stream<Double> amounts) {
    json.writeStringProperty(axis + "Unit", MetricUnitNames.of(unit).json());
    json.writeArrayPropertyStart(axis);
    amounts.forEach(amount -> json.writeNumber(number(amount, unit)));
    json.writeEndArray();
  }

  /** Converts an amount for files, where durations are milliseconds. */
  public static BigDecimal number(double amount, MetricUnit unit) {
    return BigDecimal.valueOf(amount)
        .movePointLeft(unit == MetricUnit.NANOSECONDS ? 6 : 0)
        .stripTrailingZeros();
  }
}

package dev.faultline.cli.record;

import dev.faultline.history.Readings;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.work.ServerLoad;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** Writes the warm-up and the server loads into a run's JSON object. */
final class WarmUpAndServerLoadJson {
  private WarmUpAndServerLoadJson() {}

  /**
   * Writes the history mode, the warm-up time and the server loads, omitting those that do not
   * apply to the run.
   */
  static void write(JsonGenerator json, Readings readings) {
    if (readings.tally().isPresent()) {
      json.writeStringProperty("history", "summary");
    }
    if (readings.period().from() > 0) {
      json.writeNumberProperty("warmUpMillis", JsonValues.millis(readings.period().from()));
    }
    if (!readings.servers().isEmpty()) {
      loads(json, "groups", readings.groups());
      loads(json, "servers", readings.servers());
    }
  }

  private static void loads(JsonGenerator json, String name, List<ServerLoad> loads) {
    json.writeArrayPropertyStart(name);
    for (ServerLoad load : loads) {
      json.writeStartObject();
      json.writeStringProperty("name", load.name());
      json.writeNumberProperty("workers", load.workers());
      json.writeNumberProperty("utilisation", JsonText.fine(load.utilisation()));
      json.writeNumberProperty("meanQueue", JsonText.fine(load.meanQueue()));
      json.writeNumberProperty("longestQueue", load.longestQueue());
      json.writeNumberProperty("arrived", load.requests().arrived());
      json.writeNumberProperty("served", load.requests().served());
      json.writeNumberProperty("shed", load.requests().shed());
      json.writeNumberProperty("lost", load.requests().lost());
      json.writeNumberProperty("cancelled", load.requests().cancelled());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}

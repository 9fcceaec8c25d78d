package dev.faultline.output.record;

import dev.faultline.history.RunMeasurements;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.work.ServerLoad;
import tools.jackson.core.JsonGenerator;

/** Writes the warm-up and the server loads into a run's JSON object. */
final class WarmUpAndServerLoadJson {
  private WarmUpAndServerLoadJson() {}

  /** Writes the history mode, the warm-up time and the server loads, where they apply. */
  static void write(JsonGenerator json, RunMeasurements readings) {
    if (readings.tally().isPresent()) {
      json.writeStringProperty("history", "summary");
    }
    if (readings.period().from() > 0) {
      json.writeNumberProperty("warmUpMillis", JsonValues.millis(readings.period().from()));
    }
    if (!readings.servers().isEmpty()) {
      JsonHelpers.objects(json, "groups", readings.groups(), each -> load(json, each));
      JsonHelpers.objects(json, "servers", readings.servers(), each -> load(json, each));
    }
  }

  private static void load(JsonGenerator json, ServerLoad load) {
    json.writeStringProperty("name", load.name());
    json.writeNumberProperty("workers", load.workers());
    json.writeNumberProperty("utilisation", JsonHelpers.truncated(load.utilisation(), 6));
    json.writeNumberProperty("meanQueue", JsonHelpers.truncated(load.meanQueue(), 6));
    json.writeNumberProperty("longestQueue", load.longestQueue());
    json.writeNumberProperty("arrived", load.requests().arrived());
    json.writeNumberProperty("served", load.requests().served());
    json.writeNumberProperty("shed", load.requests().shed());
    json.writeNumberProperty("lost", load.requests().lost());
    json.writeNumberProperty("cancelled", load.requests().cancelled());
  }
}

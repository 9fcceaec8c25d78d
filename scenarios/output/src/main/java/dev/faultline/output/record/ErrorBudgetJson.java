package dev.faultline.output.record;

import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.ErrorBudget.Usage;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** Writes the error budget of a run and the part that each fault used; nothing without an SLO. */
final class ErrorBudgetJson {
  private static final String KEY = "errorBudget";
  private static final int DECIMALS = 9;

  private final JsonGenerator json;
  private final RunResult result;
  private final Optional<ErrorBudget> budget;

  ErrorBudgetJson(JsonGenerator json, RunResult result) {
    this.json = json;
    this.result = result;
    this.budget = ErrorBudget.of(result.ending());
  }

  /** Writes a member of the run's object. */
  void run() {
    ErrorBudget.whyUnmeasured(result.ending())
        .ifPresent(why -> {
          json.writeObjectPropertyStart(KEY);
          json.writeStringProperty("notMeasured", why);
          json.writeEndObject();
        });
    budget.ifPresent(all -> {
      json.writeObjectPropertyStart(KEY);
      json.writeNumberProperty("availability", all.objective().value());
      json.writeNumberProperty("windowMillis", JsonValues.millis(all.window().toNanos()));
      json.writeNumberProperty("operations", JsonHelpers.truncated(all.operations(), 3));
      json.writeNumberProperty(
          "shareWithoutFaults", JsonHelpers.truncated(all.usedWithoutFaults(), DECIMALS));
      all.worst().ifPresent(worst -> usage("worstFault", worst, all));
      json.writeEndObject();
    });
  }

  /** Writes a member of a fault's object. */
  void fault(FaultImpact impact) {
    budget.ifPresent(all -> all.usedBy(impact).ifPresent(usage -> usage(KEY, usage, all)));
  }

  private void usage(String name, Usage usage, ErrorBudget all) {
    json.writeObjectPropertyStart(name);
    json.writeNumberProperty("operations", usage.operations());
    json.writeNumberProperty("share", JsonHelpers.truncated(usage.share(), DECIMALS));
    json.writeBooleanProperty("lowerBound", usage.isLowerBound());
    json.writeName("eventsThatFit");
    all.eventsThatFit(usage).ifPresentOrElse(json::writeNumber, json::writeNull);
    json.writeEndObject();
  }
}

package dev.faultline.output.record;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.history.Operation;
import dev.faultline.reports.anomaly.HistoryReportView;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a {@link HistoryReport} in full, for the results of both {@code run} and {@code check}.
 *
 * @param location writes the members that say where an operation is in its run or file
 */
public record HistoryReportJson(JsonGenerator json, Consumer<Operation> location) {
  /** Writes the report as members of the current object. */
  public void members(HistoryReport report) {
    json.writeStringProperty("name", report.model().key());
    json.writeStringProperty("verdict", ResultJson.word(report.verdict()));
    json.writeNumberProperty("evaluations", report.operations());
    report.reason().ifPresent(reason -> json.writeStringProperty("reason", reason));
    JsonHelpers.strings(json, "anomalyTypes", report.anomalyTypes());
    JsonHelpers.strings(
        json, "ruledOut", report.ruledOut().stream().map(ConsistencyModel::key).toList());
    JsonHelpers.objects(json, "findings", report.findings(), this::finding);
    JsonHelpers.objects(json, "allowed", report.allowed(), this::finding);
    JsonHelpers.strings(json, "warnings", report.warnings());
  }

  private void finding(Finding finding) {
    json.writeStringProperty("type", finding.type());
    json.writeStringProperty("title", finding.title());
    json.writeStringProperty("summary", finding.summary());
    json.writeNumberProperty("count", finding.count());
    JsonHelpers.objects(json, "operations", finding.witnesses(), this::witness);
    JsonHelpers.objects(
        json, "dependencies", finding.dependencies(), each -> dependency(finding, each));
  }

  private void witness(Finding.Witness witness) {
    json.writeStringProperty("label", witness.label());
    json.writeNumberProperty("process", witness.operation().process());
    location.accept(witness.operation());
    json.writeStringProperty("outcome", HistoryReportView.outcome(witness.operation()));
    JsonHelpers.strings(json, "steps", witness.steps());
  }

  private void dependency(Finding finding, Finding.Dependency dependency) {
    json.writeStringProperty("from", finding.witnesses().get(dependency.from()).label());
    json.writeStringProperty("to", finding.witnesses().get(dependency.to()).label());
    json.writeStringProperty("relation", dependency.relation().key());
    dependency.key().ifPresent(key -> json.writeStringProperty("key", key));
    json.writeStringProperty("explanation", dependency.explanation());
  }
}

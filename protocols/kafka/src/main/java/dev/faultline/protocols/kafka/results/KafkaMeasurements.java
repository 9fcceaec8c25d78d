package dev.faultline.protocols.kafka.results;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricReportSection.Term;
import dev.faultline.figures.MetricValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives all that the outputs show of a run from its {@link KafkaMetricCalculator}. */
public final class KafkaMeasurements {
  private record Format(
      KafkaMetricCalculator log, KafkaAnnotations annotations, List<Diagnostic> diagnostics)
      implements MetricReportSection.Format {
    @Override
    public List<MetricReportSection.Row> rows() {
      return KafkaSummaryFormatter.rows(log, annotations);
    }

    @Override
    public Map<String, Object> json() {
      return Map.of(KafkaThresholdAlias.KEY, KafkaMetricsJson.of(log, annotations, diagnostics));
    }

    @Override
    public List<MetricReportSection.Chart> charts() {
      return new KafkaCharts(log, annotations).all();
    }
  }

  private KafkaMeasurements() {}

  public static Measurements of(KafkaMetricCalculator log) {
    return of(log, KafkaAnnotations.NONE, List.of(), List.of());
  }

  /**
   * Returns the measurements with the diagnostics that the run has found.
   *
   * @param known those that were reported before the run, which only {@code unlikeKafka} repeats
   */
  public static Measurements of(
      KafkaMetricCalculator log,
      KafkaAnnotations annotations,
      List<Diagnostic> known,
      List<Diagnostic> found) {
    List<MetricValue> values = new ArrayList<>();
    List<KafkaMetricCalculator> topics = log.parts(KafkaMetric.LOST);
    List<KafkaMetricCalculator> groups = log.parts(KafkaMetric.LAG);
    for (KafkaMetric figure : KafkaMetric.values()) {
      values.add(log.value(figure));
      for (KafkaMetricCalculator part : figure.isOfGroups() ? groups : topics) {
        values.add(part.value(figure));
      }
    }
    values.addAll(KafkaCapacityMetrics.values(log, annotations));
    MetricReportSection section =
        MetricReportSection.of(values)
            .withFormat(
                new Format(
                    log, annotations, Stream.concat(known.stream(), found.stream()).toList()))
            .withTerms(Map.of(Term.LOST_OPERATIONS, KafkaMetric.LOST_OPERATIONS))
            .withDetails(log);
    return Measurements.NONE
        .withSection(section)
        .withDiagnostics(found)
        .withProblems(new KafkaProblemFinder(log, annotations).all());
  }
}

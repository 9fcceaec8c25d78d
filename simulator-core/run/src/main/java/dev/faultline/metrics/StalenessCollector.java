package dev.faultline.metrics;

import dev.faultline.check.Model;
import dev.faultline.consistency.Staleness;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.Operation;
import dev.faultline.service.MultiPartOperationService;
import dev.faultline.service.Service;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures the staleness of the reads in the fault phase, after its warm-up, from the history of a
 * finished run. It has no metrics unless the service's reads can be traced to its writes.
 */
public final class StalenessCollector implements HistoryMetricCollector {
  private final Service service;
  private final long warmUpNanos;
  private final long durationNanos;
  private @Nullable List<Operation> history;

  public StalenessCollector(Service service, long warmUpNanos, long durationNanos) {
    this.service = service;
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Metric> metrics() {
    Optional<Model<?, ?, ?>> model =
        service instanceof MultiPartOperationService composite
            ? Optional.of(composite.decompose(List.of()).model())
            : service.model();
    return model.filter(Staleness::isMeasurable).isPresent()
        ? StalenessReportSection.METRICS
        : List.of();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of();
  }

  @Override
  public void onHistory(List<Operation> history) {
    this.history = history;
  }

  @Override
  public Measurements measure(long end) {
    if (history == null) {
      return Measurements.NONE;
    }
    long until = Math.min(end, durationNanos);
    List<Operation> counted =
        history.stream()
            .filter(each ->
                (each.intended() >= warmUpNanos && each.intended() < until)
                    || !service.readsOnly(each.operation()))
            .toList();
    return measure(counted)
        .map(staleness ->
            staleness.reads() > 0 ? StalenessReportSection.of(staleness, true) : withoutReads())
        .map(Measurements.NONE::withSection)
        .orElse(Measurements.NONE);
  }

  private MetricReportSection withoutReads() {
    return StalenessReportSection.unmeasured(
        "no read was measured" + (warmUpNanos > 0 ? " after the warm-up" : ""));
  }

  private Optional<Staleness> measure(List<Operation> operations) {
    if (service instanceof MultiPartOperationService composite) {
      MultiPartOperationService.Parts parts = composite.decompose(operations);
      return Staleness.measure(parts.model(), parts.history());
    }
    return service.model().flatMap(model -> Staleness.measure(model, operations));
  }
}

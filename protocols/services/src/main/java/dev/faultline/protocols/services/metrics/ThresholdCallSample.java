package dev.faultline.protocols.services.metrics;

import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.callgraph.CallStats;
import dev.faultline.check.Ending;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.RequiredSampleSize;
import java.util.List;
import java.util.Optional;

/** The calls that a gate on a service or an edge limits, and whether they are evidence enough. */
record ThresholdCallSample(
    Metric metric, MetricLimit limit, CallStats calls, long windowNanos, Ending ending) {

  /** Returns the calls of a gate; empty if it limits a figure of pods. */
  static Optional<ThresholdCallSample> of(MetricThreshold gate, Ending ending) {
    Optional<Metric> metric =
        CallGraphMetrics.OF_CALLS.stream()
            .filter(each -> each.key().equals(gate.key()))
            .findFirst();
    Optional<CallGraphFigures> figures = ending.readings().callGraph();
    if (metric.isEmpty() || figures.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = gate.subject();
    Optional<CallStats> calls =
        names.size() == 1
            ? figures.get().service(names.getFirst()).map(ServiceFigures::calls)
            : figures.get().edge(names.getFirst(), names.getLast());
    return calls.map(found ->
        new ThresholdCallSample(
            metric.get(), gate.limits().getFirst(), found, figures.get().windowNanos(), ending));
  }

  Optional<MissingCallEstimate> missing() {
    return MissingCallEstimate.find(calls, windowNanos, ending);
  }

  /** Returns the first reason why a pass is weak evidence. */
  Optional<String> warning() {
    Optional<String> gap =
        missing()
            .filter(missing -> !holdsWithout(missing.count()))
            .map(missing ->
                missing.describe()
                    + ", as when the caller is down; set a gate on the availability of the caller or the clients instead");
    return metric.unit() == MetricUnit.NANOSECONDS
        ? gap.or(
            () -> RequiredSampleSize.tooFewSuccesses(calls.succeeded(), calls.calls(), "calls"))
        : gap;
  }

  /** Returns whether the limit tolerates this many more calls that miss it. */
  private boolean holdsWithout(long missing) {
    double all = (double) (calls.calls() + missing);
    if (metric.unit() == MetricUnit.SHARE) {
      return limit.admits((double) calls.succeeded() / all, MetricUnit.SHARE)
          && limit.admits((double) (calls.succeeded() + missing) / all, MetricUnit.SHARE);
    }
    // A mean is treated like a median.
    double tolerated = metric.equals(CallGraphMetrics.P99) ? 0.01 : 0.5;
    return (double) missing <= tolerated * all;
  }
}

package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ServicesMessage.PodMetric;
import dev.faultline.protocols.services.ServicesMessage.PodUsage;
import dev.faultline.protocols.services.app.PodApplication;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The latest usage of each pod, as the metrics API serves it to autoscalers. */
final class PodMetrics {

  /** A sample is missing once the next one is overdue. */
  private static final Duration MAX_AGE = PodApplication.METRIC_RESOLUTION.multipliedBy(2);

  private final Context<?> context;

  /** Never iterated. */
  private final Map<Series, Received> latest = new HashMap<>();

  private record Series(NodeId pod, PodMetric metric) {}

  private record Received(double value, long nanos) {}

  record Sample(double value, Duration age) {}

  PodMetrics(Context<?> context) {
    this.context = context;
  }

  void add(PodUsage usage) {
    latest.put(
        new Series(usage.pod(), usage.metric()), new Received(usage.value(), context.nanoTime()));
  }

  void changed(Pod pod) {
    if (pod.lifecycle() == Lifecycle.DELETED) {
      for (PodMetric metric : PodMetric.values()) {
        latest.remove(new Series(pod.name(), metric));
      }
    }
  }

  Optional<Sample> of(Pod pod, PodMetric metric) {
    return Optional.ofNullable(latest.get(new Series(pod.name(), metric)))
        .map(last -> new Sample(last.value(), Duration.ofNanos(context.nanoTime() - last.nanos())))
        .filter(sample -> sample.age().compareTo(MAX_AGE) <= 0);
  }
}

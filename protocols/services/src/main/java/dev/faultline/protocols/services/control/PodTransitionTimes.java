package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** When the controller manager saw each pod start and change its readiness, on its own clock. */
final class PodTransitionTimes {

  /** The age of the pods that were there when the controller manager started. */
  private static final long LONG_AGO = Duration.ofDays(2).toNanos();

  private final Context<?> context;
  private final Times initial;

  /** Never iterated. */
  private final Map<NodeId, Times> times = new HashMap<>();

  private record Times(long started, long readinessChanged) {}

  PodTransitionTimes(Context<?> context) {
    this.context = context;
    this.initial = new Times(context.nanoTime() - LONG_AGO, context.nanoTime() - LONG_AGO);
  }

  void changed(Optional<Pod> before, Pod pod) {
    long now = context.nanoTime();
    if (pod.lifecycle() == Lifecycle.DELETED) {
      times.remove(pod.name());
    } else if (before.flatMap(Pod::host).isEmpty()) {
      times.put(pod.name(), new Times(now, now));
    } else if (before.orElseThrow().status().isReady() != pod.status().isReady()) {
      times.put(pod.name(), new Times(of(pod).started(), now));
    }
  }

  /** Returns the time since a pod was bound to its host. */
  Duration age(Pod pod) {
    return Duration.ofNanos(context.nanoTime() - of(pod).started());
  }

  Duration sinceReadinessChanged(Pod pod) {
    return Duration.ofNanos(context.nanoTime() - of(pod).readinessChanged());
  }

  private Times of(Pod pod) {
    return times.getOrDefault(pod.name(), initial);
  }
}

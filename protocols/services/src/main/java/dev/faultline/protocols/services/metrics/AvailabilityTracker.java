package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ServicesFact.EndpointChanged;
import dev.faultline.protocols.services.callgraph.Telemetry.ReplicasChanged;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Records the ready pods, outages and lost requests of the fault phase, for other collectors. */
public final class AvailabilityTracker implements DiagnosticCollector {

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  /** The share of the lost requests from which their cause is reported. */
  private static final double NOTABLE_SHARE = 0.25;

  /**
   * A time in which a service has no ready pod.
   *
   * @param isOver false if the fault phase ended first
   */
  record Outage(int service, long from, long to, boolean isOver) {
    long nanos() {
      return to - from;
    }
  }

  private final long durationNanos;

  /** When the ready pods became so, unless they have been since time 0. */
  private final Map<NodeId, Long> readySince = new LinkedHashMap<>();

  private final Map<Integer, Long> downSince = new TreeMap<>();
  private final List<Outage> past = new ArrayList<>();

  /** The lost requests by the second in which they ended. */
  private final NavigableMap<Long, Long> lostBySecond = new TreeMap<>();

  private long lost;

  public AvailabilityTracker(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(EndpointChanged.class, ReplicasChanged.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    if (fact instanceof EndpointChanged change) {
      if (change.routing() == Routing.READY) {
        readySince.put(change.pod(), time);
      } else {
        readySince.remove(change.pod());
      }
    } else if (fact instanceof ReplicasChanged change) {
      if (change.ready() == 0) {
        downSince.putIfAbsent(change.service(), time);
      } else {
        Optional.ofNullable(downSince.remove(change.service()))
            .ifPresent(since -> past.add(new Outage(change.service(), since, time, true)));
      }
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    if (!succeeded) {
      lost++;
      lostBySecond.merge(ended / SECOND_NANOS, 1L, Long::sum);
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return List.of();
  }

  /** Returns the pods that are ready, and became so after a time. */
  Stream<NodeId> readyAfter(long time) {
    return readySince.entrySet().stream()
        .filter(pod -> pod.getValue() > time)
        .map(Map.Entry::getKey);
  }

  /** Returns the outages of a run that has ended at this time. */
  List<Outage> outages(long end) {
    List<Outage> all = new ArrayList<>(past);
    downSince.forEach((service, since) ->
        all.add(new Outage(service, since, Math.min(end, durationNanos), false)));
    return all;
  }

  boolean hasLosses() {
    return lost > 0;
  }

  /** Returns whether so many failed calls can account for a real share of the lost requests. */
  boolean explainsLosses(long calls) {
    return hasLosses() && (double) calls >= NOTABLE_SHARE * (double) lost;
  }

  /** Returns whether a real share of the lost requests ended within margins around outages. */
  boolean explainsLosses(List<Outage> outages, long beforeNanos, long afterNanos) {
    Map<Long, Long> explained = new TreeMap<>();
    for (Outage outage : outages) {
      long first = (outage.from() - beforeNanos) / SECOND_NANOS;
      long last = (outage.to() + afterNanos) / SECOND_NANOS;
      explained.putAll(lostBySecond.subMap(first, true, last, true));
    }
    return explainsLosses(explained.values().stream().mapToLong(count -> count).sum());
  }
}

package dev.faultline.protocols.services.callgraph;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.RunMeasurements;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the orchestrator did in a whole run, including the warm-up and the recovery phase.
 *
 * @param events in time order; at most {@link #MAX_PER_KIND} of each kind
 */
public record ClusterLog(List<ClusterEvent> events, List<Binding> bindings) {
  public static final int MAX_PER_KIND = 100;
  public static final ClusterLog EMPTY = new ClusterLog(List.of(), List.of());

  public ClusterLog {
    events = List.copyOf(events);
    bindings = List.copyOf(bindings);
  }

  /** A period, in virtual nanoseconds, in which a pod was on a host in one role. */
  public record Binding(NodeId pod, NodeId host, boolean isPrimary, long from, long to) {

    /** Returns the pod's name, with its role if it is the primary of a database. */
    public String label() {
      return pod + (isPrimary ? " (primary)" : "");
    }
  }

  /**
   * Returns the pods on the hosts that a fault stopped, paused, slowed or drained: the primaries,
   * then the others by name.
   */
  public List<Binding> podsHitBy(FaultSpan fault) {
    boolean actsOnHosts =
        fault.kind().haltsNodes()
            || fault.kind() == FaultKind.SLOW
            || fault.kind() == FaultKind.DRAIN;
    if (!actsOnHosts || !fault.skipped().isEmpty()) {
      return List.of();
    }
    Set<NodeId> wanted = new HashSet<>(fault.nodes());
    long time = fault.from();
    return bindings.stream()
        .filter(each -> wanted.contains(each.host()) && each.from() <= time && time < each.to())
        .sorted(
            Comparator.comparing((Binding each) -> !each.isPrimary()).thenComparing(Binding::pod))
        .toList();
  }

  /** Returns the rollouts and drains that did not complete. */
  public List<ClusterEvent> incomplete() {
    return events.stream().filter(event -> event.kind() == ClusterEvent.Kind.INCOMPLETE).toList();
  }

  /**
   * Selects from the events before {@code until}, other than {@link #incomplete}, and keeps their
   * order. The kinds take turns, so that a frequent one cannot hide the others.
   */
  public List<ClusterEvent> keyEvents(int limit, long until) {
    Collection<List<ClusterEvent>> byKind =
        events.stream()
            .filter(event -> event.kind() != ClusterEvent.Kind.INCOMPLETE && event.first() < until)
            .collect(Collectors.groupingBy(ClusterEvent::kind, TreeMap::new, Collectors.toList()))
            .values();
    List<ClusterEvent> chosen =
        IntStream.range(0, limit)
            .boxed()
            .flatMap(turn -> byKind.stream().flatMap(ofKind -> ofKind.stream().skip(turn).limit(1)))
            .limit(limit)
            .toList();
    return events.stream().filter(chosen::contains).toList();
  }

  /** Returns the log of a run; it is empty if the system does not consist of services. */
  public static ClusterLog of(RunMeasurements readings) {
    return CallGraphFigures.of(readings).map(CallGraphFigures::cluster).orElse(EMPTY);
  }
}

package dev.faultline.protocols.services.metrics;

import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.ClusterEvent.Kind;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.protocols.services.callgraph.ClusterLog.Binding;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.control.CommandFact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the {@link ClusterLog} of a run. */
final class KubernetesEventCollector {
  private static final long OPEN = Long.MAX_VALUE;

  private final Map<Kind, Map<String, ClusterEvent>> events = new EnumMap<>(Kind.class);

  /** The commands that have not completed, by their number. */
  private final Map<Integer, ClusterEvent> incomplete = new TreeMap<>();

  private final Map<NodeId, Binding> current = new LinkedHashMap<>();
  private final List<Binding> past = new ArrayList<>();

  void add(Kind kind, String text, long now) {
    Map<String, ClusterEvent> ofKind = events.computeIfAbsent(kind, first -> new LinkedHashMap<>());
    ClusterEvent known = ofKind.get(text);
    if (known != null) {
      ofKind.put(text, new ClusterEvent(kind, text, known.first(), now, known.count() + 1));
    } else if (ofKind.size() < ClusterLog.MAX_PER_KIND) {
      ofKind.put(text, new ClusterEvent(kind, text, now, now, 1));
    }
  }

  void add(Telemetry.CommandProgressed progress, long now) {
    ClusterEvent known = incomplete.remove(progress.command());
    long start = known == null ? now : known.first();
    progress
        .incomplete()
        .ifPresent(text ->
            incomplete.put(
                progress.command(), new ClusterEvent(Kind.INCOMPLETE, text, start, OPEN, 1)));
  }

  void add(CommandFact.CommandEnded ended, long now) {
    incomplete.computeIfPresent(ended.command(), (number, event) -> endedBy(event, now));
  }

  private static ClusterEvent endedBy(ClusterEvent event, long end) {
    return new ClusterEvent(
        event.kind(), event.text(), event.first(), Math.min(event.last(), end), event.count());
  }

  void add(Telemetry.PodPlaced placed, long now) {
    Binding old = current.remove(placed.pod());
    if (old != null) {
      past.add(new Binding(old.pod(), old.host(), old.isPrimary(), old.from(), now));
    }
    placed
        .host()
        .map(host -> new Binding(placed.pod(), host, placed.isPrimary(), now, Long.MAX_VALUE))
        .ifPresent(binding -> current.put(placed.pod(), binding));
  }

  ClusterLog log(long end) {
    return new ClusterLog(
        Stream.concat(
                incomplete.values().stream()
                    .limit(ClusterLog.MAX_PER_KIND)
                    .map(event -> endedBy(event, end)),
                events.values().stream().flatMap(ofKind -> ofKind.values().stream()))
            .sorted(Comparator.comparingLong(ClusterEvent::first))
            .toList(),
        Stream.concat(past.stream(), current.values().stream()).toList());
  }
}

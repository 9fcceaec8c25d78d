package dev.faultline.output.record;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the nodes that trace entries involve. */
public final class TraceParticipantFinder {
  TraceParticipantFinder() {}

  public static List<NodeId> of(TraceEntry entry) {
    return switch (entry) {
      case TraceEntry.Handled handled when isFault(handled) -> handled.peer().stream().toList();
      case TraceEntry.Handled handled ->
          handled.peer().map(peer -> List.of(peer, handled.node())).orElse(List.of(handled.node()));
      case TraceEntry.Reported reported -> List.of(reported.node());
      case TraceEntry.Sent sent -> List.of(sent.from(), sent.to());
      case TraceEntry.Lost lost -> List.of(lost.from(), lost.to());
    };
  }

  /** Returns the nodes of several steps, in their natural order. */
  static SortedSet<NodeId> of(Collection<TraceEntry> entries) {
    SortedSet<NodeId> nodes = new TreeSet<>();
    entries.forEach(entry -> nodes.addAll(of(entry)));
    return nodes;
  }

  /** Returns whether the event starts or ends a fault, rather than running a node's code. */
  static boolean isFault(TraceEntry.Handled handled) {
    return handled.kind() == EventKind.FAULT || handled.kind() == EventKind.FAULT_END;
  }
}

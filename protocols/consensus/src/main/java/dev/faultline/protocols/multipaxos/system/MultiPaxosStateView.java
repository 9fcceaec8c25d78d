package dev.faultline.protocols.multipaxos.system;

import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.stateview.LogShape;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Draws the slots that each acceptor has accepted durably, with the round of the ballot. */
final class MultiPaxosStateView implements StateView {
  /** The epoch of a value that a server has only learned. */
  private static final long LEARNED = 0;

  private final Shapes shapes;
  private final LogShape logs;
  private final Map<NodeId, NavigableMap<Long, Command>> values = new HashMap<>();

  MultiPaxosStateView(Shapes shapes) {
    this.shapes = shapes;
    logs = shapes.log("Accepted slots", "round", "role", "promised");
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Accepted accepted -> {
        valuesOf(node).put(accepted.slot(), accepted.value());
        logs.set(node, accepted.slot(), accepted.ballot().round());
      }
      case Executed(long slot, Command value) -> {
        if (!value.equals(valuesOf(node).put(slot, value))) {
          logs.set(node, slot, LEARNED);
        }
        logs.commit(node, slot);
      }
      case TookSnapshot snapshot -> logs.snapshot(node, snapshot.slot());
      case InstalledSnapshot snapshot -> {
        shapes.keyMoment("snapshot transfer");
        logs.snapshot(node, snapshot.slot());
        logs.commit(node, snapshot.slot());
      }
      case Recovered recovered -> {
        valuesOf(node).tailMap(recovered.lastSlot(), false).clear();
        logs.truncateAfter(node, recovered.lastSlot());
        logs.snapshot(node, recovered.snapshot());
        logs.commit(node, recovered.chosen());
      }
      default -> {}
    }
  }

  private NavigableMap<Long, Command> valuesOf(NodeId node) {
    return values.computeIfAbsent(node, first -> new TreeMap<>());
  }
}

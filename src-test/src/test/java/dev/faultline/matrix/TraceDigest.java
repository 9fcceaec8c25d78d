package dev.faultline.matrix;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hashes all that the nodes of a run do, with times and contents, but not the start and end of
 * faults. It also notes who acts during one interval. Hashes are comparable only within one JVM.
 */
final class TraceDigest implements TraceListener, Invariant {
  private final long from;
  private final long to;
  private final Set<NodeId> acting = new HashSet<>();
  private final Set<List<NodeId>> deliveries = new HashSet<>();
  private long hash;

  TraceDigest(long from, long to) {
    this.from = from;
    this.to = to;
  }

  long hash() {
    return hash;
  }

  /** Returns the nodes that ran a handler in the interval. */
  Set<NodeId> acting() {
    return acting;
  }

  /** Returns the sender and the receiver of each message that was handled in the interval. */
  Set<List<NodeId>> deliveries() {
    return deliveries;
  }

  private void add(long time, @Nullable Object... parts) {
    hash = Hash.combine(Hash.combine(hash, time), Objects.hash(parts));
  }

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    if (kind == EventKind.FAULT || kind == EventKind.FAULT_END) {
      return;
    }
    add(time, kind, node, peer, type.name(), content);
    if (time > from && time < to) {
      acting.add(node);
      if (kind == EventKind.MESSAGE && peer != null && !peer.equals(node)) {
        deliveries.add(List.of(peer, node));
      }
    }
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    if (!(fact.fact() instanceof BecameTraitor)) {
      add(fact.time(), fact.node(), fact.fact());
    }
  }

  @Override
  public void sent(
      long event,
      long time,
      NodeId sender,
      NodeId receiver,
      String type,
      Object content,
      long number) {
    add(time, sender, receiver, content);
  }

  @Override
  public void stopped(long event, long time, NodeId node, long unhandled, long writes) {
    add(time, node);
  }

  @Override
  public String name() {
    return "digest";
  }

  /** The block store's figures and checks count a damaged replica even if nobody reads it. */
  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(ReplicaDamaged.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    add(0, node, fact);
  }

  /** A lost message shows as a missing handler. */
  @Override
  public void lost(TraceEntry.Lost message) {}

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}
}

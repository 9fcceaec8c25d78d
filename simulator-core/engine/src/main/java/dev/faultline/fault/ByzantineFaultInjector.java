package dev.faultline.fault;

import dev.faultline.network.Envelope;
import dev.faultline.node.SendInterceptor;
import dev.faultline.node.World;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.Lied;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the lies of the active {@link Effect.Traitor} faults to what their targets send. */
public final class ByzantineFaultInjector implements SendInterceptor {
  private final World world;
  private final SequencedMap<String, Forgery<?>> forgeries;
  private final List<ActiveFault> active = new ArrayList<>();
  private List<NodeId> traitors = List.of();

  private final class ActiveFault implements Effects.Undo {
    private final List<NodeId> nodes;
    private final List<Lie> lies;
    private boolean changedMessage;

    ActiveFault(List<NodeId> nodes, List<Lie> lies) {
      this.nodes = nodes;
      this.lies = lies;
    }

    @Override
    public void run(long cause) {
      active.remove(this);
    }

    @Override
    public String skipped() {
      // A traitor without lies takes effect by sharing its keys.
      return changedMessage || lies.isEmpty() ? "" : "no lie changed a message";
    }
  }

  public ByzantineFaultInjector(World world, SequencedMap<String, Forgery<?>> declared) {
    this.world = world;
    this.forgeries = new LinkedHashMap<>(declared);
    forgeries.put(Lie.NOTHING, (message, from, to, all) -> List.of());
    forgeries.put(Lie.ORIGINAL, (message, from, to, all) -> List.of(message));
  }

  /** Throws an {@link IllegalArgumentException} if a lie names no forgery of the system. */
  void requireKnown(List<Lie> lies) {
    for (Lie lie : lies) {
      if (!forgeries.containsKey(lie.send())) {
        throw new IllegalArgumentException(
            "send: expected one of "
                + String.join(", ", forgeries.keySet())
                + ", got '"
                + lie.send()
                + "'");
      }
    }
  }

  Effects.Undo begin(List<NodeId> nodes, List<Lie> lies) {
    requireKnown(lies);
    List<NodeId> added = nodes.stream().filter(node -> !traitors.contains(node)).toList();
    added.forEach(node -> world.recorder().report(node, new BecameTraitor()));
    traitors = Stream.concat(traitors.stream(), added.stream()).sorted().toList();
    ActiveFault fault = new ActiveFault(nodes, lies);
    active.add(fault);
    world.interceptSends(this);
    return fault;
  }

  @Override
  public @Nullable Replacement intercept(NodeId from, NodeId to, Object message) {
    for (ActiveFault fault : active) {
      Lie lie =
          fault.nodes.contains(from) && !from.equals(to) ? select(fault.lies, to, message) : null;
      if (lie != null) {
        List<Object> forged = List.copyOf(forgery(lie).forge(message, from, to, traitors));
        boolean isLate = !lie.after().isZero();
        if (isLate || !forged.equals(List.of(message))) {
          fault.changedMessage = true;
          String type = Envelope.typeOf(message).getSimpleName();
          world.recorder().report(from, new Lied(to, type, lie.send(), isLate));
        }
        return new Replacement(forged, lie.after().toNanos());
      }
    }
    return null;
  }

  private @Nullable Lie select(List<Lie> lies, NodeId to, Object message) {
    for (Lie lie : lies) {
      if (lie.matches(to, message) && world.chanceAside().nextDouble() < lie.share().value()) {
        return lie;
      }
    }
    return null;
  }

  @SuppressWarnings("unchecked") // A system's forgeries take the messages that its servers send.
  private Forgery<Object> forgery(Lie lie) {
    return (Forgery<Object>) Objects.requireNonNull(forgeries.get(lie.send()));
  }
}

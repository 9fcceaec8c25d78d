package dev.faultline.fault;

import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Engine;
import dev.faultline.network.Network;
import dev.faultline.network.Noise;
import dev.faultline.node.Machine;
import dev.faultline.order.Order;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The operations that faults perform on the simulated machines, disks and network. Each returns a
 * way to undo it.
 */
final class Effects {
  private final Cluster cluster;
  private final Network network;
  private final Engine engine;
  private final PartitionFilters shapes;
  private final AdminCommandQueue administration;

  /**
   * For each node, the number of active faults that keep it down. The node restarts when the last
   * of them ends.
   */
  private final Map<NodeId, Integer> heldDown = new TreeMap<>();

  /**
   * For each node, a stack of clock drifts: the clock's original drift first, and the drift set by
   * the newest fault last.
   */
  private final Map<NodeId, List<DriftEntry>> drifts = new TreeMap<>();

  /** Callbacks that end the crashes and pauses which {@link #keepOutside} prolonged. */
  private final List<Runnable> kept = new ArrayList<>();

  /** Wraps a drift to give it an identity, because two faults may set the same value. */
  private static final class DriftEntry {
    private final Drift drift;

    DriftEntry(Drift drift) {
      this.drift = drift;
    }
  }

  Effects(Cluster cluster, Network network, Engine engine) {
    this.engine = engine;
    this.administration = new AdminCommandQueue(engine, cluster);
    this.cluster = cluster;
    this.network = network;
    this.shapes = new PartitionFilters(cluster);
  }

  /** A handle that ends an active fault. */
  interface Undo {
    /** Reverts the effect; {@code cause} is the number of the event that ends it. */
    void run(long cause);

    /** Returns why the effect has had no impact so far, or an empty string if it has had one. */
    default String idle() {
      return "";
    }

    /**
     * Returns the virtual time from which the fault has no further impact although it has not
     * ended, or {@link Long#MAX_VALUE} if there is no such time.
     */
    default long spent() {
      return Long.MAX_VALUE;
    }
  }

  /** Applies {@code begin} to each machine now, and {@code end} when the fault ends. */
  Undo each(List<NodeId> nodes, Consumer<Machine<?>> begin, ObjLongConsumer<Machine<?>> end) {
    nodes.forEach(node -> begin.accept(cluster.get(node)));
    return cause -> nodes.forEach(node -> end.accept(cluster.get(node), cause));
  }

  /**
   * Wraps the handle that ends a disk fault, so that it also reports whether the fault had any
   * impact.
   *
   * @param disturbed counts the disk operations that the fault affects
   * @param idle the reason to report if there were none
   * @param undo ends the fault
   */
  Undo onDisks(
      List<NodeId> nodes, ToLongFunction<SimulatedDisk> disturbed, String idle, Undo undo) {
    List<SimulatedDisk> all = nodes.stream().map(node -> cluster.get(node).disk()).toList();
    DiskActivityTracker disks = new DiskActivityTracker(all, disturbed);
    return undo(
        cause -> {
          disks.over();
          undo.run(cause);
        },
        () -> disks.isTouched() ? "" : idle);
  }

  /** Damages a random fraction of the durable records on the nodes' disks. */
  Undo rot(List<NodeId> nodes, Share share) {
    boolean damaged = false;
    for (NodeId node : nodes) {
      damaged |= cluster.get(node).disk().rot(share);
    }
    String idle = damaged ? "" : "nothing was damaged";
    return undo(cause -> {}, () -> idle);
  }

  /**
   * Cuts links.
   *
   * @param nodes the resolved target of the cut; empty if it has no target
   */
  Undo cut(Cut cut, List<NodeId> nodes) {
    TrackedLinkFilter links = new TrackedLinkFilter(shapes.links(cut, nodes));
    network.cut(links);
    return undo(cause -> network.mend(links), links::idle);
  }

  Undo clog(List<NodeId> from, List<NodeId> to) {
    TrackedLinkFilter links = new TrackedLinkFilter(shapes.oneWay(from, to));
    network.clog(links);
    return undo(cause -> network.unclog(links), links::idle);
  }

  private static Undo undo(LongConsumer end, Supplier<String> idle) {
    return new Undo() {
      @Override
      public void run(long cause) {
        end.accept(cause);
      }

      @Override
      public String idle() {
        return idle.get();
      }
    };
  }

  /** Submits admin commands, and returns a handle that abandons those that have not completed. */
  Undo order(List<Order> orders, Consumer<String> whenOver) {
    AdminCommandQueue.Batch batch =
        administration.submit(
            orders,
            refusals ->
                whenOver.accept(
                    refusals.isEmpty() ? "" : "refused: " + String.join("; ", refusals)));
    return cause -> {
      if (administration.giveUp(batch)) {
        whenOver.accept("given up");
      }
    };
  }

  /** Erases the disk of a machine that is down. */
  void wipe(Machine<?> machine) {
    machine.wipe();
    cluster.wiped(machine.id());
  }

  /** Crashes machines, and applies an action to each while it is down. */
  Undo stop(List<NodeId> nodes, Consumer<Machine<?>> whileDown) {
    return holdDown(
        nodes,
        machine -> {
          machine.crash();
          whileDown.accept(machine);
        });
  }

  /** Stops nodes with the given action, and keeps them down until the returned handle is run. */
  Undo holdDown(List<NodeId> nodes, Consumer<Machine<?>> end) {
    for (NodeId node : nodes) {
      end.accept(cluster.get(node));
      heldDown.merge(node, 1, Integer::sum);
    }
    return cause -> nodes.forEach(node -> release(node, cause));
  }

  private void release(NodeId node, long cause) {
    int left = heldDown.merge(node, -1, Integer::sum);
    if (left == 0) {
      cluster.get(node).endGrace();
      cluster.get(node).start(cause);
    }
  }

  /** Returns whether any fault holds this node down. */
  boolean isHeldDown(NodeId node) {
    return heldDown.getOrDefault(node, 0) > 0;
  }

  /**
   * Prepares a partial recovery in which only the servers in {@code core} are healed. The other
   * servers stay crashed or paused, and their links to any server stay cut or clogged, even after
   * those faults end. Links within the core and links of clients heal as usual.
   */
  void keepOutside(List<NodeId> core) {
    BitSet inside = shapes.indexes(core);
    BitSet servers = shapes.indexes(shapes.serverIds());
    network.keep((a, b) ->
        servers.get(a.index())
            && servers.get(b.index())
            && !(inside.get(a.index()) && inside.get(b.index())));
    for (Machine<?> machine : cluster.servers()) {
      if (!core.contains(machine.id())) {
        keepStopped(machine);
      }
    }
  }

  private void keepStopped(Machine<?> machine) {
    if (!machine.isUp()) {
      heldDown.merge(machine.id(), 1, Integer::sum);
      kept.add(() -> release(machine.id(), 0));
    }
    if (machine.isPaused()) {
      machine.pause();
      kept.add(() -> machine.resume(0));
    }
  }

  /** Ends the crashes, pauses and link faults that {@link #keepOutside} prolonged. */
  void healOutside() {
    network.keep((a, b) -> false);
    kept.forEach(Runnable::run);
    kept.clear();
  }

  /** Ends a disk fault, and restarts the node if the fault had crashed it. */
  void endDiskFault(Machine<?> machine, Runnable end, long cause) {
    end.run();
    if (!machine.isUp() && !isHeldDown(machine.id())) {
      machine.start(cause);
    }
  }

  /**
   * Sets the drift of the nodes' clocks. If such faults overlap, the newest applies; when all have
   * ended, the original drift is restored.
   */
  Undo drift(List<NodeId> nodes, Drift drift) {
    DriftEntry entry = new DriftEntry(drift);
    for (NodeId node : nodes) {
      Machine<?> machine = cluster.get(node);
      drifts
          .computeIfAbsent(
              node, n -> new ArrayList<>(List.of(new DriftEntry(machine.clock().drift()))))
          .add(entry);
      machine.drift(drift);
    }
    return cause -> nodes.forEach(node -> endDrift(node, entry));
  }

  private void endDrift(NodeId node, DriftEntry entry) {
    List<DriftEntry> given = Objects.requireNonNull(drifts.get(node));
    given.remove(entry);
    cluster.get(node).drift(given.get(given.size() - 1).drift);
  }

  /** Degrades links. */
  Undo noise(Effect.Noise effect) {
    TrackedLinkFilter links = new TrackedLinkFilter(shapes.oneWay(effect.from(), effect.to()));
    Noise noise =
        new Noise(
            links,
            effect.latency(),
            effect.loss(),
            effect.duplicate(),
            effect.corrupt(),
            effect.burst(),
            true);
    network.addNoise(noise);
    return undo(cause -> network.removeNoise(noise), links::idle);
  }

  /** Installs a rule that interferes with individual messages. */
  Undo messages(Effect.MessageFault fault) {
    MessageFaultRule rule =
        new MessageFaultRule(
            engine,
            network,
            shapes.oneWay(fault.from(), fault.to()),
            fault.message().orElse(null),
            fault.count(),
            fault.fate().interference());
    network.addRule(rule);
    return rule;
  }
}

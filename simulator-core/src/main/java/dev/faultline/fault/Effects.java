package dev.faultline.fault;

import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Engine;
import dev.faultline.network.Network;
import dev.faultline.network.Noise;
import dev.faultline.node.Machine;
import dev.faultline.node.SimulatedContainer;
import dev.faultline.order.Operator;
import dev.faultline.order.Order;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The operations that faults perform on the simulated machines, disks and network. Each returns a
 * way to undo it.
 */
final class Effects {
  private final Cluster cluster;
  private final Network network;
  private final Engine engine;
  private final PartitionFilters filters;
  private final AdminCommandQueue adminCommands;

  /** The number of active faults that keep each node down; it restarts when the last one ends. */
  private final Map<NodeId, Integer> heldDown = new TreeMap<>();

  private final ClockDrifts drifts = new ClockDrifts();

  /** Callbacks that end the crashes and pauses which {@link #keepOutside} prolonged. */
  private final List<Runnable> prolonged = new ArrayList<>();

  private @Nullable Traitors traitors;

  Effects(Cluster cluster, Network network, Engine engine) {
    this.engine = engine;
    this.adminCommands = new AdminCommandQueue(engine, cluster);
    this.cluster = cluster;
    this.network = network;
    this.filters = new PartitionFilters(cluster);
  }

  /** A handle that ends an active fault. */
  interface Undo {
    /** Reverts the effect; {@code cause} is the number of the event that ends it. */
    void run(long cause);

    /** Returns why the effect has had no impact so far, or an empty string if it has had one. */
    default String idle() {
      return "";
    }

    /** Returns the virtual time from which the fault affects nothing more; by default never. */
    default long spent() {
      return Long.MAX_VALUE;
    }
  }

  /**
   * Applies {@code begin} to each machine now, and {@code end} when the fault ends. For a container
   * group, this includes the containers that are created in between.
   */
  Undo each(List<NodeId> nodes, Consumer<Machine<?>> begin, ObjLongConsumer<Machine<?>> end) {
    List<Machine<?>> hit = cluster.machines(nodes);
    hit.forEach(begin);
    ContainerGroups groups = cluster.containers();
    List<Runnable> subscriptions =
        nodes.stream()
            .filter(groups::isGroup)
            .map(group -> groups.follow(group, begin.andThen(hit::add)))
            .toList();
    return cause -> {
      subscriptions.forEach(Runnable::run);
      hit.forEach(machine -> end.accept(machine, cause));
    };
  }

  /** Pauses machines. In a container it is the process that hangs, so a restart ends the pause. */
  Undo pause(List<NodeId> nodes) {
    List<LongConsumer> resumptions = new ArrayList<>();
    for (Machine<?> machine : cluster.machines(nodes)) {
      SimulatedContainer<?> container = machine.container();
      if (container == null) {
        machine.pause();
        resumptions.add(machine::resume);
      } else if (machine.isUp()) {
        resumptions.add(container.hang());
      }
    }
    return undo(
        cause -> resumptions.forEach(resume -> resume.accept(cause)),
        () -> resumptions.isEmpty() ? "no process was running" : "");
  }

  /** Makes containers fail a share of their requests. */
  Undo errors(List<NodeId> nodes, Share share) {
    if (!nodes.stream().allMatch(cluster.containers()::covers)) {
      return undo(cause -> {}, () -> "it hit no pod");
    }
    return each(
        nodes,
        machine -> Objects.requireNonNull(machine.container()).injectErrors(share),
        (machine, cause) -> Objects.requireNonNull(machine.container()).endErrors(share));
  }

  void supportTraitors(Traitors supported) {
    traitors = supported;
  }

  /** Returns the traitors, or throws {@link IllegalArgumentException} if the system has none. */
  Traitors traitors() {
    if (traitors == null) {
      throw new IllegalArgumentException("the system supports no traitors");
    }
    return traitors;
  }

  /** Issues a command to the operator; {@code begin} returns the action that reverts it. */
  Undo operate(String kind, Function<Operator, Runnable> begin) {
    return new OperatorCommand(engine, cluster.operator(), kind, begin);
  }

  /** Makes a disk fault report {@code idle} unless it raised the counter {@code disturbed}. */
  Undo onDisks(
      List<NodeId> nodes, ToLongFunction<SimulatedDisk> disturbed, String idle, Undo undo) {
    List<SimulatedDisk> disks = cluster.machines(nodes).stream().map(Machine::disk).toList();
    LongSupplier count = () -> disks.stream().mapToLong(disturbed).sum();
    long before = count.getAsLong();
    return new Undo() {
      private OptionalLong atEnd = OptionalLong.empty();

      @Override
      public void run(long cause) {
        atEnd = OptionalLong.of(count.getAsLong());
        undo.run(cause);
      }

      @Override
      public String idle() {
        return atEnd.orElseGet(count) > before ? "" : idle;
      }
    };
  }

  /** Damages a random fraction of the durable records on the nodes' disks. */
  Undo rot(List<NodeId> nodes, Share share) {
    boolean damaged = false;
    for (Machine<?> machine : cluster.machines(nodes)) {
      damaged |= machine.disk().rot(share);
    }
    String idle = damaged ? "" : "nothing was damaged";
    return undo(cause -> {}, () -> idle);
  }

  /** Cuts links; {@code nodes} is the resolved target of the cut, or empty if it has none. */
  Undo cut(Cut cut, List<NodeId> nodes) {
    TrackedLinkFilter links = new TrackedLinkFilter(filters.links(cut, nodes));
    network.cut(links);
    return undo(cause -> network.mend(links), links::idle);
  }

  Undo clog(List<NodeId> from, List<NodeId> to) {
    TrackedLinkFilter links = new TrackedLinkFilter(filters.oneWay(from, to));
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
        adminCommands.submit(
            orders,
            refusals ->
                whenOver.accept(
                    refusals.isEmpty() ? "" : "refused: " + String.join("; ", refusals)));
    return cause -> {
      if (adminCommands.giveUp(batch)) {
        whenOver.accept("given up");
      }
    };
  }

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
    return each(
        nodes,
        machine -> {
          end.accept(machine);
          heldDown.merge(machine.id(), 1, Integer::sum);
          SimulatedContainer<?> container = machine.container();
          if (container != null) {
            container.hold();
          }
        },
        (machine, cause) -> {
          SimulatedContainer<?> container = machine.container();
          if (container != null) {
            container.release();
          }
          release(machine.id(), cause);
        });
  }

  private void release(NodeId node, long cause) {
    int left = heldDown.merge(node, -1, Integer::sum);
    if (left == 0) {
      cluster.get(node).endGrace();
      cluster.get(node).start(cause);
    }
  }

  boolean isHeldDown(NodeId node) {
    return heldDown.getOrDefault(node, 0) > 0;
  }

  /**
   * Prepares a partial recovery in which only the servers in {@code core} are healed. The other
   * servers stay crashed or paused, and their links to any server stay cut or clogged, even after
   * those faults end. Links within the core and links of clients heal as usual.
   */
  void keepOutside(List<NodeId> core) {
    BitSet inside = filters.indexes(core);
    BitSet servers = filters.indexes(filters.serverIds());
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
      prolonged.add(() -> release(machine.id(), 0));
    }
    if (machine.isPaused()) {
      machine.pause();
      prolonged.add(() -> machine.resume(0));
    }
  }

  /** Ends the crashes, pauses and link faults that {@link #keepOutside} prolonged. */
  void healOutside() {
    network.keep((a, b) -> false);
    prolonged.forEach(Runnable::run);
    prolonged.clear();
  }

  /** Ends a disk fault, and restarts the node if the fault had crashed it. */
  void endDiskFault(Machine<?> machine, Runnable end, long cause) {
    end.run();
    if (!machine.isUp() && !isHeldDown(machine.id())) {
      machine.start(cause);
    }
  }

  /** Sets the drift of the nodes' clocks; of several active faults, the newest one applies. */
  Undo drift(List<NodeId> nodes, Drift drift) {
    ClockDrifts.Entry entry = drifts.entry(drift);
    return each(
        nodes,
        machine -> drifts.add(machine, entry),
        (machine, cause) -> drifts.remove(machine, entry));
  }

  Undo noise(Effect.Noise effect) {
    TrackedLinkFilter links = new TrackedLinkFilter(filters.oneWay(effect.from(), effect.to()));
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
        new MessageFaultRule(engine, network, filters.oneWay(fault.from(), fault.to()), fault);
    network.addRule(rule);
    return rule;
  }
}

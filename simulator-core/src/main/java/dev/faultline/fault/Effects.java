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

/** What effects can do to the world, and how each thing is undone. */
final class Effects {
  private final Cluster cluster;
  private final Network network;
  private final Engine engine;
  private final CutShapes shapes;
  private final Administration administration;

  /** How many actions hold each node down; it starts again when the last one ends. */
  private final Map<NodeId, Integer> heldDown = new TreeMap<>();

  /** What speeds each node's clock was given, the newest last; the first is its own. */
  private final Map<NodeId, List<Speed>> speeds = new TreeMap<>();

  /** What ends the stops that were kept outside of a core. */
  private final List<Runnable> kept = new ArrayList<>();

  /** A speed of a clock; two actions that give the same one are still two. */
  private static final class Speed {
    private final Drift drift;

    Speed(Drift drift) {
      this.drift = drift;
    }
  }

  Effects(Cluster cluster, Network network, Engine engine) {
    this.engine = engine;
    this.administration = new Administration(engine, cluster);
    this.cluster = cluster;
    this.network = network;
    this.shapes = new CutShapes(cluster);
  }

  /** Ends an effect. */
  interface Undo {
    /** Puts things back; {@code cause} is the number of the event that does so. */
    void run(long cause);

    /** Why the effect has done nothing so far; empty when it has, as most do at once. */
    default String idle() {
      return "";
    }

    /** From when on it does nothing, though nobody ended it; virtual nanoseconds. */
    default long spent() {
      return Long.MAX_VALUE;
    }
  }

  /** Does something to machines, and something else at the end. */
  Undo each(List<NodeId> nodes, Consumer<Machine<?>> begin, ObjLongConsumer<Machine<?>> end) {
    nodes.forEach(node -> begin.accept(cluster.get(node)));
    return cause -> nodes.forEach(node -> end.accept(cluster.get(node), cause));
  }

  /**
   * Also tells whether a fault of disks met anything.
   *
   * @param disturbed counts what the fault disturbs
   * @param idle what to say when there was nothing of that
   * @param undo ends the fault
   */
  Undo onDisks(
      List<NodeId> nodes, ToLongFunction<SimulatedDisk> disturbed, String idle, Undo undo) {
    List<SimulatedDisk> all = nodes.stream().map(node -> cluster.get(node).disk()).toList();
    TouchedDisks disks = new TouchedDisks(all, disturbed);
    return undo(
        cause -> {
          disks.over();
          undo.run(cause);
        },
        () -> disks.isTouched() ? "" : idle);
  }

  /** Damages a share of what disks hold. */
  Undo rot(List<NodeId> nodes, Share share) {
    boolean struck = false;
    for (NodeId node : nodes) {
      struck |= cluster.get(node).disk().rot(share);
    }
    String idle = struck ? "" : "nothing was damaged";
    return undo(cause -> {}, () -> idle);
  }

  /**
   * Cuts links.
   *
   * @param nodes the nodes that the shape's target means; empty for a shape without one
   */
  Undo cut(Cut cut, List<NodeId> nodes) {
    TouchedLinks links = new TouchedLinks(shapes.links(cut, nodes));
    network.cut(links);
    return undo(cause -> network.mend(links), links::idle);
  }

  /** Holds messages back. */
  Undo clog(List<NodeId> from, List<NodeId> to) {
    TouchedLinks links = new TouchedLinks(shapes.oneWay(from, to));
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

  /** Asks the administrator. */
  Undo order(List<Order> orders, Consumer<String> whenOver) {
    Administration.Errand errand =
        administration.ask(
            orders,
            refusals ->
                whenOver.accept(
                    refusals.isEmpty() ? "" : "refused: " + String.join("; ", refusals)));
    return cause -> {
      if (administration.giveUp(errand)) {
        whenOver.accept("given up");
      }
    };
  }

  /** Takes the disk of a machine that is down. */
  void wipe(Machine<?> machine) {
    machine.wipe();
    cluster.wiped(machine.id());
  }

  /** Stops machines and does something to each while it is down. */
  Undo stop(List<NodeId> nodes, Consumer<Machine<?>> whileDown) {
    return holdDown(
        nodes,
        machine -> {
          machine.crash();
          whileDown.accept(machine);
        });
  }

  /** Ends the incarnations of nodes in some way, and keeps new ones from starting. */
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

  /** Does an action hold this node down? */
  boolean isHeldDown(NodeId node) {
    return heldDown.getOrDefault(node, 0) > 0;
  }

  /**
   * Lets cuts, clogs, crashes and pauses last, whatever ends, where they do not touch a core: among
   * the other servers, and between them and the core. Clients and the core hear everybody that they
   * can hear when this is over.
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

  /** Ends what {@link #keepOutside} let last. */
  void healOutside() {
    network.keep((a, b) -> false);
    kept.forEach(Runnable::run);
    kept.clear();
  }

  /** A disk works again: a node that its disk brought down starts again. */
  void mended(Machine<?> machine, Runnable end, long cause) {
    end.run();
    if (!machine.isUp() && !isHeldDown(machine.id())) {
      machine.start(cause);
    }
  }

  /**
   * The newest drift of a node counts; under all of them lies the one it was given at the start.
   */
  Undo drift(List<NodeId> nodes, Drift drift) {
    Speed speed = new Speed(drift);
    for (NodeId node : nodes) {
      Machine<?> machine = cluster.get(node);
      speeds
          .computeIfAbsent(node, n -> new ArrayList<>(List.of(new Speed(machine.clock().drift()))))
          .add(speed);
      machine.drift(drift);
    }
    return cause -> nodes.forEach(node -> endDrift(node, speed));
  }

  private void endDrift(NodeId node, Speed speed) {
    List<Speed> given = Objects.requireNonNull(speeds.get(node));
    given.remove(speed);
    cluster.get(node).drift(given.get(given.size() - 1).drift);
  }

  /** Makes links worse. */
  Undo noise(Effect.Noise effect) {
    TouchedLinks links = new TouchedLinks(shapes.oneWay(effect.from(), effect.to()));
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

  /** Decides the fate of single messages. */
  Undo messages(Effect.MessageFault fault) {
    MatchedMessages rule =
        new MatchedMessages(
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

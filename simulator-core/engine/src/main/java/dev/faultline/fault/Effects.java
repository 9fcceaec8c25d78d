package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.network.LinkDegradation;
import dev.faultline.network.LinkFilter;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivityKind;
import dev.faultline.node.SimulatedContainer;
import dev.faultline.node.StallableNode;
import dev.faultline.order.ClusterOperator;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The operations that faults perform on the simulated machines, disks and network. Each returns a
 * way to undo it.
 */
final class Effects {
  private static final String TCP_DISCARDS_DUPLICATES =
      "TCP discards duplicates; it needs network.tcp: false, or a program that uses UDP";

  private final Cluster cluster;
  private final Network network;
  private final Engine engine;
  private final PartitionLinkFilters filters;
  private final AdminCommandQueue adminCommands;

  /** The active faults that keep each node down; it restarts when the last one ends. */
  private final Map<NodeId, List<Hold>> heldDown = new TreeMap<>();

  private final ClockFaultApplier clocks;

  /** Callbacks that end the crashes and pauses which {@link #keepOutside} prolonged. */
  private final List<Runnable> prolonged = new ArrayList<>();

  private @Nullable ByzantineFaultInjector traitors;

  Effects(Cluster cluster, Network network, Engine engine) {
    this.engine = engine;
    this.adminCommands = new AdminCommandQueue(engine, cluster);
    this.cluster = cluster;
    this.network = network;
    this.filters = new PartitionLinkFilters(cluster);
    this.clocks = new ClockFaultApplier(this, cluster);
  }

  /** A fault that keeps nodes down. */
  private static final class Hold {
    /** Whether it has stopped a node, or has been the oldest fault that kept one down. */
    private boolean hasActed;
  }

  /** A handle that ends an active fault. */
  interface Undo {
    /** Reverts the effect; {@code cause} is the number of the event that ends it. */
    void run(long cause);

    /**
     * Returns why the fault has met nothing so far, or an empty string. Such a fault counts as
     * skipped: charts, impact analysis and gates leave it out.
     */
    default String skipped() {
      return "";
    }

    /**
     * Returns why the fault has had no effect so far, or an empty string. An idle fault is charged
     * with no loss, so a reason must prove that the fault changed nothing.
     */
    default String idle() {
      return skipped();
    }

    /** Returns a handle that reports this reason if the condition holds and it has no other. */
    default Undo idleIf(BooleanSupplier condition, Supplier<String> why) {
      return mapIdle(other -> other.isEmpty() && condition.getAsBoolean() ? why.get() : other);
    }

    /** Returns a handle that, if it has had no effect, prefers this reason to its own. */
    default Undo explainedBy(Supplier<Optional<String>> why) {
      return mapIdle(other -> other.isEmpty() ? other : why.get().orElse(other));
    }

    private Undo mapIdle(UnaryOperator<String> reason) {
      Undo inner = this;
      return new Undo() {
        @Override
        public void run(long cause) {
          inner.run(cause);
        }

        @Override
        public String skipped() {
          return inner.skipped();
        }

        @Override
        public String idle() {
          return reason.apply(inner.idle());
        }

        @Override
        public long spent() {
          return inner.spent();
        }

        @Override
        public long settled() {
          return inner.settled();
        }
      };
    }

    /** Returns the virtual time from which the fault affects nothing more; by default never. */
    default long spent() {
      return Long.MAX_VALUE;
    }

    /** Returns {@link FaultSpan#settled} if that can be after the fault's end, or else 0. */
    default long settled() {
      return 0;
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

  /** Like the other {@code each}, and counts the machines' activity while the fault lasts. */
  Undo each(
      List<NodeId> nodes,
      FaultedNodeActivityCounter counter,
      Consumer<Machine<?>> begin,
      ObjLongConsumer<Machine<?>> end) {
    Consumer<Machine<?>> count = counter::add;
    Undo undo = each(nodes, count.andThen(begin), end);
    return cause -> {
      counter.stop();
      undo.run(cause);
    };
  }

  SlowdownFaultApplier slowdowns() {
    return new SlowdownFaultApplier(this, cluster, engine);
  }

  DiskFaultApplier disks() {
    return new DiskFaultApplier(this, cluster);
  }

  ClockFaultApplier clocks() {
    return clocks;
  }

  /** Pauses machines. In a container it is the process that hangs, so a restart ends the pause. */
  Undo pause(List<NodeId> nodes) {
    List<LongConsumer> resumptions = new ArrayList<>();
    String whyIdle =
        cluster.machines(nodes).stream().anyMatch(Machine::isUp)
            ? "no message, timer or work was due at the target"
            : "the target was down";
    FaultedNodeActivityCounter delayed =
        new FaultedNodeActivityCounter(
            NodeActivityKind.QUEUED_HANDLER, NodeActivityKind.WORK, NodeActivityKind.TRANSFER);
    for (Machine<?> machine : cluster.machines(nodes)) {
      delayed.add(machine);
      SimulatedContainer<?> container = machine.container();
      if (container == null) {
        machine.pause();
        resumptions.add(machine::resume);
      } else if (machine.isUp()) {
        resumptions.add(container.hang());
      }
    }
    return undo(
            cause -> {
              delayed.stop();
              resumptions.forEach(resume -> resume.accept(cause));
            },
            () -> resumptions.isEmpty() ? "no process was running" : "")
        .idleIf(delayed::isZero, () -> whyIdle);
  }

  /** Holds the thread at whose call site each node's process is halted. */
  Undo stall(List<NodeId> nodes) {
    List<Runnable> releases = new ArrayList<>();
    for (Machine<?> machine : cluster.machines(nodes)) {
      if (machine.program() instanceof StallableNode node) {
        node.stallThread().ifPresent(releases::add);
      }
    }
    return undo(
        cause -> releases.forEach(Runnable::run),
        () ->
            releases.isEmpty()
                ? "no thread of the target was at the call, or it held a monitor in a program with its own class loader"
                : "");
  }

  /** Makes servers or containers fail a share of their requests. */
  Undo errors(List<NodeId> nodes, Share share) {
    FaultedNodeActivityCounter failed =
        new FaultedNodeActivityCounter(NodeActivityKind.INJECTED_ERROR);
    return each(
            nodes,
            failed,
            machine -> machine.injectErrors(share),
            (machine, cause) -> machine.endErrors(share))
        .idleIf(
            failed::isZero, () -> "it failed no request; raise 'share', 'for' or 'workload.rate'");
  }

  void supportTraitors(ByzantineFaultInjector supported) {
    traitors = supported;
  }

  /** Returns the traitors, or throws {@link IllegalArgumentException} if the system has none. */
  ByzantineFaultInjector traitors() {
    if (traitors == null) {
      throw new IllegalArgumentException(
          "the system supports no Byzantine faults: its deployment does not implement ByzantineFaults");
    }
    return traitors;
  }

  /** Issues a command to the operator; {@code begin} returns the action that reverts it. */
  Undo operate(String kind, Function<ClusterOperator, ClusterOperator.Command> begin) {
    return new ClusterOperatorCommand(engine, cluster.operator(), kind, begin);
  }

  /** Cuts links; {@code nodes} is the resolved target of the cut, or empty if it has none. */
  Undo cut(Cut cut, List<NodeId> nodes) {
    TrackedLinkFilter links = new TrackedLinkFilter(filters.links(cut, nodes));
    network.cut(links);
    return undo(
        cause -> network.heal(links),
        links::skipped,
        FaultSideEffectDescriber.advice(cut, nodes, cluster));
  }

  Undo clog(List<NodeId> from, List<NodeId> to) {
    TrackedLinkFilter links = new TrackedLinkFilter(filters.oneWay(from, to));
    network.clog(links);
    return undo(cause -> network.unclog(links), links::skipped);
  }

  Undo clog(MessageClog fault) {
    LinkFilter links = filters.oneWay(fault.from().resolved(), fault.to().resolved());
    BooleanSupplier hasHeld = network.clog(links, fault.message());
    String idle =
        network.isTcp()
            ? "a TCP connection can be clogged only as a whole"
            : "no matching message arrived";
    return undo(cause -> network.unclog(links), () -> hasHeld.getAsBoolean() ? "" : idle);
  }

  static Undo undo(LongConsumer end, Supplier<String> skipped) {
    return undo(end, skipped, "");
  }

  /** Returns a handle whose report of a skipped fault ends with {@code advice}. */
  private static Undo undo(LongConsumer end, Supplier<String> skipped, String advice) {
    return new Undo() {
      @Override
      public void run(long cause) {
        end.accept(cause);
      }

      @Override
      public String skipped() {
        return skipped.get();
      }

      @Override
      public String idle() {
        return skipped().isEmpty() ? "" : skipped() + advice;
      }
    };
  }

  /** Submits admin commands, and returns a handle that abandons those that have not completed. */
  Undo order(List<?> orders, Consumer<FaultEnd> whenOver) {
    AdminCommandQueue.Batch batch =
        adminCommands.submit(
            orders,
            refusals ->
                whenOver.accept(
                    refusals.isEmpty()
                        ? FaultEnd.COMPLETED
                        : new FaultEnd(FaultEnd.Kind.REFUSED, String.join("; ", refusals))));
    return cause -> {
      if (adminCommands.giveUp(batch)) {
        whenOver.accept(new FaultEnd(FaultEnd.Kind.GIVEN_UP, ""));
      }
    };
  }

  void wipe(Machine<?> machine) {
    machine.wipe();
    cluster.wiped(machine.id());
  }

  /** Crashes machines, and changes each while it is down. */
  Undo stop(List<NodeId> nodes, Consumer<Machine<?>> whileDown) {
    return holdDown(
        nodes,
        new Hold(),
        machine -> {
          machine.crash();
          whileDown.accept(machine);
        });
  }

  /** Stops nodes with the given action, and keeps them down until the returned handle is run. */
  Undo holdDown(List<NodeId> nodes, Consumer<Machine<?>> end) {
    Hold hold = new Hold();
    return holdDown(nodes, hold, end)
        .idleIf(() -> !hold.hasActed, () -> "another fault kept the target down all the time");
  }

  private Undo holdDown(List<NodeId> nodes, Hold hold, Consumer<Machine<?>> end) {
    return each(
        nodes,
        machine -> {
          boolean wasUp = machine.isUp();
          boolean wasRefusing = machine.isRefusing();
          end.accept(machine);
          hold.hasActed |=
              wasUp || wasRefusing != machine.isRefusing() || !isHeldDown(machine.id());
          holds(machine.id()).add(hold);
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
          release(machine.id(), hold, cause);
        });
  }

  private List<Hold> holds(NodeId node) {
    return heldDown.computeIfAbsent(node, first -> new ArrayList<>());
  }

  private void release(NodeId node, Hold hold, long cause) {
    List<Hold> left = holds(node);
    left.remove(hold);
    if (!left.isEmpty()) {
      left.getFirst().hasActed = true; // The oldest fault is the one that keeps the node down.
    } else {
      cluster.get(node).endGrace();
      cluster.get(node).start(cause);
    }
  }

  boolean isHeldDown(NodeId node) {
    return !heldDown.getOrDefault(node, List.of()).isEmpty();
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
      Hold hold = new Hold();
      holds(machine.id()).add(hold);
      prolonged.add(() -> release(machine.id(), hold, 0));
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

  Undo noise(Effect.Noise effect) {
    TrackedLinkFilter links =
        new TrackedLinkFilter(filters.oneWay(effect.from().resolved(), effect.to().resolved()));
    LinkDegradation noise =
        new LinkDegradation(
            links,
            effect.latency(),
            effect.loss(),
            effect.duplicate(),
            effect.corrupt(),
            effect.burst(),
            true);
    BooleanSupplier hasActed = network.addWatchedNoise(noise);
    return undo(cause -> network.removeNoise(noise), links::skipped)
        .idleIf(
            () -> !hasActed.getAsBoolean(),
            () ->
                effect.duplicate().isPresent() && network.isTcp()
                    ? TCP_DISCARDS_DUPLICATES
                    : "it changed no message; raise its values, or its duration 'for'");
  }

  /** Installs a rule that resets the connection of the next matching response. */
  Undo reset(ConnectionReset fault, Consumer<FaultEnd> whenOver) {
    ConnectionResetRule rule =
        new ConnectionResetRule(
            network.responseRules(), filters.oneWay(fault.from(), fault.to()), fault, whenOver);
    network.responseRules().add(rule);
    return rule;
  }

  /** Installs a rule that interferes with individual messages. */
  Undo messages(Effect.MessageFault fault) {
    MessageFaultRule rule =
        new MessageFaultRule(
            engine, network, filters.oneWay(fault.from().resolved(), fault.to().resolved()), fault);
    network.addRule(rule);
    return rule.idleIf(
            () -> fault.fate() instanceof Effect.Fate.Duplicate && !rule.hasMatchedOutsideTcp(),
            () -> TCP_DISCARDS_DUPLICATES)
        .idleIf(
            () -> fault.fate().equals(new Effect.Fate.Delay(Duration.ZERO)),
            () -> "it needs a delay above 0s");
  }
}

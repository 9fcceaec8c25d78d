package dev.faultline.fault;

import dev.faultline.fault.Effects.Undo;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.MessageRule.Interference;
import dev.faultline.node.Machine;
import dev.faultline.order.Release;
import dev.faultline.random.Distribution;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What a fault does while it lasts, such as crashing nodes or cutting links. Each implementation
 * defines its own name and how it is applied.
 */
public sealed interface Effect
    permits Effect.Partition,
        Effect.Clog,
        Effect.Crash,
        Effect.Kill,
        Effect.Stop,
        Effect.RollingRestart,
        Effect.Pause,
        Effect.Slow,
        Effect.SlowDisk,
        Effect.FailSyncs,
        Effect.FullDisk,
        Effect.CorruptDisk,
        Effect.ClockDrift,
        Effect.ClockJump,
        Effect.Order,
        Effect.Upgrade,
        Effect.Errors,
        Effect.Rollout,
        Effect.Drain,
        Effect.Traitor,
        Effect.Noise,
        Effect.MessageFault,
        AddPartitions,
        ConnectionReset,
        GatedRollingRestart,
        MessageClog,
        PartitionNemesis,
        SlowSyncs,
        ThreadStall {
  /**
   * Returns whether this fault is aimed at the given target. Faults that list their links
   * explicitly have no target.
   */
  default boolean isAimedAt(Target target) {
    return aim().filter(target::equals).isPresent();
  }

  /** Returns the target, or empty if the effect names its links directly or needs no nodes. */
  default Optional<Target> aim() {
    return FaultTargetAccessor.target(this);
  }

  /** Returns a copy with another target, or this effect if it has no target. */
  default Effect aimedAt(Target other) {
    return FaultTargetAccessor.at(this, other);
  }

  /** Returns every node that this effect names, in its target or elsewhere. */
  default List<NodeId> named() {
    return FaultNodeNameCollector.of(this);
  }

  /** Returns the kind of fault. */
  FaultKind kind();

  /**
   * Returns a short label for charts and summaries.
   *
   * @param names the names of the target nodes
   */
  default String label(String names) {
    return kind() + " " + names;
  }

  /**
   * Returns whether the fault stays active until it is ended. An instantaneous fault does not, so
   * it can be repeated without being ended first.
   */
  default boolean isLasting() {
    return true;
  }

  /** Returns whether the targets stay down while the effect lasts; permanently if it has no end. */
  default boolean keepsDown() {
    return this instanceof Crash || this instanceof Kill || this instanceof Stop;
  }

  /**
   * Applies the effect; only the simulator can call this.
   *
   * @param world the operations available on the simulated world
   * @param nodes the resolved targets
   * @param whenOver called from a handler if the effect ends by itself, which only admin commands,
   *     rollouts and resets do
   * @return the action that ends the effect
   */
  Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver);

  /** Cuts links: messages that would be delivered over them are lost. */
  record Partition(Cut cut) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.PARTITION;
    }

    @Override
    public String label(String names) {
      return FaultLabels.label(cut, names);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.cut(cut, nodes);
    }
  }

  /** Holds messages between nodes back and releases them in order at the end. */
  record Clog(LinkEnd from, LinkEnd to) implements Effect {

    @Override
    public FaultKind kind() {
      return FaultKind.CLOG;
    }

    @Override
    public String label(String names) {
      return "clog " + FaultLabels.arrow(from, to);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.clog(from.resolved(), to.resolved());
    }
  }

  /**
   * Crashes nodes; they restart when the fault ends.
   *
   * @param wipe whether they also lose their disks
   */
  record Crash(Target target, boolean wipe) implements Effect {
    @Override
    public FaultKind kind() {
      return wipe ? FaultKind.WIPE : FaultKind.CRASH;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return wipe ? world.stop(nodes, world::wipe) : world.holdDown(nodes, Machine::crash);
    }
  }

  /**
   * Ends the processes of nodes, whose machines stay up: unsynced writes survive, connections are
   * reset, and new ones refused. At the end they start again.
   */
  record Kill(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.KILL;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.holdDown(nodes, Machine::kill);
    }
  }

  /**
   * Shuts nodes down gracefully; they restart when the fault ends.
   *
   * @param grace a node that still runs after this time, or when the fault ends, is killed
   */
  record Stop(Target target, Duration grace) implements Effect {
    /** The default grace period, the same as in Kubernetes. */
    public static final Duration USUAL_GRACE = Duration.ofSeconds(30);

    public Stop {
      Require.positive("grace", grace);
      Require.withinADay("grace", grace);
    }

    @Override
    public FaultKind kind() {
      return FaultKind.STOP;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.holdDown(nodes, machine -> machine.stop(grace.toNanos()));
    }
  }

  /**
   * Restarts nodes in batches; the restart of one batch is called a turn. Each turn is injected and
   * recorded as a separate fault, so ending the rolling restart only prevents further turns from
   * starting.
   *
   * @param each a crash, kill or stop that targets all the nodes; each turn applies it to one batch
   * @param down the time from the start of a turn until its nodes restart
   * @param every the time between the starts of two turns, at least {@code down}
   * @param batch the number of nodes per turn
   */
  record RollingRestart(Effect each, Duration down, Duration every, int batch) implements Effect {
    public RollingRestart {
      if (!each.keepsDown()) {
        throw new IllegalArgumentException(
            "a rolling restart must use 'crash', 'kill' or 'stop', got " + each.kind().word());
      }
      Require.positive("down", down);
      Require.withinADay("every", every);
      Require.atLeast(1, "batch", batch);
      if (every.compareTo(down) < 0) {
        throw new IllegalArgumentException(
            "every: must be at least the value of 'down', "
                + Durations.format(down)
                + ", got "
                + Durations.format(every));
      }
    }

    @Override
    public FaultKind kind() {
      return FaultKind.ROLLING_RESTART;
    }

    @Override
    public String label(String names) {
      return "rolling restart " + names;
    }

    public List<List<NodeId>> batches(List<NodeId> nodes) {
      return IntStream.range(0, Math.ceilDiv(nodes.size(), batch))
          .mapToObj(turn -> nodes.stream().skip((long) turn * batch).limit(batch).toList())
          .toList();
    }

    /** The restart of one batch of nodes; its times are offsets from the first batch's start. */
    public record Turn(Duration start, Duration end, List<NodeId> nodes) {
      public Turn {
        nodes = List.copyOf(nodes);
      }
    }

    /**
     * Returns when each batch of nodes is restarted; the list is empty only if there are no nodes.
     *
     * @param duration batches after the first are left out unless they start within this time
     */
    public List<Turn> turns(List<NodeId> nodes, Optional<Duration> duration) {
      List<List<NodeId>> batches = batches(nodes);
      return IntStream.range(0, batches.size())
          .mapToObj(i ->
              new Turn(every.multipliedBy(i), every.multipliedBy(i).plus(down), batches.get(i)))
          .takeWhile(turn ->
              turn.start().isZero()
                  || duration.isEmpty()
                  || turn.start().compareTo(duration.get()) < 0)
          .toList();
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      throw new IllegalStateException(
          "a rolling restart must be expanded by the fault injector, not applied directly");
    }
  }

  /** Pauses nodes: no handlers run, but clocks advance. Queued work runs when the pause ends. */
  record Pause(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.PAUSE;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.pause(nodes);
    }
  }

  /**
   * Makes nodes slow.
   *
   * @param factor multiplies service and sync times, at least 1
   * @param by added to each handler
   */
  record Slow(Target target, double factor, Duration by) implements Effect {
    public Slow {
      requireSlowdown(factor);
      Require.notNegative("by", by);
    }

    @Override
    public FaultKind kind() {
      return FaultKind.SLOW;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.slowdowns().slow(nodes, factor, by.toNanos());
    }
  }

  /**
   * Makes disks slow.
   *
   * @param factor multiplies sync times, at least 1
   */
  record SlowDisk(Target target, double factor) implements Effect {
    public SlowDisk {
      requireSlowdown(factor);
    }

    @Override
    public FaultKind kind() {
      return FaultKind.DISK;
    }

    @Override
    public String label(String names) {
      return "slow disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.slowdowns().slowDisk(nodes, factor);
    }
  }

  /** Makes every disk sync fail that completes while the fault lasts. */
  record FailSyncs(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.DISK;
    }

    @Override
    public String label(String names) {
      return "failing disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.disks().fail(nodes);
    }
  }

  /**
   * Simulates a full disk: a sync fails if it covers a write that was made while the fault lasted.
   */
  record FullDisk(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.DISK;
    }

    @Override
    public String label(String names) {
      return "full disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.disks().fill(nodes);
    }
  }

  /** Simulates bit rot: damages a random fraction of the durable records. */
  record CorruptDisk(Target target, Share share) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.DISK;
    }

    @Override
    public String label(String names) {
      return "corrupt disk " + names;
    }

    @Override
    public boolean isLasting() {
      return false;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.disks().rot(nodes, share);
    }
  }

  /** Changes the speed of clocks. */
  record ClockDrift(Target target, Drift drift) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.CLOCK;
    }

    @Override
    public String label(String names) {
      return "clock " + names + " " + drift;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.clocks().drift(nodes, drift);
    }
  }

  /** Makes wall clocks jump forward or back. The jump is reversed when the fault ends. */
  record ClockJump(Target target, Duration by) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.CLOCK;
    }

    @Override
    public String label(String names) {
      return "clock " + names + " jumps " + Durations.format(by);
    }

    @Override
    public boolean isLasting() {
      return false;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.clocks().jump(nodes, by.toNanos());
    }
  }

  /**
   * Issues admin commands, and ends when they have completed. If the fault's duration runs out
   * first, the unfinished commands are abandoned.
   */
  record Order(AdminRequest ask, Target target) implements Effect {
    public Order {
      if (ask.isForOne() && !target.isOne()) {
        throw new IllegalArgumentException("this admin command must name exactly one server");
      }
    }

    @Override
    public FaultKind kind() {
      return ask.kind();
    }

    @Override
    public String label(String names) {
      return ask.label(names);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.order(ask.orders(nodes), whenOver);
    }
  }

  /** Stops servers. When the fault ends, they restart with the upgraded configuration. */
  record Upgrade(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.UPGRADE;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.stop(nodes, Machine::upgrade);
    }
  }

  /** Makes servers or pods fail a share of their requests, while they still pass their probes. */
  record Errors(Target target, Share share) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.ERRORS;
    }

    @Override
    public String label(String names) {
      return share + " errors " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.errors(nodes, share);
    }
  }

  /**
   * Deploys a version of a service. The fault ends by itself once a version without defects has
   * replaced all others; if it ends in any other way, the version is rolled back.
   */
  record Rollout(NodeId service, Release release) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.ROLLOUT;
    }

    @Override
    public String label(String names) {
      List<String> defects = release.defects();
      return "rollout "
          + service
          + (defects.isEmpty() ? "" : " (" + String.join(", ", defects) + ")");
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.operate(
          kind().word(),
          operator ->
              operator.rollOut(service, release, () -> whenOver.accept(FaultEnd.COMPLETED)));
    }
  }

  /** Cordons hosts and evicts their containers; the hosts are uncordoned when the fault ends. */
  record Drain(Target target) implements Effect {
    @Override
    public FaultKind kind() {
      return FaultKind.DRAIN;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.operate(kind().word(), operator -> operator.drain(nodes));
    }
  }

  /**
   * Makes servers Byzantine: while the fault lasts, they lie to other nodes. A traitor cannot
   * disguise that it is the sender.
   *
   * @param lies the first that applies to a message is used; without any, the servers only share
   *     their keys with the other traitors
   */
  record Traitor(Target target, List<Lie> lies) implements Effect {
    private static final int MAX_LIES = 1_000;

    public Traitor {
      Require.between("lies", lies.size(), 0, MAX_LIES);
      lies = List.copyOf(lies);
    }

    @Override
    public FaultKind kind() {
      return FaultKind.TRAITOR;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.traitors().begin(nodes, lies);
    }
  }

  /** Degrades links, as with latency or loss; each present value overrides the link's own. */
  record Noise(
      LinkEnd from,
      LinkEnd to,
      Optional<Distribution> latency,
      Optional<Share> loss,
      Optional<Share> duplicate,
      Optional<Share> corrupt,
      Optional<BurstLoss> burst)
      implements Effect {

    @Override
    public FaultKind kind() {
      return FaultKind.NETWORK;
    }

    @Override
    public String label(String names) {
      return "network " + FaultLabels.arrow(from, to);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.noise(this);
    }
  }

  /**
   * Drops, delays, duplicates or corrupts individual messages when they are sent.
   *
   * @param fate what happens to the messages
   * @param from the senders to match
   * @param to the receivers to match
   * @param message the simple name of the message class to match; empty for all
   * @param count the maximum number of messages affected; at least 1
   */
  record MessageFault(Fate fate, LinkEnd from, LinkEnd to, Optional<String> message, int count)
      implements Effect {
    public MessageFault {
      Require.atLeast(1, "count", count);
    }

    @Override
    public FaultKind kind() {
      return fate.kind();
    }

    @Override
    public String label(String names) {
      return kind() + " " + message.orElse("messages") + " " + FaultLabels.arrow(from, to);
    }

    @Override
    public boolean isLasting() {
      return false;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
      return world.messages(this);
    }
  }

  /** What a message fault does to a message. */
  sealed interface Fate {
    /** Returns the kind of fault. */
    FaultKind kind();

    /** Returns the equivalent instruction for the network. */
    Interference interference();

    /** The message is dropped. */
    record Drop() implements Fate {
      @Override
      public FaultKind kind() {
        return FaultKind.DROP;
      }

      @Override
      public Interference interference() {
        return new Interference(true, 0, -1, false);
      }
    }

    /** The message is delayed. */
    record Delay(Duration by) implements Fate {
      public Delay {
        Require.notNegative("delay", by);
      }

      @Override
      public FaultKind kind() {
        return FaultKind.DELAY;
      }

      @Override
      public Interference interference() {
        return new Interference(false, by.toNanos(), -1, false);
      }
    }

    /** The message is delivered twice, the copy after the given delay. */
    record Duplicate(Duration after) implements Fate {
      public Duplicate {
        Require.notNegative("after", after);
      }

      @Override
      public FaultKind kind() {
        return FaultKind.DUPLICATE;
      }

      @Override
      public Interference interference() {
        return new Interference(false, 0, after.toNanos(), false);
      }
    }

    /** One field of the message is altered. */
    record Corrupt() implements Fate {
      @Override
      public FaultKind kind() {
        return FaultKind.CORRUPT;
      }

      @Override
      public Interference interference() {
        return new Interference(false, 0, -1, true);
      }
    }
  }

  private static void requireSlowdown(double factor) {
    if (!(factor >= 1 && factor <= 1e6)) {
      throw new IllegalArgumentException("factor must be between 1 and 1000000, got " + factor);
    }
  }
}

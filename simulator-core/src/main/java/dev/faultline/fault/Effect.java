package dev.faultline.fault;

import dev.faultline.disk.SimulatedDisk;
import dev.faultline.fault.Effects.Undo;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.MessageRule.Interference;
import dev.faultline.node.Machine;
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
import org.apiguardian.api.API;

/**
 * What a fault does while it lasts. The end of the action undoes it. Each effect says all that the
 * simulator has to know of it: what it is called, and how it is carried out.
 */
@API(status = API.Status.STABLE)
public sealed interface Effect {
  /** Is this whom it hits? An effect that names links, or nobody, is aimed at no target. */
  default boolean isAimedAt(Target target) {
    return aim().filter(target::equals).isPresent();
  }

  /** Whom it hits; empty for one that names links, or needs nobody. */
  default Optional<Target> aim() {
    return Aim.target(this);
  }

  /** The same effect with another target, if it has one. */
  default Effect aimedAt(Target other) {
    return Aim.at(this, other);
  }

  /** Every node that it names, in its target or anywhere else. */
  default List<NodeId> named() {
    return Mentions.of(this);
  }

  /** Its key in the scenario language: {@code crash}. */
  String kind();

  /**
   * A few words for it, for charts and summaries.
   *
   * @param names of the nodes that it hits
   */
  default String label(String names) {
    return kind() + " " + names;
  }

  /** Does it go on until something ends it? What happens at once can be repeated without an end. */
  default boolean isLasting() {
    return true;
  }

  /** Does it keep whom it hits down while it lasts, so for good if it has no end? */
  default boolean keepsDown() {
    return this instanceof Crash || this instanceof Kill || this instanceof Stop;
  }

  /**
   * Carries it out; only a simulation can.
   *
   * @param world what can be done to it
   * @param nodes that it hits
   * @param whenOver called from a handler when the effect has ended by itself, with what is to be
   *     told of it; only orders do
   * @return what ends it
   */
  Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver);

  /** Cuts links: messages that would be delivered over them are lost. */
  record Partition(Cut cut) implements Effect {
    @Override
    public String kind() {
      return "partition";
    }

    @Override
    public String label(String names) {
      return FaultLabels.label(cut, names);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.cut(cut, nodes);
    }
  }

  /** Holds messages between nodes back and releases them in order at the end. */
  record Clog(List<NodeId> from, List<NodeId> to) implements Effect {
    public Clog {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    @Override
    public String kind() {
      return "clog";
    }

    @Override
    public String label(String names) {
      return "clog " + FaultLabels.arrow(from, to);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.clog(from, to);
    }
  }

  /**
   * Stops nodes; at the end they start again.
   *
   * @param wipe do they lose their disks too?
   */
  record Crash(Target target, boolean wipe) implements Effect {
    @Override
    public String kind() {
      return wipe ? "wipe" : "crash";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.stop(nodes, wipe ? world::wipe : machine -> {});
    }
  }

  /**
   * Ends the processes of nodes, whose machines stay up: unsynced writes survive, connections are
   * reset, and new ones refused. At the end they start again.
   */
  record Kill(Target target) implements Effect {
    @Override
    public String kind() {
      return "kill";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.holdDown(nodes, Machine::kill);
    }
  }

  /**
   * Asks nodes to stop; at the end they start again.
   *
   * @param grace one that is still running after so long, or at the end, is killed
   */
  record Stop(Target target, Duration grace) implements Effect {
    /** That of Kubernetes. */
    public static final Duration USUAL_GRACE = Duration.ofSeconds(30);

    public Stop {
      Require.positive("grace", grace);
      Require.withinADay("grace", grace);
    }

    @Override
    public String kind() {
      return "stop";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.holdDown(nodes, machine -> machine.stop(grace.toNanos()));
    }
  }

  /**
   * Restarts nodes in turn. Each turn is carried out and recorded as a fault of its own; the end of
   * the action only keeps further turns from beginning.
   *
   * @param each a crash, kill or stop of all the nodes, of which a turn takes its batch
   * @param down from the beginning of a turn until its nodes start again
   * @param every from the beginning of a turn to that of the next, at least {@code down}
   * @param batch how many nodes a turn has
   */
  record RollingRestart(Effect each, Duration down, Duration every, int batch) implements Effect {
    public RollingRestart {
      if (!each.keepsDown()) {
        throw new IllegalArgumentException("expected a crash, kill or stop, got " + each.kind());
      }
      Require.positive("down", down);
      Require.withinADay("every", every);
      Require.atLeast(1, "batch", batch);
      if (every.compareTo(down) < 0) {
        throw new IllegalArgumentException(
            "every is at least down, "
                + Durations.format(down)
                + ", got "
                + Durations.format(every));
      }
    }

    @Override
    public String kind() {
      return "rollingRestart";
    }

    @Override
    public String label(String names) {
      return "rolling restart " + names;
    }

    /** The nodes of each turn. */
    public List<List<NodeId>> batches(List<NodeId> nodes) {
      return IntStream.range(0, Math.ceilDiv(nodes.size(), batch))
          .mapToObj(turn -> nodes.stream().skip((long) turn * batch).limit(batch).toList())
          .toList();
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      throw new IllegalStateException("the injector carries out its turns");
    }
  }

  /** Freezes nodes: nothing runs, their monotonic time goes on; at the end everything due runs. */
  record Pause(Target target) implements Effect {
    @Override
    public String kind() {
      return "pause";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.each(nodes, Machine::pause, Machine::resume);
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
    public String kind() {
      return "slow";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      long nanos = by.toNanos();
      return world.each(
          nodes,
          machine -> machine.slow(factor, nanos),
          (machine, cause) -> machine.endSlow(factor, nanos));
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
    public String kind() {
      return "disk";
    }

    @Override
    public String label(String names) {
      return "slow disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.onDisks(
          nodes,
          SimulatedDisk::syncsBegun,
          "no sync began",
          world.each(
              nodes,
              machine -> machine.disk().slowdown().begin(factor),
              (machine, cause) -> machine.disk().slowdown().end(factor)));
    }
  }

  /** Every sync that completes while it lasts fails. */
  record FailSyncs(Target target) implements Effect {
    @Override
    public String kind() {
      return "disk";
    }

    @Override
    public String label(String names) {
      return "failing disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.onDisks(
          nodes,
          SimulatedDisk::syncs,
          "no sync ended",
          world.each(
              nodes,
              machine -> machine.disk().startFailing(),
              (machine, cause) -> world.mended(machine, machine.disk()::endFailing, cause)));
    }
  }

  /** The disk takes no more bytes: syncs that cover a write made while it lasts fail. */
  record FullDisk(Target target) implements Effect {
    @Override
    public String kind() {
      return "disk";
    }

    @Override
    public String label(String names) {
      return "full disk " + names;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.onDisks(
          nodes,
          SimulatedDisk::writes,
          "nothing was written",
          world.each(
              nodes,
              machine -> machine.disk().startFull(),
              (machine, cause) -> world.mended(machine, machine.disk()::endFull, cause)));
    }
  }

  /** Durable records rot: some of them, drawn, are damaged. */
  record CorruptDisk(Target target, Share share) implements Effect {
    @Override
    public String kind() {
      return "disk";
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
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.rot(nodes, share);
    }
  }

  /** Changes the speed of clocks. */
  record ClockDrift(Target target, Drift drift) implements Effect {
    @Override
    public String kind() {
      return "clock";
    }

    @Override
    public String label(String names) {
      return "clock " + names + " " + drift;
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.drift(nodes, drift);
    }
  }

  /** Moves wall clocks, forward or back; the end moves them back again. */
  record ClockJump(Target target, Duration by) implements Effect {
    @Override
    public String kind() {
      return "clock";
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
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      long nanos = by.toNanos();
      return world.each(
          nodes,
          machine -> machine.clock().jump(nanos),
          (machine, cause) -> machine.clock().jump(-nanos));
    }
  }

  /**
   * Asks something of the administrator; ends when the orders have. The end of the action gives up
   * what has not ended.
   */
  record Order(Ask ask, Target target) implements Effect {
    public Order {
      if (ask.isForOne() && !target.isOne()) {
        throw new IllegalArgumentException("one server at a time");
      }
    }

    @Override
    public String kind() {
      return ask.kind();
    }

    @Override
    public String label(String names) {
      return ask.label(names);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.order(ask.orders(nodes), whenOver);
    }
  }

  /** Stops servers; at the end they start again with the configuration of the upgrade. */
  record Upgrade(Target target) implements Effect {
    @Override
    public String kind() {
      return "upgrade";
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.stop(nodes, Machine::upgrade);
    }
  }

  /** Makes links worse: what is given replaces the links' own settings. */
  record Noise(
      List<NodeId> from,
      List<NodeId> to,
      Optional<Distribution> latency,
      Optional<Share> loss,
      Optional<Share> duplicate,
      Optional<Share> corrupt,
      Optional<BurstLoss> burst)
      implements Effect {
    public Noise {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    @Override
    public String kind() {
      return "network";
    }

    @Override
    public String label(String names) {
      return "network " + FaultLabels.arrow(from, to);
    }

    @Override
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.noise(this);
    }
  }

  /**
   * Decides the fate of single messages when they are sent.
   *
   * @param fate what happens to them
   * @param from only messages of these senders; empty for all
   * @param to only messages to these receivers; empty for all
   * @param message only messages of this type, by the simple name of its class; empty for all
   * @param count so many messages, then no more; at least 1
   */
  record MessageFault(
      Fate fate, List<NodeId> from, List<NodeId> to, Optional<String> message, int count)
      implements Effect {
    public MessageFault {
      from = List.copyOf(from);
      to = List.copyOf(to);
      Require.atLeast(1, "count", count);
    }

    @Override
    public String kind() {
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
    public Undo begin(Effects world, List<NodeId> nodes, Consumer<String> whenOver) {
      return world.messages(this);
    }
  }

  /** What a message fault does to a message. */
  sealed interface Fate {
    /** The key of such a fault in the scenario language: {@code drop}. */
    String kind();

    /** What the network is told to do. */
    Interference interference();

    /** It is lost. */
    record Drop() implements Fate {
      @Override
      public String kind() {
        return "drop";
      }

      @Override
      public Interference interference() {
        return new Interference(true, 0, -1, false);
      }
    }

    /** It travels so much longer. */
    record Delay(Duration by) implements Fate {
      public Delay {
        Require.notNegative("delay", by);
      }

      @Override
      public String kind() {
        return "delay";
      }

      @Override
      public Interference interference() {
        return new Interference(false, by.toNanos(), -1, false);
      }
    }

    /** It is delivered twice; the copy so much later. */
    record Duplicate(Duration after) implements Fate {
      public Duplicate {
        Require.notNegative("after", after);
      }

      @Override
      public String kind() {
        return "duplicate";
      }

      @Override
      public Interference interference() {
        return new Interference(false, 0, after.toNanos(), false);
      }
    }

    /** One of its components is altered. */
    record Corrupt() implements Fate {
      @Override
      public String kind() {
        return "corrupt";
      }

      @Override
      public Interference interference() {
        return new Interference(false, 0, -1, true);
      }
    }
  }

  /** How many times as long something takes. */
  private static void requireSlowdown(double factor) {
    if (!(factor >= 1 && factor <= 1e6)) {
      throw new IllegalArgumentException("factor is at least 1, got " + factor);
    }
  }
}

package dev.faultline.node;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.engine.Engine;
import dev.faultline.network.Network;
import dev.faultline.random.Choices;
import dev.faultline.random.Ordinals;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TypeNames;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.work.Period;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What all machines of a run share. */
public final class World {
  private final Engine engine;
  private final Network network;
  private final Recorder recorder;
  private final Choices choices;
  private final Ordinals ordinals;
  private final DiskSettings disk;
  private final ClockSettings clock;
  private final Hooks hooks;
  private final Handler handler;
  private final TypeNames names = new TypeNames();
  private final OwnThread thread;
  private Period measured = Period.NEVER;
  private Semantics semantics = Semantics.CURRENT;

  /** Learns of what happens to machines, beside facts. */
  public interface Hooks {
    /** A sync is about to complete on a node's disk, or just did and its callback comes next. */
    void atSyncPoint(NodeId node, boolean complete);

    /** A handler threw; its node is down from now on. */
    void threw(NodeId node, String handler, Throwable thrown);

    /** A node went down, for whatever reason. */
    default void stopped(NodeId node) {}
  }

  /** A world in which nobody looks on which thread nodes act. */
  public World(
      Engine engine,
      Network network,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      DiskSettings disk,
      ClockSettings clock,
      Hooks hooks) {
    this(engine, network, recorder, choices, ordinals, disk, clock, hooks, OwnThread.UNWATCHED);
  }

  /**
   * @param ordinals numbers equal decisions of one instant
   * @param disk the disks of all machines
   * @param clock the clocks of all machines
   * @param hooks learns of what happens to machines
   * @param thread the one of the run
   */
  public World(
      Engine engine,
      Network network,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      DiskSettings disk,
      ClockSettings clock,
      Hooks hooks,
      OwnThread thread) {
    this.engine = engine;
    this.network = network;
    this.recorder = recorder;
    this.choices = choices;
    this.ordinals = ordinals;
    this.disk = disk;
    this.clock = clock;
    this.hooks = hooks;
    this.thread = thread;
    this.handler = new Handler(choices);
  }

  public Engine engine() {
    return engine;
  }

  public Network network() {
    return network;
  }

  public Recorder recorder() {
    return recorder;
  }

  public Choices choices() {
    return choices;
  }

  public Ordinals ordinals() {
    return ordinals;
  }

  public DiskSettings disk() {
    return disk;
  }

  public ClockSettings clock() {
    return clock;
  }

  public Hooks hooks() {
    return hooks;
  }

  /** Says when the load of machines is measured; before any of them starts. */
  public void measure(Period period) {
    measured = period;
  }

  /** Says which version of simulated behaviour applies; before any machine starts. */
  public void follow(Semantics version) {
    semantics = version;
  }

  /** The version of simulated behaviour. */
  public Semantics semantics() {
    return semantics;
  }

  Period measured() {
    return measured;
  }

  /** The thread of the run. */
  OwnThread thread() {
    return thread;
  }

  /** The node whose handler is running; null between handlers. */
  public @Nullable NodeId acting() {
    return handler.node();
  }

  /**
   * Chance that the seed decides, for what runs in the present handler and is not to change what
   * the node draws there.
   */
  public RandomGenerator chanceAside() {
    return handler.aside();
  }

  /** The handler that is running. */
  Handler handler() {
    return handler;
  }

  /** The names of timers and messages, with their hashes. */
  TypeNames names() {
    return names;
  }
}

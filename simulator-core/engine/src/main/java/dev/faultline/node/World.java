package dev.faultline.node;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.engine.Engine;
import dev.faultline.flow.FlowScheduler;
import dev.faultline.network.Network;
import dev.faultline.random.Choices;
import dev.faultline.random.Ordinals;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TypeNameCache;
import dev.faultline.values.NodeId;
import dev.faultline.work.CpuUsage;
import dev.faultline.work.CpuUsageAccumulator;
import dev.faultline.work.Period;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The services and settings that all machines of a run share. */
public final class World {
  private final Engine engine;
  private final Network network;
  private final Recorder recorder;
  private final Choices choices;
  private final Ordinals ordinals;
  private final DiskSettings disk;
  private final ClockSettings clock;
  private final Hooks hooks;
  private final CurrentHandlerState handler;
  private final TypeNameCache names = new TypeNameCache();
  private final ThreadConfinementGuard thread;

  /** The CPU meter of each container group; never iterated. */
  private final Map<NodeId, CpuUsageAccumulator> cpuMeters = new TreeMap<>();

  /** The instances of {@link RunScopedState}; never iterated. */
  private final Map<Class<?>, Object> scoped = new HashMap<>();

  /** Null in a run without transfers and computations. */
  private @Nullable FlowScheduler flows;

  /** Null in a run without traitors. */
  private @Nullable SendInterceptor interceptor;

  private Period measured = Period.NEVER;

  /** Callbacks through which machines report sync points, exceptions and stops to the run. */
  public interface Hooks {
    /** Called just before a sync completes, and just after it but before its callback. */
    void atSyncPoint(NodeId node, boolean complete);

    /** Returns what nodes that run programs report their call sites to. */
    default CallSiteListener callSites() {
      throw new UnsupportedOperationException("this world does not follow call sites");
    }

    /** Called when a handler has thrown, which takes its node down. */
    void threw(NodeId node, String handler, Throwable thrown);

    /** Called when a node goes down for any reason. */
    default void stopped(NodeId node) {}

    /** Called when a node that is down has lost its disk. */
    default void wiped(NodeId node) {}

    /** Called when a host has created a container, before its first start. */
    default void created(SimulatedContainer<?> container) {}
  }

  /** Creates a world that does not check on which thread nodes act. */
  public World(
      Engine engine,
      Network network,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      DiskSettings disk,
      ClockSettings clock,
      Hooks hooks) {
    this(
        engine,
        network,
        recorder,
        choices,
        ordinals,
        disk,
        clock,
        hooks,
        ThreadConfinementGuard.NONE);
  }

  /** Creates a world in which {@code thread} confines nodes to the simulation thread. */
  public World(
      Engine engine,
      Network network,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      DiskSettings disk,
      ClockSettings clock,
      Hooks hooks,
      ThreadConfinementGuard thread) {
    this.engine = engine;
    this.network = network;
    this.recorder = recorder;
    this.choices = choices;
    this.ordinals = ordinals;
    this.disk = disk;
    this.clock = clock;
    this.hooks = hooks;
    this.thread = thread;
    this.handler = new CurrentHandlerState(choices);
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

  /** Sets the period in which load is measured; call before any machine starts. */
  public void measure(Period period) {
    measured = period;
  }

  /** Passes the messages that nodes send from now on through an interceptor. */
  public void interceptSends(SendInterceptor with) {
    interceptor = with;
  }

  @Nullable SendInterceptor interceptor() {
    return interceptor;
  }

  /** Returns the meter for the CPU time of a container group. */
  CpuUsageAccumulator cpuMeter(NodeId group) {
    return cpuMeters.computeIfAbsent(group, first -> new CpuUsageAccumulator(measured));
  }

  /** Passes on the CPU usage of each container group, for a run that ended at the given time. */
  public void forEachCpuUsage(long end, BiConsumer<NodeId, CpuUsage> action) {
    cpuMeters.forEach((group, meter) -> action.accept(group, meter.usage(end)));
  }

  /** Sets {@link RunScopedState#resource}; call before any machine starts. */
  public void share(ExternalResourceOwner resource) {
    scoped.put(ExternalResourceOwner.class, resource);
  }

  /** Sets the {@link RunScopedState} of a type. */
  public <T> void share(Class<T> type, T state) {
    scoped.put(type, state);
  }

  Map<Class<?>, Object> scoped() {
    return scoped;
  }

  FlowScheduler flows() {
    if (flows == null) {
      flows = new FlowScheduler(engine, network);
    }
    return flows;
  }

  /** Lets transfers and computations adapt to the new state or speed of a machine. */
  void changed(Machine<?> machine) {
    if (flows != null) {
      flows.machineChanged(machine);
    }
  }

  Period measured() {
    return measured;
  }

  ThreadConfinementGuard thread() {
    return thread;
  }

  /** Returns the node whose handler is running; null between handlers. */
  public @Nullable NodeId acting() {
    return handler.node();
  }

  /** Returns a seeded generator for library code, which leaves the node's own draws unchanged. */
  public RandomGenerator chanceAside() {
    return handler.secondaryRandom();
  }

  CurrentHandlerState handler() {
    return handler;
  }

  TypeNameCache names() {
    return names;
  }
}

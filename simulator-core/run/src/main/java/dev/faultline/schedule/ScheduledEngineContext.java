package dev.faultline.schedule;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.World;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The context of a node that runs in the engine under a schedule. */
final class ScheduledEngineContext<M> extends ScheduledContext<M> {
  private final Context<M> engine;
  private final World world;
  private final ScheduledClock clock;
  private final Supplier<RandomGenerator> random;

  ScheduledEngineContext(
      Context<M> engine, World world, ScheduledClock clock, Supplier<RandomGenerator> random) {
    this.engine = engine;
    this.world = world;
    this.clock = clock;
    this.random = random;
  }

  @Override
  protected ScheduledClock scheduledClock() {
    return clock;
  }

  @Override
  protected boolean isInHandler() {
    return world.acting() != null;
  }

  @Override
  public RandomGenerator random() {
    return random.get();
  }

  @Override
  public NodeId self() {
    return engine.self();
  }

  @Override
  public void send(NodeId to, M message) {
    engine.send(to, message);
  }

  @Override
  public void defer(Runnable action) {
    engine.defer(action);
  }

  @Override
  public Disk disk() {
    return engine.disk();
  }

  @Override
  public Topology topology() {
    return engine.topology();
  }

  @Override
  public void report(Fact fact) {
    engine.report(fact);
  }
}

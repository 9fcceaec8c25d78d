package dev.faultline.testkit;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.random.KeyedRandom;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** A fake context with manually fired timers, which records the node's messages and facts. */
public final class FakeContext<M> implements Context<M> {
  private final NodeId self;
  private final FakeDisk disk = new FakeDisk();
  private final Map<String, FakeTimer> timers = new TreeMap<>();
  private final List<Sent<M>> sent = new ArrayList<>();
  private final List<Fact> facts = new ArrayList<>();
  private long handlers;
  private long nanos;
  private Topology topology = Topology.FLAT;

  /** A message and its receiver. */
  public record Sent<M>(String to, M message) {}

  public FakeContext(String name) {
    this.self = NodeId.of(name);
  }

  /** Returns the messages sent since the last call. */
  public List<Sent<M>> takeSent() {
    List<Sent<M>> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  public List<Fact> facts() {
    return facts;
  }

  /** Advances the clock without firing timers. */
  public void pass(Duration time) {
    nanos += time.toNanos();
  }

  public FakeDisk fakeDisk() {
    return disk;
  }

  public FakeTimer timer(String name) {
    return timers.get(name);
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public Topology topology() {
    return topology;
  }

  /** Sets the topology that the node sees. */
  public void place(Topology where) {
    topology = where;
  }

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public InstantSource clock() {
    throw new UnsupportedOperationException("FakeContext does not provide a wall clock");
  }

  @Override
  public void send(NodeId to, M message) {
    sent.add(new Sent<>(to.name(), message));
  }

  @Override
  public Timer timer(String name, Runnable action) {
    FakeTimer timer = new FakeTimer(action, () -> nanos);
    timers.put(name, timer);
    return timer;
  }

  @Override
  public RandomGenerator random() {
    return new KeyedRandom(handlers++);
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public void report(Fact fact) {
    facts.add(fact);
  }

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    throw new UnsupportedOperationException("FakeContext does not support embedded protocols");
  }

  /** Advances the clock and fires timers at their scheduled times. */
  public void runFor(Duration time) {
    long end = nanos + time.toNanos();
    Optional<FakeTimer> next = next(end);
    while (next.isPresent()) {
      nanos = next.get().due;
      next.get().fire();
      next = next(end);
    }
    nanos = end;
  }

  private Optional<FakeTimer> next(long end) {
    return timers.values().stream()
        .filter(timer -> timer.running && timer.due <= end)
        .min(Comparator.comparingLong(timer -> timer.due));
  }

  /** A timer that fires only when the test fires it or calls {@link FakeContext#runFor}. */
  public static final class FakeTimer implements Timer {
    private final Runnable action;
    private boolean running;
    private final LongSupplier now;
    private long delayNanos;
    private long due;
    private int restarts;

    private FakeTimer(Runnable action, LongSupplier now) {
      this.action = action;
      this.now = now;
    }

    @Override
    public void restart(long delay) {
      running = true;
      delayNanos = delay;
      due = now.getAsLong() + delay;
      restarts++;
    }

    @Override
    public void cancel() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    public int restarts() {
      return restarts;
    }

    public long delayNanos() {
      return delayNanos;
    }

    public void fire() {
      if (!running) {
        throw new AssertionError("a test must not fire a timer that is not running");
      }
      running = false;
      action.run();
    }
  }
}

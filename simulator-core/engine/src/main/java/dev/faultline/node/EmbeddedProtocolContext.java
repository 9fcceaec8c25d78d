package dev.faultline.node;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.network.Topology;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The context of a protocol that runs inside another program. It wraps the messages it sends. */
sealed class EmbeddedProtocolContext<N, M> implements Context<N> permits SessionContext {
  private final Context<M> outer;
  private final Function<N, M> wrap;
  private final String name;

  EmbeddedProtocolContext(Context<M> outer, Function<N, M> wrap) {
    this(outer, wrap, "");
  }

  /** A non-empty {@code name} becomes the prefix of the names of timers, cells and journals. */
  EmbeddedProtocolContext(Context<M> outer, Function<N, M> wrap, String name) {
    this.outer = outer;
    this.wrap = wrap;
    this.name = name;
  }

  Context<M> outer() {
    return outer;
  }

  @Override
  public NodeId self() {
    return outer.self();
  }

  @Override
  public Topology topology() {
    return outer.topology();
  }

  @Override
  public long nanoTime() {
    return outer.nanoTime();
  }

  @Override
  public InstantSource clock() {
    return outer.clock();
  }

  @Override
  public void send(NodeId to, N message) {
    outer.send(to, wrap.apply(message));
  }

  @Override
  public Timer timer(String timer, Runnable action) {
    return outer.timer(prefixed(timer), action);
  }

  @Override
  public Timer workTimer(String timer, Runnable action) {
    return outer.workTimer(prefixed(timer), action);
  }

  private String prefixed(String timer) {
    return name.isEmpty() ? timer : name + "/" + timer;
  }

  @Override
  public boolean drawInjectedError() {
    return outer.drawInjectedError();
  }

  @Override
  public void defer(Runnable action) {
    outer.defer(action);
  }

  @Override
  public RandomGenerator random() {
    return outer.random();
  }

  @Override
  public Disk disk() {
    return name.isEmpty() ? outer.disk() : new NamedDisk(name, outer.disk());
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    return outer.workers(settings, jobs);
  }

  @Override
  public void report(Fact fact) {
    outer.report(fact);
  }

  @Override
  public <I> Context<I> embed(Function<I, N> inner) {
    return new EmbeddedProtocolContext<>(this, inner);
  }
}

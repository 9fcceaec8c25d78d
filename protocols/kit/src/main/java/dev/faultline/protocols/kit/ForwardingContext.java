package dev.faultline.protocols.kit;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The base of a context that intercepts some calls and forwards the others. Subclasses implement
 * {@link #send}, because their message type can differ from that of the delegate.
 */
public abstract class ForwardingContext<M> implements Context<M> {
  private final Context<?> delegate;

  protected ForwardingContext(Context<?> delegate) {
    this.delegate = delegate;
  }

  /** Embeds in this context, not in the delegate, so that the overrides apply there too. */
  @Override
  public final <N> Context<N> embed(Function<N, M> wrap) {
    return embed("", wrap);
  }

  @Override
  public NodeId self() {
    return delegate.self();
  }

  @Override
  public long nanoTime() {
    return delegate.nanoTime();
  }

  @Override
  public InstantSource clock() {
    return delegate.clock();
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return delegate.timer(name, action);
  }

  @Override
  public Timer workTimer(String name, Runnable action) {
    return delegate.workTimer(name, action);
  }

  @Override
  public boolean drawInjectedError() {
    return delegate.drawInjectedError();
  }

  @Override
  public void defer(Runnable action) {
    delegate.defer(action);
  }

  @Override
  public RandomGenerator random() {
    return delegate.random();
  }

  @Override
  public Disk disk() {
    return delegate.disk();
  }

  @Override
  public Topology topology() {
    return delegate.topology();
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    return delegate.workers(settings, jobs);
  }

  @Override
  public void report(Fact fact) {
    delegate.report(fact);
  }
}

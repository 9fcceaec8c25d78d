package dev.faultline.node;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.network.Topology;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The {@link Context} of an additional client session. It delegates to the context of the client's
 * machine, but uses the session's address.
 */
final class SessionContext<M> implements Context<M> {
  private final Incarnation<M> incarnation;
  private final NodeId session;

  SessionContext(Incarnation<M> incarnation, NodeId session) {
    this.incarnation = incarnation;
    this.session = session;
  }

  @Override
  public NodeId self() {
    return session;
  }

  @Override
  public void send(NodeId to, M message) {
    incarnation.sendAs(session, to, message);
  }

  @Override
  public void report(Fact fact) {
    incarnation.reportAs(session, fact);
  }

  @Override
  public Disk disk() {
    return new NamedDisk(session.name(), incarnation.disk());
  }

  @Override
  public Semantics semantics() {
    return incarnation.semantics();
  }

  @Override
  public Topology topology() {
    return incarnation.topology();
  }

  @Override
  public long nanoTime() {
    return incarnation.nanoTime();
  }

  @Override
  public InstantSource clock() {
    return incarnation.clock();
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return incarnation.timer(name, action);
  }

  @Override
  public void defer(Runnable action) {
    incarnation.defer(action);
  }

  @Override
  public RandomGenerator random() {
    return incarnation.random();
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    return incarnation.workers(settings, jobs);
  }

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    return new EmbeddedProtocolContext<>(this, wrap);
  }
}

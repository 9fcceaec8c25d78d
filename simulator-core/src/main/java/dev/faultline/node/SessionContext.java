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

/** The life of a machine as an additional session sees it: under the session's own name. */
final class SessionContext<M> implements Context<M> {
  private final Life<M> life;
  private final NodeId session;

  SessionContext(Life<M> life, NodeId session) {
    this.life = life;
    this.session = session;
  }

  @Override
  public NodeId self() {
    return session;
  }

  @Override
  public void send(NodeId to, M message) {
    life.sendAs(session, to, message);
  }

  @Override
  public void report(Fact fact) {
    life.reportAs(session, fact);
  }

  @Override
  public Disk disk() {
    return new NamedDisk(session.name(), life.disk());
  }

  @Override
  public Semantics semantics() {
    return life.semantics();
  }

  @Override
  public Topology topology() {
    return life.topology();
  }

  @Override
  public long nanoTime() {
    return life.nanoTime();
  }

  @Override
  public InstantSource clock() {
    return life.clock();
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return life.timer(name, action);
  }

  @Override
  public void defer(Runnable action) {
    life.defer(action);
  }

  @Override
  public RandomGenerator random() {
    return life.random();
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    return life.workers(settings, jobs);
  }

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    return new EmbeddedContext<>(this, wrap);
  }
}

package dev.faultline.protocols.kafka.controller;

import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The context of the controllers' log. It drops the log's facts, so that the fault target {@code
 * leader} and the charts refer to partition leaders.
 */
record QuorumContext<M>(Context<M> outer) implements Context<M> {
  @Override
  public void report(Fact fact) {}

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    return new QuorumContext<>(outer.embed(wrap));
  }

  @Override
  public NodeId self() {
    return outer.self();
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
  public void send(NodeId to, M message) {
    outer.send(to, message);
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return outer.timer(name, action);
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
    return outer.disk();
  }

  @Override
  public Semantics semantics() {
    return outer.semantics();
  }
}

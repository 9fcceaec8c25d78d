package dev.faultline.protocols.kafka.controller;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.trace.Fact;
import dev.faultline.trace.GroupElection;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The context of the controllers' log. It drops the log's facts, so that the fault target {@code
 * leader} and the charts refer to partition leaders. Elections still count for the time to detect.
 */
final class ControllerLogContext<M> extends ForwardingContext<M> {
  private final Context<M> outer;
  private final List<NodeId> controllers;

  ControllerLogContext(Context<M> outer, List<NodeId> controllers) {
    super(outer);
    this.outer = outer;
    this.controllers = controllers;
  }

  @Override
  public void report(Fact fact) {
    GroupElection.of(controllers, fact).ifPresent(outer::report);
  }

  @Override
  public void send(NodeId to, M message) {
    outer.send(to, message);
  }
}

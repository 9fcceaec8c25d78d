package dev.faultline.node;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.function.Function;

/** The context of an additional client session: that of its machine, under another address. */
final class SessionContext<M> extends EmbeddedProtocolContext<M, M> {
  private final NodeIncarnationContext<M> incarnation;
  private final NodeId session;

  SessionContext(NodeIncarnationContext<M> incarnation, NodeId session) {
    super(incarnation, Function.identity());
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
}

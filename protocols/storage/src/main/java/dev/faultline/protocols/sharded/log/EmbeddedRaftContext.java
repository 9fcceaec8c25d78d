package dev.faultline.protocols.sharded.log;

import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.logs.LogMessage.OfRaft;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The context of an embedded log, whose host intercepts its messages, timers and facts. */
public final class EmbeddedRaftContext extends ForwardingContext<LogMessage> {
  private final Context<?> node;
  private final Disk disk;
  private final BiConsumer<NodeId, RaftMessage> messages;
  private final BiFunction<String, Runnable, Timer> timers;
  private final Consumer<Fact> facts;

  public EmbeddedRaftContext(
      Context<?> node,
      Disk disk,
      BiConsumer<NodeId, RaftMessage> messages,
      BiFunction<String, Runnable, Timer> timers,
      Consumer<Fact> facts) {
    super(node);
    this.node = node;
    this.disk = disk;
    this.messages = messages;
    this.timers = timers;
    this.facts = facts;
  }

  BiConsumer<NodeId, RaftMessage> messages() {
    return messages;
  }

  EmbeddedRaftContext sendingTo(BiConsumer<NodeId, RaftMessage> other) {
    return new EmbeddedRaftContext(node, disk, other, timers, facts);
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public void send(NodeId to, LogMessage message) {
    messages.accept(to, ((OfRaft) message).content());
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return timers.apply(name, action);
  }

  @Override
  public void report(Fact fact) {
    facts.accept(fact);
  }
}

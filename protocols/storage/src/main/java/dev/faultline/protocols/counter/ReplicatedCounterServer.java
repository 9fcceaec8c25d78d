package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.counter.CounterMessage.OfLog;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.values.NodeId;

/** A server that keeps counters in a replicated log. */
final class ReplicatedCounterServer implements Node<CounterMessage> {
  private final Context<CounterMessage> context;
  private final Node<LogMessage> log;

  ReplicatedCounterServer(Context<CounterMessage> context, InnerLog innerLog) {
    this.context = context;
    this.log =
        innerLog.server(
            context.embed(OfLog::new), new CounterStateMachine(context), LeaderProgram.NONE);
  }

  @Override
  public void start() {
    context.report(new CounterFact.CountersEmpty());
    log.start();
  }

  @Override
  public void receive(NodeId from, CounterMessage message) {
    if (message instanceof OfLog(LogMessage content)) {
      log.receive(from, content);
    }
  }

  @Override
  public Record view() {
    return log.view();
  }
}

package tally;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tally.TallyService.Operation;
import tally.TallyService.Sum;

final class TallyServer extends DurableServer<Message, TallyServer.Change> {
  /** Requests write Executed records; snapshots consist of the other two. */
  sealed interface Change {}
  record Executed(RequestId id, String key, long sum) implements Change {}
  record Cached(RequestId id, long sum) implements Change {}
  record Value(String key, long sum) implements Change {}

  private final Map<String, Long> sums = new TreeMap<>();
  private final ReplyCache<Long> replies;
  private final TallyRules rules;
  private long pending;

  TallyServer(Context<Message> context, TallyConfig config, TallyRules rules) {
    super(context, config.shared().compactEvery());
    this.replies = new ReplyCache<>(config.sessions());
    this.rules = rules;
  }

  @Override protected void recovered() {
    context.report(new Pending(0));
  }

  @Override protected void handle(NodeId from, Message message) {
    if (message instanceof Message.Request(RequestId id, Operation operation)) {
      if (rules.mustExecute(replies.begin(id))) {
        long sum = operation.after(sums.getOrDefault(operation.key(), 0L));
        log.append(new Executed(id, operation.key(), sum));
      }
      replies.reply(id).ifPresent(sum -> {
        context.report(new Pending(++pending));
        log.whenDurable(() -> {
          context.report(new Pending(--pending));
          context.send(from, new Message.Reply(id, new Sum(sum)));
        });
      });
    }
  }

  @Override protected void apply(Change change) {
    switch (change) {
      case Executed(RequestId id, String key, long sum) -> {
        sums.put(key, sum);
        replies.complete(id, sum);
      }
      case Cached(RequestId id, long sum) -> replies.complete(id, sum);
      case Value(String key, long sum) -> sums.put(key, sum);
    }
  }

  @Override protected List<Change> snapshot() {
    List<Change> changes = replies.snapshot(Cached::new);
    sums.forEach((key, sum) -> changes.add(new Value(key, sum)));
    return changes;
  }
}

package leased;

import leased.Event.*;
import leased.Message.*;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Serves clients for one term. It stores nothing itself: it replicates to its own server too. */
final class Leader {
  /** A reply that must wait until a majority has stored this version. */
  private record Pending(long version, NodeId client, Reply reply) {}

  private static final Comparator<Ack> OLDEST_FIRST =
      Comparator.comparingLong(Ack::sentAt).thenComparingLong(Ack::version);

  private final Context<Message> context;
  private final Config config;
  private final List<NodeId> servers;
  private final int majority;
  private final long term;
  private final Timer heartbeat;
  private final ReplyCache<RegisterResult> replies = new ReplyCache<>();
  private final Queue<Pending> pending = new ArrayDeque<>();
  private final Map<NodeId, Ack> acks = new TreeMap<>();
  private long version;
  private Optional<String> value;
  /** The latest acknowledgement that a majority has sent, or followed with a later one. */
  private Optional<Ack> confirmed = Optional.empty();

  Leader(Context<Message> context, Config config, List<NodeId> servers, int majority, long term, State newest) {
    this.context = context;
    this.config = config;
    this.servers = servers;
    this.majority = majority;
    this.term = term;
    this.heartbeat = context.timer("heartbeat", this::replicate);
    this.version = newest.version();
    this.value = newest.value();
    newest.replies().forEach(reply -> replies.complete(reply.id(), reply.result()));
    context.report(new BecameLeader(term));
    replicate();
  }

  void resign() {
    heartbeat.cancel();
    context.report(new Resigned());
  }

  void onRequest(NodeId client, Request request) {
    RequestId id = request.id();
    if (request.operation() instanceof RegisterOperation.Read && holdsLease()) {
      context.report(new ReadLocally(term));
      pending.add(new Pending(version, client, new Reply(id, execute(request.operation()))));
    } else {
      // Without a lease, even a read needs a majority to confirm that this server still leads.
      if (replies.begin(id)) {
        replies.complete(id, execute(request.operation()));
        version++;
        replicate();
      }
      replies.reply(id).ifPresent(result -> pending.add(new Pending(version, client, new Reply(id, result))));
    }
    sendConfirmedReplies();
  }

  void onAck(NodeId server, Ack ack) {
    acks.merge(server, ack, BinaryOperator.maxBy(OLDEST_FIRST));
    confirmed = acks.values().stream().sorted(OLDEST_FIRST.reversed()).skip(majority - 1).findFirst();
    sendConfirmedReplies();
  }

  /** The lease counts from the sending, and is shortened in case this clock is slow and the others fast. */
  private boolean holdsLease() {
    long length = Lease.length(config.lease(), config.clockError()).toNanos();
    return confirmed.isPresent() && context.nanoTime() - confirmed.get().sentAt() < length;
  }

  private void replicate() {
    State state = new State(term, version, value, List.copyOf(replies.snapshot(Reply::new)));
    servers.forEach(server -> context.send(server, new Replicate(state, context.nanoTime())));
    heartbeat.restart(config.lease().dividedBy(4));
  }

  private void sendConfirmedReplies() {
    while (confirmed.isPresent() && !pending.isEmpty() && pending.peek().version() <= confirmed.get().version()) {
      Pending next = pending.remove();
      context.send(next.client(), next.reply());
    }
  }

  private RegisterResult execute(RegisterOperation operation) {
    return switch (operation) {
      case RegisterOperation.Read() -> new RegisterResult.Found(value);
      case RegisterOperation.Write(String next) -> {
        value = Optional.of(next);
        yield new RegisterResult.Written();
      }
      case RegisterOperation.CompareAndSet(String expected, String next) -> {
        boolean matched = value.equals(Optional.of(expected));
        value = matched ? Optional.of(next) : value;
        yield new RegisterResult.Swapped(matched);
      }
    };
  }
}

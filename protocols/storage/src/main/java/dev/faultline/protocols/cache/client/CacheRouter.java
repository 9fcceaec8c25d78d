package dev.faultline.protocols.cache.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.cache.CacheFact.CacheUnreachable;
import dev.faultline.protocols.cache.CacheMessage;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Sends a client's requests to the cache nodes, times them out, and ejects nodes that fail. */
final class CacheRouter {
  private final Context<CacheMessage> context;
  private final CacheSetup setup;
  private final TimerQueue<Long> timeouts;
  private final TimerQueue<NodeId> ejections;

  /** The requests that await a reply, by number; never iterated. */
  private final Map<Long, Pending> pending = new HashMap<>();

  private record Pending(NodeId node, Consumer<CacheMessage> onReply, Runnable onFailure) {}

  CacheRouter(Context<CacheMessage> context, CacheSetup setup) {
    this.context = context;
    this.setup = setup;
    this.timeouts = new TimerQueue<>(context, "cache timeout", this::fail);
    this.ejections = new TimerQueue<>(context, "cache ejection", node -> {});
  }

  NodeId nodeOf(String key) {
    return setup.nodeOf(key, node -> !ejections.isSet(node));
  }

  /** Numbers are random, so that a reply to an earlier incarnation matches no request. */
  long newCallNumber() {
    return context.random().nextLong();
  }

  void ask(NodeId node, CacheMessage request, Consumer<CacheMessage> onReply, Runnable onFailure) {
    pending.put(request.call(), new Pending(node, onReply, onFailure));
    timeouts.set(request.call(), setup.config().timeout());
    context.send(node, request);
  }

  void receive(CacheMessage reply) {
    Pending request = pending.remove(reply.call());
    if (request != null) {
      timeouts.cancel(reply.call());
      request.onReply().accept(reply);
    }
  }

  /** Gives up on a request that timed out or whose connection was refused. */
  void fail(long call) {
    Pending request = pending.remove(call);
    if (request != null) {
      timeouts.cancel(call);
      context.report(new CacheUnreachable(request.node()));
      setup.config().ejectFor().ifPresent(time -> ejections.set(request.node(), time));
      request.onFailure().run();
    }
  }
}

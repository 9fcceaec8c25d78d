package dev.faultline.protocols.sharded.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Lookup;
import dev.faultline.protocols.sharded.ShardMessage.NotLeader;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.ShardMessage.Request;
import dev.faultline.protocols.sharded.ShardMessage.Response;
import dev.faultline.protocols.sharded.ShardMessage.WrongShard;
import dev.faultline.protocols.sharded.client.ClientFact.HedgeSent;
import dev.faultline.protocols.sharded.client.Router.Part;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.InitialRoutes;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Sends the parts of operations to their shards, and retries, reroutes and hedges them. */
final class ShardRequestSender {
  private final Context<ShardMessage> context;
  private final ShardedConfig config;
  private final List<NodeId> directory;
  private final InitialRoutes initial;
  private final RouteCache routes;
  private final Router router;
  private final RequestIdAllocator ids;
  private final BiConsumer<ShardRequestAttempts, TableResult> answered;
  private final Optional<HedgeDelay> hedgeDelay;
  private final TimerQueue<ShardRequestAttempts> retries;
  private final TimerQueue<ShardRequestAttempts> hedges;

  private final Map<RequestId, ShardRequestAttempts> calls = new LinkedHashMap<>();

  /** Never iterated. */
  private final Map<List<NodeId>, NodeId> leaders = new HashMap<>();

  ShardRequestSender(
      Context<ShardMessage> context,
      ShardedConfig config,
      List<NodeId> directory,
      InitialRoutes shards,
      RequestIdAllocator ids,
      BiConsumer<ShardRequestAttempts, TableResult> answered) {
    this.context = context;
    this.config = config;
    this.directory = directory;
    this.initial = shards;
    this.routes = new RouteCache(shards);
    this.router = new Router(new Partitioner(config), routes);
    this.ids = ids;
    this.answered = answered;
    this.hedgeDelay = config.hedging().filter(any -> config.replicas() > 1).map(HedgeDelay::new);
    this.retries = new TimerQueue<>(context, "retry", this::retry);
    this.hedges = new TimerQueue<>(context, "hedge", this::hedge);
  }

  /** Starts an operation. It has a subject only if it needs a single shard. */
  void scatter(TableOperation operation, PendingTableOperation parent) {
    List<Part> parts = router.route(operation);
    if (parts.size() == 1) {
      label(parent, parts.getFirst().shard());
    }
    parts.forEach(part -> start(part, parent));
  }

  void close(ShardRequestAttempts call) {
    calls.remove(call.id);
    call.parent.calls.remove(call);
    retries.cancel(call);
    hedges.cancel(call);
  }

  void learn(List<Shard> shards) {
    shards.forEach(routes::learn);
  }

  void receive(NodeId from, Response response) {
    ShardRequestAttempts call = calls.get(response.id());
    if (call == null) {
      return;
    }
    boolean isAwaited =
        !call.isBackingOff
            && from.equals(call.target)
            && response.shard().equals(call.part.shard());
    switch (response) {
      case Reply reply -> onReply(call, from, reply);
      case NotLeader refusal -> {
        if (isAwaited) {
          onNotLeader(call, refusal.hint());
        }
      }
      case WrongShard refusal -> {
        learn(refusal.newer());
        if (!reroute(call) && isAwaited) {
          call.parent.labels.error("WrongShard");
          backOff(call);
        }
      }
    }
  }

  void onRefused(NodeId server, Request request) {
    ShardRequestAttempts call = calls.get(request.id());
    if (call != null) {
      avoid(server, call);
    }
  }

  void onDisconnected(NodeId server) {
    calls.values().forEach(call -> avoid(server, call));
  }

  /** Turns to the next replica if the call awaits a server that cannot answer any more. */
  private void avoid(NodeId server, ShardRequestAttempts call) {
    if (!call.isBackingOff && call.target.equals(server)) {
      leaveTarget(call);
      backOff(call);
    }
  }

  private void label(PendingTableOperation operation, Shard shard) {
    operation.labels.subject(initial.subject(shard));
  }

  private void start(Part part, PendingTableOperation parent) {
    List<NodeId> replicas = part.shard().replicas();
    ShardRequestAttempts call =
        new ShardRequestAttempts(
            parent.writeId.orElseGet(ids::forRead),
            part,
            parent,
            leaders.getOrDefault(replicas, replicas.getFirst()),
            context.nanoTime());
    calls.put(call.id, call);
    parent.calls.add(call);
    attempt(call);
    if (call.isRead()) {
      hedgeDelay.flatMap(HedgeDelay::current).ifPresent(delay -> hedges.set(call, delay));
    }
  }

  private void onReply(ShardRequestAttempts call, NodeId from, Reply reply) {
    if (!call.isHedged) {
      leaders.put(reply.shard().replicas(), from);
    }
    if (call.isRead()) {
      hedgeDelay.ifPresent(delay -> delay.observe(context.nanoTime() - call.startedNanos));
    }
    close(call);
    answered.accept(call, reply.result());
  }

  /** Follows one hint at a time, because stale hints may form a cycle. */
  private void onNotLeader(ShardRequestAttempts call, Optional<NodeId> hint) {
    if (hint.isPresent() && !call.followsHint) {
      call.followsHint = true;
      call.target = hint.get();
      leaders.put(call.replicas(), call.target);
      attempt(call);
    } else {
      call.parent.labels.error("NotLeader");
      call.rotate();
      backOff(call);
    }
  }

  private void backOff(ShardRequestAttempts call) {
    lookUp(call);
    call.isBackingOff = true;
    retries.set(call, call.nextBackoff(config.clientRetry()));
  }

  private void retry(ShardRequestAttempts call) {
    if (reroute(call)) {
      return;
    }
    if (!call.isBackingOff) {
      call.countTimeout();
      leaveTarget(call);
      // The shard may have left replicas that are gone for good.
      lookUp(call);
    }
    attempt(call);
  }

  private void leaveTarget(ShardRequestAttempts call) {
    NodeId silent = call.target;
    call.rotate();
    if (leaders.getOrDefault(call.replicas(), silent).equals(silent)) {
      leaders.put(call.replicas(), call.target);
    }
  }

  /** Replaces a call whose route has changed; returns whether it did. */
  private boolean reroute(ShardRequestAttempts call) {
    List<Part> parts = router.reroute(call.part);
    if (parts.equals(List.of(call.part))) {
      return false;
    }
    close(call);
    if (parts.size() == 1 && !call.parent.labels.subjects().isEmpty()) {
      label(call.parent, parts.getFirst().shard());
    }
    parts.forEach(part -> start(part, call.parent));
    return true;
  }

  private void lookUp(ShardRequestAttempts call) {
    context.send(anyOf(directory), new Lookup(call.part.shard().group(), call.part.interval()));
  }

  private void attempt(ShardRequestAttempts call) {
    call.isBackingOff = false;
    context.send(call.target, request(call, false));
    retries.set(call, call.timeout(config.clientRetry()));
  }

  private void hedge(ShardRequestAttempts call) {
    call.isHedged = true;
    context.report(new HedgeSent());
    context.send(
        anyOf(call.replicas().stream().filter(node -> !node.equals(call.target)).toList()),
        request(call, true));
  }

  private NodeId anyOf(List<NodeId> nodes) {
    return nodes.get(context.random().nextInt(nodes.size()));
  }

  private Request request(ShardRequestAttempts call, boolean isHedge) {
    TableOperation operation = call.part.operation();
    int values = operation instanceof CompareAndSet ? 2 : operation instanceof Put ? 1 : 0;
    return new Request(
        call.id,
        call.part.shard(),
        operation,
        isHedge,
        ShardMessage.HEADER_BYTES + values * config.table().valueSize().bytes());
  }
}

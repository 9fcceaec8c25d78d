package com.example.handoff;

import com.example.handoff.Coordinator.Assignment;
import com.example.handoff.Message.Freeze;
import com.example.handoff.Message.Reply;
import com.example.handoff.Message.Transfer;
import com.example.handoff.Shard.Phase;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serves the shards that it owns, and hands them over when the coordinator says so. */
final class ShardServer extends DurableServer<Message, ShardServer.Change> {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  sealed interface Change {}

  record Executed(String key, Optional<String> value, Reply reply) implements Change {}

  record Entered(int shard, long epoch, Phase phase) implements Change {}

  record Installed(Transfer contents, Phase phase) implements Change {}

  record Opened(int shard, long epoch) implements Fact {}

  private final NodeId coordinator;
  private final HandoffRules rules;
  private final List<Shard> shards = new ArrayList<>();
  private final Timer heartbeat;
  private int requests;

  ShardServer(
      Context<Message> context,
      NodeId coordinator,
      List<Assignment> initial,
      int compactEvery,
      HandoffRules rules) {
    super(context, compactEvery);
    this.coordinator = coordinator;
    this.rules = rules;
    this.heartbeat = context.timer("heartbeat", this::reportLoad);
    for (Assignment assignment : initial) {
      Shard shard = new Shard(assignment.owner());
      shard.phase = assignment.owner().equals(context.self()) ? Phase.SERVING : Phase.ABSENT;
      shards.add(shard);
    }
  }

  @Override
  protected void recovered() {
    reportLoad();
  }

  private void reportLoad() {
    context.send(coordinator, new Message.Load(requests));
    requests = 0;
    heartbeat.restart(HEARTBEAT);
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Message.Request(RequestId id, KvOperation operation) -> serve(from, id, operation);
      case Freeze freeze -> freeze(freeze);
      case Transfer transfer -> stage(transfer);
      case Message.Table table -> table.assignments().forEach(this::obey);
      default -> throw new IllegalArgumentException("not for a server: " + message);
    }
  }

  private void serve(NodeId client, RequestId id, KvOperation operation) {
    Shard shard = shardOf(operation.key());
    if (shard.phase != Phase.SERVING) {
      context.send(
          client,
          new Message.Redirect(
              id, Optional.of(shard.ownerHint).filter(owner -> shard.phase == Phase.ABSENT)));
      return;
    }
    requests++;
    if (shard.replies.begin(id)) {
      log.append(execute(id, operation, Optional.ofNullable(shard.values.get(operation.key()))));
    }
    shard.replies.reply(id).ifPresent(result -> sendWhenDurable(client, new Reply(id, result)));
  }

  private static Executed execute(RequestId id, KvOperation operation, Optional<String> old) {
    return switch (operation) {
      case KvOperation.Get(String key) ->
          new Executed(key, old, new Reply(id, new KvResult.Found(old)));
      case KvOperation.Put(String key, String value) ->
          new Executed(key, Optional.of(value), new Reply(id, new KvResult.Written()));
      case KvOperation.Append(String key, String value) ->
          new Executed(
              key, Optional.of(old.orElse("") + value), new Reply(id, new KvResult.Written()));
      case KvOperation.CompareAndSet(String key, String expected, String value) -> {
        boolean matches = old.equals(Optional.of(expected));
        yield new Executed(
            key, matches ? Optional.of(value) : old, new Reply(id, new KvResult.Swapped(matches)));
      }
    };
  }

  private void freeze(Freeze freeze) {
    Shard shard = shards.get(freeze.shard());
    // Only the owner gets a Freeze, so it also settles an earlier move whose outcome was lost.
    if (freeze.epoch() > shard.epoch) {
      Entered frozen = new Entered(freeze.shard(), freeze.epoch(), Phase.FROZEN);
      if (rules.logsFreeze()) {
        log.append(frozen);
      } else {
        apply(frozen);
      }
    }
    if (freeze.epoch() == shard.epoch && shard.phase == Phase.FROZEN) {
      sendWhenDurable(freeze.target(), rules.handedOver(shard.export(freeze.shard())));
    }
  }

  private void stage(Transfer transfer) {
    Shard shard = shards.get(transfer.shard());
    if (transfer.epoch() > shard.epoch) {
      log.append(new Installed(transfer, Phase.STAGED));
    }
    if (transfer.epoch() == shard.epoch && shard.phase == Phase.STAGED) {
      Message staged = new Message.Staged(transfer.shard(), transfer.epoch());
      if (rules.syncsBeforeStaged()) {
        sendWhenDurable(coordinator, staged);
      } else {
        log.sync(() -> {});
        context.send(coordinator, staged);
      }
    }
  }

  private void obey(Assignment assignment) {
    Shard shard = shards.get(assignment.shard());
    if (assignment.epoch() < shard.epoch) {
      return;
    }
    shard.ownerHint = assignment.owner();
    Phase phase = assignment.owner().equals(context.self()) ? Phase.SERVING : Phase.ABSENT;
    if (assignment.epoch() > shard.epoch || phase != shard.phase) {
      // This needs no sync: if a crash loses it, the next table repeats it.
      log.append(new Entered(assignment.shard(), assignment.epoch(), phase));
      if (phase == Phase.SERVING) {
        context.report(new Opened(assignment.shard(), assignment.epoch()));
      }
    }
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Executed(String key, Optional<String> value, Reply reply) -> {
        Shard shard = shardOf(key);
        value.ifPresent(present -> shard.values.put(key, present));
        shard.replies.complete(reply.id(), reply.result());
      }
      case Entered(int number, long epoch, Phase phase) -> {
        Shard shard = shards.get(number);
        shard.epoch = epoch;
        shard.phase = phase;
        if (phase == Phase.ABSENT) {
          shard.clear();
        }
      }
      case Installed(Transfer contents, Phase phase) -> {
        Shard shard = shards.get(contents.shard());
        shard.epoch = contents.epoch();
        shard.phase = phase;
        shard.clear();
        contents.values().forEach(entry -> shard.values.put(entry.key(), entry.value()));
        contents.replies().forEach(reply -> shard.replies.complete(reply.id(), reply.result()));
      }
    }
  }

  @Override
  protected List<Change> snapshot() {
    List<Change> changes = new ArrayList<>();
    for (int number = 0; number < shards.size(); number++) {
      Shard shard = shards.get(number);
      if (rules.belongsInSnapshot(shard.phase)) {
        changes.add(new Installed(shard.export(number), shard.phase));
      }
    }
    return changes;
  }

  private Shard shardOf(String key) {
    return shards.get(Math.floorMod(key.hashCode(), shards.size()));
  }

  private void sendWhenDurable(NodeId to, Message message) {
    log.whenDurable(() -> context.send(to, message));
  }
}

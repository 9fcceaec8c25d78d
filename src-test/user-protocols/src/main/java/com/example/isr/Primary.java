package com.example.isr;

import com.example.isr.Checks.Committed;
import com.example.isr.Msg.Ack;
import com.example.isr.Msg.Change;
import com.example.isr.Msg.Config;
import com.example.isr.Msg.Done;
import com.example.isr.Msg.Entry;
import com.example.isr.Msg.Prepare;
import com.example.isr.Msg.Request;
import com.example.isr.Msg.Transfer;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.service.KvOperation;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One term as the primary. It starts by transferring its state to every other replica. */
final class Primary {
  /** Committed entries that are kept, so that a transfer need not be repeated under load. */
  private static final int RETAINED = 64;

  private static final class Backup {
    long acked = -1;
    long leasedAt;
  }

  private record Waiting(long seq, NodeId client, Done done) {}

  private final Replica replica;
  private final Store store;
  private final Context<Msg> context;
  private final DurableState<Change> log;
  private final long term;
  private final Map<NodeId, Backup> backups = new TreeMap<>();
  private final NavigableMap<Long, Entry> tail = new TreeMap<>();
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private long durable;
  private long committed = -1; // Inherited entries too must reach all backups first.

  Primary(Replica replica, Context<Msg> context, DurableState<Change> log) {
    this.replica = replica;
    this.context = context;
    this.log = log;
    store = replica.store;
    term = replica.config.term();
    durable = store.seq;
    replica.replicas.forEach(node -> backups.put(node, new Backup()));
    backups.remove(context.self());
    backups.values().forEach(backup -> backup.leasedAt = context.nanoTime());
  }

  void tick() {
    backups.forEach(this::replicate);
    var slow = backups.keySet().stream().filter(node -> expired(backup(node))).toList();
    reconfigure(replica.config.isr().stream().filter(node -> !slow.contains(node)).toList());
    commit();
  }

  void serve(NodeId client, Request request) {
    if (request.op() instanceof KvOperation.Get) {
      // Without every lease there may be another primary. The client will retry.
      if (required().allMatch(backup -> backup.acked >= 0 && !expired(backup))) {
        Done done = store.evaluate(request).done();
        if (replica.bug == Bug.DIRTY_READ) {
          context.send(client, done);
        } else {
          waiting.add(new Waiting(store.seq, client, done));
        }
      }
    } else {
      if (store.replies.begin(request.id())) {
        prepare(store.evaluate(request));
      }
      var done = store.replies.reply(request.id()).map(result -> new Done(request.id(), result));
      done.ifPresent(reply -> waiting.add(new Waiting(store.seq, client, reply)));
    }
    commit();
  }

  private void prepare(Entry entry) {
    log.append(entry);
    tail.put(entry.seq(), entry);
    backups.forEach((node, backup) -> {
      if (backup.acked >= 0 && !expired(backup)) {
        replicate(node, backup);
      }
    });
    log.whenDurable(() -> {
      durable = entry.seq();
      commit();
    });
  }

  private void replicate(NodeId node, Backup backup) {
    long now = context.nanoTime();
    if (backup.acked < store.seq - tail.size()) {
      context.send(node, new Transfer(replica.config, now, store.image(term)));
    } else {
      var entries = List.copyOf(tail.tailMap(backup.acked, false).values());
      context.send(node, new Prepare(replica.config, now, entries));
    }
  }

  void onAck(NodeId node, Ack ack) {
    Backup backup = backup(node);
    long leasedAt = replica.bug == Bug.LEASE_FROM_ACK ? context.nanoTime() : ack.sentAt();
    backup.leasedAt = Math.max(backup.leasedAt, leasedAt);
    backup.acked = Math.max(backup.acked, ack.seq());
    if (!replica.config.isr().contains(node) && backup.acked >= committed && !expired(backup)) {
      reconfigure(Stream.concat(replica.config.isr().stream(), Stream.of(node)).toList());
    }
    commit();
  }

  private void reconfigure(List<NodeId> isr) {
    if (replica.pending == null && !isr.equals(replica.config.isr())) {
      replica.propose(new Config(replica.config.version() + 1, term, context.self(), isr));
    }
  }

  /** The backups that the master could promote: those of the current and the proposed set. */
  private Stream<Backup> required() {
    List<NodeId> current = replica.config.isr();
    List<NodeId> next = replica.pending == null ? current : replica.pending.isr();
    var nodes =
        switch (replica.bug) {
          case EARLY_SHRINK -> next.stream();
          case LATE_EXPAND -> current.stream();
          default -> Stream.concat(current.stream(), next.stream());
        };
    return nodes.filter(backups::containsKey).map(this::backup);
  }

  private Backup backup(NodeId node) {
    return Objects.requireNonNull(backups.get(node));
  }

  private boolean expired(Backup backup) {
    return context.nanoTime() - backup.leasedAt >= replica.settings.lease().toNanos();
  }

  private void commit() {
    if (replica.config.term() != term) {
      return; // Deposed during a sync.
    }
    long stored = required().mapToLong(backup -> backup.acked).reduce(durable, Math::min);
    if (stored > committed) {
      for (Entry entry : tail.subMap(committed, false, stored, true).values()) {
        context.report(new Committed(term, entry.seq(), entry.done().id()));
      }
      committed = stored;
      tail.headMap(committed - RETAINED).clear();
    }
    while (!waiting.isEmpty() && waiting.getFirst().seq() <= committed) {
      Waiting first = waiting.removeFirst();
      context.send(first.client(), first.done());
    }
  }
}

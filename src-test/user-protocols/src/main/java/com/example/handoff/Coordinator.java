package com.example.handoff;

import com.example.handoff.Message.Freeze;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides who owns each shard, and runs one move at a time. */
final class Coordinator extends DurableServer<Message, Coordinator.Change> {
  private static final Duration REBALANCE_EVERY = Duration.ofMillis(500);
  private static final Duration RESEND_AFTER = Duration.ofMillis(100);
  private static final Duration MOVE_TIMEOUT = Duration.ofMillis(300);

  sealed interface Change {}

  record Started(Freeze move) implements Change {}

  /**
   * The outcome of a move. One that was aborted leaves the shard with its owner, in the new epoch.
   */
  record Assignment(int shard, long epoch, NodeId owner) implements Change {}

  record MoveStarted(int shard, long epoch, NodeId target) implements Fact {}

  record MoveAborted(int shard, long epoch) implements Fact {}

  private final List<NodeId> servers;
  private final HandoffRules rules;
  private final List<Assignment> table;
  private final Timer rebalance;
  private final Timer resend;
  private final Timer deadline;

  /** The requests of this period. A server that has been silent is missing, and is left alone. */
  private final Map<NodeId, Integer> loads = new TreeMap<>();

  private @Nullable Freeze move;

  Coordinator(
      Context<Message> context,
      List<NodeId> servers,
      List<Assignment> initial,
      int compactEvery,
      HandoffRules rules) {
    super(context, compactEvery);
    this.servers = servers;
    this.rules = rules;
    this.table = new ArrayList<>(initial);
    this.rebalance = context.timer("rebalance", this::rebalance);
    this.resend = context.timer("resend", this::sendFreeze);
    this.deadline = context.timer("move timeout", this::abort);
  }

  @Override
  protected void recovered() {
    rebalance.restart(REBALANCE_EVERY);
    if (move != null) {
      deadline.restart(MOVE_TIMEOUT);
      sendFreeze();
    }
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Message.Load(int requests) -> {
        loads.merge(from, requests, Integer::sum);
        publish(List.of(from));
      }
      case Message.Staged staged -> {
        if (move != null && rules.confirms(staged, move)) {
          log.append(new Assignment(move.shard(), move.epoch(), from));
          publish(servers);
        }
      }
      default -> throw new IllegalArgumentException("not for the coordinator: " + message);
    }
  }

  private void rebalance() {
    rebalance.restart(REBALANCE_EVERY);
    if (move == null && !loads.isEmpty()) {
      var busiest = Collections.max(loads.entrySet(), Map.Entry.comparingByValue());
      var idlest = Collections.min(loads.entrySet(), Map.Entry.comparingByValue());
      if (busiest.getValue() > idlest.getValue()) {
        // The shard that has stayed longest, so that no shard is frozen in every period.
        table.stream()
            .filter(assignment -> assignment.owner().equals(busiest.getKey()))
            .min(Comparator.comparingLong(Assignment::epoch))
            .ifPresent(assignment -> startMove(assignment.shard(), idlest.getKey()));
      }
    }
    loads.clear();
  }

  private void startMove(int shard, NodeId target) {
    long epoch = table.stream().mapToLong(Assignment::epoch).max().orElseThrow() + 1;
    log.append(new Started(new Freeze(shard, epoch, target)));
    log.whenDurable(() -> context.report(new MoveStarted(shard, epoch, target)));
    deadline.restart(MOVE_TIMEOUT);
    sendFreeze();
  }

  /** A repeated Freeze makes both servers repeat their steps, so they need no timers for a move. */
  private void sendFreeze() {
    Freeze freeze = move;
    if (freeze != null) {
      NodeId owner = table.get(freeze.shard()).owner();
      log.whenDurable(() -> context.send(owner, freeze));
      resend.restart(RESEND_AFTER);
    }
  }

  /** Gives the shard back to its owner, so that an unreachable target cannot keep it frozen. */
  private void abort() {
    if (move != null) {
      Assignment unchanged =
          new Assignment(move.shard(), move.epoch(), table.get(move.shard()).owner());
      if (rules.logsAbort()) {
        log.append(unchanged);
      } else {
        apply(unchanged);
      }
      context.report(new MoveAborted(unchanged.shard(), unchanged.epoch()));
      publish(servers);
    }
  }

  private void publish(List<NodeId> receivers) {
    Message current = new Message.Table(List.copyOf(table));
    log.whenDurable(() -> receivers.forEach(server -> context.send(server, current)));
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Started started -> move = started.move();
      case Assignment assignment -> {
        table.set(assignment.shard(), assignment);
        move = null;
      }
    }
  }

  @Override
  protected List<Change> snapshot() {
    List<Change> changes = new ArrayList<>(table);
    if (move != null) {
      changes.add(new Started(move));
    }
    return changes;
  }
}

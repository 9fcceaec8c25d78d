package com.example.workqueue;

import com.example.workqueue.Message.Row;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the balances. Opening an account fences off every worker with an older token. */
final class ResultStore extends DurableServer<Message, ResultStore.Event> {
  private static final Row EMPTY = new Row(0, 0, 0);

  sealed interface Event {}

  record FenceRaised(String account, long token) implements Event {}

  record Written(String account, Row row) implements Event {}

  private final Rules rules;
  private final Map<String, Row> rows = new TreeMap<>();
  private final Map<String, Long> fences = new TreeMap<>();

  ResultStore(Context<Message> context, int compactEvery, Rules rules) {
    super(context, compactEvery);
    this.rules = rules;
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Message.Open(String account, long token) when token < fences.getOrDefault(account, 0L) ->
          reply(from, account, new Message.Fenced(token));
      case Message.Open(String account, long token) -> {
        rules.raiseFence(new FenceRaised(account, token), log::append, this::apply);
        reply(from, account, new Message.Opened(token, rows.getOrDefault(account, EMPTY)));
      }
      case Message.Commit(String account, Row row) -> {
        if (row.token() >= fences.getOrDefault(account, 0L)) {
          log.append(new Written(account, row));
        }
        boolean stored = row.equals(rows.get(account));
        reply(
            from,
            account,
            stored ? new Message.Committed(row.token()) : new Message.Fenced(row.token()));
      }
      default -> throw new IllegalArgumentException("not for the store: " + message);
    }
  }

  private void reply(NodeId worker, String account, Message reply) {
    Row row = rows.get(account);
    log.whenDurable(() -> {
      if (row != null) {
        context.report(new Audit.Stored(account, row));
      }
      context.send(worker, reply);
    });
  }

  @Override
  protected void apply(Event event) {
    switch (event) {
      case FenceRaised(String account, long token) -> fences.merge(account, token, Math::max);
      case Written(String account, Row row) -> {
        rows.put(account, row);
        fences.merge(account, row.token(), Math::max);
      }
    }
  }

  @Override
  protected List<Event> snapshot() {
    List<Event> events = new ArrayList<>();
    rows.forEach((account, row) -> events.add(new Written(account, row)));
    fences.forEach((account, token) -> events.add(new FenceRaised(account, token)));
    return events;
  }
}

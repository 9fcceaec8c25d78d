package dev.faultline.protocols.cache.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Passes operations to the store's client, and reports them so that the store can be checked. */
final class BackingStoreClient {
  private final Context<?> context;
  private final Client<?, Object, Object> client;
  private final TimerQueue<RequestId> deadlines;

  /** The callbacks of the open operations; never iterated. */
  private final Map<RequestId, Consumer<Outcome<Object>>> open = new HashMap<>();

  BackingStoreClient(Context<?> context, Client<?, Object, Object> client) {
    this.context = context;
    this.client = client;
    this.deadlines =
        new TimerQueue<>(context, "database timeout", id -> complete(id, new Outcome.Unknown<>()));
  }

  /** Calls {@code then} exactly once, at the call's deadline at the latest. */
  void execute(PendingCacheOperation call, Consumer<Outcome<Object>> then) {
    if (call.isOverdue()) {
      then.accept(new Outcome.Failed<>("it timed out before it reached the database"));
      return;
    }
    open.put(call.id(), then);
    deadlines.set(call.id(), Duration.ofNanos(call.remainingNanos()));
    context.report(new DatabaseCalled(call.id(), call.operation()));
    client.invoke(
        call.operation(),
        call.remainingNanos(),
        call.labels(),
        outcome -> complete(call.id(), outcome));
  }

  private void complete(RequestId id, Outcome<Object> outcome) {
    Consumer<Outcome<Object>> then = open.remove(id);
    if (then != null) {
      deadlines.cancel(id);
      context.report(new DatabaseReturned(id, outcome));
      then.accept(outcome);
    }
  }
}

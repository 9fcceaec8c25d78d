package dev.faultline.protocols.cache.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.servicelevel.OperationLabels;
import java.util.function.Consumer;

/** An open operation of the application. Its deadline is by the client's clock. */
record PendingCacheOperation(
    Context<?> context,
    RequestId id,
    Object operation,
    long deadline,
    OperationLabels labels,
    Consumer<Outcome<Object>> done) {
  long remainingNanos() {
    return deadline - context.nanoTime();
  }

  boolean isOverdue() {
    return remainingNanos() <= 0;
  }

  void finish(Outcome<Object> outcome, AnswerSource source) {
    context.report(new CallFinished(id, operation, outcome, source));
    if (!isOverdue()) {
      done.accept(outcome);
    }
  }
}

package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.client.TimerQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reconciliation job of one server. At each interval of a step it compensates the late and
 * duplicate executions of that step. Its timer runs only while there are any, so that a run can
 * become quiescent.
 */
final class ReconciliationJob {
  private final Context<?> context;
  private final StepLedger books;
  private final Consumer<Entry> write;
  private final Runnable onRefund;
  private final long start;

  /** Null until a step has to be reconciled. */
  private @Nullable TimerQueue<Step> jobs;

  ReconciliationJob(
      Context<?> context, StepLedger books, Consumer<Entry> write, Runnable onRefund) {
    this.context = context;
    this.books = books;
    this.write = write;
    this.onRefund = onRefund;
    this.start = context.nanoTime();
  }

  /** Schedules the step's next job, if it has one. Intervals count from the server's start. */
  void schedule(Step step) {
    if (step.reconcileEvery().isPresent()) {
      if (jobs == null) {
        jobs = new TimerQueue<>(context, "reconciliation", this::reconcile);
      }
      if (!jobs.isSet(step)) {
        long interval = step.reconcileEvery().get().toNanos();
        jobs.set(step, Duration.ofNanos(interval - (context.nanoTime() - start) % interval));
      }
    }
  }

  private void reconcile(Step step) {
    for (Entry effect : List.copyOf(books.toReconcile())) {
      if (effect.step().equals(step.name())) {
        write.accept(
            StepExecutor.happensWith(step.undoFails(), context)
                ? books.next(effect.id(), step.name(), State.UNRECONCILED, Optional.empty())
                : books.next(
                    effect.id(), step.name(), State.RECONCILED, effect.shift().map(this::refund)));
      }
    }
    onRefund.run();
  }

  private Shift refund(Shift taken) {
    long found = books.left(taken.shelf());
    return new Shift(taken.shelf(), taken.taken(), found, found + taken.taken());
  }
}

package dev.faultline.protocols.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.workload.Client;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that runs one {@linkplain MultiStepOperation multi-step operation} at a time, each to
 * its end. The next operation waits, and never starts if it is abandoned first, so no backlog
 * builds up while servers are unavailable.
 *
 * @param <M> the protocol's messages
 * @param <O> the service's operations
 * @param <R> the service's results
 */
public abstract class MultiStepClient<M, O, R> implements Client<M, O, R> {
  private final Timer timeout;
  private @Nullable MultiStepOperation<R> running;
  private @Nullable Waiting<O, R> waiting;

  private record Waiting<O, R>(O operation, Consumer<Outcome<R>> done) {}

  protected MultiStepClient(Context<?> context) {
    timeout = context.timer("time limit", this::giveUp);
  }

  /** Starts an operation, which must eventually call {@link MultiStepOperation#end}. */
  protected abstract void run(O operation, MultiStepOperation<R> running);

  /**
   * Gets the labels of an operation when it is invoked, which may be before it runs: the errors
   * that hold up an earlier operation hold up this one too.
   */
  protected void reportErrorsTo(OperationLabels labels) {}

  @Override
  public final void invoke(O operation, Consumer<Outcome<R>> done) {
    timeout.cancel();
    giveUp();
    waiting = new Waiting<>(operation, done);
    startNext();
  }

  @Override
  public final void invoke(O operation, long timeoutNanos, Consumer<Outcome<R>> done) {
    invoke(operation, done);
    if (running != null) {
      timeout.restart(timeoutNanos);
    }
  }

  @Override
  public final void invoke(
      O operation, long timeoutNanos, OperationLabels labels, Consumer<Outcome<R>> done) {
    reportErrorsTo(labels);
    Client.super.invoke(operation, timeoutNanos, labels, done);
  }

  private void giveUp() {
    waiting = null;
    if (running != null) {
      running.giveUp();
    }
  }

  private void startNext() {
    if (running == null && waiting != null) {
      Waiting<O, R> next = waiting;
      waiting = null;
      running = new MultiStepOperation<>(next.done(), this::ended);
      run(next.operation(), running);
    }
  }

  private void ended() {
    running = null;
    if (waiting == null) {
      timeout.cancel();
    }
    startNext();
  }
}

package dev.faultline.protocols.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.workload.Client;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that runs one {@link Errand} at a time, each to its end. What is asked for meanwhile
 * waits, and never begins if it is given up before: so nothing piles up while servers are away.
 *
 * @param <M> the protocol's messages
 * @param <O> the service's operations
 * @param <R> the service's results
 */
public abstract class ErrandClient<M, O, R> implements Client<M, O, R> {
  private final Timer limit;
  private @Nullable Errand<R> running;
  private @Nullable Waiting<O, R> waiting;

  private record Waiting<O, R>(O operation, Consumer<Outcome<R>> done) {}

  protected ErrandClient(Context<?> context) {
    limit = context.timer("time limit", this::giveUp);
  }

  /** Begins an errand; it has to {@link Errand#end} some time. */
  protected abstract void run(O operation, Errand<R> errand);

  @Override
  public final void invoke(O operation, Consumer<Outcome<R>> done) {
    limit.cancel();
    giveUp();
    waiting = new Waiting<>(operation, done);
    proceed();
  }

  @Override
  public final void invoke(O operation, long patienceNanos, Consumer<Outcome<R>> done) {
    invoke(operation, done);
    if (running != null) {
      limit.restart(patienceNanos);
    }
  }

  private void giveUp() {
    waiting = null;
    if (running != null) {
      running.giveUp();
    }
  }

  private void proceed() {
    if (running == null && waiting != null) {
      Waiting<O, R> next = waiting;
      waiting = null;
      running = new Errand<>(next.done(), this::ended);
      run(next.operation(), running);
    }
  }

  private void ended() {
    running = null;
    if (waiting == null) {
      limit.cancel();
    }
    proceed();
  }
}

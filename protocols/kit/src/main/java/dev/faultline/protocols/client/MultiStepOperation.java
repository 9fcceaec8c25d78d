package dev.faultline.protocols.client;

import dev.faultline.history.Outcome;
import java.util.function.Consumer;

/**
 * A multi-step operation, which may need cleanup after it has returned its outcome or its caller
 * has timed out.
 *
 * @param <R> the service's results
 */
public final class MultiStepOperation<R> {
  private final Consumer<Outcome<R>> done;
  private final Runnable onEnd;
  private Runnable cleanup = () -> {};
  private boolean awaited = true;
  private boolean finished;

  MultiStepOperation(Consumer<Outcome<R>> done, Runnable onEnd) {
    this.done = done;
    this.onEnd = onEnd;
  }

  /** Returns the outcome to the caller, unless the caller has stopped waiting. */
  public void answer(Outcome<R> outcome) {
    if (awaited) {
      awaited = false;
      done.accept(outcome);
    }
  }

  /** Ends the operation, including its cleanup, so that the next one can start. */
  public void end() {
    if (finished) {
      throw new IllegalStateException(
          "end() must be called only once, but this operation has already ended");
    }
    finished = true;
    awaited = false;
    onEnd.run();
  }

  public void succeed(R result) {
    answer(new Outcome.Ok<>(result));
    end();
  }

  public boolean isAwaited() {
    return awaited;
  }

  /** Sets or replaces the action that runs if the caller stops waiting before the outcome. */
  public void whenGivenUp(Runnable action) {
    cleanup = action;
  }

  void giveUp() {
    if (awaited) {
      awaited = false;
      cleanup.run();
    }
  }
}

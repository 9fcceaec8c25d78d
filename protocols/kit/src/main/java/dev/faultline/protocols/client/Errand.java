package dev.faultline.protocols.client;

import dev.faultline.history.Outcome;
import java.util.function.Consumer;

/**
 * An operation that takes several steps, and may leave something to clear up after its user has
 * heard the outcome or has stopped waiting for it.
 *
 * @param <R> the service's results
 */
public final class Errand<R> {
  private final Consumer<Outcome<R>> done;
  private final Runnable ended;
  private Runnable clearUp = () -> {};
  private boolean awaited = true;
  private boolean over;

  Errand(Consumer<Outcome<R>> done, Runnable ended) {
    this.done = done;
    this.ended = ended;
  }

  /** Tells the user the outcome, unless the user is gone. */
  public void answer(Outcome<R> outcome) {
    if (awaited) {
      awaited = false;
      done.accept(outcome);
    }
  }

  /** Nothing is left to do: the next errand may begin. */
  public void end() {
    if (over) {
      throw new IllegalStateException("an errand ends once");
    }
    over = true;
    awaited = false;
    ended.run();
  }

  /** Answers with a result, and ends. */
  public void succeed(R result) {
    answer(new Outcome.Ok<>(result));
    end();
  }

  /** Does the user still wait for the outcome? */
  public boolean isAwaited() {
    return awaited;
  }

  /** What to do, in place of what was said before, if the user stops waiting before the answer. */
  public void whenGivenUp(Runnable action) {
    clearUp = action;
  }

  void giveUp() {
    if (awaited) {
      awaited = false;
      clearUp.run();
    }
  }
}

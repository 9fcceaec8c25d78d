package dev.faultline.protocols.client;

import dev.faultline.history.Outcome;

/**
 * @deprecated Use {@link MultiStepOperation}.
 */
@Deprecated
public final class Errand<R> {
  private final MultiStepOperation<R> operation;

  Errand(MultiStepOperation<R> operation) {
    this.operation = operation;
  }

  public MultiStepOperation<R> operation() {
    return operation;
  }

  public void answer(Outcome<R> outcome) {
    operation.answer(outcome);
  }

  public void end() {
    operation.end();
  }

  public void succeed(R result) {
    operation.succeed(result);
  }

  public boolean isAwaited() {
    return operation.isAwaited();
  }

  public void whenGivenUp(Runnable action) {
    operation.whenGivenUp(action);
  }
}

package dev.faultline.protocols.client;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link MultiStepClient}.
 */
@Deprecated
public abstract class ErrandClient<M, O, R> extends MultiStepClient<M, O, R> {
  protected ErrandClient(Context<?> context) {
    super(context);
  }

  protected abstract void run(O operation, Errand<R> errand);

  @Override
  protected final void run(O operation, MultiStepOperation<R> running) {
    run(operation, new Errand<>(running));
  }
}

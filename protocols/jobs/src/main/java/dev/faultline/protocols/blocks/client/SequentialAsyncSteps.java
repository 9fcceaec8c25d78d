package dev.faultline.protocols.blocks.client;

import dev.faultline.flow.FlowHandle;
import org.jspecify.annotations.Nullable;

/**
 * An activity that consists of others, one at a time. None of them completes in the handler that
 * starts it.
 */
public class SequentialAsyncSteps implements FlowHandle {
  private @Nullable FlowHandle current;

  /** Makes an activity that has just been started the current step. */
  public final void await(FlowHandle step) {
    current = step;
  }

  /** Returns the progress of the current step. */
  @Override
  public double progress() {
    return current == null ? 0 : current.progress();
  }

  @Override
  public void cancel() {
    if (current != null) {
      current.cancel();
    }
  }
}

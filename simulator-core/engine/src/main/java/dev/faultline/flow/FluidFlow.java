package dev.faultline.flow;

import dev.faultline.engine.Event;

/** An amount of work that is done at a piecewise constant rate. */
abstract sealed class FluidFlow implements FlowHandle permits CpuWorkFlow, BulkTransferFlow {
  final FlowScheduler flows;
  final FlowHost owner;
  private final int ownerIncarnation;
  private final long cause;
  private final double amount;

  private boolean isComplete;
  private boolean isCancelled;

  /** Its position among the running flows; negative once it has ended. */
  int index = -1;

  FluidFlow(FlowScheduler flows, FlowHost owner, long amount) {
    this.flows = flows;
    this.owner = owner;
    this.ownerIncarnation = owner.life();
    this.cause = owner.currentEvent();
    this.amount = (double) amount;
  }

  /** Adapts to the current state of the machines and links that it depends on. */
  abstract void refresh();

  /** Returns the work that is not done yet. */
  abstract double remaining();

  /** Stops the work, frees its resources and cancels its deadline. */
  abstract void release();

  final boolean isOrphaned() {
    return owner.life() != ownerIncarnation;
  }

  @Override
  public final double progress() {
    return amount == 0 || isComplete ? 1 : 1 - remaining() / amount;
  }

  @Override
  public final void cancel() {
    isCancelled = true;
    stop();
  }

  final void complete(Event event, Runnable callback) {
    isComplete = true;
    end(event, callback);
  }

  /** The callback may wait in the owner's inbox, where a cancellation must still suppress it. */
  final void end(Event event, Runnable callback) {
    stop();
    event.cause = cause;
    owner.workDone(
        event,
        () -> {
          if (!isCancelled) {
            callback.run();
          }
        });
  }

  private void stop() {
    if (index >= 0) {
      release();
      flows.remove(this);
    }
  }
}

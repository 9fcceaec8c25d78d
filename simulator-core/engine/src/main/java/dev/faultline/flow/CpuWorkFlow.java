package dev.faultline.flow;

/** Work on a core of its own, measured in nanoseconds at normal speed. */
final class CpuWorkFlow extends FluidFlow {
  private final FlowTimer completion;
  private final boolean takesTime;

  CpuWorkFlow(FlowScheduler flows, FlowHost owner, long nanos, Runnable done) {
    super(flows, owner, nanos);
    this.takesTime = nanos > 0;
    this.completion = new FlowTimer(flows.engine, event -> complete(event, done));
  }

  @Override
  void refresh() {
    if (takesTime) {
      owner.workScheduled();
    }
    if (owner.isPaused()) {
      setRate(0);
      completion.cancel();
    } else if (rate() != 1 / owner.slowness()) {
      setRate(1 / owner.slowness());
      completion.setAfter(remainingNanos());
    }
  }

  @Override
  void release() {
    completion.cancel();
  }
}

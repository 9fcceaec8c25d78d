package dev.faultline.flow;

/** Work on a core of its own, measured in nanoseconds at normal speed. */
final class CpuWorkFlow extends FluidFlow {
  private final Countdown work;
  private final FlowTimer completion;
  private final boolean takesTime;

  CpuWorkFlow(FlowScheduler flows, FlowHost owner, long nanos, Runnable done) {
    super(flows, owner, nanos);
    this.work = new Countdown(flows.engine, (double) nanos);
    this.takesTime = nanos > 0;
    this.completion = new FlowTimer(flows.engine, event -> complete(event, done));
  }

  @Override
  void refresh() {
    if (takesTime) {
      owner.workScheduled();
    }
    if (owner.isPaused()) {
      release();
    } else if (work.rate() != 1 / owner.slowness()) {
      work.setRate(1 / owner.slowness());
      completion.setAfter(work.nanosFor(remaining()));
    }
  }

  @Override
  double remaining() {
    return Math.max(0, work.value());
  }

  @Override
  void release() {
    work.setRate(0);
    completion.cancel();
  }
}

package dev.faultline.program.system;

import dev.faultline.node.CallSiteListener;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.program.launcher.GuestProcessProxy;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.trace.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports the call sites that a node's process reaches to the run, and keeps the process or one of
 * its threads there for as long as faults require.
 */
final class CallSiteReporter {
  private final Context<?> context;
  private final CallSiteListener run;
  private final RunningTimeClock clock;
  private final Timer resume;

  /** The state of the current process. Faults that outlive a process change only the old one. */
  private Halts halts = new Halts();

  private static final class Halts {
    private final List<Integer> stalled = new ArrayList<>();
    private int count;
    private boolean isHalted;
    private boolean mayStall;
  }

  CallSiteReporter(Context<?> context, RunningTimeClock clock, Consumer<ProcessInputEvent> node) {
    this.context = context;
    this.clock = clock;
    this.run = CallSiteListener.of(context);
    this.resume =
        context.timer(
            "resume",
            () ->
                node.accept(
                    new ProcessInputEvent.Resume(halts.isHalted, List.copyOf(halts.stalled))));
  }

  CallWatch watch() {
    List<CallSite> awaited = run.awaited(context.self());
    return awaited.isEmpty() && !run.isProfiling()
        ? CallWatch.NONE
        : new CallWatch(awaited, run.isProfiling());
  }

  /** Answers the process at each awaited site, and returns the response that ends the event. */
  WorkerResponse finish(GuestProcessProxy process, WorkerResponse first) {
    WorkerResponse response = first;
    while (!response.outputs().isEmpty()
        && response.outputs().getFirst() instanceof ProcessOutputAction.Reached call) {
      Halts own = halts;
      own.isHalted =
          run.reached(context.self(), call.sites(), () -> change(own, () -> own.isHalted = false));
      own.mayStall = call.mayStall();
      own.count += own.isHalted ? 1 : 0;
      response = process.answer(new ProcessInputEvent.Continue(own.isHalted), watch());
    }
    return response;
  }

  void report(ProcessOutputAction.Visited code) {
    run.visited(context.self(), code.blocks(), code.sites());
  }

  Optional<Runnable> stallThread() {
    Halts own = halts;
    if (!own.isHalted || !own.mayStall) {
      return Optional.empty();
    }
    Integer halt = own.count;
    if (own.stalled.isEmpty()) {
      clock.stop();
    }
    own.stalled.add(halt);
    return Optional.of(() -> change(own, () -> endStalls(List.of(halt))));
  }

  private void endStalls(List<Integer> ended) {
    if (halts.stalled.removeAll(ended) && halts.stalled.isEmpty()) {
      clock.resume();
    }
  }

  private void change(Halts own, Runnable change) {
    if (own.equals(halts)) {
      change.run();
      resume.restart(0);
    }
  }

  void processEnded() {
    endStalls(List.copyOf(halts.stalled));
    halts = new Halts();
    resume.cancel();
  }
}

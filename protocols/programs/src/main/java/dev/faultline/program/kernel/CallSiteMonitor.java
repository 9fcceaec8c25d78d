package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.trace.CallSite.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Follows the calls of a process: it stops at those that a fault waits for, and samples them for a
 * profile. Neither changes the run, unless a fault follows.
 */
public final class CallSiteMonitor {
  private final SimulatedKernel kernel;
  private final BlockCoverage coverage = new BlockCoverage();
  private final CallSiteSampler sampler = new CallSiteSampler(coverage);

  /** The threads that wait at a site, by the number of the halt that they caused. */
  private final SortedMap<Integer, GuestThread> held = new TreeMap<>();

  private CallWatch watch = CallWatch.NONE;
  private boolean isSampling;

  /** The innermost frames of the awaited switch points; an empty one stands for any. */
  private String[] awaitedFrames = {};

  private ProcessOutputAction.Reached reached = new ProcessOutputAction.Reached(List.of(), true);
  private int halts;

  CallSiteMonitor(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  public BlockCoverage coverage() {
    return coverage;
  }

  /** Sets what to follow until the next response. */
  public void watch(CallWatch next) {
    if (!next.equals(watch)) {
      watch = next;
      isSampling = next.isProfiling() && !kernel.spec().isClient();
      awaitedFrames = innermostFrames(next.awaited());
    }
    InstrumentationHooks.watchesSwitchPoints = isSampling || awaitedFrames.length > 0;
    coverage.install();
  }

  private static String[] innermostFrames(List<CallSite> sites) {
    return sites.stream()
        .filter(site -> site.call() == Call.SWITCH_POINT)
        .map(site -> site.stack().isEmpty() ? "" : site.stack().getFirst())
        .toArray(String[]::new);
  }

  public void before(Call call) {
    long weight = isSampling && isInGuestThread() ? sampler.weigh(call) : 0;
    if (weight > 0) {
      sample(call, Point.BEFORE, weight);
    }
    stopIfAwaited(call, Point.BEFORE, "");
  }

  public void after(Call call) {
    stopIfAwaited(call, Point.AFTER, "");
  }

  /** Called at a switch point in the user's own code, which is in this frame. */
  public void atSwitchPoint(String frame, Point when) {
    if (isSampling && sampler.addSwitchPoint(frame, when) && isInGuestThread()) {
      sample(Call.SWITCH_POINT, when, 1);
    }
    for (String awaited : awaitedFrames) {
      if (frame.startsWith(awaited)) {
        stopIfAwaited(Call.SWITCH_POINT, when, frame);
        return;
      }
    }
  }

  private void sample(Call call, Point when, long weight) {
    List<String> stack =
        RealMachineAccess.call(() -> GuestFrames.site(kernel.spec().ownPackages()));
    sampler.add(new CallSite(call, when, stack), weight);
  }

  private boolean isInGuestThread() {
    return kernel.isAlive()
        && InstrumentationHooks.isInGuest()
        && GuestThread.of(Thread.currentThread()) != null;
  }

  private void stopIfAwaited(Call call, Point when, String frame) {
    for (int i = 0; i < watch.awaited().size(); i++) {
      if (mayMatch(watch.awaited().get(i), call, when, frame)) {
        if (isInGuestThread()) {
          stopAt(RealMachineAccess.call(() -> matches(call, when, frame)));
        }
        return;
      }
    }
  }

  /** Switch points are too frequent for a walk at each, so a site must begin with their frame. */
  private static boolean mayMatch(CallSite site, Call call, Point when, String frame) {
    return site.call() == call
        && site.when() == when
        && (frame.isEmpty()
            || site.stack().isEmpty()
            || CallSite.names(site.stack().getFirst(), frame));
  }

  private List<CallSite> matches(Call call, Point when, String frame) {
    List<CallSite> sites = new ArrayList<>(watch.awaited());
    sites.removeIf(site -> !mayMatch(site, call, when, frame));
    int matchedFrames = frame.isEmpty() ? 0 : 1;
    if (sites.stream().anyMatch(site -> site.stack().size() > matchedFrames)) {
      List<String> stack = GuestFrames.names();
      sites.removeIf(site -> site.stack().size() > matchedFrames && !site.isWithin(stack));
    }
    return sites;
  }

  private void stopAt(List<CallSite> sites) {
    if (!sites.isEmpty()) {
      boolean mayStall = !kernel.scheduler().mustKeepRunning(GuestThread.current());
      reached = new ProcessOutputAction.Reached(sites, mayStall);
      kernel.scheduler().interruptEvent();
      kernel.requireAlive();
    }
  }

  /** Returns the question to the node, if a thread has interrupted the event. */
  public Optional<ProcessOutputAction> question() {
    return kernel.scheduler().isInterrupted() ? Optional.of(reached) : Optional.empty();
  }

  /** Goes on with an interrupted event. */
  public void answer(ProcessInputEvent.Continue answer) {
    if (answer.halts()) {
      held.put(++halts, kernel.scheduler().halt(reached.mayStall()));
    } else {
      kernel.scheduler().continueEvent();
    }
  }

  public void resume(ProcessInputEvent.Resume state) {
    if (!state.isHalted()) {
      kernel.scheduler().endHalt();
    }
    for (int halt : List.copyOf(held.keySet())) {
      if (!state.stalled().contains(halt) && !(state.isHalted() && halt == halts)) {
        Objects.requireNonNull(held.remove(halt)).resume();
      }
    }
  }

  /** Adds what the event has contributed to the profile. */
  void reportTo(List<ProcessOutputAction> outputs) {
    List<Integer> blocks = coverage.takeNew();
    List<CallSite> sites = sampler.takeNew();
    if (watch.isProfiling() && !(blocks.isEmpty() && sites.isEmpty())) {
      // First, because a failure among the outputs ends the event.
      outputs.addFirst(new ProcessOutputAction.Visited(blocks, sites));
    }
  }
}

package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** What the handlers of one process share. */
public final class SimulatedKernel {

  private static final int MAX_OUTPUTS_PER_EVENT = 200_000;

  private final ProcessSpec spec;
  private final long seed;
  private final UnsimulatedCalls calls = new UnsimulatedCalls(this);
  private final FailureAttribution attribution = new FailureAttribution(this);
  private final ProcessTimers timers = new ProcessTimers();
  private final GuestThreadScheduler scheduler;
  private final CallSiteMonitor callSites;
  private final DescriptorTable descriptors = new DescriptorTable();
  private final Map<String, SplittableRandom> generators = new HashMap<>();
  private List<ProcessOutputAction> outputs = new ArrayList<>();
  private boolean isAlive = true;

  public SimulatedKernel(ProcessSpec spec, long seed) {
    this.spec = spec;
    this.seed = seed;
    this.scheduler = new GuestThreadScheduler(this);
    this.callSites = new CallSiteMonitor(this);
  }

  public ProcessSpec spec() {
    return spec;
  }

  public UnsimulatedCalls calls() {
    return calls;
  }

  public FailureAttribution attribution() {
    return attribution;
  }

  public ProcessTimers timers() {
    return timers;
  }

  public GuestThreadScheduler scheduler() {
    return scheduler;
  }

  public CallSiteMonitor callSites() {
    return callSites;
  }

  public DescriptorTable descriptors() {
    return descriptors;
  }

  /**
   * Returns the generator for one purpose, so that an extra draw leaves all other purposes
   * unchanged.
   */
  public SplittableRandom random(String purpose) {
    return generators.computeIfAbsent(
        purpose, key -> new SplittableRandom(Hash.combine(seed, Hash.of(key))));
  }

  /** Passes something to the node at the end of the event, unless the process has ended. */
  public void emit(ProcessOutputAction output) {
    if (isAlive) {
      outputs.add(output);
      if (outputs.size() == MAX_OUTPUTS_PER_EVENT) {
        fail(
            FailureKind.HANG,
            "wrote "
                + MAX_OUTPUTS_PER_EVENT
                + " times without waiting, at "
                + GuestStackTraceFormatter.caller(),
            GuestStackTraceFormatter.current());
      } else if (output instanceof ProcessOutputAction.Log log) {
        attribution.logged(log.line());
      } else if (output instanceof ProcessOutputAction.DiskError) {
        attribution.noteDiskError();
      }
    }
  }

  public List<ProcessOutputAction> takeOutputs() {
    List<ProcessOutputAction> taken = outputs;
    outputs = new ArrayList<>();
    callSites.reportTo(taken);
    return taken;
  }

  public boolean isAlive() {
    return isAlive;
  }

  public void requireAlive() {
    if (!isAlive) {
      throw new ProcessKilledError();
    }
  }

  /** Ends the process. The running thread begins to unwind at its next switch point or loop. */
  public void kill() {
    isAlive = false;
    InstrumentationHooks.switchPointsLeft = -1;
    InstrumentationHooks.iterationsLeft = -1;
  }

  /** Ends the run; the reason follows the node's name. */
  public void fail(FailureKind kind, String reason, String stack) {
    emit(new ProcessOutputAction.Fail(kind, reason, stack));
    kill();
  }

  public void fail(Thread thread, Throwable thrown) {
    if (isAlive) {
      String reason = "threw " + thrown + " in the thread \"" + thread.getName() + "\"";
      String stack = GuestStackTraceFormatter.of(thrown);
      attribution.failIfUnsupported(reason, stack);
      fail(FailureKind.EXCEPTION, reason, stack);
    }
  }

  /** Ends the run because the calling thread has to wait, but cannot leave its carrier. */
  public void failPinned() {
    fail(
        FailureKind.UNSUPPORTED,
        "waits at "
            + GuestStackTraceFormatter.caller()
            + " while its own class loader loads or initializes a class, which is not simulated",
        GuestStackTraceFormatter.current());
    throw new ProcessKilledError();
  }

  /**
   * Ends the run because the guest uses a feature that is not simulated. If the scenario lists the
   * call as unavailable, returns an exception for the guest instead.
   */
  public UnsupportedOperationException unsupported(String feature) {
    return calls.refuse(feature);
  }
}

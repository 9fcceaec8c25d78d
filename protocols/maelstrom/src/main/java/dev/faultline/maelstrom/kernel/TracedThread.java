package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.linux.Tracee;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A thread of a node. */
public final class TracedThread {
  private final Tracee tracee;
  private final TracedProcess process;
  private final int id;

  final PollingBackoff backoff = new PollingBackoff();

  /** What it waits for; null if it can run. */
  @Nullable Wait wait;

  /** Whether a signal may be pending for it. */
  boolean signalled;

  /** How often it has been examined for a spin loop. It depends on real time. */
  int probes;

  private int signalToDeliver;
  private long clearIdAddress;
  private boolean exitsAlone;

  /** A blocked system call. */
  static final class Wait {
    final Call call;
    final long since;
    SyscallResult.Block block;

    /** The {@linkplain Kernel#activity activity} at which it was last found to be blocked. */
    long checkedAt;

    /** Whether the scheduler has imposed it, after the call was complete. */
    boolean isDescheduled;

    Wait(Call call, SyscallResult.Block block, long since) {
      this.call = call;
      this.block = block;
      this.since = since;
    }
  }

  TracedThread(Tracee tracee, TracedProcess process, int id) {
    this.tracee = tracee;
    this.process = process;
    this.id = id;
  }

  public Tracee tracee() {
    return tracee;
  }

  public TracedProcess process() {
    return process;
  }

  /** Returns the id that the program sees. */
  public int id() {
    return id;
  }

  public boolean isMain() {
    return id == process.id();
  }

  /** Returns the signals that are pending for it or its process. */
  public long pendingSignals() {
    return signalled ? ProcFs.signals(tracee.realId()).pending() : 0;
  }

  /** Returns the futex that is cleared and woken when it exits; zero if there is none. */
  public long clearIdAddress() {
    return clearIdAddress;
  }

  public void setClearIdAddress(long address) {
    clearIdAddress = address;
  }

  /** Notes that the thread is about to exit while its process goes on. */
  public void exitAlone() {
    exitsAlone = true;
  }

  boolean exitsAlone() {
    return exitsAlone;
  }

  /** Sets the signal with which it next resumes; zero for none. */
  void deliver(int signal) {
    signalToDeliver = signal;
  }

  int takeSignal() {
    int signal = signalToDeliver;
    signalToDeliver = 0;
    return signal;
  }

  /** Ends its wait with a result. */
  void wake(SyscallResult result) {
    Objects.requireNonNull(wait).block = SyscallResult.Block.until(Long.MIN_VALUE, () -> result);
  }
}

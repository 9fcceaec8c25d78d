package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Errno;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** What happens to a thread that is stopped in a system call. */
public sealed interface SyscallResult {
  SyscallResult RESUME = new Resume();
  SyscallResult SUCCESS = value(0);

  static SyscallResult value(long value) {
    return new Return(value, Kind.PLAIN);
  }

  static SyscallResult error(int errno) {
    return value(-errno);
  }

  static SyscallResult preemptible(long value) {
    return new Return(value, Kind.PREEMPTIBLE);
  }

  static SyscallResult emptyPoll(long value) {
    return new Return(value, Kind.EMPTY_POLL);
  }

  /** The thread resumes as it is. Linux executes its call, which must not block. */
  record Resume() implements SyscallResult {}

  /** The call returns a value, or {@code -errno}. */
  record Return(long value, Kind kind) implements SyscallResult {}

  /** How a call affects the schedule. */
  enum Kind {
    /**
     * It takes no time and draws no random number. So the files that a runtime probes at startup do
     * not change the schedule.
     */
    PLAIN,
    /** Another thread may run after it. */
    PREEMPTIBLE,
    /** It is preemptible, and many in a row are busy polling. */
    CLOCK_READING,
    /** It is a clock reading that follows all those that the vDSO has answered. */
    VDSO_EXHAUSTED,
    /**
     * It found nothing to do. Another thread runs after it, and a few in a row are busy polling.
     */
    EMPTY_POLL
  }

  /**
   * The thread blocks, unless the attempt succeeds at once or the deadline has passed.
   *
   * @param attempt is repeated after each {@linkplain Kernel#noteActivity activity}
   * @param onSignal is absent if signals do not interrupt the wait
   * @param signalMask replaces that of the thread during the wait
   */
  record Block(
      Optional<Attempt> attempt,
      long deadline,
      Supplier<SyscallResult> onTimeout,
      Optional<Supplier<SyscallResult>> onSignal,
      OptionalLong signalMask)
      implements SyscallResult {

    public static Block until(long deadline, Supplier<SyscallResult> onTimeout) {
      return new Block(
          Optional.empty(), deadline, onTimeout, Optional.empty(), OptionalLong.empty());
    }

    public static Block until(Attempt attempt) {
      return until(VirtualClock.NEVER, () -> RESUME).orUntil(attempt);
    }

    public Block orUntil(Attempt newAttempt) {
      return new Block(Optional.of(newAttempt), deadline, onTimeout, onSignal, signalMask);
    }

    public Block onSignal(Supplier<SyscallResult> result) {
      return new Block(attempt, deadline, onTimeout, Optional.of(result), signalMask);
    }

    /** Lets a signal end the wait with EINTR, as it does for calls that are never restarted. */
    public Block interruptible() {
      return onSignal(() -> error(Errno.EINTR));
    }

    /**
     * Lets Linux execute the call if a signal is pending. It then does not block, but fails or is
     * restarted, as {@code SA_RESTART} says. A call with a timeout would restart in real time.
     */
    public Block restartable() {
      return onSignal(() -> RESUME);
    }

    public Block withSignalMask(OptionalLong mask) {
      return new Block(attempt, deadline, onTimeout, onSignal, mask);
    }
  }

  /** Completes a call, or returns nothing if it would block. */
  interface Attempt {
    Optional<SyscallResult> run();
  }
}

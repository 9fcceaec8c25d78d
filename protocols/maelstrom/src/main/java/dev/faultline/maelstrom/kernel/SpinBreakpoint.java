package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Registers;
import dev.faultline.maelstrom.linux.Tracee;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A breakpoint in a spin loop. Other code can pass it too: a lock that is now free, or anything
 * that an interpreter runs. So it watches its hits, and is removed if they do not spin.
 */
final class SpinBreakpoint {
  private static final int MAX_MISSES = 64;

  /** The state can alternate, as when an allocator hands out two blocks in turn. */
  private static final int REMEMBERED_HITS = 8;

  /** Comparing the memory takes milliseconds, so most hits compare only the registers. */
  private static final int HITS_PER_AUDIT = 32;

  private final byte original;
  private final Deque<Registers> lastHits = new ArrayDeque<>();
  private int misses;
  private int hitsSinceAudit;
  private @Nullable Audit audit;

  /** The state to which the thread must return, without yielding, if it still spins. */
  private record Audit(Registers registers, ProcessSnapshot snapshot) {}

  enum Verdict {
    SPUN,
    UNDECIDED,
    OBSOLETE
  }

  SpinBreakpoint(byte original) {
    this.original = original;
  }

  /** Returns the byte of code that it replaces. */
  byte original() {
    return original;
  }

  Verdict judge(Tracee tracee, Registers registers) {
    if (audit != null) {
      return continueAudit(audit, tracee, registers);
    }
    boolean isRepeated = lastHits.stream().anyMatch(registers::hasSameState);
    lastHits.addFirst(registers);
    if (lastHits.size() > REMEMBERED_HITS) {
      lastHits.removeLast();
    }
    if (!isRepeated) {
      return ++misses < MAX_MISSES ? Verdict.UNDECIDED : Verdict.OBSOLETE;
    }
    misses = 0;
    if (++hitsSinceAudit < HITS_PER_AUDIT) {
      return Verdict.SPUN;
    }
    hitsSinceAudit = 0;
    audit = new Audit(registers, ProcessSnapshot.of(tracee));
    return Verdict.UNDECIDED;
  }

  private Verdict continueAudit(Audit start, Tracee tracee, Registers registers) {
    if (registers.hasSameState(start.registers()) && start.snapshot().isCurrent(tracee)) {
      audit = null;
      hitsSinceAudit = 0;
      return Verdict.SPUN;
    }
    return ++hitsSinceAudit < REMEMBERED_HITS ? Verdict.UNDECIDED : Verdict.OBSOLETE;
  }
}

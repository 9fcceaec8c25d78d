package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.Registers;
import dev.faultline.maelstrom.linux.SystemCallException;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.WaitStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Turns a loop that waits without a system call, such as a spin lock or Go's {@code select} with an
 * empty {@code default}, into one that polls: a breakpoint in it stands for the call.
 *
 * <p>Such a loop is found by interrupting the thread at an arbitrary real time. That is still
 * deterministic, because it counts only if an iteration leaves all registers and memory as they
 * were. How many iterations came before then makes no difference.
 */
final class SpinLoops {
  private static final int FIRST_INSTRUCTION_LIMIT = 4000;
  private static final int MAX_DOUBLINGS = 3;

  /** The registers can repeat within an iteration, if an inner loop counts in memory. */
  private static final int MAX_REPETITIONS = 32;

  private static final byte INT3 = (byte) 0xcc;

  // A step over these would show the trap flag to the program: on its stack, in its flags or in
  // r11.
  private static final byte PUSHF = (byte) 0x9c;
  private static final byte POPF = (byte) 0x9d;
  private static final byte[] SYSCALL = {0x0f, 0x05};

  /** What a thread did at a breakpoint or during a probe. */
  sealed interface Outcome {}

  /** It goes on running. */
  record Running() implements Outcome {}

  /** It has completed an iteration without an effect. */
  record Spun() implements Outcome {}

  /** It has stopped for another reason, which the caller must handle. */
  record Stopped(WaitStatus status) implements Outcome {}

  private SpinLoops() {}

  /** Steps through one iteration, and sets a breakpoint if the thread turns out to spin. */
  static Outcome probe(TracedThread thread) {
    Tracee tracee = thread.tracee();
    List<Registers> trail = new ArrayList<>(List.of(tracee.registers()));
    int limit = FIRST_INSTRUCTION_LIMIT << Math.min(thread.probes++, MAX_DOUBLINGS);
    // Most computations never repeat their registers, which spares them the checksum.
    Optional<Outcome> end = stepToRepetition(thread, trail, limit);
    if (end.isPresent()) {
      return end.get();
    }
    ProcessSnapshot start = ProcessSnapshot.of(tracee);
    trail.subList(1, trail.size()).clear();
    for (int repetition = 0; repetition < MAX_REPETITIONS && end.isEmpty(); repetition++) {
      end = stepToRepetition(thread, trail, limit);
      if (end.isEmpty() && start.isCurrent(tracee)) {
        return setBreakpoint(thread, trail.subList(1, trail.size()));
      }
    }
    return end.orElseGet(Running::new);
  }

  /** Returns nothing if a thread has not stopped at a breakpoint. */
  static Optional<Outcome> hit(TracedThread thread) {
    Tracee tracee = thread.tracee();
    Map<Long, SpinBreakpoint> breakpoints = thread.process().breakpoints;
    Registers registers = tracee.registers().beforeBreakpoint();
    long address = registers.instructionPointer();
    SpinBreakpoint breakpoint = breakpoints.get(address);
    if (breakpoint == null) {
      return Optional.empty();
    }
    tracee.setRegisters(registers);
    SpinBreakpoint.Verdict verdict = breakpoint.judge(tracee, registers);
    tracee.replaceCode(address, breakpoint.original());
    if (verdict == SpinBreakpoint.Verdict.OBSOLETE) {
      breakpoints.remove(address);
      return Optional.of(new Running());
    }
    WaitStatus status = tracee.step();
    if (!status.hasEnded()) {
      tracee.replaceCode(address, INT3);
    }
    return Optional.of(
        !status.isStep()
            ? new Stopped(status)
            : verdict == SpinBreakpoint.Verdict.SPUN ? new Spun() : new Running());
  }

  /** Steps until the registers are the first of the trail. Returns how it ended otherwise. */
  private static Optional<Outcome> stepToRepetition(
      TracedThread thread, List<Registers> trail, int limit) {
    Registers current = thread.tracee().registers();
    do {
      if (trail.size() >= limit || !canStep(thread.tracee(), current)) {
        return Optional.of(new Running());
      }
      WaitStatus status = thread.tracee().step();
      if (!status.isStep()) {
        return Optional.of(new Stopped(status));
      }
      current = thread.tracee().registers();
      trail.add(current);
    } while (!current.hasSameState(trail.getFirst()));
    return Optional.empty();
  }

  private static boolean canStep(Tracee tracee, Registers registers) {
    try {
      byte[] code = tracee.memory().readBytes(registers.instructionPointer(), SYSCALL.length);
      return code[0] != INT3
          && code[0] != PUSHF
          && code[0] != POPF
          && !Arrays.equals(code, SYSCALL);
    } catch (ErrnoException unreadable) {
      return false;
    }
  }

  /**
   * Steps to a state that occurs once in a period, and is the same wherever that began. It is in
   * the outermost function, which is the least likely to have other callers.
   */
  private static Outcome setBreakpoint(TracedThread thread, List<Registers> period) {
    Map<Registers, Integer> visits = new TreeMap<>(Registers.BY_STATE);
    period.forEach(state -> visits.merge(state, 1, Integer::sum));
    Optional<Registers> site =
        visits.entrySet().stream()
            .filter(state -> state.getValue() == 1)
            .map(Map.Entry::getKey)
            .max(
                Comparator.comparingLong(Registers::stackPointer)
                    .thenComparing(Registers.BY_STATE));
    if (site.isEmpty()) {
      return new Running();
    }
    Optional<Outcome> end =
        stepToRepetition(thread, new ArrayList<>(List.of(site.get())), period.size() + 2);
    if (end.isEmpty()) {
      long address = site.get().instructionPointer();
      try {
        byte original = thread.tracee().replaceCode(address, INT3);
        thread.process().breakpoints.put(address, new SpinBreakpoint(original));
      } catch (SystemCallException sharedCode) {
        return new Running();
      }
    }
    return end.orElseGet(Running::new);
  }
}

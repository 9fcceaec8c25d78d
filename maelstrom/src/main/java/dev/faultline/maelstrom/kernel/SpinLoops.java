package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.MemoryChecksum;
import dev.faultline.maelstrom.linux.Registers;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.WaitStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Turns a loop that waits without a system call, such as a spin lock or Go's {@code select} with an
 * empty {@code default}, into one that polls: a breakpoint in it stands for the call.
 *
 * <p>Such a loop is found by interrupting the thread at an arbitrary real time. That is still
 * deterministic, because it counts only if an iteration leaves all registers and memory as they
 * were. How many iterations came before then makes no difference.
 */
final class SpinLoops {
  private static final int MAX_INSTRUCTIONS = 4000;
  private static final byte INT3 = (byte) 0xcc;

  /** An interpreter runs other code through the same instruction, and must not be slowed. */
  private static final int MAX_MISSES = 64;

  /** What a thread did at a breakpoint or during a probe. */
  sealed interface Outcome {}

  /** It goes on running. */
  record Running() implements Outcome {}

  /** It has completed an iteration that changed no register. */
  record Spun() implements Outcome {}

  /** It has stopped for another reason, which the caller must handle. */
  record Stopped(WaitStatus status) implements Outcome {}

  /** A breakpoint, with the byte that it replaces and the registers of its last hit. */
  record Breakpoint(byte original, Registers lastHit, int misses) {}

  private SpinLoops() {}

  /** Steps through one iteration, and sets a breakpoint if the thread turns out to spin. */
  static Outcome probe(TracedThread thread) {
    Tracee tracee = thread.tracee();
    List<Registers> trail = new ArrayList<>();
    WaitStatus status = stepToRepetition(thread, trail);
    if (!status.isStep() || !isClosed(trail)) {
      return status.isStep() ? new Running() : new Stopped(status);
    }
    OptionalLong memory = MemoryChecksum.of(tracee);
    ByteBuffer vectors = tracee.floatingPointRegisters();
    trail.clear();
    status = stepToRepetition(thread, trail);
    if (!status.isStep()) {
      return new Stopped(status);
    }
    if (isClosed(trail)
        && vectors.equals(tracee.floatingPointRegisters())
        && memory.isPresent()
        && memory.equals(MemoryChecksum.of(tracee))) {
      site(trail.subList(1, trail.size())).ifPresent(site -> setBreakpoint(thread, site));
    }
    return new Running();
  }

  /** Returns nothing if a thread has not stopped at a breakpoint. */
  static Optional<Outcome> hit(TracedThread thread) {
    Tracee tracee = thread.tracee();
    Map<Long, Breakpoint> breakpoints = thread.process().breakpoints;
    Registers registers = tracee.registers().beforeBreakpoint();
    long address = registers.instructionPointer();
    Breakpoint breakpoint = breakpoints.remove(address);
    if (breakpoint == null) {
      return Optional.empty();
    }
    tracee.setRegisters(registers);
    tracee.replaceCode(address, breakpoint.original());
    boolean hasSpun = registers.hasSameState(breakpoint.lastHit());
    int misses = hasSpun ? 0 : breakpoint.misses() + 1;
    WaitStatus status = tracee.step();
    while (status.stopSignal() == Signals.SIGSTOP) {
      status = tracee.step();
    }
    if (misses < MAX_MISSES && !status.hasEnded()) {
      breakpoints.put(
          address, new Breakpoint(tracee.replaceCode(address, INT3), registers, misses));
    }
    return Optional.of(
        !status.isStep() ? new Stopped(status) : hasSpun ? new Spun() : new Running());
  }

  /** Steps until the registers repeat, and stops short of a breakpoint. */
  private static WaitStatus stepToRepetition(TracedThread thread, List<Registers> trail) {
    trail.add(thread.tracee().registers());
    WaitStatus status = WaitStatus.STEP;
    while (status.isStep()
        && !isClosed(trail)
        && trail.size() < MAX_INSTRUCTIONS
        && !thread.process().breakpoints.containsKey(trail.getLast().instructionPointer())) {
      status = thread.tracee().step();
      if (status.isStep()) {
        trail.add(thread.tracee().registers());
      }
    }
    return status;
  }

  private static boolean isClosed(List<Registers> trail) {
    return trail.size() > 1 && trail.getLast().hasSameState(trail.getFirst());
  }

  /**
   * Chooses an instruction that runs once in an iteration, wherever that began. It is in the
   * outermost function, which is the least likely to have other callers.
   */
  private static Optional<Registers> site(List<Registers> iteration) {
    Map<Long, Long> visits =
        iteration.stream()
            .collect(Collectors.groupingBy(Registers::instructionPointer, Collectors.counting()));
    return iteration.stream()
        .filter(state -> Objects.equals(visits.get(state.instructionPointer()), 1L))
        .max(
            Comparator.comparingLong(Registers::stackPointer)
                .thenComparingLong(Registers::instructionPointer));
  }

  private static void setBreakpoint(TracedThread thread, Registers site) {
    long address = site.instructionPointer();
    byte original = thread.tracee().replaceCode(address, INT3);
    thread.process().breakpoints.put(address, new Breakpoint(original, site, 0));
  }
}

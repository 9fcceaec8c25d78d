package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.Registers;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Tracee;
import java.nio.ByteBuffer;

/** Handles a thread that is stopped because a signal is about to be delivered to it. */
public final class SignalStops {
  private static final short RDTSC = 0x310f;
  private static final short RDTSCP = 0x010f;
  private static final long RDTSC_NANOS = 20;

  // The fields of siginfo_t, and the si_code of a general protection fault.
  private static final int NUMBER = 0;
  private static final int CODE = 8;
  private static final int SENDER = 16;
  private static final int CHILD_CPU_TIMES = 32;
  private static final int SI_KERNEL = 0x80;

  private final Kernel kernel;

  SignalStops(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Returns the signal to deliver; zero for none. */
  int handle(TracedThread thread, int signal) {
    Tracee tracee = thread.tracee();
    ByteBuffer info = tracee.signalInfo();
    if (signal == Signals.SIGSEGV
        && info.getInt(CODE) == SI_KERNEL
        && emulateTimestampRead(tracee)) {
      return 0;
    }
    hideRealSender(info, kernel.processes(), thread.process());
    tracee.setSignalInfo(info);
    return signal;
  }

  /** The timestamp counter counts the nanoseconds of the monotonic clock. */
  private boolean emulateTimestampRead(Tracee tracee) {
    Registers registers = tracee.registers();
    short instruction;
    try {
      instruction = tracee.memory().read(registers.instructionPointer(), Short.BYTES).getShort(0);
    } catch (ErrnoException invalidJump) {
      return false;
    }
    if (instruction != RDTSC && instruction != RDTSCP) {
      return false;
    }
    kernel.clock().spend(RDTSC_NANOS);
    long counter = kernel.clock().read(VirtualClock.Source.MONOTONIC);
    tracee.setRegisters(registers.afterTimestampRead(counter, instruction == RDTSCP));
    return true;
  }

  /**
   * Replaces the sender's id and CPU times in a {@code siginfo_t}. The supervisor sends a program's
   * signals for it, and appears as the receiver itself.
   */
  public static void hideRealSender(ByteBuffer info, ProcessTable table, TracedProcess receiver) {
    if (info.getInt(NUMBER) == Signals.SIGCHLD || info.getInt(CODE) <= 0) {
      TracedProcess sender =
          table.processes().stream()
              .filter(process -> process.realId() == info.getInt(SENDER))
              .findFirst()
              .orElse(receiver);
      info.putInt(SENDER, sender.id());
      info.putLong(CHILD_CPU_TIMES, 0).putLong(CHILD_CPU_TIMES + Long.BYTES, 0);
    }
  }
}

package dev.faultline.maelstrom.linux;

import java.util.Comparator;
import java.util.stream.IntStream;

/** The registers of a stopped thread: {@code user_regs_struct} of x86-64. */
public final class Registers {
  /** Compares what a program can see, and so not why Linux has stopped the thread. */
  public static final Comparator<Registers> BY_STATE = Registers::compareState;

  static final int COUNT = 27;

  private static final int RAX = 10;
  private static final int RCX = 11;
  private static final int RDX = 12;
  private static final int ORIG_RAX = 15;
  private static final int RIP = 16;
  private static final int FLAGS = 18;
  private static final int RSP = 19;
  private static final int FS_BASE = 21;

  /** The registers rdi, rsi, rdx, r10, r8 and r9. */
  private static final int[] ARGUMENTS = {14, 13, RDX, 7, 9, 8};

  private static final long ARITHMETIC_FLAGS = 0xcd5;
  private static final int ERESTARTSYS = 512;
  private static final int SYSCALL_INSTRUCTION_BYTES = 2;

  final long[] values;

  Registers(long[] values) {
    this.values = values;
  }

  public long syscallNumber() {
    return values[ORIG_RAX];
  }

  public long argument(int index) {
    return values[ARGUMENTS[index]];
  }

  public long[] arguments() {
    return IntStream.range(0, ARGUMENTS.length).mapToLong(this::argument).toArray();
  }

  long result() {
    return values[RAX];
  }

  public long instructionPointer() {
    return values[RIP];
  }

  public long stackPointer() {
    return values[RSP];
  }

  /** Returns the registers with which the kernel executes another call instead. */
  Registers calling(Syscall call, long... arguments) {
    Registers copy = with(ORIG_RAX, call.number());
    for (int i = 0; i < arguments.length; i++) {
      copy.values[ARGUMENTS[i]] = arguments[i];
    }
    return copy;
  }

  /** Returns the registers with which the kernel skips the call, which returns a result. */
  public Registers returning(long result) {
    Registers copy = with(ORIG_RAX, -1);
    copy.values[RAX] = result;
    return copy;
  }

  /** Returns the registers with which the thread makes the same call again. */
  public Registers repeating() {
    Registers copy = returning(syscallNumber());
    copy.values[RIP] -= SYSCALL_INSTRUCTION_BYTES;
    return copy;
  }

  /** Returns the registers with which the call fails or restarts, as a signal's handler asks. */
  public Registers interrupted() {
    return with(RAX, -ERESTARTSYS);
  }

  /** Returns the registers with which a child returns from this call, given those that it has. */
  public Registers inChild(Registers child) {
    Registers copy = returning(0);
    copy.values[RSP] = child.values[RSP];
    copy.values[FS_BASE] = child.values[FS_BASE];
    return copy;
  }

  /** Returns the registers after {@code rdtsc}, or after {@code rdtscp} on processor 0. */
  public Registers afterTimestampRead(long counter, boolean withProcessor) {
    Registers copy = with(RAX, counter & 0xffff_ffffL);
    copy.values[RDX] = counter >>> 32;
    copy.values[RIP] += withProcessor ? 3 : 2;
    if (withProcessor) {
      copy.values[RCX] = 0;
    }
    return copy;
  }

  /** Returns the registers before the {@code int3} that the thread has just executed. */
  public Registers beforeBreakpoint() {
    return with(RIP, values[RIP] - 1);
  }

  public boolean hasSameState(Registers other) {
    return compareState(other) == 0;
  }

  private int compareState(Registers other) {
    for (int register = 0; register < COUNT; register++) {
      long visible = register == ORIG_RAX ? 0 : register == FLAGS ? ARITHMETIC_FLAGS : -1;
      int order = Long.compare(values[register] & visible, other.values[register] & visible);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private Registers with(int register, long value) {
    Registers copy = new Registers(values.clone());
    copy.values[register] = value;
    return copy;
  }
}

package dev.faultline.maelstrom.linux;

import java.nio.ByteBuffer;

/** A traced thread. Except while it is being resumed, it is stopped. */
public final class Tracee {
  private static final int PEEKTEXT = 1;
  private static final int POKETEXT = 4;
  private static final int CONT = 7;
  private static final int SINGLESTEP = 9;
  private static final int GETREGS = 12;
  private static final int SETREGS = 13;
  private static final int GETFPREGS = 14;
  private static final int SYSCALL = 24;
  private static final int GETSIGINFO = 0x4202;
  private static final int SETSIGINFO = 0x4203;
  private static final int SEIZE = 0x4206;
  private static final int INTERRUPT = 0x4207;
  private static final int SETSIGMASK = 0x420b;

  /** {@code PTRACE_O_}: TRACESYSGOOD, FORK, VFORK, CLONE, EXEC, SECCOMP and EXITKILL. */
  private static final int OPTIONS = 0x1 | 0x2 | 0x4 | 0x8 | 0x10 | 0x80 | 0x10_0000;

  private static final long SYSCALL_INSTRUCTION = 0x050f;

  private static final int FLOATING_POINT_BYTES = 512;

  public static final int SIGINFO_BYTES = 128;

  private final Tracer tracer;
  private final Libc libc;
  private final int id;
  private final TraceeMemory memory;

  Tracee(Tracer tracer, int id) {
    this.tracer = tracer;
    this.libc = tracer.libc();
    this.id = id;
    this.memory = new TraceeMemory(libc, id);
  }

  /** Returns the thread's id on this machine. */
  public int realId() {
    return id;
  }

  public TraceeMemory memory() {
    return memory;
  }

  /** Starts to trace a child, and stops it. */
  void seize() {
    ptrace(SEIZE, 0, OPTIONS);
    ptrace(INTERRUPT, 0, 0);
    requireAlive(await());
  }

  public WaitStatus await() {
    return tracer.await(id);
  }

  /** Runs the thread to its next stop, and first delivers a signal unless that is zero. */
  public WaitStatus resume(int signal) {
    ptrace(CONT, 0, signal);
    return await();
  }

  /** Runs one instruction, and discards any SIGSTOP before it. */
  public WaitStatus step() {
    WaitStatus status;
    do {
      ptrace(SINGLESTEP, 0, 0);
      status = await();
    } while (status.stopSignal() == Signals.SIGSTOP);
    return status;
  }

  /** Replaces a byte of code, and returns the former one. */
  public byte replaceCode(long address, byte value) {
    long word = address & -Long.BYTES;
    int offset = (int) (address - word);
    ptrace(PEEKTEXT, word, libc.bufferAddress());
    byte former = libc.buffer().get(offset);
    ptrace(POKETEXT, word, libc.buffer().put(offset, value).getLong(0));
    return former;
  }

  public ByteBuffer floatingPointRegisters() {
    ptrace(GETFPREGS, 0, libc.bufferAddress());
    return TraceeMemory.allocate(FLOATING_POINT_BYTES)
        .put(0, libc.buffer(), 0, FLOATING_POINT_BYTES);
  }

  /** Runs the thread until it enters or leaves a system call. */
  Registers runToSyscallStop() {
    WaitStatus status;
    do {
      ptrace(SYSCALL, 0, 0);
      status = requireAlive(await());
    } while (!status.isSyscallStop());
    return registers();
  }

  /**
   * Executes a system call in place of the one that the thread is entering, and returns the result.
   * The call must not block. The caller then sets the registers.
   */
  public long execute(Registers entry, Syscall call, long... arguments) {
    setRegisters(entry.calling(call, arguments));
    return runToSyscallStop().result();
  }

  /** Executes a system call in a thread that is not entering one, and leaves it as it was. */
  long inject(Syscall call, long... arguments) {
    Registers saved = registers();
    long address = saved.instructionPointer();
    ptrace(PEEKTEXT, address, libc.bufferAddress());
    long code = libc.buffer().getLong(0);
    ptrace(POKETEXT, address, SYSCALL_INSTRUCTION);
    setRegisters(saved.calling(call, arguments).returning(call.number()));
    runToSyscallStop();
    long result = runToSyscallStop().result();
    ptrace(POKETEXT, address, code);
    setRegisters(saved);
    return result;
  }

  public Registers registers() {
    ptrace(GETREGS, 0, libc.bufferAddress());
    long[] values = new long[Registers.COUNT];
    libc.buffer().asLongBuffer().get(values);
    return new Registers(values);
  }

  public void setRegisters(Registers registers) {
    libc.buffer().asLongBuffer().put(registers.values);
    ptrace(SETREGS, 0, libc.bufferAddress());
  }

  /** Returns the {@code siginfo_t} of the signal that is about to be delivered. */
  public ByteBuffer signalInfo() {
    ptrace(GETSIGINFO, 0, libc.bufferAddress());
    return TraceeMemory.allocate(SIGINFO_BYTES).put(0, libc.buffer(), 0, SIGINFO_BYTES);
  }

  public void setSignalInfo(ByteBuffer info) {
    libc.buffer().put(0, info, 0, SIGINFO_BYTES);
    ptrace(SETSIGINFO, 0, libc.bufferAddress());
  }

  void unblockSignals() {
    libc.buffer().putLong(0, 0);
    ptrace(SETSIGMASK, Long.BYTES, libc.bufferAddress());
  }

  private static WaitStatus requireAlive(WaitStatus status) {
    if (status.hasEnded()) {
      throw new SystemCallException("ptrace", Errno.ESRCH);
    }
    return status;
  }

  private void ptrace(int request, long address, long data) {
    Errno.check(libc.syscall(Syscall.PTRACE, request, id, address, data), "ptrace");
  }
}

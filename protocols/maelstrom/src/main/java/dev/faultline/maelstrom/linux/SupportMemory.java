package dev.faultline.maelstrom.linux;

/**
 * The memory that the supervisor maps into each program: a {@link Vdso}, the state of its clocks,
 * and room for substituted paths. The stack cannot hold those, because a goroutine's has no room to
 * spare.
 */
public final class SupportMemory {
  /** An address that is far from where Linux and the runtimes map anything. */
  public static final long VDSO = 0x6f00_0000_0000L;

  static final int PAGE_BYTES = 4096;
  static final long CLOCK_STATE = VDSO + PAGE_BYTES;

  private static final long PATHS = CLOCK_STATE + PAGE_BYTES;
  private static final int PATH_BYTES = 4 * PAGE_BYTES;

  private static final int READ_AND_WRITE = 0x3;
  private static final int READ_AND_EXECUTE = 0x5;
  private static final int PRIVATE_AND_ANONYMOUS = 0x22;

  private SupportMemory() {}

  /** Maps it into a program that is stopped before its first instruction. */
  public static void map(Tracee program) {
    int length = (int) (pathSlot(2) - VDSO);
    long address = program.inject(Syscall.MMAP, mmapArguments(VDSO, length));
    if (Errno.check(address, "mmap") != VDSO) {
      throw new SystemCallException("mmap", Errno.EEXIST);
    }
    program.memory().write(VDSO, Vdso.LIBRARY.image(/* isWritable= */ false));
    Errno.check(program.inject(Syscall.MPROTECT, VDSO, PAGE_BYTES, READ_AND_EXECUTE), "mprotect");
  }

  /** Returns the address for the first or the second path of a call. */
  public static long pathSlot(int index) {
    return PATHS + (long) index * PATH_BYTES;
  }

  static long[] mmapArguments(long address, int length) {
    return new long[] {address, length, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0};
  }
}

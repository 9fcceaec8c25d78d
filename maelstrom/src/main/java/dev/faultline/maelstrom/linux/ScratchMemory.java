package dev.faultline.maelstrom.linux;

/**
 * Memory in each traced process for the arguments that the supervisor substitutes. The stack cannot
 * hold them, because a goroutine's has no room to spare.
 */
public final class ScratchMemory {
  /** An address that is far from where Linux and the runtimes map anything. */
  public static final long ADDRESS = 0x6f00_0000_0000L;

  /** The room for each of a call's two paths. */
  public static final int SLOT_BYTES = 16 << 10;

  private static final int READ_AND_WRITE = 0x3;
  private static final int PRIVATE_AND_ANONYMOUS = 0x22;

  private ScratchMemory() {}

  /** Maps it, in a thread that is entering a system call, and makes the thread repeat that call. */
  public static void map(Tracee thread, Registers entry) {
    long address = thread.execute(entry, Syscall.MMAP, mmapArguments(ADDRESS, 2 * SLOT_BYTES));
    if (address != ADDRESS) {
      throw new SystemCallException("mmap", address < 0 ? (int) -address : Errno.EEXIST);
    }
    thread.setRegisters(entry.repeating());
  }

  static long[] mmapArguments(long address, int length) {
    return new long[] {address, length, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0};
  }
}

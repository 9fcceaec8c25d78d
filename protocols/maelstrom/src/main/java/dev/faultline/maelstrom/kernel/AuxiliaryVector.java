package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.SupportMemory;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.TraceeMemory;

/** The values that Linux puts on the stack of a new program, after its environment. */
final class AuxiliaryVector {
  private static final long AT_NULL = 0;

  private static final long AT_RANDOM = 25;
  private static final long AT_SYSINFO_EHDR = 33;
  private static final int RANDOM_BYTES = 16;
  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private AuxiliaryVector() {}

  /** Seeds the random bytes, and substitutes the supervisor's vDSO for that of Linux. */
  static void rewrite(Tracee tracee, SeededRandom random) {
    TraceeMemory memory = tracee.memory();
    long stack = tracee.registers().stackPointer();
    long environment = stack + Long.BYTES * (memory.readLong(stack) + 2);
    while (memory.readLong(environment) != 0) {
      environment += Long.BYTES;
    }
    for (long entry = environment + Long.BYTES; ; entry += ENTRY_BYTES) {
      long type = memory.readLong(entry);
      if (type == AT_NULL) {
        return;
      } else if (type == AT_RANDOM) {
        memory.write(memory.readLong(entry + Long.BYTES), random.bytes(RANDOM_BYTES));
      } else if (type == AT_SYSINFO_EHDR) {
        memory.writeLongs(entry + Long.BYTES, SupportMemory.VDSO);
      }
    }
  }
}

package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.ProcessOutput;

/** The limit on a process's resident memory. Runtimes reserve too much to limit address space. */
final class MemoryLimit {
  static final ProcessOutput.Ended EXCEEDED =
      new ProcessOutput.Ended(EndCause.LIMIT, "used more than 2 GiB of memory");

  private static final long BYTES = 2L << 30;

  private MemoryLimit() {}

  static boolean isExceededBy(int threadId) {
    return ProcFs.residentBytes(threadId) > BYTES;
  }
}

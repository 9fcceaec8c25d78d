package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.MemoryChecksum;
import dev.faultline.maelstrom.linux.Tracee;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** The state of a stopped thread and its process, apart from the general registers. */
record ProcessSnapshot(OptionalLong memory, ByteBuffer floatingPointRegisters) {
  static ProcessSnapshot of(Tracee tracee) {
    return new ProcessSnapshot(MemoryChecksum.of(tracee), tracee.floatingPointRegisters());
  }

  /** Returns false too if the memory cannot be read. */
  boolean isCurrent(Tracee tracee) {
    return memory.isPresent() && equals(of(tracee));
  }
}

package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Registers;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.TraceeMemory;

/** The system call in which a thread is stopped. */
public record Call(TracedThread thread, Registers entry) {
  public long arg(int index) {
    return entry.argument(index);
  }

  public int intArg(int index) {
    return (int) entry.argument(index);
  }

  public TracedProcess process() {
    return thread.process();
  }

  public TraceeMemory memory() {
    return thread.tracee().memory();
  }

  /**
   * Has Linux execute a call in place of this one, and returns its result. It must not block, and
   * there is at most one for each call. Arguments that are not given stay as they are.
   */
  public long execute(Syscall call, long... arguments) {
    return thread.tracee().execute(entry, call, arguments);
  }
}

package dev.faultline.maelstrom.linux;

import java.io.ByteArrayOutputStream;

/** The BPF program that applies the {@linkplain Syscall.Policy policy} of each system call. */
final class SeccompFilter {
  static final int INSTRUCTION_BYTES = 8;

  private static final short LOAD_WORD = 0x20;
  private static final short JUMP_IF_EQUAL = 0x15;
  private static final short RETURN = 0x06;

  private static final int NUMBER_OFFSET = 0;
  private static final int ARCHITECTURE_OFFSET = 4;
  private static final int X86_64 = 0xc000_003e;

  private static final int KILL_PROCESS = 0x8000_0000;
  private static final int ERRNO = 0x0005_0000;
  private static final int TRACE = 0x7ff0_0000;
  private static final int ALLOW = 0x7fff_0000;

  private final ByteArrayOutputStream program = new ByteArrayOutputStream();

  private SeccompFilter() {}

  /** Returns the instructions. A call without a policy stops the thread. */
  static byte[] build() {
    SeccompFilter filter = new SeccompFilter();
    filter.add(LOAD_WORD, 0, 0, ARCHITECTURE_OFFSET);
    filter.add(JUMP_IF_EQUAL, 1, 0, X86_64);
    filter.add(RETURN, 0, 0, KILL_PROCESS);
    filter.add(LOAD_WORD, 0, 0, NUMBER_OFFSET);
    for (Syscall call : Syscall.values()) {
      int action = action(call.policy());
      if (action != TRACE) {
        filter.add(JUMP_IF_EQUAL, 0, 1, call.number());
        filter.add(RETURN, 0, 0, action);
      }
    }
    filter.add(RETURN, 0, 0, TRACE);
    return filter.program.toByteArray();
  }

  private static int action(Syscall.Policy policy) {
    return switch (policy) {
      case ALLOWED -> ALLOW;
      case IGNORED -> ERRNO;
      case ABSENT -> ERRNO | Errno.ENOSYS;
      case NOT_SUPPORTED -> ERRNO | Errno.EOPNOTSUPP;
      case DENIED -> ERRNO | Errno.EPERM;
      case TRACED -> TRACE;
    };
  }

  private void add(short code, int skipIfTrue, int skipIfFalse, int operand) {
    program.writeBytes(
        TraceeMemory.allocate(INSTRUCTION_BYTES)
            .putShort(code)
            .put((byte) skipIfTrue)
            .put((byte) skipIfFalse)
            .putInt(operand)
            .array());
  }
}

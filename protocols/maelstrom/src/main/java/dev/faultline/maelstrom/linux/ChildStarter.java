package dev.faultline.maelstrom.linux;

import java.nio.file.Path;
import java.util.List;

/**
 * Starts a program under {@code ptrace}. A JVM cannot run code between {@code fork} and {@code
 * exec}, so this spawns a shell, which waits for its input, and makes the stopped shell execute the
 * system calls of that step. If the JVM dies before it traces the shell, the shell's input ends.
 */
public final class ChildStarter {
  private static final String SHELL = "/bin/sh";
  private static final int POSIX_SPAWN_SETSID = 0x80;

  // Offsets in the buffer of Libc. The two structures of posix_spawn are opaque, and smaller.
  private static final int FILE_ACTIONS = 0;
  private static final int ATTRIBUTES = 1024;
  private static final int ARGUMENT_VECTOR = 2048;
  private static final int CHILD_ID = ARGUMENT_VECTOR + 16;
  private static final int PATH = CHILD_ID + 8;

  private static final int ADDR_NO_RANDOMIZE = 0x4_0000;
  private static final int PR_SET_SECCOMP = 22;
  private static final int SECCOMP_MODE_FILTER = 2;
  private static final int PR_SET_TSC = 26;
  private static final int PR_TSC_SIGSEGV = 2;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int SIGACTION_BYTES = 32;

  private static final byte[] FILTER = SeccompFilter.build();

  private final Tracee child;
  private final Libc libc;
  private Registers entry;

  /** The resource limits of a program. The size of the stack determines its memory layout. */
  private enum Limit {
    FILE_BYTES(1, 256L << 20),
    STACK_BYTES(3, 8L << 20),
    CORE_BYTES(4, 0),
    OPEN_FILES(7, 1024);

    final int resource;
    final long value;

    Limit(int resource, long value) {
      this.resource = resource;
      this.value = value;
    }
  }

  private ChildStarter(Tracee child, Libc libc) {
    this.child = child;
    this.libc = libc;
    this.entry = nextEntry(child);
  }

  /** Returns a stopped child in a session of its own, so that the terminal sends it no signal. */
  public static Tracee spawn(Tracer tracer, StandardPipes pipes) {
    return DescriptorTable.withoutCopies(() -> {
      Tracee child = tracer.tracee(spawnShell(tracer.libc(), pipes.childEnds()));
      child.seize();
      return child;
    });
  }

  /**
   * Replaces a spawned child by a program, which is stopped before its first instruction.
   *
   * @throws SystemCallException of {@code execve}, or of a step that this machine does not permit
   */
  public static void exec(
      Tracer tracer, Tracee child, List<String> command, List<String> environment, Path directory) {
    ChildStarter starter = new ChildStarter(child, tracer.libc());
    starter.resetInheritedState();
    starter.run(Syscall.CHDIR, starter.copy(TraceeMemory.terminated(directory.toString())));
    starter.installTraps();
    long program = starter.copy(TraceeMemory.terminated(command.getFirst()));
    long arguments = starter.copy(command);
    long variables = starter.copy(environment);
    Errno.check(
        child.execute(starter.entry, Syscall.EXECVE, program, arguments, variables), "execve");
  }

  private static int spawnShell(Libc libc, int[] streams) {
    long base = libc.bufferAddress();
    libc.buffer().put(PATH, TraceeMemory.terminated(SHELL));
    libc.buffer().putLong(ARGUMENT_VECTOR, base + PATH).putLong(ARGUMENT_VECTOR + 8, 0);
    libc.call("posix_spawnattr_init", base + ATTRIBUTES);
    libc.call("posix_spawnattr_setflags", base + ATTRIBUTES, POSIX_SPAWN_SETSID);
    libc.call("posix_spawn_file_actions_init", base + FILE_ACTIONS);
    try {
      for (int number = 0; number < streams.length; number++) {
        libc.call("posix_spawn_file_actions_adddup2", base + FILE_ACTIONS, streams[number], number);
      }
      libc.call(
          "posix_spawn",
          base + CHILD_ID,
          base + PATH,
          base + FILE_ACTIONS,
          base + ATTRIBUTES,
          base + ARGUMENT_VECTOR,
          /* an empty environment */ base + ARGUMENT_VECTOR + 8);
      return libc.buffer().getInt(CHILD_ID);
    } finally {
      libc.call("posix_spawn_file_actions_destroy", base + FILE_ACTIONS);
    }
  }

  /** Removes what depends on how this JVM was started, or on how far the shell has run. */
  private void resetInheritedState() {
    run(Syscall.CLOSE_RANGE, 3, Integer.MAX_VALUE, 0);
    run(Syscall.UMASK, 022);
    child.unblockSignals();
    long ignored = ProcFs.signals(child.realId()).ignored();
    long defaultAction = copy(new byte[SIGACTION_BYTES]);
    for (int signal = 1; signal <= Signals.MAX; signal++) {
      if ((ignored & Signals.bit(signal)) != 0) {
        run(Syscall.RT_SIGACTION, signal, defaultAction, 0, Long.BYTES);
      }
    }
    for (Limit limit : Limit.values()) {
      libc.buffer().putLong(0, limit.value).putLong(8, limit.value);
      // It fails only if the limit is lower already.
      libc.syscall(Syscall.PRLIMIT64, child.realId(), limit.resource, libc.bufferAddress(), 0);
    }
  }

  private void installTraps() {
    run(Syscall.PERSONALITY, ADDR_NO_RANDOMIZE);
    run(Syscall.PRCTL, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    long instructions = FILTER.length / SeccompFilter.INSTRUCTION_BYTES;
    long program = copyWords(instructions, copy(FILTER));
    run(Syscall.PRCTL, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program);
    run(Syscall.PRCTL, PR_SET_TSC, PR_TSC_SIGSEGV);
  }

  /** Copies texts into the child, and returns the address of their vector. */
  private long copy(List<String> texts) {
    long[] vector = new long[texts.size() + 1];
    long next = copy(TraceeMemory.terminated(String.join("\0", texts)));
    for (int i = 0; i < texts.size(); i++) {
      vector[i] = next;
      next += TraceeMemory.terminated(texts.get(i)).length;
    }
    return copyWords(vector);
  }

  private long copy(byte[] bytes) {
    long address = allocate(bytes.length);
    child.memory().write(address, bytes);
    return address;
  }

  private long copyWords(long... words) {
    long address = allocate(words.length * Long.BYTES);
    child.memory().writeLongs(address, words);
    return address;
  }

  private long allocate(int length) {
    return run(Syscall.MMAP, SupportMemory.mmapArguments(0, length));
  }

  private long run(Syscall call, long... arguments) {
    long result = Errno.check(child.execute(entry, call, arguments), call.toString());
    child.setRegisters(entry.repeating());
    entry = nextEntry(child);
    return result;
  }

  private static Registers nextEntry(Tracee child) {
    Registers registers;
    do {
      registers = child.runToSyscallStop();
    } while (registers.result() != -Errno.ENOSYS); // The kernel sets this result on entry.
    return registers;
  }
}

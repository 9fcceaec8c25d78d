package dev.faultline.maelstrom.linux;

import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The C library, with native memory for the arguments of one thread's calls. */
public final class Libc {
  /** The size of {@link #buffer}. */
  public static final int BUFFER_BYTES = 1 << 16;

  private static final MethodHandle SYSCALL = ForeignFunctions.bind("syscall");
  private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

  // The native memory holds errno, two iovec structures, and the buffer.
  private static final int LOCAL_VECTOR = 16;
  private static final int REMOTE_VECTOR = 32;
  private static final int BUFFER = 64;

  private final ByteBuffer memory =
      ByteBuffer.allocateDirect(BUFFER + BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final ByteBuffer buffer =
      memory.slice(BUFFER, BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final Object segment = ForeignFunctions.segment(memory);
  private final long address = ForeignFunctions.address(segment);

  /** Returns the memory for the structures of a call. Any other call may overwrite it. */
  public ByteBuffer buffer() {
    return buffer;
  }

  public long bufferAddress() {
    return address + BUFFER;
  }

  public long syscall(Syscall call, long a, long b) {
    return syscall(call, a, b, 0, 0, 0, 0);
  }

  public long syscall(Syscall call, long a, long b, long c) {
    return syscall(call, a, b, c, 0, 0, 0);
  }

  public long syscall(Syscall call, long a, long b, long c, long d) {
    return syscall(call, a, b, c, d, 0, 0);
  }

  /** Makes a system call, again if it is interrupted. An error is returned as {@code -errno}. */
  private long syscall(Syscall call, long a, long b, long c, long d, long e, long f) {
    long result;
    do {
      result = invoke(SYSCALL, call.number(), a, b, c, d, e, f);
      result = result == -1 ? -memory.getInt(0) : result;
    } while (result == -Errno.EINTR);
    return result;
  }

  /**
   * Copies between the buffer and another process, with {@code process_vm_readv} or its inverse.
   */
  long transfer(Syscall direction, int pid, long remoteAddress, int length) {
    memory.putLong(LOCAL_VECTOR, bufferAddress()).putLong(LOCAL_VECTOR + 8, length);
    memory.putLong(REMOTE_VECTOR, remoteAddress).putLong(REMOTE_VECTOR + 8, length);
    return syscall(direction, pid, address + LOCAL_VECTOR, 1, address + REMOTE_VECTOR, 1, 0);
  }

  /**
   * Calls a function that has up to six arguments and returns an error number.
   *
   * @throws SystemCallException unless that is zero
   */
  void call(String function, long... arguments) {
    long[] all = Arrays.copyOf(arguments, 6);

    MethodHandle handle = FUNCTIONS.computeIfAbsent(function, ForeignFunctions::bind);
    long error = invoke(handle, all[0], all[1], all[2], all[3], all[4], all[5], 0);
    Errno.check(-(int) error, function);
  }

  private long invoke(
      MethodHandle function, long a, long b, long c, long d, long e, long f, long g) {
    try {
      return (long) function.invokeExact(segment, a, b, c, d, e, f, g);
    } catch (RuntimeException | Error unchecked) {
      throw unchecked;
    } catch (Throwable checked) {
      throw new IllegalStateException("a C function cannot throw a checked exception", checked);
    }
  }

  /** Kills the process of a thread. */
  public void kill(int threadId) {
    syscall(Syscall.KILL, threadId, Signals.SIGKILL);
  }

  public void close(int descriptor) {
    syscall(Syscall.CLOSE, descriptor, 0);
  }
}

package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.TracedThread;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.process.EndCause;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a node off the real network. A program may create an Internet socket and close it at once,
 * as runtimes do to learn whether there is IPv6; any other use ends the run.
 */
final class NetworkGuard {
  private static final int AF_UNIX = 1;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOCK_STREAM = 1;

  /** The socket that each thread has created in its previous traced call. */
  private final Map<TracedThread, Integer> probes = new HashMap<>();

  /**
   * Other families fail without ending the run. The C library tries them to find a name service or
   * the network interfaces, and does without.
   */
  SyscallResult socket(Call call) {
    if (call.intArg(0) != AF_INET && call.intArg(0) != AF_INET6) {
      return SyscallResult.error(Errno.EAFNOSUPPORT);
    }
    long number = call.execute(Syscall.SOCKET, AF_UNIX, SOCK_STREAM, 0);
    probes.put(call.thread(), (int) number);
    return SyscallResult.value(number);
  }

  /** Ends the run if a thread does anything with a new socket but close it. */
  void check(Call call, Syscall syscall) {
    Integer socket = probes.isEmpty() ? null : probes.remove(call.thread());
    if (socket != null && (syscall != Syscall.CLOSE || call.intArg(0) != socket)) {
      throw refusal(Syscall.SOCKET);
    }
  }

  /** Allows a message only to the other end of a socket pair. */
  static void requireNoAddress(long address, Syscall syscall) {
    if (address != 0) {
      throw refusal(syscall);
    }
  }

  static NodeEndedException refusal(Syscall syscall) {
    return new NodeEndedException(
        EndCause.UNSUPPORTED,
        "called " + syscall + ", but a node's only network is its standard input and output");
  }
}

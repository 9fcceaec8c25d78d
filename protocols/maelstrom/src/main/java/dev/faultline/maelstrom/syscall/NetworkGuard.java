package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.process.EndCause;

/**
 * Keeps a node off the real network. A program may create and bind a socket, as runtimes do to
 * learn whether there is IPv6, but to connect, listen or send to an address ends the run.
 */
final class NetworkGuard {
  private static final int AF_UNIX = 1;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOCK_STREAM = 1;
  private static final int TYPE_MASK = 0xf;

  private NetworkGuard() {}

  /**
   * Substitutes a socket that reaches nothing for one of the Internet. Other families fail: the C
   * library tries them to find a name service or the network interfaces, and does without.
   */
  static SyscallResult socket(Call call) {
    if (call.intArg(0) != AF_INET && call.intArg(0) != AF_INET6) {
      return SyscallResult.error(Errno.EAFNOSUPPORT);
    }
    int flags = call.intArg(1) & ~TYPE_MASK;
    return SyscallResult.value(call.execute(Syscall.SOCKET, AF_UNIX, SOCK_STREAM | flags, 0));
  }

  /** Sends or receives. Only a substitute is not connected, and its program awaits datagrams. */
  static SyscallResult exchange(Call call, Syscall syscall, long[] arguments) {
    long result = call.execute(syscall, arguments);
    if (result == -Errno.ENOTCONN || result == -Errno.EINVAL) {
      throw refusal(syscall);
    }
    return SyscallResult.value(result);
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
        "called %s on a socket, but a node's only network is its standard input and output"
            .formatted(syscall));
  }
}

package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.StandardOutputs;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.TracedProcess;
import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.DescriptorTable;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.FileStatus;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Reads and writes. Pipes, eventfds and files are those of Linux, which executes a call once the
 * supervisor has found that it does not block.
 */
final class DescriptorCalls {
  /** The most that one call transfers through the supervisor, as Linux has a limit too. */
  static final int MAX_TRANSFER_BYTES = 32 << 20;

  private static final int MSG_DONTWAIT = 0x40;

  /** {@code FIONREAD}, {@code FIONBIO}, {@code FIONCLEX} and {@code FIOCLEX}. */
  private static final Set<Integer> PLAIN_IOCTLS = Set.of(0x541b, 0x5421, 0x5450, 0x5451);

  /** {@code F_}: DUPFD, GETFD, SETFD, GETFL, SETFL, DUPFD_CLOEXEC, SETPIPE_SZ and GETPIPE_SZ. */
  private static final Set<Integer> PLAIN_FCNTLS = Set.of(0, 1, 2, 3, 4, 1030, 1031, 1032);

  /** {@code F_SETLK}, {@code F_SETLKW}, and the same for open file descriptions. */
  private static final Set<Integer> LOCKING_FCNTLS = Set.of(6, 7, 37, 38);

  /** {@code F_GETLK} and {@code F_OFD_GETLK}. */
  private static final Set<Integer> LOCK_QUERIES = Set.of(5, 36);

  private static final short F_UNLCK = 2;

  private static final Optional<SyscallResult> EXECUTE = Optional.of(SyscallResult.RESUME);

  private final Kernel kernel;

  DescriptorCalls(Kernel kernel) {
    this.kernel = kernel;
  }

  SyscallResult read(Call call, IoVector target) {
    return whenReady(
        call,
        file -> {
          FileStatus status = file.status();
          if (status.isRandomDevice()) {
            return Optional.of(
                SyscallResult.value(target.fill(kernel.random(), MAX_TRANSFER_BYTES)));
          } else if (!status.canBlock() || target.length() == 0) {
            kernel.noteWork(call.thread());
            return EXECUTE;
          }
          return transfer(file, Descriptor.POLLIN, 0);
        });
  }

  SyscallResult write(Call call, IoVector source) {
    Optional<FileStatus> status =
        call.process().descriptors().inspect(call.intArg(0), Descriptor::status);
    Optional<StandardOutputs.Channel> channel = status.flatMap(kernel.outputs()::channel);
    if (channel.isPresent()) {
      kernel.noteWork(call.thread());
      channel.get().write(source.length(), () -> source.read(Integer.MAX_VALUE));
      return SyscallResult.preemptible(source.length());
    } else if (status.filter(FileStatus::canBlock).isEmpty()) {
      kernel.noteWork(call.thread());
      return SyscallResult.RESUME;
    } else if (source.length() <= Descriptor.PIPE_BUF) {
      return whenReady(call, file -> transfer(file, Descriptor.POLLOUT, 0));
    }
    return writeInParts(call, source);
  }

  /** Sends or receives on one end of a socket pair, as much as is possible without blocking. */
  SyscallResult exchange(Call call, Syscall syscall, int event, int flagsArgument) {
    long[] arguments = call.entry().arguments();
    arguments[flagsArgument] |= MSG_DONTWAIT;
    return whenReady(
        call,
        file ->
            transfer(file, event, call.intArg(flagsArgument))
                .map(unused -> NetworkGuard.exchange(call, syscall, arguments)));
  }

  /** Handles a call that closes or replaces a range of descriptors. */
  SyscallResult close(Call call, int first, long last) {
    call.process()
        .timers()
        .keySet()
        .removeIf(id ->
            id.kind() == TracedProcess.TimerKind.DESCRIPTOR
                && id.number() >= first
                && id.number() <= last);
    return changeReadiness();
  }

  /** Handles the calls that do not block, but can end the wait of another thread. */
  SyscallResult changeReadiness() {
    kernel.noteActivity();
    return SyscallResult.RESUME;
  }

  SyscallResult ioctl(Call call) {
    return PLAIN_IOCTLS.contains(call.intArg(1))
        ? SyscallResult.RESUME
        : SyscallResult.error(Errno.ENOTTY);
  }

  /** A lock always succeeds, because a node's files are its own. */
  SyscallResult fcntl(Call call) {
    if (PLAIN_FCNTLS.contains(call.intArg(1))) {
      return SyscallResult.RESUME;
    } else if (LOCK_QUERIES.contains(call.intArg(1))) {
      call.memory().write(call.arg(2), TraceeMemory.allocate(Short.BYTES).putShort(F_UNLCK));
      return SyscallResult.SUCCESS;
    }
    return LOCKING_FCNTLS.contains(call.intArg(1))
        ? SyscallResult.SUCCESS
        : SyscallResult.error(Errno.EINVAL);
  }

  /** A large write could block half way, so the supervisor makes it in parts. */
  private SyscallResult writeInParts(Call call, IoVector source) {
    ByteBuffer bytes = ByteBuffer.wrap(source.read(MAX_TRANSFER_BYTES));
    IntFunction<SyscallResult> writtenOr =
        errno -> SyscallResult.value(bytes.position() > 0 ? bytes.position() : -errno);
    return whenReady(
            call,
            file -> {
              long written = file.writeAvailable(bytes);
              if (written > 0) {
                kernel.noteProgress();
              }
              if (written == -Errno.EPIPE && bytes.position() == 0) {
                return EXECUTE; // Linux also sends SIGPIPE.
              } else if (written < 0) {
                return Optional.of(writtenOr.apply((int) -written));
              }
              return bytes.hasRemaining() && !file.isNonBlocking()
                  ? Optional.empty()
                  : Optional.of(writtenOr.apply(Errno.EAGAIN));
            })
        .onSignal(() -> writtenOr.apply(Errno.EINTR));
  }

  private Optional<SyscallResult> transfer(Descriptor file, int event, int flags) {
    if (file.poll(event) != 0) {
      kernel.noteTransfer();
      return EXECUTE;
    }
    return (flags & MSG_DONTWAIT) != 0 || file.isNonBlocking()
        ? Optional.of(SyscallResult.emptyPoll(-Errno.EAGAIN))
        : Optional.empty();
  }

  private static Block whenReady(Call call, Function<Descriptor, Optional<SyscallResult>> attempt) {
    DescriptorTable descriptors = call.process().descriptors();
    return Block.until(() -> descriptors.inspect(call.intArg(0), attempt).orElse(EXECUTE))
        .restartable();
  }
}

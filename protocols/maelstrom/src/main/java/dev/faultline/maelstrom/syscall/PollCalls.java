package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.DescriptorTable;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;

/** The calls that wait for any of several descriptors. */
final class PollCalls {
  private static final int MAX_DESCRIPTORS = 1024;
  private static final long NANOS_PER_MILLI = 1_000_000;

  // The fields of struct pollfd.
  private static final int EVENTS = 4;
  private static final int RETURNED_EVENTS = 6;
  private static final int POLLFD_BYTES = 8;

  /** The events that put a descriptor into each of the three sets of {@code select}. */
  private static final int[] SELECT_EVENTS = {
    Descriptor.POLLIN | Descriptor.POLLHUP | Descriptor.POLLERR,
    Descriptor.POLLOUT | Descriptor.POLLERR,
    Descriptor.POLLPRI
  };

  private final VirtualClock clock;

  PollCalls(VirtualClock clock) {
    this.clock = clock;
  }

  /** An epoll descriptor is readable exactly if {@code epoll_wait} would not block. */
  Block epollWait(Call call) {
    DescriptorTable descriptors = call.process().descriptors();
    return Block.until(afterMillis(call.intArg(3)), () -> SyscallResult.emptyPoll(0))
        .orUntil(() ->
            descriptors.poll(call.intArg(0), Descriptor.POLLIN) == 0
                ? Optional.empty()
                : Optional.of(SyscallResult.RESUME))
        .interruptible();
  }

  SyscallResult epollPwait(Call call) {
    return withMask(epollWait(call), call, call.arg(4));
  }

  SyscallResult poll(Call call) {
    return poll(call, afterMillis(call.intArg(2)), () -> {});
  }

  SyscallResult ppoll(Call call) {
    long deadline = TimeStructs.TIMESPEC.deadline(call, call.arg(2), clock);
    Runnable updateTimeout =
        () -> TimeStructs.TIMESPEC.write(call, call.arg(2), clock.remaining(deadline));
    return withMask(poll(call, deadline, updateTimeout), call, call.arg(3));
  }

  SyscallResult pselect(Call call) {
    long mask = call.arg(5) == 0 ? 0 : call.memory().readLong(call.arg(5));
    return withMask(select(call, TimeStructs.TIMESPEC), call, mask);
  }

  Block select(Call call, TimeStructs layout) {
    int count = Math.min(call.intArg(0), MAX_DESCRIPTORS);
    if (count < 0) {
      throw new ErrnoException(Errno.EINVAL);
    }
    int setBytes = Math.ceilDiv(count, Long.SIZE) * Long.BYTES;
    long deadline = layout.deadline(call, call.arg(4), clock);
    BitSet[] ready = new BitSet[SELECT_EVENTS.length];
    return await(
        deadline,
        () -> {
          Arrays.setAll(ready, set -> selectSet(call, set, count, setBytes));
          return Arrays.stream(ready).mapToInt(BitSet::cardinality).sum();
        },
        () -> {
          for (int set = 0; set < ready.length; set++) {
            if (call.arg(1 + set) != 0) {
              call.memory()
                  .write(call.arg(1 + set), Arrays.copyOf(ready[set].toByteArray(), setBytes));
            }
          }
          layout.write(call, call.arg(4), clock.remaining(deadline));
        });
  }

  private static BitSet selectSet(Call call, int set, int count, int setBytes) {
    long address = call.arg(1 + set);
    BitSet descriptors =
        address == 0
            ? new BitSet()
            : BitSet.valueOf(call.memory().read(address, setBytes)).get(0, count);
    for (int number : descriptors.stream().toArray()) {
      int events = call.process().descriptors().poll(number, SELECT_EVENTS[set]);
      if (events == Descriptor.POLLNVAL) {
        throw new ErrnoException(Errno.EBADF);
      }
      descriptors.set(number, (events & SELECT_EVENTS[set]) != 0);
    }
    return descriptors;
  }

  private Block poll(Call call, long deadline, Runnable updateTimeout) {
    if (call.arg(1) < 0 || call.arg(1) > MAX_DESCRIPTORS) {
      throw new ErrnoException(Errno.EINVAL);
    }
    ByteBuffer entries = call.memory().read(call.arg(0), call.intArg(1) * POLLFD_BYTES);
    return await(
        deadline,
        () -> pollEntries(call.process().descriptors(), entries),
        () -> {
          call.memory().write(call.arg(0), entries);
          updateTimeout.run();
        });
  }

  private static int pollEntries(DescriptorTable descriptors, ByteBuffer entries) {
    int ready = 0;
    for (int entry = 0; entry < entries.limit(); entry += POLLFD_BYTES) {
      int number = entries.getInt(entry);
      int events = number < 0 ? 0 : descriptors.poll(number, entries.getShort(entry + EVENTS));
      entries.putShort(entry + RETURNED_EVENTS, (short) events);
      ready += events == 0 ? 0 : 1;
    }
    return ready;
  }

  /** Waits until a descriptor is ready. {@code report} writes the last findings to the program. */
  private static Block await(long deadline, IntSupplier countReady, Runnable report) {
    return Block.until(
            deadline,
            () -> {
              report.run();
              return SyscallResult.emptyPoll(0);
            })
        .orUntil(() -> {
          int ready = countReady.getAsInt();
          if (ready == 0) {
            return Optional.empty();
          }
          report.run();
          return Optional.of(SyscallResult.value(ready));
        })
        .interruptible();
  }

  /**
   * Only Linux can deliver a signal under the mask of a call, so it executes an interrupted one.
   */
  private static Block withMask(Block block, Call call, long maskAddress) {
    return maskAddress == 0
        ? block
        : block.withSignalMask(OptionalLong.of(call.memory().readLong(maskAddress))).restartable();
  }

  private long afterMillis(int millis) {
    return millis < 0 ? VirtualClock.NEVER : clock.after(millis * NANOS_PER_MILLI);
  }
}

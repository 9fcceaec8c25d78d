package dev.faultline.maelstrom.linux;

import java.util.Optional;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import java.util.function.Supplier;

/** The file descriptors of a traced process. */
public final class DescriptorTable implements AutoCloseable {
  /**
   * A new child of this JVM briefly holds all its descriptors. A copy of a tracee's pipe among them
   * would delay the end of file at the other end, by a time that differs from run to run.
   */
  private static final StampedLock COPIES = new StampedLock();

  private final Libc libc;
  private final int pidfd;
  private boolean isClosed;

  public DescriptorTable(Libc libc, int processId) {
    this.libc = libc;
    this.pidfd = (int) Errno.check(libc.syscall(Syscall.PIDFD_OPEN, processId, 0), "pidfd_open");
  }

  /** Runs an action while no thread has a copy of any tracee's descriptor. */
  static <T> T withoutCopies(Supplier<T> action) {
    long stamp = COPIES.writeLock();
    try {
      return action.get();
    } finally {
      COPIES.unlockWrite(stamp);
    }
  }

  /** Applies a function to a temporary copy of a descriptor; empty if that is not open. */
  public <T> Optional<T> inspect(int number, Function<Descriptor, T> function) {
    long stamp = COPIES.readLock();
    long copy = -1;
    try {
      copy = libc.syscall(Syscall.PIDFD_GETFD, pidfd, number, 0);
      return copy == -Errno.EBADF
          ? Optional.empty()
          : Optional.of(
              function.apply(new Descriptor(libc, (int) Errno.check(copy, "pidfd_getfd"))));
    } finally {
      if (copy >= 0) {
        libc.close((int) copy);
      }
      COPIES.unlockRead(stamp);
    }
  }

  /** Returns the events that are ready on a descriptor, as {@code poll} does. */
  public int poll(int number, int events) {
    return inspect(number, file -> file.poll(events)).orElse(Descriptor.POLLNVAL);
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      libc.close(pidfd);
    }
  }
}

package dev.faultline.maelstrom.linux;

import java.nio.ByteBuffer;

/** One of the supervisor's file descriptors. */
public final class Descriptor {
  public static final int POLLIN = 0x1;
  public static final int POLLPRI = 0x2;
  public static final int POLLOUT = 0x4;
  public static final int POLLERR = 0x8;
  public static final int POLLHUP = 0x10;
  public static final int POLLNVAL = 0x20;

  /** A write of up to this size does not block if a pipe is writable. */
  public static final int PIPE_BUF = 4096;

  private static final int F_GETFL = 3;
  private static final int O_NONBLOCK = 0x800;
  private static final int SEEK_SET = 0;
  private static final int SEEK_CUR = 1;

  private final Libc libc;
  private final int number;

  public Descriptor(Libc libc, int number) {
    this.libc = libc;
    this.number = number;
  }

  public FileStatus status() {
    Errno.check(libc.syscall(Syscall.FSTAT, number, libc.bufferAddress()), "fstat");
    return FileStatus.of(libc.buffer());
  }

  public boolean isNonBlocking() {
    return (libc.syscall(Syscall.FCNTL, number, F_GETFL) & O_NONBLOCK) != 0;
  }

  public long offset() {
    return libc.syscall(Syscall.LSEEK, number, 0, SEEK_CUR);
  }

  public long seek(long offset) {
    return Errno.check(libc.syscall(Syscall.LSEEK, number, offset, SEEK_SET), "lseek");
  }

  /** Sets an eventfd to zero, and returns whether it was not. */
  public boolean resetCounter() {
    return poll(POLLIN) != 0
        && libc.syscall(Syscall.READ, number, libc.bufferAddress(), Long.BYTES) > 0;
  }

  /** Returns which of the events are ready now, with any error or hang-up. */
  public int poll(int events) {
    libc.buffer().putInt(0, number).putInt(4, events & 0xffff);
    Errno.check(libc.syscall(Syscall.POLL, libc.bufferAddress(), 1, 0), "poll");
    return libc.buffer().getShort(6);
  }

  /**
   * Writes as much as a pipe or socket takes without blocking.
   *
   * @return the number of bytes, or {@code -errno} if there is an error before the first
   */
  public long writeAvailable(ByteBuffer bytes) {
    long start = bytes.position();
    while (bytes.hasRemaining() && poll(POLLOUT) != 0) {
      int length = Math.min(bytes.remaining(), PIPE_BUF);
      libc.buffer().put(0, bytes, bytes.position(), length);
      long written = libc.syscall(Syscall.WRITE, number, libc.bufferAddress(), length);
      if (written < 0) {
        return bytes.position() == start ? written : bytes.position() - start;
      }
      bytes.position(bytes.position() + (int) written);
    }
    return bytes.position() - start;
  }
}

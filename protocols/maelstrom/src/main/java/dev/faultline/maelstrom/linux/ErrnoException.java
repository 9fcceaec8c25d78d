package dev.faultline.maelstrom.linux;

/** Makes the system call of a traced thread fail. */
public final class ErrnoException extends RuntimeException {
  private final int errno;

  public ErrnoException(int errno) {
    super("errno " + errno, null, false, false);
    this.errno = errno;
  }

  public int errno() {
    return errno;
  }
}

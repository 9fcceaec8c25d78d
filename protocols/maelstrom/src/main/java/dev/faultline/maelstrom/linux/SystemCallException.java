package dev.faultline.maelstrom.linux;

/** A system call of the supervisor has failed. */
public final class SystemCallException extends RuntimeException {
  private final String call;
  private final int errno;

  SystemCallException(String call, int errno) {
    super(call + " failed with errno " + errno);
    this.call = call;
    this.errno = errno;
  }

  public String call() {
    return call;
  }

  public int errno() {
    return errno;
  }
}

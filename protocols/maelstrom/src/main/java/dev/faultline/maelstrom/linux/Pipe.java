package dev.faultline.maelstrom.linux;

/** The supervisor's descriptors of a pipe. */
public record Pipe(int readEnd, int writeEnd, long inode) {
  private static final int O_CLOEXEC = 0x80000;

  private static final int F_SETPIPE_SZ = 1031;

  /** Opens a pipe with a capacity, which would otherwise depend on the user's other pipes. */
  static Pipe open(Libc libc, int capacity) {
    Errno.check(libc.syscall(Syscall.PIPE2, libc.bufferAddress(), O_CLOEXEC), "pipe2");
    int readEnd = libc.buffer().getInt(0);
    int writeEnd = libc.buffer().getInt(Integer.BYTES);
    Pipe pipe = new Pipe(readEnd, writeEnd, new Descriptor(libc, readEnd).status().inode());
    long result = libc.syscall(Syscall.FCNTL, readEnd, F_SETPIPE_SZ, capacity);
    if (result < 0) {
      pipe.close(libc);
      throw new SystemCallException("F_SETPIPE_SZ", (int) -result);
    }
    return pipe;
  }

  /** Returns whether a file is this pipe. */
  public boolean is(FileStatus file) {
    return file.isPipe() && file.inode() == inode;
  }

  void close(Libc libc) {
    libc.close(readEnd);
    libc.close(writeEnd);
  }
}

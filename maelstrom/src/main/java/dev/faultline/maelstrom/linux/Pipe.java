package dev.faultline.maelstrom.linux;

/** The supervisor's descriptors of a pipe. */
public record Pipe(int readEnd, int writeEnd, long inode) {
  private static final int O_CLOEXEC = 0x80000;

  public static Pipe open(Libc libc) {
    Errno.check(libc.syscall(Syscall.PIPE2, libc.bufferAddress(), O_CLOEXEC), "pipe2");
    int readEnd = libc.buffer().getInt(0);
    int writeEnd = libc.buffer().getInt(Integer.BYTES);
    return new Pipe(readEnd, writeEnd, new Descriptor(libc, readEnd).status().inode());
  }

  /** Returns whether a file is this pipe. */
  public boolean is(FileStatus file) {
    return file.isPipe() && file.inode() == inode;
  }

  public void close(Libc libc) {
    libc.close(readEnd);
    libc.close(writeEnd);
  }
}

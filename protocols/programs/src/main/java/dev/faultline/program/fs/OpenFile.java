package dev.faultline.program.fs;

import dev.faultline.program.kernel.CallSiteMonitor;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.storage.Inode;
import dev.faultline.trace.CallSite.Call;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file or directory, with its position. */
final class OpenFile extends FileDescriptorTarget {

  /** The limit of ext4. */
  private static final long MAX_FILE_BYTES = 1L << 44;

  final Inode inode;
  long position;
  private final CallSiteMonitor calls;
  private final FileSystem files;
  private final int flags;
  private int reportedFailures;

  OpenFile(SimulatedKernel kernel, FileSystem files, Inode inode, int flags) {
    super(kernel);
    this.calls = kernel.callSites();
    this.files = files;
    this.inode = inode;
    this.flags = flags;
    this.reportedFailures = files.cache.failedSyncs(inode);
  }

  long size() {
    return inode.content().size();
  }

  int available() {
    return Math.clamp(size() - position, 0, Integer.MAX_VALUE);
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    int count = read(position, target);
    position += Math.max(0, count);
    return count;
  }

  int read(long offset, ByteBuffer target) throws IOException {
    if (inode.isDirectory()) {
      throw Errno.EISDIR.exception();
    }
    if (has(FileSystem.O_WRONLY)) {
      throw Errno.EBADF.exception();
    }
    return offset >= size() ? EOF : files.cache.read(inode, offset, target);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int count = source.remaining();
    calls.before(Call.WRITE);
    position = put(position, source);
    calls.after(Call.WRITE);
    syncIfRequested();
    return count;
  }

  int write(long offset, ByteBuffer source) throws IOException {
    int count = source.remaining();
    calls.before(Call.WRITE);
    put(offset, source);
    calls.after(Call.WRITE);
    syncIfRequested();
    return count;
  }

  /** Returns the offset after the last byte. */
  private long put(long wanted, ByteBuffer source) throws IOException {
    requireWritable();
    long offset = has(FileSystem.O_APPEND) ? size() : wanted;
    int length = source.remaining();
    if (offset > MAX_FILE_BYTES - length) {
      throw Errno.EFBIG.exception();
    }
    if (!inode.content().isAllocated(offset, length)) {
      files.requireSpace();
    }
    files.cache.write(inode, offset, source);
    return offset + length;
  }

  /** As since Linux 4.13, a failure is reported once to each descriptor that was open. */
  void sync() throws IOException {
    calls.before(Call.SYNC);
    files.cache.sync(inode);
    calls.after(Call.SYNC);
    int failures = files.cache.failedSyncs(inode);
    if (failures != reportedFailures) {
      reportedFailures = failures;
      throw Errno.EIO.exception();
    }
  }

  private void syncIfRequested() throws IOException {
    if (has(FileSystem.O_DSYNC)) {
      sync();
    }
  }

  void truncate(long size) throws IOException {
    if (size < 0 || !has(FileSystem.O_WRONLY | FileSystem.O_RDWR)) {
      throw Errno.EINVAL.exception();
    }
    if (size > MAX_FILE_BYTES) {
      throw Errno.EFBIG.exception();
    }
    calls.before(Call.TRUNCATE);
    files.cache.truncate(inode, size);
    calls.after(Call.TRUNCATE);
  }

  private void requireWritable() throws IOException {
    if (!has(FileSystem.O_WRONLY | FileSystem.O_RDWR)) {
      throw Errno.EBADF.exception();
    }
  }

  private boolean has(int flag) {
    return (flags & flag) != 0;
  }
}

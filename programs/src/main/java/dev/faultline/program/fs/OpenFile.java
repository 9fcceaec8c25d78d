package dev.faultline.program.fs;

import dev.faultline.program.kernel.Descriptor;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.wire.FileChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** An open file or directory, with its position. */
final class OpenFile extends Descriptor {

  /** Longer writes are split, so that overwriting a part of one does not copy all of it. */
  private static final int MAX_EXTENT = 65_536;

  private static final byte[] ZEROS = new byte[MAX_EXTENT];

  final Inode inode;
  long position;
  private final FileSystem files;
  private final int flags;

  OpenFile(Kernel kernel, FileSystem files, Inode inode, int flags) {
    super(kernel);
    this.files = files;
    this.inode = inode;
    this.flags = flags;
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
    return offset >= size() ? EOF : inode.content().read(offset, target);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int count = source.remaining();
    position = put(position, source);
    syncIfRequested();
    return count;
  }

  int write(long offset, ByteBuffer source) throws IOException {
    int count = source.remaining();
    put(offset, source);
    syncIfRequested();
    return count;
  }

  /** Returns the offset after the last byte. */
  private long put(long wanted, ByteBuffer source) throws IOException {
    requireWritable();
    long offset = has(FileSystem.O_APPEND) ? size() : wanted;
    if (source.hasRemaining()) {
      files.requireSpace();
    }
    while (source.hasRemaining()) {
      int length = Math.min(source.remaining(), MAX_EXTENT);
      files.change(
          inode,
          new FileChange.Write(
              inode.number(), offset, length, dataOf(source.slice().limit(length)), files.now()));
      source.position(source.position() + length);
      offset += length;
    }
    return offset;
  }

  private static String dataOf(ByteBuffer part) {
    if (part.mismatch(ByteBuffer.wrap(ZEROS, 0, part.remaining())) < 0) {
      return "";
    }
    byte[] bytes = new byte[part.remaining()];
    part.get(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private void syncIfRequested() throws IOException {
    if (has(FileSystem.O_DSYNC)) {
      files.sync(inode);
    }
  }

  void truncate(long size) throws IOException {
    requireWritable();
    if (size < 0) {
      throw Errno.EINVAL.exception();
    }
    files.change(inode, new FileChange.Truncate(inode.number(), size, files.now()));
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

package dev.faultline.program.fs;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.storage.Inode;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;

/** The native methods of file streams and {@code RandomAccessFile}. */
public final class FileStreamInterceptors {
  private static final String IN = "java.io.FileInputStream.";
  private static final String RANDOM = "java.io.RandomAccessFile.";

  // The modes of RandomAccessFile.
  private static final int READ_WRITE = 2;
  private static final int SYNC = 4 | 8;

  private final FileSystem files;

  public FileStreamInterceptors(FileSystem files) {
    this.files = files;
  }

  @InterceptsJdkMethod(IN + "open0")
  void openInput(FileInputStream in, String path) throws IOException {
    open(in.getFD(), path, FileSystem.O_RDONLY);
  }

  @InterceptsJdkMethod("java.io.FileOutputStream.open0")
  void openOutput(FileOutputStream out, String path, boolean appends) throws IOException {
    open(
        out.getFD(),
        path,
        FileSystem.O_WRONLY
            | FileSystem.O_CREAT
            | (appends ? FileSystem.O_APPEND : FileSystem.O_TRUNC));
    JdkInternals.appends(out.getFD(), appends);
  }

  @InterceptsJdkMethod(RANDOM + "open0")
  void openRandomAccess(RandomAccessFile file, String path, int mode) throws IOException {
    open(
        file.getFD(),
        path,
        ((mode & READ_WRITE) != 0 ? FileSystem.O_RDWR | FileSystem.O_CREAT : FileSystem.O_RDONLY)
            | ((mode & SYNC) != 0 ? FileSystem.O_DSYNC : 0));
  }

  private void open(FileDescriptor fd, String path, int flags) throws FileNotFoundException {
    try {
      if (files.find(path).filter(Inode::isDirectory).isPresent()) {
        throw Errno.EISDIR.exception();
      }
      JdkInternals.number(fd, files.open(path, flags, 0666));
    } catch (IOException e) {
      throw new FileNotFoundException(path + " (" + e.getMessage() + ")");
    }
  }

  @InterceptsJdkMethod(IN + "isRegularFile0")
  boolean isRegular(FileInputStream in) throws IOException {
    return files.isFile(in.getFD());
  }

  @InterceptsJdkMethod(IN + "length0")
  long length(FileInputStream in) throws IOException {
    return files.file(in.getFD()).size();
  }

  @InterceptsJdkMethod(RANDOM + "length0")
  long length(RandomAccessFile file) throws IOException {
    return files.file(file.getFD()).size();
  }

  @InterceptsJdkMethod(IN + "position0")
  long position(FileInputStream in) throws IOException {
    return files.file(in.getFD()).position;
  }

  @InterceptsJdkMethod(RANDOM + "getFilePointer")
  long position(RandomAccessFile file) throws IOException {
    return files.file(file.getFD()).position;
  }

  @InterceptsJdkMethod(IN + "available0")
  int available(FileInputStream in) throws IOException {
    return isRegular(in) ? files.file(in.getFD()).available() : 0;
  }

  @InterceptsJdkMethod(IN + "skip0")
  long skip(FileInputStream in, long count) throws IOException {
    OpenFile file = files.file(in.getFD());
    if (file.position + count < 0) {
      throw Errno.EINVAL.exception();
    }
    file.position += count;
    return count;
  }

  @InterceptsJdkMethod(RANDOM + "seek0")
  void seek(RandomAccessFile file, long position) throws IOException {
    files.file(file.getFD()).position = position;
  }

  @InterceptsJdkMethod(RANDOM + "setLength0")
  void setLength(RandomAccessFile owner, long length) throws IOException {
    OpenFile file = files.file(owner.getFD());
    file.truncate(length);
    file.position = Math.min(file.position, length);
  }

  @InterceptsJdkMethod(RANDOM + "readBytes0")
  int readBytes(RandomAccessFile file, byte[] target, int offset, int length) throws IOException {
    return length == 0 ? 0 : files.file(file.getFD()).read(ByteBuffer.wrap(target, offset, length));
  }

  @InterceptsJdkMethod(RANDOM + "read0")
  int readByte(RandomAccessFile file) throws IOException {
    byte[] one = new byte[1];
    return readBytes(file, one, 0, 1) < 0 ? FileDescriptorTarget.EOF : Byte.toUnsignedInt(one[0]);
  }

  @InterceptsJdkMethod(RANDOM + "writeBytes0")
  void writeBytes(RandomAccessFile file, byte[] source, int offset, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(source, offset, length);
    if (length > 0) {
      files.file(file.getFD()).write(bytes);
    }
  }

  @InterceptsJdkMethod(RANDOM + "write0")
  void writeByte(RandomAccessFile file, int value) throws IOException {
    writeBytes(file, new byte[] {(byte) value}, 0, 1);
  }

  @InterceptsJdkMethod("java.io.FileDescriptor.sync0")
  void sync(FileDescriptor fd) throws SyncFailedException {
    try {
      files.file(fd).sync();
    } catch (IOException e) {
      throw new SyncFailedException("sync failed");
    }
  }
}

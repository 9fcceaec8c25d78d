package dev.faultline.program.fs;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.IOException;

/** The native methods of {@code FileChannel}. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class FileChannelInterceptors {
  private static final String FILE = "sun.nio.ch.UnixFileDispatcherImpl.";
  private static final String CHANNEL = "sun.nio.ch.FileChannelImpl.";

  /** The result of sun.nio.ch.IOStatus that makes a transfer fall back to reads and writes. */
  private static final int UNSUPPORTED_CASE = -6;

  private final SimulatedKernel kernel;
  private final FileSystem files;

  public FileChannelInterceptors(SimulatedKernel kernel, FileSystem files) {
    this.kernel = kernel;
    this.files = files;
  }

  @InterceptsJdkMethod(FILE + "pread0")
  int read(FileDescriptor fd, long address, int length, long offset) throws IOException {
    return files.file(fd).read(offset, JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod(FILE + "pwrite0")
  int write(FileDescriptor fd, long address, int length, long offset) throws IOException {
    return files.file(fd).write(offset, JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod(FILE + "force0")
  int force(FileDescriptor fd) throws IOException {
    files.file(fd).sync();
    return 0;
  }

  /** A negative offset only asks for the position. */
  @InterceptsJdkMethod(FILE + "seek0")
  long seek(FileDescriptor fd, long offset) throws IOException {
    if (isOther(fd)) {
      return 0;
    }
    OpenFile file = files.file(fd);
    if (offset >= 0) {
      file.position = offset;
    }
    return file.position;
  }

  @InterceptsJdkMethod(FILE + "truncate0")
  int truncate(FileDescriptor fd, long size) throws IOException {
    files.file(fd).truncate(size);
    return 0;
  }

  @InterceptsJdkMethod(FILE + "size0")
  long size(FileDescriptor fd) throws IOException {
    return isOther(fd) ? 0 : files.file(fd).size();
  }

  @InterceptsJdkMethod(FILE + "available0")
  int available(FileDescriptor fd) throws IOException {
    return isOther(fd) ? 0 : files.file(fd).available();
  }

  @InterceptsJdkMethod(FILE + "isOther0")
  boolean isOther(FileDescriptor fd) {
    return !files.isFile(fd);
  }

  /** A node has one process, and the JDK itself detects overlapping locks within a process. */
  @InterceptsJdkMethod({FILE + "lock0", FILE + "release0"})
  int lock() {
    return 0;
  }

  @InterceptsJdkMethod("sun.nio.ch.FileKey.init")
  void identify(FileDescriptor fd, long[] deviceAndInode) throws IOException {
    deviceAndInode[1] = files.file(fd).inode.number();
  }

  @InterceptsJdkMethod({
    CHANNEL + "transferToDirect",
    CHANNEL + "transferToTrustedChannel",
    CHANNEL + "transferFromDirect",
    CHANNEL + "transferFromFileChannel"
  })
  long transfer() {
    return UNSUPPORTED_CASE;
  }

  @InterceptsJdkMethod(FILE + "setDirect0")
  void bypassCache() {
    throw kernel.unsupported("direct I/O");
  }
}

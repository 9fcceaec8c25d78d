package dev.faultline.program.fs;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.storage.FileVolume;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** mmap(2), msync(2) and munmap(2). */
public final class MmapInterceptors {
  private static final String FILE = "sun.nio.ch.UnixFileDispatcherImpl.";
  private static final String MAPPED = "java.nio.MappedMemoryUtils.";

  // The modes of FileChannelImpl.
  private static final int READ_WRITE = 1;
  static final int PRIVATE = 2;

  private final SimulatedKernel kernel;
  private final FileSystem files;

  /** Private mappings and those of real files, by address. */
  private final Map<Long, ByteBuffer> copies = new HashMap<>();

  private boolean collectsOnExit;

  public MmapInterceptors(SimulatedKernel kernel, FileSystem files) {
    this.kernel = kernel;
    this.files = files;
  }

  @InterceptsJdkMethod(FILE + "allocationGranularity0")
  long pageSize() {
    return FileVolume.PAGE_BYTES;
  }

  @InterceptsJdkMethod(FILE + "map0")
  long map(FileDescriptor fd, int mode, long offset, long length, boolean isPersistentMemory)
      throws IOException {
    if (isPersistentMemory) {
      throw new IOException("map with mode MAP_SYNC unsupported");
    }
    if (offset + length > MappedFile.MAX_BYTES) {
      throw new IOException(
          kernel.unsupported(
              "a mapping beyond the first " + (MappedFile.MAX_BYTES >> 20) + " MiB of a file"));
    }
    try {
      return mode == PRIVATE
          ? copy(fd, offset, (int) length)
          : share(files.file(fd))
              .addView((int) offset, (int) (offset + length), mode == READ_WRITE);
    } catch (RunOriginalMethodException real) {
      return copy(fd, offset, (int) length);
    }
  }

  private MappedFile share(OpenFile file) throws IOException {
    if (!collectsOnExit) {
      // A process that exits closes its descriptors, and reports nothing after that.
      kernel
          .descriptors()
          .add(
              new FileDescriptorTarget(kernel) {
                @Override
                protected void release() {
                  files.flush();
                }
              });
      collectsOnExit = true;
    }
    return files.cache.map(file);
  }

  private long copy(FileDescriptor fd, long offset, int length) throws IOException {
    ByteBuffer copy =
        ByteBuffer.allocateDirect(length + 2 * FileVolume.PAGE_BYTES)
            .alignedSlice(FileVolume.PAGE_BYTES);
    new FileInputStream(fd).getChannel().read(copy.limit(length), offset);
    copies.put(JdkInternals.address(copy), copy);
    return JdkInternals.address(copy);
  }

  @InterceptsJdkMethod(FILE + "unmap0")
  int unmap(long address) {
    copies.remove(address);
    files.cache.mappingAt(address).ifPresent(files.cache::unmap);
    return 0;
  }

  @InterceptsJdkMethod(MAPPED + "force")
  void force(FileDescriptor unused, long address) {
    Optional<MappedFile> mapping = files.cache.mappingAt(address);
    try {
      if (mapping.isPresent()) {
        mapping.get().file.sync();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @InterceptsJdkMethod(MAPPED + "isLoaded")
  boolean isLoaded() {
    return true;
  }

  @InterceptsJdkMethod({MAPPED + "load", MAPPED + "unload"})
  void advise() {}

  /** The JDK's statistics have a lock that its cleaner thread takes at any time. */
  @InterceptsJdkMethod({
    "sun.nio.ch.FileChannelImpl$DefaultUnmapper.incrementStats",
    "sun.nio.ch.FileChannelImpl$DefaultUnmapper.decrementStats"
  })
  void count() {}
}

package dev.faultline.program.io;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.DescriptorTable;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** read(2), write(2) and close(2), for channels and streams. */
public final class FileDescriptorInterceptors {

  private static final String SOCKET = "sun.nio.ch.SocketDispatcher.";
  private static final String FILE = "sun.nio.ch.UnixFileDispatcherImpl.";

  private final DescriptorTable descriptors;

  public FileDescriptorInterceptors(SimulatedKernel kernel) {
    this.descriptors = kernel.descriptors();
  }

  @InterceptsJdkMethod({SOCKET + "read0", FILE + "read0"})
  int read(FileDescriptor fd, long address, int length) throws IOException {
    return ready(fd, FileDescriptorTarget.POLLIN).read(JdkInternals.memory(address, length));
  }

  @InterceptsJdkMethod({SOCKET + "write0", FILE + "write0"})
  int write(FileDescriptor fd, long address, int length) throws IOException {
    return write(descriptors.get(fd), JdkInternals.memory(address, length));
  }

  /** A blocking write returns only when all is written. */
  private static int write(FileDescriptorTarget target, ByteBuffer source) throws IOException {
    int length = source.remaining();
    try {
      do {
        target.awaitIfBlocking(FileDescriptorTarget.POLLOUT);
      } while (target.write(source) > 0 && source.hasRemaining());
    } catch (IOException e) {
      // A call that has transferred bytes returns their count, and the next call fails.
      if (source.remaining() == length) {
        throw e;
      }
    }
    return length > 0 && source.remaining() == length
        ? FileDescriptorTarget.WOULD_BLOCK
        : length - source.remaining();
  }

  @InterceptsJdkMethod({SOCKET + "readv0", FILE + "readv0"})
  long readVector(FileDescriptor fd, long address, int count) throws IOException {
    return transfer(address, count, ready(fd, FileDescriptorTarget.POLLIN)::read);
  }

  /** Writes to a file at once, so that it appends atomically and syncs only once. */
  @InterceptsJdkMethod(FILE + "writev0")
  long writeGathered(FileDescriptor fd, long address, int count) throws IOException {
    return write(descriptors.get(fd), IoVectors.gather(address, count));
  }

  @InterceptsJdkMethod(SOCKET + "writev0")
  long writeVector(FileDescriptor fd, long address, int count) throws IOException {
    FileDescriptorTarget target = descriptors.get(fd);
    return transfer(address, count, buffer -> write(target, buffer));
  }

  private interface Transfer {
    int apply(ByteBuffer buffer) throws IOException;
  }

  private static long transfer(long address, int count, Transfer transfer) throws IOException {
    long total = 0;
    for (ByteBuffer buffer : IoVectors.buffers(address, count)) {
      int result;
      try {
        result = transfer.apply(buffer);
      } catch (IOException e) {
        if (total == 0) {
          throw e;
        }
        return total;
      }
      if (result < 0) {
        return total == 0 ? result : total;
      }
      total += result;
      if (buffer.hasRemaining()) {
        break;
      }
    }
    return total;
  }

  @InterceptsJdkMethod("java.io.FileInputStream.readBytes")
  int readBytes(FileInputStream in, byte[] target, int offset, int length) throws IOException {
    return length == 0
        ? 0
        : ready(in.getFD(), FileDescriptorTarget.POLLIN)
            .read(ByteBuffer.wrap(target, offset, length));
  }

  @InterceptsJdkMethod("java.io.FileInputStream.read0")
  int readByte(FileInputStream in) throws IOException {
    byte[] one = new byte[1];
    return readBytes(in, one, 0, 1) < 0 ? FileDescriptorTarget.EOF : Byte.toUnsignedInt(one[0]);
  }

  @InterceptsJdkMethod("java.io.FileOutputStream.writeBytes")
  void writeBytes(FileOutputStream out, byte[] source, int offset, int length) throws IOException {
    write(descriptors.get(out.getFD()), ByteBuffer.wrap(source, offset, length));
  }

  @InterceptsJdkMethod("java.io.FileOutputStream.write")
  void writeByte(FileOutputStream out, int value, boolean appends) throws IOException {
    writeBytes(out, new byte[] {(byte) value}, 0, 1);
  }

  @InterceptsJdkMethod("sun.nio.ch.IOUtil.configureBlocking")
  void configureBlocking(FileDescriptor fd, boolean blocking) {
    descriptors.get(fd).setBlocking(blocking);
  }

  /** Ends the calls of other threads, but keeps the number until they have returned. */
  @InterceptsJdkMethod("sun.nio.ch.UnixDispatcher.preClose0")
  void preClose(FileDescriptor fd) {
    descriptors.get(fd).close();
  }

  /**
   * A channel compares the interrupted thread with the current one, which it knows by its facade.
   */
  @InterceptsJdkMethod("java.nio.channels.spi.AbstractInterruptibleChannel.trySetTarget")
  void interrupted(Object channel, Thread thread) {
    Thread facade = JdkInternals.facade(thread);
    if (facade == null) {
      throw new RunOriginalMethodException();
    }
    JdkInternals.interruptedBy(channel, facade);
  }

  /** A signal would end a blocked call, which {@link #preClose} has done. */
  @InterceptsJdkMethod("sun.nio.ch.NativeThread.signal0")
  void signal() {}

  @InterceptsJdkMethod({"sun.nio.ch.UnixDispatcher.close0", "java.io.FileDescriptor.close0"})
  void close(FileDescriptor fd) {
    int number = JdkInternals.number(fd);
    descriptors.close(number);
    // The JDK keeps the numbers of the standard streams taken.
    if (number > 2) {
      JdkInternals.number(fd, -1);
    }
  }

  @InterceptsJdkMethod(FILE + "closeIntFD")
  void close(int fd) {
    descriptors.close(fd);
  }

  /** The garbage collector closes only real descriptors. */
  @InterceptsJdkMethod("java.io.FileCleanable.register")
  void registerCleanup(@Nullable FileDescriptor fd) {
    if (fd != null) {
      descriptors.get(fd);
    }
  }

  private FileDescriptorTarget ready(FileDescriptor fd, int events) {
    FileDescriptorTarget descriptor = descriptors.get(fd);
    descriptor.awaitIfBlocking(events);
    return descriptor;
  }
}

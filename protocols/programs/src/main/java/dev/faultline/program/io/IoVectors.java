package dev.faultline.program.io;

import dev.faultline.program.bridge.JdkInternals;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Reads the arrays of {@code struct iovec} that readv(2) and writev(2) take. */
public final class IoVectors {
  private static final int IOVEC_BYTES = 16;

  private IoVectors() {}

  public static List<ByteBuffer> buffers(long address, int count) {
    ByteBuffer vector =
        JdkInternals.memory(address, (long) count * IOVEC_BYTES).order(ByteOrder.nativeOrder());
    List<ByteBuffer> buffers = new ArrayList<>(count);
    while (vector.hasRemaining()) {
      buffers.add(JdkInternals.memory(vector.getLong(), vector.getLong()));
    }
    return buffers;
  }

  public static int remaining(List<ByteBuffer> buffers) {
    return buffers.stream().mapToInt(ByteBuffer::remaining).sum();
  }

  /** Returns a copy of the contents of all buffers. */
  public static ByteBuffer gather(long address, int count) {
    List<ByteBuffer> buffers = buffers(address, count);
    ByteBuffer all = ByteBuffer.allocate(remaining(buffers));
    buffers.forEach(all::put);
    return all.flip();
  }
}

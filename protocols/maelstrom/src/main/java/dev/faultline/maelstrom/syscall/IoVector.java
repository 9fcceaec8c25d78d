package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SeededRandom;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The places in a program's memory that a read fills or a write takes its bytes from. */
record IoVector(TraceeMemory memory, List<Part> parts) {
  private static final int MAX_PARTS = 1024;
  private static final int PART_BYTES = 2 * Long.BYTES;

  record Part(long address, int length) {}

  /** Takes a buffer and its length from the second and third argument. */
  static IoVector ofBuffer(Call call) {
    return new IoVector(call.memory(), List.of(part(call.arg(1), call.arg(2))));
  }

  /** Takes an array of {@code struct iovec} and its length from the second and third argument. */
  static IoVector ofArray(Call call) {
    int count = call.intArg(2);
    if (count < 0 || count > MAX_PARTS) {
      throw new ErrnoException(Errno.EINVAL);
    }
    ByteBuffer array = call.memory().read(call.arg(1), count * PART_BYTES);
    List<Part> parts = new ArrayList<>();
    while (array.hasRemaining()) {
      parts.add(part(array.getLong(), array.getLong()));
    }
    return new IoVector(call.memory(), parts);
  }

  private static Part part(long address, long length) {
    if (length < 0) {
      throw new ErrnoException(Errno.EINVAL);
    }
    return new Part(address, (int) Math.min(length, Integer.MAX_VALUE));
  }

  long length() {
    long length = 0;
    for (Part part : parts) {
      length += part.length();
    }
    return length;
  }

  /** Returns the bytes, up to a limit. */
  byte[] read(int limit) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Part part : parts) {
      int length = Math.min(part.length(), limit - bytes.size());
      bytes.writeBytes(memory.readBytes(part.address(), length));
    }
    return bytes.toByteArray();
  }

  /** Fills it with random bytes up to a limit, and returns their number. */
  int fill(SeededRandom random, int limit) {
    int filled = 0;
    for (Part part : parts) {
      int length = Math.min(part.length(), limit - filled);
      memory.write(part.address(), random.bytes(length));
      filled += length;
    }
    return filled;
  }
}

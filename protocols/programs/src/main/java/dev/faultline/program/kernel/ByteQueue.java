package dev.faultline.program.kernel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A buffer of bytes that are written at one end and read at the other. */
public final class ByteQueue {

  private ByteBuffer bytes = ByteBuffer.allocate(0);

  public int size() {
    return bytes.remaining();
  }

  public boolean isEmpty() {
    return !bytes.hasRemaining();
  }

  /** Appends at most this many bytes, and returns how many. */
  public int write(ByteBuffer source, int limit) {
    int count = Math.clamp(limit, 0, source.remaining());
    if (bytes.capacity() - bytes.limit() < count) {
      int needed = 2 * (size() + count);
      bytes =
          (needed <= bytes.capacity() ? bytes.compact() : ByteBuffer.allocate(needed).put(bytes))
              .flip();
    }
    int end = bytes.limit();
    bytes.limit(end + count).put(end, source, source.position(), count);
    source.position(source.position() + count);
    return count;
  }

  /** Removes at most this many bytes, and returns how many. */
  public int read(ByteBuffer target, int limit) {
    int count = Math.min(limit, Math.min(size(), target.remaining()));
    target
        .put(target.position(), bytes, bytes.position(), count)
        .position(target.position() + count);
    bytes.position(bytes.position() + count);
    return count;
  }

  /** Removes this many bytes, and returns one character for each. */
  public String take(int count) {
    byte[] taken = new byte[count];
    bytes.get(taken);
    return new String(taken, StandardCharsets.ISO_8859_1);
  }
}

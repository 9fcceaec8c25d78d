package dev.faultline.protocols.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.protocols.link.checksum.Checksum;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The content of a frame. Its bytes are two epochs, a sequence number, the text and a checksum. */
record Frame(Session session, int sequence, String text) {
  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  byte[] encode(Checksum checksum) {
    byte[] payload = text.getBytes(UTF_8);
    int end = HEADER_BYTES + payload.length;
    byte[] bytes = new byte[end + checksum.width()];
    ByteBuffer.wrap(bytes)
        .putInt(session.senderEpoch())
        .putInt(session.receiverEpoch())
        .putInt(sequence)
        .put(payload);
    int sum = checksum.of(bytes, end);
    for (int i = bytes.length - 1; i >= end; i--, sum >>>= 8) {
      bytes[i] = (byte) sum;
    }
    return bytes;
  }

  /** Returns null if the checksum does not match. */
  static @Nullable Frame decode(byte[] bytes, Checksum checksum) {
    int end = bytes.length - checksum.width();
    int sum = 0;
    for (int i = end; i < bytes.length; i++) {
      sum = (sum << 8) | (bytes[i] & 0xFF);
    }
    if (sum != checksum.of(bytes, end)) {
      return null;
    }
    ByteBuffer header = ByteBuffer.wrap(bytes);
    return new Frame(
        new Session(header.getInt(), header.getInt()),
        header.getInt(),
        new String(bytes, HEADER_BYTES, end - HEADER_BYTES, UTF_8));
  }
}

package dev.faultline.protocols.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.protocols.link.checksum.Checksum;
import org.jspecify.annotations.Nullable;

/** The content of a frame. Its bytes are two epochs, a sequence number, the text and a checksum. */
record Frame(Session session, int sequence, String text) {
  // The offsets of the fields, which are big-endian.
  private static final int SENDER_EPOCH = 0;
  private static final int RECEIVER_EPOCH = 4;
  private static final int SEQUENCE = 8;
  private static final int TEXT = 12;

  byte[] encode(Checksum checksum) {
    byte[] payload = text.getBytes(UTF_8);
    int end = TEXT + payload.length;
    byte[] bytes = new byte[end + checksum.width()];
    put(bytes, SENDER_EPOCH, Integer.BYTES, session.senderEpoch());
    put(bytes, RECEIVER_EPOCH, Integer.BYTES, session.receiverEpoch());
    put(bytes, SEQUENCE, Integer.BYTES, sequence);
    System.arraycopy(payload, 0, bytes, TEXT, payload.length);
    put(bytes, end, checksum.width(), checksum.of(bytes, end));
    return bytes;
  }

  /** Returns null if the checksum does not match. */
  static @Nullable Frame decode(byte[] bytes, Checksum checksum) {
    int end = bytes.length - checksum.width();
    if (get(bytes, end, checksum.width()) != checksum.of(bytes, end)) {
      return null;
    }
    return new Frame(
        new Session(
            get(bytes, SENDER_EPOCH, Integer.BYTES), get(bytes, RECEIVER_EPOCH, Integer.BYTES)),
        get(bytes, SEQUENCE, Integer.BYTES),
        new String(bytes, TEXT, end - TEXT, UTF_8));
  }

  private static void put(byte[] bytes, int offset, int width, int value) {
    for (int i = 0; i < width; i++) {
      bytes[offset + i] = (byte) (value >>> (8 * (width - 1 - i)));
    }
  }

  private static int get(byte[] bytes, int offset, int width) {
    int value = 0;
    for (int i = 0; i < width; i++) {
      value = (value << 8) | (bytes[offset + i] & 0xFF);
    }
    return value;
  }
}

package dev.faultline.standin.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the content of a message from the protocol's data types, and reads those types. */
final class Message {
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();

  static String readString(ByteBuffer in) {
    int start = in.position();
    int length = 0;
    while (in.get() != 0) {
      length++;
    }
    return UTF_8.decode(in.slice(start, length)).toString();
  }

  /** Reads a length and as many bytes. SQL's null has the length -1. */
  static Optional<ByteBuffer> readValue(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0) {
      return Optional.empty();
    }
    ByteBuffer value = in.slice(in.position(), length);
    in.position(in.position() + length);
    return Optional.of(value);
  }

  Message int8(int number) {
    content.write(number);
    return this;
  }

  Message int16(int number) {
    return int8(number >> 8).int8(number);
  }

  Message int32(int number) {
    return int16(number >> 16).int16(number);
  }

  Message string(String text) {
    content.writeBytes(text.getBytes(UTF_8));
    return int8(0);
  }

  Message value(byte @Nullable [] bytes) {
    if (bytes == null) {
      return int32(-1);
    }
    int32(bytes.length).content.writeBytes(bytes);
    return this;
  }

  byte[] content() {
    return content.toByteArray();
  }

  /** Appends the message with its type and length. */
  void writeTo(ByteArrayOutputStream out, char type) {
    out.writeBytes(new Message().int8(type).int32(content.size() + Integer.BYTES).content());
    out.writeBytes(content());
  }
}

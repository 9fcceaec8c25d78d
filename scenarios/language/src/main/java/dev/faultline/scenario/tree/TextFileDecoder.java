package dev.faultline.scenario.tree;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes a file as UTF-8, or as UTF-16 if it has that byte-order mark, and drops the mark. */
public final class TextFileDecoder {
  private static final char MARK = '\uFEFF';

  TextFileDecoder() {}

  public static String decode(byte[] bytes) throws CharacterCodingException {
    String text = encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
  }

  /** Returns the text before the first malformed bytes. */
  public static String beforeDamage(byte[] bytes) {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes), text, true);
    return text.flip().toString();
  }

  private static Charset encoding(byte[] bytes) {
    if (beginsWith(bytes, 0xFF, 0xFE)) {
      return StandardCharsets.UTF_16LE;
    }
    return beginsWith(bytes, 0xFE, 0xFF) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
  }

  private static boolean beginsWith(byte[] bytes, int first, int second) {
    return bytes.length >= 2 && (bytes[0] & 0xFF) == first && (bytes[1] & 0xFF) == second;
  }
}

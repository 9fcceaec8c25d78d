package dev.faultline.scenario.tree;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes UTF-8, or UTF-16 with a byte order mark, and drops the mark. */
public final class TextFileDecoder {
  /** Replaces bytes that are not valid in the encoding; Unicode never assigns this code point. */
  public static final char UNDECODABLE = 0xFFFF;

  private TextFileDecoder() {}

  public static Reader reader(InputStream bytes) throws IOException {
    // The builder is missing from the versions that some programs bring to a test's class path.
    @SuppressWarnings("deprecation")
    BOMInputStream text =
        new BOMInputStream(
            bytes, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
    Charset charset =
        text.hasBOM() ? Charset.forName(text.getBOMCharsetName()) : StandardCharsets.UTF_8;
    return new InputStreamReader(
        text,
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(UNDECODABLE)));
  }

  public static String decode(byte[] bytes) {
    try (Reader text = reader(new ByteArrayInputStream(bytes))) {
      return IOUtils.toString(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a message about a file's text; if it quotes undecodable bytes, it names the cause. */
  public static String withCause(String message) {
    return message.indexOf(UNDECODABLE) < 0
        ? message
        : message.replace(UNDECODABLE, '?')
            + "; '?' is a character that is not UTF-8, so save the file as UTF-8";
  }
}

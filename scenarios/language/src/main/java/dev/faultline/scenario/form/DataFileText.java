package dev.faultline.scenario.form;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/**
 * The text of a data file, which can be streamed repeatedly. The file may be gzipped, and is UTF-8,
 * UTF-16, or else Windows-1252, as spreadsheets save it.
 */
final class DataFileText {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final int LONGEST_LINE = 1 << 20;
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  interface Source {
    InputStream open() throws IOException;
  }

  private final Source source;
  private final int mebibytes;
  private Charset charset;
  private char lastVisible;
  private long length;

  /**
   * Finds the encoding, which takes one pass over the file.
   *
   * @param mebibytes how large the text may be, after decompression
   * @throws IllegalArgumentException when it is no text, or too large
   */
  DataFileText(Source source, int mebibytes) throws IOException {
    this.source = source;
    this.mebibytes = mebibytes;
    try (InputStream in = bytes()) {
      this.charset = detectCharset(HexFormat.of().formatHex(in.readNBytes(4)));
    }
    try {
      scan();
    } catch (CharacterCodingException e) {
      if (!charset.equals(StandardCharsets.UTF_8)) {
        throw new IllegalArgumentException("expected text, got damaged UTF-16", e);
      }
      this.charset = WINDOWS;
      scan();
    }
  }

  /** Detects UTF-16 by its byte-order mark, or by the zero bytes in its first characters. */
  private static Charset detectCharset(String firstBytes) {
    if (firstBytes.matches("504b0304|d0cf11e0")) {
      throw new IllegalArgumentException(
          "expected text, got a workbook or an archive; save the table as CSV");
    }
    if (firstBytes.matches("fffe.*|..00..00")) {
      return StandardCharsets.UTF_16LE;
    }
    return firstBytes.matches("feff.*|00..00..")
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  private InputStream bytes() throws IOException {
    InputStream in = new BufferedInputStream(source.open());
    try {
      in.mark(2);
      boolean compressed = (in.read() | (in.read() << 8)) == GZIPInputStream.GZIP_MAGIC;
      in.reset();
      return compressed ? new GZIPInputStream(in, 1 << 16) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private void scan() throws IOException {
    char[] buffer = new char[1 << 14];
    length = 0;
    int lineLength = 0;
    try (BufferedReader in = open()) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        for (int i = 0; i < count; i++) {
          char c = buffer[i];
          if (c == 0) {
            throw new IllegalArgumentException("expected text, got binary data; save it as CSV");
          }
          lineLength = c == '\n' || c == '\r' ? 0 : lineLength + 1;
          lastVisible = c > ' ' ? c : lastVisible;
        }
        length += count;
        if (length > (long) mebibytes << 20) {
          throw new IllegalArgumentException(
              "expected at most " + mebibytes + " MiB of text, got more");
        }
        if (lineLength > LONGEST_LINE) {
          throw new IllegalArgumentException("expected lines of at most 1 MiB, got a longer one");
        }
      }
    }
  }

  /** Opens the text from its start, skipping a byte-order mark. */
  BufferedReader open() throws IOException {
    // Windows-1252 is the last resort, so its five undefined bytes are replaced, not refused.
    BufferedReader in =
        new BufferedReader(
            isWindows1252()
                ? new InputStreamReader(bytes(), charset)
                : new InputStreamReader(bytes(), charset.newDecoder()));
    try {
      in.mark(1);
      if (in.read() != BYTE_ORDER_MARK) {
        in.reset();
      }
      return in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Returns whole lines from the start, until they reach this number of characters. */
  String start(int characters) throws IOException {
    StringBuilder start = new StringBuilder();
    try (BufferedReader in = open()) {
      for (String line = in.readLine();
          line != null && start.length() < characters;
          line = in.readLine()) {
        start.append(line).append('\n');
      }
    }
    return start.toString();
  }

  /** Returns the length in characters. */
  long length() {
    return length;
  }

  boolean isWindows1252() {
    return charset.equals(WINDOWS);
  }

  boolean endsWithQuote() {
    return lastVisible == '"';
  }
}

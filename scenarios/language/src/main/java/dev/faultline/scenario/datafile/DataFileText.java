package dev.faultline.scenario.datafile;

import dev.faultline.scenario.tree.TextFileDecoder;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/**
 * The text of a data file, which can be streamed repeatedly. The file may be gzipped. Bytes that
 * are not Unicode are replaced, so the numbers in a table that a spreadsheet saved in Windows-1252
 * can be read.
 */
public final class DataFileText {
  private static final int LONGEST_LINE = 1 << 20;

  public interface Source {
    InputStream open() throws IOException;
  }

  private final Source source;
  private final int mebibytes;
  private boolean hasUndecodableBytes;
  private char lastVisible;
  private long length;

  /**
   * Checks the text, which takes one pass over the file.
   *
   * @param mebibytes how large the text may be, after decompression
   * @throws IllegalArgumentException when it is no text, or too large
   */
  public DataFileText(Source source, int mebibytes) throws IOException {
    this.source = source;
    this.mebibytes = mebibytes;
    try (InputStream in = bytes()) {
      if (HexFormat.of().formatHex(in.readNBytes(4)).matches("504b0304|d0cf11e0")) {
        throw new IllegalArgumentException(
            "expected text, got a workbook or an archive; save the table as CSV");
      }
    }
    scan();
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
            throw new IllegalArgumentException(
                "expected text, got binary data or UTF-16 without a byte order mark; save it as CSV in UTF-8");
          }
          lineLength = c == '\n' || c == '\r' ? 0 : lineLength + 1;
          hasUndecodableBytes |= c == TextFileDecoder.UNDECODABLE;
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

  /** Opens the text from its start. */
  BufferedReader open() throws IOException {
    return new BufferedReader(TextFileDecoder.reader(bytes()));
  }

  /** Refuses a name from the scenario that can match nothing, because the file is not Unicode. */
  public void requireComparable(String name) {
    if (hasUndecodableBytes && name.chars().anyMatch(c -> c > 0x7F)) {
      throw new IllegalArgumentException(
          "cannot look for '" + name + "', because the file is not UTF-8; save it as UTF-8");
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
  public long length() {
    return length;
  }

  boolean endsWithQuote() {
    return lastVisible == '"';
  }
}

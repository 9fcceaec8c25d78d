package dev.faultline.histories.syntax;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Decompresses and decodes a file or pipe: UTF-8, or UTF-16 with a byte order mark. */
final class HistoryFileDecoder extends Reader {
  /** Replaces bytes that are not valid in the encoding; Unicode never assigns this code point. */
  static final char UNDECODABLE = 0xFFFF;

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int GZIP_MAGIC = 0x1F8B;

  private final Reader decoded;
  private long fileBytes;
  private long characters;

  HistoryFileDecoder(InputStream file) throws IOException {
    InputStream bytes = new BufferedInputStream(new Counting(file), BUFFER_BYTES);
    if (firstTwoBytes(bytes) == GZIP_MAGIC) {
      bytes = new BufferedInputStream(new GZIPInputStream(bytes, BUFFER_BYTES));
    }
    // The builder is missing from the versions that some programs bring to a test's class path.
    @SuppressWarnings("deprecation")
    BOMInputStream text =
        new BOMInputStream(
            bytes, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
    Charset charset =
        text.hasBOM() ? Charset.forName(text.getBOMCharsetName()) : StandardCharsets.UTF_8;

    decoded =
        new InputStreamReader(
            text,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(UNDECODABLE)));
  }

  private static int firstTwoBytes(InputStream bytes) throws IOException {
    bytes.mark(2);
    int both = (bytes.read() << Byte.SIZE) | bytes.read();
    bytes.reset();
    return both;
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    int count = decoded.read(target, offset, length);
    characters += Math.max(count, 0);
    if (characters > HistoryInputLimits.GZIP_FREE_LENGTH
        && characters > fileBytes * HistoryInputLimits.GZIP_RATIO) {
      throw new IOException(
          "the gzip file expands more than "
              + HistoryInputLimits.GZIP_RATIO
              + " times; decompress it first");
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    decoded.close();
  }

  private final class Counting extends FilterInputStream {
    Counting(InputStream file) {
      super(file);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int count = super.read(target, offset, length);
      fileBytes += Math.max(count, 0);
      return count;
    }

    /** Never 0: a pipe cannot tell, and gzip would then drop the members after the first. */
    @Override
    public int available() {
      return 1;
    }
  }
}

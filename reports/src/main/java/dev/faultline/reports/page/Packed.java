package dev.faultline.reports.page;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** A table of numbers for the page: stored by column as varints, deflated and base64-encoded. */
public record Packed(int rows, String data) {
  /** This zlib level takes half the time of level 5, for a page that is a tenth larger. */
  private static final int LEVEL = 1;

  /** Writes a record as JSON, compresses that with zlib and encodes it in base64. */
  public static String deflatedJson(Record data) {
    return deflated(List.of(JsonValues.text(data).getBytes(StandardCharsets.UTF_8)));
  }

  /** Compresses the bytes with zlib and encodes them in base64. */
  static String deflated(Iterable<byte[]> parts) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(LEVEL);
    try (DeflaterOutputStream out = new DeflaterOutputStream(packed, deflater, 1 << 16)) {
      for (byte[] part : parts) {
        out.write(part);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      deflater.end();
    }
    return new String(Base64.getEncoder().encode(packed.toByteArray()), StandardCharsets.US_ASCII);
  }
}

package dev.faultline.protocols.link.checksum;

import java.util.zip.CRC32C;

/** An error-detecting code. */
public sealed interface Checksum {
  /** Returns the checksum of the first {@code length} bytes. */
  int of(byte[] bytes, int length);

  /** Returns the number of bytes that it takes in a frame. */
  int width();

  /** The sum of the bytes modulo a prime below 2^16. */
  record Sum(int modulus) implements Checksum {
    @Override
    public int of(byte[] bytes, int length) {
      long sum = 0;
      for (int i = 0; i < length; i++) {
        sum += bytes[i] & 0xFF;
      }
      return (int) (sum % modulus);
    }

    @Override
    public int width() {
      return modulus < 256 ? 1 : 2;
    }
  }

  /** The complement of the ones' complement sum of 16-bit words (RFC 1071). */
  record Internet() implements Checksum {
    @Override
    public int of(byte[] bytes, int length) {
      long sum = 0;
      for (int i = 0; i < length; i++) {
        sum += (bytes[i] & 0xFFL) << (i % 2 == 0 ? 8 : 0);
      }
      while (sum > 0xFFFF) {
        sum = (sum & 0xFFFF) + (sum >>> 16);
      }
      return (int) (~sum & 0xFFFF);
    }

    @Override
    public int width() {
      return 2;
    }
  }

  /** The cyclic redundancy check with Castagnoli's polynomial. */
  record Crc32c() implements Checksum {
    @Override
    public int of(byte[] bytes, int length) {
      CRC32C crc = new CRC32C();
      crc.update(bytes, 0, length);
      return (int) crc.getValue();
    }

    @Override
    public int width() {
      return 4;
    }
  }
}

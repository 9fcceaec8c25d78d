package dev.faultline.protocols.link.checksum;

/** How many error patterns there are, and how many of them leave a checksum unchanged. */
public record UndetectedErrorCount(long missed, long patterns) {
  /**
   * Tries every way to flip exactly this many bits of the data; the checksum itself stays intact.
   */
  public static UndetectedErrorCount count(Checksum checksum, byte[] data, int flips) {
    long patterns = 1;
    for (int i = 0; i < flips; i++) {
      patterns = patterns * (8L * data.length - i) / (i + 1);
    }
    int intact = checksum.of(data, data.length);
    return new UndetectedErrorCount(enumerate(checksum, intact, data.clone(), 0, flips), patterns);
  }

  private static long enumerate(
      Checksum checksum, int intact, byte[] data, int firstBit, int flips) {
    if (flips == 0) {
      return checksum.of(data, data.length) == intact ? 1 : 0;
    }
    long missed = 0;
    for (int bit = firstBit; bit < 8 * data.length; bit++) {
      data[bit / 8] ^= (byte) (1 << (bit % 8));
      missed += enumerate(checksum, intact, data, bit + 1, flips - 1);
      data[bit / 8] ^= (byte) (1 << (bit % 8));
    }
    return missed;
  }
}

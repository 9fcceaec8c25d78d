package dev.faultline.protocols.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.link.checksum.Checksum;
import dev.faultline.protocols.link.checksum.UndetectedErrorCount;
import dev.faultline.random.KeyedRandom;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ChecksumTest {
  private static final LinkConfig CONFIG = LinkConfig.fitting(Duration.ZERO);

  private static int of(Checksum checksum, String text) {
    return checksum.of(text.getBytes(UTF_8), text.length());
  }

  @Test
  void matchesPublishedValues() {
    assertThat(of(new Checksum.Crc32c(), "123456789")).isEqualTo(0xE3069283);
    // RFC 1071, section 3 gives the sum, whose complement is the checksum.
    assertThat(new Checksum.Internet().of(HexFormat.of().parseHex("0001f203f4f5f6f7"), 8))
        .isEqualTo(0xFFFF - 0xDDF2);
  }

  @ParameterizedTest
  @CsvSource({"SUM, 55, 536", "INTERNET, 19, 148", "CRC32C, 0, 0"})
  void countsMissedErrorsExactly(LinkConfig.ChecksumKind kind, int doubles, int triples) {
    assertThat(
            Stream.of(1, 2, 3)
                .map(flips ->
                    UndetectedErrorCount.count(
                        CONFIG.algorithm(kind), "12345678".getBytes(UTF_8), flips)))
        .containsExactly(
            new UndetectedErrorCount(0, 64),
            new UndetectedErrorCount(doubles, 2016),
            new UndetectedErrorCount(triples, 41_664));
  }

  @ParameterizedTest
  @CsvSource({
    "SUM, 2134, true",
    "INTERNET, 2134, false",
    "INTERNET, 3412, true",
    "CRC32C, 3412, false"
  })
  void aSumMissesSwapsOfItsUnits(LinkConfig.ChecksumKind kind, String swapped, boolean missed) {
    assertThat(of(CONFIG.algorithm(kind), swapped) == of(CONFIG.algorithm(kind), "1234"))
        .isEqualTo(missed);
  }

  /**
   * A CRC is affine, so it suffices that the effects of 32 adjacent bits are linearly independent.
   */
  @Test
  void crcDetectsEveryBurstOfUpTo32Bits() {
    Checksum crc = new Checksum.Crc32c();
    for (int first = 0; first <= 32; first++) {
      int[] basis = new int[33];
      for (int bit = first; bit < first + 32; bit++) {
        byte[] error =
            ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(1L << bit).array();
        int effect = crc.of(error, 8) ^ crc.of(new byte[8], 8);
        while (basis[Integer.numberOfLeadingZeros(effect)] != 0) {
          effect ^= basis[Integer.numberOfLeadingZeros(effect)];
        }
        assertThat(effect).isNotZero();
        basis[Integer.numberOfLeadingZeros(effect)] = effect;
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void coversEveryBitOfAFrame(LinkConfig.ChecksumKind kind) {
    Checksum checksum = CONFIG.algorithm(kind);
    Frame frame = new Frame(new Session(3, 70_000), 1 << 29, "größe");
    assertThat(Frame.decode(frame.encode(checksum), checksum)).isEqualTo(frame);
    for (int bit = 0; bit < 8 * frame.encode(checksum).length; bit++) {
      byte[] bytes = frame.encode(checksum);
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThat(Frame.decode(bytes, checksum)).isNull();
    }
  }

  @Test
  void theChannelFlipsDistinctBits() {
    assertThat(
            BitSet.valueOf(FrameChannel.flip(new byte[13], 64, new KeyedRandom(1))).cardinality())
        .isEqualTo(64);
  }
}

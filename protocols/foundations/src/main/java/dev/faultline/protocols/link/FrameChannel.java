package dev.faultline.protocols.link;

import dev.faultline.node.Context;
import dev.faultline.node.VirtualTime;
import dev.faultline.protocols.link.LinkMessage.Transmission;
import dev.faultline.protocols.link.checksum.Checksum;
import java.util.HexFormat;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One end of the medium between two nodes. It flips the bits of corrupted frames, and discards
 * expired ones: without order, finite sequence numbers need a bound on a frame's age.
 */
final class FrameChannel {
  private static final HexFormat HEX = HexFormat.of();

  private final Context<LinkMessage> context;
  private final LinkConfig config;
  private final Checksum checksum;
  private final LongSupplier virtualTime;

  FrameChannel(Context<LinkMessage> context, LinkConfig config) {
    this.context = context;
    this.config = config;
    this.checksum = config.algorithm(config.checksum());
    this.virtualTime = VirtualTime.of(context);
  }

  Transmission transmit(Frame frame) {
    return new Transmission(HEX.formatHex(frame.encode(checksum)), virtualTime.getAsLong(), false);
  }

  /** Returns null if the frame is late or fails its checksum. */
  @Nullable Frame receive(Transmission arrived) {
    if (isLate(arrived)) {
      context.report(new LinkFact.FrameLate());
      return null;
    }
    byte[] bytes = HEX.parseHex(arrived.hex());
    if (!arrived.corrupt()) {
      return Frame.decode(bytes, checksum);
    }
    Frame frame = Frame.decode(flip(bytes, config.bitErrors(), context.random()), checksum);
    context.report(new LinkFact.FrameCorrupted(config.bitErrors(), frame == null));
    return frame;
  }

  private boolean isLate(Transmission arrived) {
    return !config.ordered()
        && virtualTime.getAsLong() - arrived.sentAt() >= config.frameLifetime().toNanos();
  }

  /** Returns a copy that differs in exactly this many bits. */
  static byte[] flip(byte[] intact, int bits, RandomGenerator random) {
    byte[] bytes = intact.clone();
    int flipped = 0;
    while (flipped < bits) {
      int index = random.nextInt(bytes.length);
      byte mask = (byte) (1 << random.nextInt(8));
      if ((bytes[index] & mask) == (intact[index] & mask)) {
        bytes[index] ^= mask;
        flipped++;
      }
    }
    return bytes;
  }
}

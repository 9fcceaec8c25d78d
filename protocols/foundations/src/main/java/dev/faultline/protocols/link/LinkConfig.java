package dev.faultline.protocols.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.link.checksum.Checksum;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of the protocol {@code link}. */
@UnknownKeyHint(
    keys = {"clientRetry", "backoff"},
    advice = "set timeout, the wait before a frame is retransmitted")
@UnknownKeyHint(keys = "valueSize", advice = "set frameTime, the time to transmit one frame")
public record LinkConfig(
    @About(
            "What is retransmitted after a timeout: the only outstanding frame, all outstanding frames, or just the missing one.")
        Scheme scheme,
    @About("The width of sequence numbers, from 1 to 30 bits.") int sequenceBits,
    @About(
            "The most outstanding frames, up to 4096. By default, as many as the sequence numbers allow, up to 128.")
        @Alias("maxInflight")
        Optional<Integer> window,
    @About(
            "The time to transmit one data frame; at least 1us. Acknowledgements take no time to transmit.")
        Duration frameTime,
    @About(
            "The retransmission timeout, from the end of a transmission; at least 1ms. On a slow network the default is two round trips.")
        Duration timeout,
    @About(
            "Whether the channel keeps order, as with network.fifo on every link. Sequence numbers are then reused at once.")
        boolean ordered,
    @About(
            "The age at which a channel that may reorder discards a frame; at least the timeout. Sequence numbers are reused after 2.2 lifetimes.")
        Duration frameLifetime,
    @About(
            "The checksum of frames: a sum of bytes modulo a prime, the Internet checksum, or CRC-32C.")
        ChecksumKind checksum,
    @About("The modulus of the sum: a prime from 3 to 65521.") int modulus,
    @About("How many bits flip in a frame that the network corrupts, from 1 to 64.") int bitErrors,
    @About(
            "A text of 1 to 32 bytes, in which the errors of one to three bits that each checksum misses are counted exactly.")
        Optional<String> errorSample)
    implements RandomizableConfig {
  public static final int DEFAULT_WINDOW = 128;

  public enum Scheme {
    STOP_AND_WAIT,
    GO_BACK_N,
    SELECTIVE_REPEAT
  }

  public enum ChecksumKind {
    SUM,
    INTERNET,
    CRC32C
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static LinkConfig fitting(Duration roundTrip) {
    return new LinkConfig(
        Scheme.SELECTIVE_REPEAT,
        16,
        Optional.empty(),
        Duration.ofMillis(1),
        Waits.fitting(Duration.ofMillis(50), 2, roundTrip),
        false,
        Waits.fitting(Duration.ofSeconds(1), 4, roundTrip),
        ChecksumKind.CRC32C,
        251,
        2,
        Optional.empty());
  }

  /** Validates everything but the fit of window and sequence numbers, which a flaw changes. */
  public void check() {
    Require.between("sequenceBits", sequenceBits, 1, 30);
    window.ifPresent(frames -> Require.between("window", frames, 1, 4096));
    Require.atLeast(Duration.ofNanos(1000), "frameTime", frameTime);
    Require.atLeast(Duration.ofMillis(1), "timeout", timeout);
    Require.atLeast(ordered ? Duration.ZERO : timeout, "frameLifetime", frameLifetime);
    Require.between("bitErrors", bitErrors, 1, 64);
    Require.between("modulus", modulus, 3, 65_521);
    for (int factor = 2; factor * factor <= modulus; factor++) {
      if (modulus % factor == 0) {
        throw new IllegalArgumentException(
            "modulus: expected a prime such as 251, got "
                + modulus
                + ", which is divisible by "
                + factor);
      }
    }
    int sampleBytes = errorSample.map(text -> text.getBytes(UTF_8).length).orElse(1);
    if (sampleBytes < 1 || sampleBytes > 32) {
      throw new IllegalArgumentException("errorSample: expected 1 to 32 bytes, got " + sampleBytes);
    }
  }

  /** Returns how many different sequence numbers there are. */
  public int sequenceSpace() {
    return 1 << sequenceBits;
  }

  public boolean isSelective() {
    return scheme == Scheme.SELECTIVE_REPEAT;
  }

  public Checksum algorithm(ChecksumKind kind) {
    return switch (kind) {
      case SUM -> new Checksum.Sum(modulus);
      case INTERNET -> new Checksum.Internet();
      case CRC32C -> new Checksum.Crc32c();
    };
  }

  @Override
  public Duration timeScale() {
    return timeout;
  }

  /** Few sequence numbers wrap early, so short runs suffice. */
  @Override
  public double runLengthShare() {
    return 0.5;
  }

  /** One receiver has to keep up with all senders of a campaign, even if they never pause. */
  @Override
  public Duration maxServiceTime() {
    return frameTime.dividedBy(50);
  }

  /** Favours few sequence numbers, so that they wrap, and draws only errors that are detectable. */
  @Override
  public Record draw(List<NodeId> servers, SeededRandom random) {
    int bits = random.at("sequenceBits").pick(List.of(1, 1, 2, 2, 3, 4, 7, 16, 30));
    int frames = random.at("window").between(1, Math.min(1 << (bits - 1), 32));
    Duration wait = random.at("timeout").multipleOf(timeout, 0.5, 4);
    ChecksumKind kind = random.at("checksum").pick(List.of(ChecksumKind.values()));
    return new LinkConfig(
        random.at("scheme").pick(List.of(Scheme.values())),
        bits,
        random.at("largestWindow").chance(0.6) ? Optional.empty() : Optional.of(frames),
        random.at("frameTime").multipleOf(wait, 0.02, 0.3),
        wait,
        random.at("ordered").chance(0.5),
        random.at("frameLifetime").multipleOf(wait, 1, 3),
        kind,
        random.at("modulus").pick(List.of(3, 7, 251, 65_521)),
        kind == ChecksumKind.CRC32C ? random.at("bitErrors").between(1, 3) : 1,
        Optional.empty());
  }
}

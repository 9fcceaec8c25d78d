package dev.faultline.protocols.coap;

import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.NodeId;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The transmission parameters of §4.8, and the times that §4.8.2 derives from them. */
@NotSimulated("DEFAULT_LEISURE PROBING_RATE NON_LIFETIME PROCESSING_DELAY")
@NotSimulated(value = "EXCHANGE_LIFETIME MAX_RTT", see = "MAX_LATENCY")
@NotSimulated(value = "MAX_TRANSMIT_SPAN MAX_TRANSMIT_WAIT", see = "MAX_RETRANSMIT")
@UnknownKeyHint(
    keys = {"clientRetry", "backoff"},
    advice = "set ACK_TIMEOUT, the first wait before a retransmission, which then doubles")
public record CoapConfig(
    @Spelled("ACK_TIMEOUT")
        @About("The shortest wait for the first acknowledgement; at least 1ms.")
        @PlainUnit("seconds")
        @Alias("timeout")
        Duration ackTimeout,
    @Spelled("ACK_RANDOM_FACTOR")
        @About("The first timeout is drawn between ACK_TIMEOUT and this multiple of it; 1 to 10.")
        double ackRandomFactor,
    @Spelled("MAX_RETRANSMIT")
        @About("How often a client retransmits a request before it gives up; 0 to 20.")
        int maxRetransmit,
    @Spelled("NSTART")
        @About("The most outstanding requests from one client to one server; 1 to 65536.")
        @Alias("maxInflight")
        int nstart,
    @Spelled("MAX_LATENCY")
        @About(
            "The longest time that a datagram is assumed to take. EXCHANGE_LIFETIME includes it twice.")
        @PlainUnit("seconds")
        Duration maxLatency,
    @About(
            "The width of a message ID; 1 to 16. CoAP has 16 bits; with fewer, IDs wrap around in a short run.")
        int messageIdBits,
    @About(
            "Whether a server's deduplication cache is lost in a restart (volatile) or recovered from its disk (durable).")
        Deduplication deduplication)
    implements RandomizableConfig {
  public static final CoapConfig DEFAULT =
      new CoapConfig(
          Duration.ofSeconds(2), 1.5, 4, 1, Duration.ofSeconds(100), 16, Deduplication.VOLATILE);

  /** Timers on a drifting clock round up, which must not cost the last retransmission. */
  public static final long TIMER_TOLERANCE_NANOS = 1_000;

  public enum Deduplication {
    VOLATILE,
    DURABLE
  }

  public CoapConfig {
    Require.atLeast(Duration.ofMillis(1), "ACK_TIMEOUT", ackTimeout);
    Require.between("ACK_RANDOM_FACTOR", ackRandomFactor, 1, 10);
    Require.between("MAX_RETRANSMIT", maxRetransmit, 0, 20);
    Require.between("NSTART", nstart, 1, 65_536);
    Require.withinADay("MAX_LATENCY", maxLatency);
    Require.between("messageIdBits", messageIdBits, 1, 16);
  }

  public Duration maxInitialTimeout() {
    return Duration.ofNanos(Math.round((double) ackTimeout.toNanos() * ackRandomFactor));
  }

  /** Returns the longest time from the first transmission to the last. */
  public Duration maxTransmitSpan() {
    return maxInitialTimeout().multipliedBy((1L << maxRetransmit) - 1);
  }

  /** Returns the longest time from the first transmission until the client gives up. */
  public Duration maxTransmitWait() {
    return maxInitialTimeout().multipliedBy((2L << maxRetransmit) - 1);
  }

  /**
   * Returns the time from the first transmission until no acknowledgement is expected. The formula
   * of §4.8.2 presumes a long MAX_LATENCY; with a short one, the client's own wait decides.
   */
  public Duration exchangeLifetime() {
    Duration maxRtt = maxLatency.multipliedBy(2).plus(ackTimeout);
    return Collections.max(List.of(maxTransmitSpan().plus(maxRtt), maxTransmitWait()));
  }

  /** Returns two timeouts, so that faults and runs last for several retransmissions. */
  @Override
  public Duration timeScale() {
    return ackTimeout.multipliedBy(2);
  }

  @Override
  public Duration maxServiceTime() {
    return ackTimeout.dividedBy(100);
  }

  @Override
  public double runLengthShare() {
    return 0.5;
  }

  /** Favours short lifetimes and narrow IDs, so that IDs expire and return within a run. */
  @Override
  public CoapConfig draw(List<NodeId> servers, SeededRandom random) {
    Duration timeout = random.at("ackTimeout").multipleOf(ackTimeout, 0.25, 2);
    return new CoapConfig(
        timeout,
        random.at("ackRandomFactor").pick(List.of(1.0, 1.1, 1.5, 1.5, 3.0)),
        random.at("maxRetransmit").pick(List.of(0, 1, 1, 2, 2, 3, 4, 4, 8)),
        random.at("nstart").pick(List.of(1, 1, 2, 4, 32)),
        random.at("maxLatency").multipleOf(timeout, 0.1, 50),
        random.at("messageIdBits").pick(List.of(1, 3, 4, 5, 6, 8, 16, 16)),
        random.at("deduplication").pick(List.of(Deduplication.values())));
  }
}

package dev.faultline.protocols.coap;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Created;
import java.util.random.RandomGenerator;

/** The rules of CoAP's message layer. A flaw overrides one method. */
public class CoapRules {
  private final CoapConfig config;
  private final long maxInitialTimeoutNanos;
  private final long maxTransmitSpanNanos;
  private final long exchangeLifetimeNanos;

  public CoapRules(CoapConfig config) {
    this.config = config;
    this.maxInitialTimeoutNanos = config.maxInitialTimeout().toNanos();
    this.maxTransmitSpanNanos = config.maxTransmitSpan().toNanos();
    this.exchangeLifetimeNanos = config.exchangeLifetime().toNanos();
  }

  /** §4.2: the first timeout is random, so that clients do not retransmit in step. */
  protected long initialTimeoutNanos(RandomGenerator random) {
    return random.nextLong(config.ackTimeout().toNanos(), maxInitialTimeoutNanos + 1);
  }

  /** §4.2: each retransmission doubles the timeout. */
  protected long nextTimeoutNanos(long timeoutNanos) {
    return 2 * timeoutNanos;
  }

  /** §4.2: at most MAX_RETRANSMIT times, and within MAX_TRANSMIT_SPAN even after a pause. */
  protected boolean mayRetransmit(int retransmissions, long ageNanos) {
    return retransmissions < config.maxRetransmit()
        && ageNanos <= maxTransmitSpanNanos + CoapConfig.TIMER_TOLERANCE_NANOS;
  }

  /** The request may have arrived, with only its acknowledgements lost. */
  protected Outcome<Created> outcomeOfGivingUp() {
    return new Outcome.Unknown<>();
  }

  /** §4.4: a message ID is not reused with the same server within EXCHANGE_LIFETIME. */
  protected long messageIdLifetimeNanos() {
    return exchangeLifetimeNanos;
  }

  /** §4.5: a duplicate may arrive at any time within EXCHANGE_LIFETIME. */
  protected long cacheLifetimeNanos() {
    return exchangeLifetimeNanos;
  }

  /** §4.7: at most NSTART requests to one server are outstanding. */
  protected boolean mayStart(int outstanding) {
    return outstanding < config.nstart();
  }
}

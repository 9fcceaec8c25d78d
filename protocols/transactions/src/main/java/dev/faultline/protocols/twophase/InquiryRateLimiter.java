package dev.faultline.protocols.twophase;

import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.HashMap;
import java.util.Map;

/** Applies an {@link InquiryBackOff} to the transactions that are in doubt at one participant. */
final class InquiryRateLimiter {
  private final InquiryBackOff backOff;

  /** The wait of each transaction in doubt; never iterated. */
  private final Map<Txid, Wait> waits = new HashMap<>();

  /**
   * The times of a wait for a decision.
   *
   * @param askedAt that of the latest inquiry, or else {@code since}
   */
  private record Wait(long since, long askedAt) {}

  InquiryRateLimiter(InquiryBackOff backOff) {
    this.backOff = backOff;
  }

  void startWaiting(Txid id, long now) {
    waits.put(id, new Wait(now, now));
  }

  void forget(Txid id) {
    waits.remove(id);
  }

  /**
   * Returns whether the participant may ask now, and if so records the inquiry. It may ask at once
   * about a transaction that it recovered from its log.
   */
  boolean tryAcquire(Txid id, int inDoubt, long now) {
    Wait wait = waits.get(id);
    if (wait != null
        && now - wait.askedAt() < backOff.pauseNanos(inDoubt, wait.askedAt() - wait.since())) {
      return false;
    }
    waits.put(id, new Wait(wait == null ? now : wait.since(), now));
    return true;
  }
}

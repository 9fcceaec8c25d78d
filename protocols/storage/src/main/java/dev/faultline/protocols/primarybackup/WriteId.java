package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.Hash;

/** Identifies a write across its retries; {@code sequence} counts per session and group. */
public record WriteId(Session session, int group, long sequence) {
  long hash() {
    return Hash.combine(
        Hash.combine(Hash.combine(Hash.of(session.client().name()), session.life()), group),
        sequence);
  }

  @Override
  public String toString() {
    return "write " + sequence + " of " + session.client();
  }
}

package dev.faultline.protocols.exclusion;

import dev.faultline.protocols.replicated.Labels;
import dev.faultline.protocols.replicated.Session;

/**
 * Identifies one acquisition of a lock by a client, or one attempt at it.
 *
 * @param number the sequence number within the client's incarnation, from 1
 */
public record Tenure(Session session, long number) {
  @Override
  public String toString() {
    return Labels.of(session, number);
  }
}

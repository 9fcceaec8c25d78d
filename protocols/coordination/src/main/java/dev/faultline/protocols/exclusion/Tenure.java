package dev.faultline.protocols.exclusion;

import dev.faultline.protocols.replicated.Labels;
import dev.faultline.protocols.replicated.Session;

/**
 * One time that a client holds a lock, or tries to.
 *
 * @param number counts those of the client's life, from 1
 */
public record Tenure(Session session, long number) {
  @Override
  public String toString() {
    return Labels.of(session, number);
  }
}

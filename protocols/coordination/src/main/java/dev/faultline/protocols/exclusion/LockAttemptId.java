package dev.faultline.protocols.exclusion;

import dev.faultline.protocols.replicated.LogEntryLabels;
import dev.faultline.protocols.replicated.Session;

/** Identifies one attempt to acquire a lock, numbered from 1 in the client's incarnation. */
public record LockAttemptId(Session session, long number) {
  @Override
  public String toString() {
    return LogEntryLabels.of(session, number);
  }
}

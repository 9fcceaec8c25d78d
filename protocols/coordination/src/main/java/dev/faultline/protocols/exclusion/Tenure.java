package dev.faultline.protocols.exclusion;

import dev.faultline.protocols.replicated.LogEntryLabels;
import dev.faultline.protocols.replicated.Session;

/** Identifies one attempt to acquire a lock, numbered from 1 in the client's incarnation. */
// This name stays, because facts or replicated state contain the record, so fingerprints can hash
// it.
public record Tenure(Session session, long number) {
  @Override
  public String toString() {
    return LogEntryLabels.of(session, number);
  }
}

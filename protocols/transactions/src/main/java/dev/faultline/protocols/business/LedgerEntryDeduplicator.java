package dev.faultline.protocols.business;

import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Deduplicates the reports of ledger entries, which a server repeats after a restart. */
public final class LedgerEntryDeduplicator {
  /** The number of the latest entry that each server reported; never iterated. */
  private final Map<NodeId, Long> latest = new HashMap<>();

  /** Notes the report of an entry, and returns false if the server has reported it before. */
  public boolean advance(NodeId server, long entry) {
    if (entry <= latest.getOrDefault(server, 0L)) {
      return false;
    }
    latest.put(server, entry);
    return true;
  }
}

package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.WriteId;
import dev.faultline.protocols.primarybackup.WriteOrderFact.Issued;
import dev.faultline.protocols.primarybackup.WriteOrderFact.Stored;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the acknowledged writes that a late hint overwrote. A hint is older than a write if it was
 * acknowledged before that was issued; concurrent writes may take effect in either order.
 */
final class OverwrittenWriteDetector {
  // None of these is iterated. Their numbers count the facts.
  private final Map<WriteId, Long> pendingHints = new HashMap<>();
  private final Map<WriteId, Long> issued = new HashMap<>();

  /** The writes that make up the value of each key, as far as a pending hint may be older. */
  private final Map<String, List<WriteId>> values = new HashMap<>();

  private long facts;

  /** Processes a fact, and returns how many writes it shows to be overwritten. */
  long on(Fact fact) {
    facts++;
    switch (fact) {
      case Hinted(WriteId write) -> pendingHints.putIfAbsent(write, facts);
      case Issued(WriteId write) when !pendingHints.isEmpty() -> issued.put(write, facts);
      case Stored stored when !pendingHints.isEmpty() -> {
        return store(stored);
      }
      case Acknowledged delivered -> {
        if (pendingHints.remove(delivered.write()) != null && pendingHints.isEmpty()) {
          issued.clear();
          values.clear();
        }
      }
      default -> {}
    }
    return 0;
  }

  /** Leaves out a write that a failover has lost, so that it counts once. */
  void forget(WriteId write) {
    issued.remove(write);
  }

  private long store(Stored stored) {
    List<WriteId> value = values.computeIfAbsent(stored.key(), key -> new ArrayList<>());
    long overwritten = 0;
    if (stored.replaces()) {
      long hinted = pendingHints.getOrDefault(stored.write(), Long.MAX_VALUE);
      for (WriteId earlier : value) {
        overwritten += Objects.requireNonNullElse(issued.remove(earlier), 0L) > hinted ? 1 : 0;
      }
      value.clear();
    }
    value.add(stored.write());
    return overwritten;
  }
}

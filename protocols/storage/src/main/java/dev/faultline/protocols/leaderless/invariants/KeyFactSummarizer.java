package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.leaderless.AuditFact;
import dev.faultline.protocols.leaderless.QuorumFact;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What facts say about a key, for the explanation of a violation. */
final class KeyFactSummarizer {
  private KeyFactSummarizer() {}

  static Optional<FactAssertion> of(Fact fact) {
    return switch (fact) {
      case QuorumFact.WriteAcknowledged write -> about(write.key(), List.of(write.edit()));
      case QuorumFact.ReadReturned read -> about(read.key(), read.siblings());
      case QuorumFact.TombstonePurged purge -> about(purge.key(), List.of(purge.tombstone()));
      case AuditFact.ReadResolved read -> about(read.key(), read.row().versions());
      case AuditFact.RowMerged merge -> about(merge.key(), merge.result().versions());
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> about(String key, List<?> versions) {
    String value = versions.stream().map(Object::toString).collect(Collectors.joining(", "));
    return Optional.of(new FactAssertion(key, versions.isEmpty() ? "nothing" : value));
  }
}

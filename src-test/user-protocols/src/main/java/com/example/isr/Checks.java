package com.example.isr;

import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Replicas agree on the entries of a term, and a new primary has all committed ones. */
final class Checks extends PropertyChecker {
  record Prepared(long term, long seq, RequestId id) implements Fact {}

  record Committed(long term, long seq, RequestId id) implements Fact {}

  record Promoted(long term, long seq) implements Fact {}

  private final CheckedProperty agreement =
      property("isr/agreement", "Any backup may become the primary.");
  private final CheckedProperty completeness =
      property("isr/completeness", "Committed writes were acknowledged.").mayBeIdle();
  private final Map<List<Long>, RequestId> entries = new HashMap<>();
  private final NavigableMap<Long, Long> committedByTerm = new TreeMap<>();

  Checks() {
    super(List.of(Prepared.class, Committed.class, Promoted.class));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (fact instanceof Prepared(long term, long seq, RequestId id)) {
      agree(term, seq, id);
    } else if (fact instanceof Committed(long term, long seq, RequestId id)) {
      agree(term, seq, id);
      committedByTerm.merge(term, seq, Math::max);
    } else if (fact instanceof Promoted(long term, long seq)) {
      long needed = committedByTerm.headMap(term).values().stream().reduce(0L, Math::max);
      completeness.require(seq >= needed, () -> node + " leads without entry " + needed);
    }
  }

  private void agree(long term, long seq, RequestId id) {
    RequestId first = entries.computeIfAbsent(List.of(term, seq), slot -> id);
    agreement.require(first.equals(id), () -> "term " + term + " has two entries at " + seq);
  }
}

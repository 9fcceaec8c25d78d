package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Checks that all ephemeral entries of a session are deleted when the session ends. */
final class EphemeralCleanupInvariant extends DataTreeInvariant {
  /** The ephemeral entries of each session; never iterated. */
  private final Map<Long, SequencedMap<EntryPath, Sighting>> owned = new HashMap<>();

  EphemeralCleanupInvariant(String system) {
    super(
        system + "/ephemerals-vanish",
        "An ephemeral entry shows that its owner is alive. If it outlives its session, a dead client keeps a lock or a name.",
        List.of(EntryCreated.class, EntryDeleted.class, SessionEnded.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case EntryCreated created when created.owner() != 0 ->
          Optional.of(new FactAssertion("session " + created.owner(), "owns " + created.path()));
      case SessionEnded ended ->
          Optional.of(new FactAssertion("session " + ended.session(), "ended"));
      default -> Optional.empty();
    };
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EntryCreated created when created.owner() != 0 ->
          of(created.owner()).put(created.path(), verdicts.sighting());
      case EntryDeleted deleted when deleted.owner() != 0 ->
          of(deleted.owner()).remove(deleted.path());
      case SessionEnded ended -> {
        Map.Entry<EntryPath, Sighting> left = of(ended.session()).firstEntry();
        owned.remove(ended.session());
        if (left != null) {
          verdicts.violated(
              List.of(left.getValue(), verdicts.sighting()),
              ViolationMessage.of(
                  "the ephemeral entry %s still exists after its session %d has ended",
                  left.getKey(), ended.session()));
        }
      }
      default -> {}
    }
  }

  private SequencedMap<EntryPath, Sighting> of(long session) {
    return owned.computeIfAbsent(session, none -> new LinkedHashMap<>());
  }
}

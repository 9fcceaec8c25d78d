package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Executed;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.WriteId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that no log contains a write twice. A write that was lost may be executed again. */
final class NoDuplicateWriteInvariant extends NamedInvariant {
  private final Map<Integer, PrimaryLogLineage> histories = new HashMap<>();
  private final Map<WriteId, Sighting> executions = new HashMap<>();

  NoDuplicateWriteInvariant() {
    super(
        ReplicationFactSummarizer.GROUP,
        "executed-once",
        "Clients and fallback servers retry a write when the response is late. If it is executed twice, it can undo what others wrote in between.",
        List.of(Promoted.class, Executed.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Executed(WriteId write, Position position)
        ? ReplicationFactSummarizer.ofWrite(write, position.toString())
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Promoted promoted) {
      history(promoted.group()).add(promoted);
    } else if (fact instanceof Executed(WriteId write, Position position)) {
      Sighting before = executions.put(write, verdicts.sighting());
      if (before != null
          && history(write.group()).includes(position, ((Executed) before.fact()).position())) {
        verdicts.violated(
            List.of(before, verdicts.sighting()),
            ViolationMessage.of(
                "%s executed %s again, although it was already in its log", node, write));
      }
    }
  }

  private PrimaryLogLineage history(int group) {
    return histories.computeIfAbsent(group, absent -> new PrimaryLogLineage());
  }
}

package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.WriteId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Says what a fact asserts about a group's log, for the explanation of a violation. */
final class ReplicationFactSummarizer {
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("primary-backup", ReplicationFactSummarizer::of);

  private ReplicationFactSummarizer() {}

  /** Returns the position in a group's log that a promotion or an acknowledgement implies. */
  private static Optional<FactAssertion> of(Fact fact, NodeId node) {
    return switch (fact) {
      case Promoted promoted -> ofLog(promoted.group(), promoted.base());
      case Acknowledged write -> ofLog(write.write().group(), write.position());
      default -> Optional.empty();
    };
  }

  static Optional<FactAssertion> ofLog(int group, Position end) {
    return Optional.of(new FactAssertion("the log of group " + group, "up to " + end));
  }

  static Optional<FactAssertion> ofWrite(WriteId write, String value) {
    return Optional.of(new FactAssertion(write + " to group " + write.group(), value));
  }
}

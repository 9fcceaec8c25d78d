package dev.faultline.protocols.leaderless.metrics;

import static dev.faultline.protocols.leaderless.QuorumDiagnostics.BLOCKED_MEMBERSHIP_CHANGE;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.leaderless.AuditFact.DiskLost;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Notices when a step of a membership change has to wait for a server that is down. */
final class BlockedRingChangeDetector {
  private final Set<NodeId> down = new HashSet<>();
  private final Set<NodeId> blank = new HashSet<>();
  private final Set<NodeId> awaited = new TreeSet<>();

  private List<NodeId> participants = List.of();
  private @Nullable RingState previous;
  private boolean outlastedLoad;

  void on(Fact fact, NodeId node, boolean inRecovery) {
    if (fact instanceof Crashed) {
      down.add(node);
    } else if (fact instanceof DiskLost) {
      down.remove(node);
      blank.add(node);
    } else if (fact instanceof Recovered) {
      blank.remove(node);
      if (down.remove(node) && inRecovery && participants.contains(node)) {
        awaited.add(node);
        outlastedLoad = true;
      }
    } else if (fact instanceof RingChanged step) {
      List<NodeId> needed =
          step.ring().participantsAfter(previous == null ? step.ring() : previous);
      previous = step.ring();
      participants = step.ring().participants();
      needed.stream().filter(down::contains).forEach(awaited::add);
    }
  }

  boolean outlastedLoad() {
    return outlastedLoad;
  }

  /** Returns a server without its disk, for which the unfinished change waits in vain. */
  Optional<NodeId> blankParticipant() {
    return participants.stream().filter(blank::contains).findFirst();
  }

  Optional<Diagnostic> diagnose(boolean isDynamo) {
    return blankParticipant()
        .map(node ->
            BLOCKED_MEMBERSHIP_CHANGE
                .of(
                    "a membership change cannot finish here, because it needs "
                        + node
                        + ", which has lost its disk")
                .withSubject(node.name())
                .withRemedy("replace " + node + " first"))
        .or(() -> describeRestarts(isDynamo).map(BLOCKED_MEMBERSHIP_CHANGE::of));
  }

  private Optional<String> describeRestarts(boolean isDynamo) {
    if (awaited.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "a membership change had to wait for the restart of "
            + awaited.stream().map(NodeId::name).collect(Collectors.joining(", "))
            + ", and goes on even if its command is given up; "
            + (isDynamo
                ? "Dynamo spreads a change by gossip, and does not wait"
                : "Cassandra's fails if it streams from or to a dead server, and otherwise completes"));
  }
}

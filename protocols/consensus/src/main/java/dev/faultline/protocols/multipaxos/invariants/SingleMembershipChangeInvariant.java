package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader proposes a membership change only after the previous one is in effect
 * (Reconfiguring a State Machine, section 3). Without this check, such a bug would show only when
 * two changes overlap and one undoes the other.
 *
 * <p>Re-proposals are exempt: a new leader must re-propose its predecessor's change (Paxos Made
 * Simple, section 2.2, P2c), even if the membership has changed since.
 */
public final class SingleMembershipChangeInvariant extends ConsensusInvariant.RootCause {
  private final int window;

  /** The last membership change that each server executed. */
  private final Map<NodeId, Sighting> executed = new HashMap<>();

  /** The last membership change that each leader initiated. */
  private final Map<NodeId, Sighting> begun = new HashMap<>();

  private final Set<Change> proposed = new HashSet<>();

  private record Change(long slot, Configuration next) {}

  /**
   * @param window the delay in slots before a chosen configuration takes effect
   */
  public SingleMembershipChangeInvariant(int window) {
    super(
        "multi-paxos/one-change-at-a-time",
        "Overlapping membership changes can undo each other: an added server can be dropped,"
            + " or a removed one can return.",
        MultiPaxosFactSummarizer::changeOfMembers,
        List.of(Executed.class, Proposed.class));
    this.window = window;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Executed(long slot, Configuration next) -> executed.put(node, verdicts.sighting());
      case Proposed(long slot, Ballot ballot, Configuration next)
          when proposed.add(new Change(slot, next)) -> {
        check(slot, executed.get(node), node, verdicts);
        Sighting before = begun.put(node, verdicts.sighting());
        if (before != null && ((Proposed) before.fact()).ballot().equals(ballot)) {
          check(slot, before, node, verdicts);
        }
      }
      default -> {}
    }
  }

  private void check(long slot, @Nullable Sighting before, NodeId node, Verdicts verdicts) {
    if (before != null && slot < slot(before) + window) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s changes the membership in slot %d, before the change in slot %d has taken effect",
              node, slot, slot(before)));
    }
  }

  private static long slot(Sighting change) {
    return change.fact() instanceof Proposed began
        ? began.slot()
        : ((Executed) change.fact()).slot();
  }
}

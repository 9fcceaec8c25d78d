package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader proposes a membership change only once the last one that it knows is in
 * effect (Reconfiguring a State Machine, section 3). A violation can undo an addition or a removal,
 * but only if two changes overlap, so this check detects the root cause.
 *
 * <p>A later leader may have to re-propose an earlier leader's change (Paxos Made Simple, section
 * 2.2, P2c), even if an earlier slot has changed the membership since.
 */
public final class OneChangeAtATime implements Invariant {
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
  public OneChangeAtATime(int window) {
    this.window = window;
  }

  @Override
  public String name() {
    return "multi-paxos/one-change-at-a-time";
  }

  @Override
  public String reason() {
    return "Overlapping membership changes can undo each other: an added server can be dropped,"
        + " or a removed one can return.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.changeOfMembers(fact);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Executed.class, Proposed.class);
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
          "%s changes the members in slot %d, before those of slot %d govern",
          node,
          slot,
          slot(before));
    }
  }

  private static long slot(Sighting change) {
    return change.fact() instanceof Proposed began
        ? began.slot()
        : ((Executed) change.fact()).slot();
  }
}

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
 * A leader changes the members once the last change that it knows of governs, and builds on it
 * (Reconfiguring a State Machine, section 3). Without this rule a server that was added can be
 * missing again, and one that was removed can be back, but only if both changes were on their way
 * at once: this check sees the mistake itself.
 *
 * <p>What an earlier leader had proposed for a slot, a later one may have to propose there again
 * (Simple, section 2.2, P2c), though others meanwhile changed the members in a slot before.
 */
public final class OneChangeAtATime implements Invariant {
  private final int window;

  /** By server, the last change that it executed. */
  private final Map<NodeId, Sighting> executed = new HashMap<>();

  /** By leader, the last change that was its own. */
  private final Map<NodeId, Sighting> begun = new HashMap<>();

  private final Set<Change> proposed = new HashSet<>();

  private record Change(long slot, Configuration next) {}

  /**
   * @param window how many slots later a configuration governs than it was chosen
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
    return "Two changes at once do not know of each other: a server that was added can be missing"
        + " again, and one that was removed can be back.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaims.changeOfMembers(fact);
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
        judge(slot, executed.get(node), node, verdicts);
        Sighting before = begun.put(node, verdicts.sighting());
        if (before != null && ((Proposed) before.fact()).ballot().equals(ballot)) {
          judge(slot, before, node, verdicts);
        }
      }
      default -> {}
    }
  }

  private void judge(long slot, @Nullable Sighting before, NodeId node, Verdicts verdicts) {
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

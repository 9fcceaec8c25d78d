package dev.faultline.protocols.replicated;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The check-quorum invariant: a leader steps down when it finds that no quorum responds (Ongaro's
 * dissertation, section 6.2). A leader that stays blocks clients and its followers only while the
 * partition lasts, so this invariant detects the root cause. Subclasses read the facts of their
 * protocol.
 */
public abstract class LeadsWithQuorum implements Invariant {
  private final Map<NodeId, Sighting> lost = new HashMap<>();

  @Override
  public final boolean seesCause() {
    return true;
  }

  @Override
  public final String reason() {
    return "A leader that nobody answers can finish nothing. While it stays, clients wait for it"
        + " instead of finding one that works.";
  }

  /**
   * Records that a leader found no quorum; a second time in the same term is a violation.
   *
   * @param stayed the end of the violation message, such as "leader of term 3 although no majority
   *     answered it"
   */
  protected final void lostQuorum(NodeId node, String stayed, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting before = lost.put(node, now);
    if (before != null && before.fact().equals(now.fact())) {
      verdicts.violated(List.of(before, now), "%s stayed %s", node, stayed);
    }
  }
}

package dev.faultline.protocols.replicated;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A leader that finds that no quorum answers steps down (Ongaro's dissertation, section 6.2). One
 * that stays blocks clients, and every server that still hears it, but only as long as the others
 * are cut off: this check sees the mistake itself. Each protocol reads its own facts.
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
   * A leader found that no quorum answers; it may do so once in its time in office.
   *
   * @param stayed what it is if it did before: "leader of term 3 although no majority answered it"
   */
  protected final void lostQuorum(NodeId node, String stayed, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting before = lost.put(node, now);
    if (before != null && before.fact().equals(now.fact())) {
      verdicts.violated(List.of(before, now), "%s stayed %s", node, stayed);
    }
  }
}

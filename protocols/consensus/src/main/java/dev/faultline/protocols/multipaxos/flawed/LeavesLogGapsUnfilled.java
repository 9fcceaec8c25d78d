package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.Acceptance;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import java.util.NavigableMap;

/**
 * P07: a new leader re-proposes accepted values but leaves the gaps between them empty, so later
 * slots are never executed (summerset, pull request 19, added "missing holes filling mechanism").
 */
final class LeavesLogGapsUnfilled extends MultiPaxosRules {
  @Override
  protected long nextSlot(long slot, NavigableMap<Long, Acceptance> accepted) {
    Long next = accepted.ceilingKey(slot);
    return next == null ? slot : next;
  }
}

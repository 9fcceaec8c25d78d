package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.Acceptance;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import java.util.NavigableMap;

/**
 * P07: a new leader proposes again what was accepted, and nothing in the slots between in which
 * nobody had accepted anything; what stands behind such a hole is never executed (summerset, pull
 * request 19, added "missing holes filling mechanism").
 */
final class LeavesHoles extends MultiPaxosRules {
  @Override
  protected long nextSlot(long slot, NavigableMap<Long, Acceptance> accepted) {
    Long next = accepted.ceilingKey(slot);
    return next == null ? slot : next;
  }
}

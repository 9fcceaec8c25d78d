package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.values.DurationRange;

/**
 * P14: a refused proposer starts a higher ballot at once, so two proposers can livelock (Lamport
 * 2001, section 2.4; by Fischer, Lynch and Paterson 1985, only timeouts or randomness avoid that).
 */
final class NeverBacksOff extends PaxosRules {
  @Override
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return 0;
  }
}

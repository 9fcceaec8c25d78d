package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.values.DurationRange;

/**
 * P14: a proposer that was refused begins a higher ballot at once, so that two proposers can keep
 * each other from getting anything chosen forever (Lamport 2001, section 2.4; Fischer, Lynch and
 * Paterson 1985 show that no rule without timeouts or randomness avoids that).
 */
final class NeverBacksOff extends PaxosRules {
  @Override
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return 0;
  }
}

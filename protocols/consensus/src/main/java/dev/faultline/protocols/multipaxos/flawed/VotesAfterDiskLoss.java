package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.MultiPaxosRules;

/**
 * P08: a server that lost its disk answers for the member that it was, although it has forgotten
 * what that member promised and accepted.
 *
 * <p>Paxos Made Live (section 5.1) lets such a replica take part again once it has seen a whole
 * instance of Paxos that began after it came back. That is too early: it accepts no second value in
 * an instance, but does not know which ballots it promised (Michael and others, "Recovering Shared
 * Objects Without Stable Storage", DISC 2017, section 6). This server does not even wait, so that
 * it breaks more than its promises.
 */
final class VotesAfterDiskLoss extends MultiPaxosRules {
  @Override
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return true;
  }
}

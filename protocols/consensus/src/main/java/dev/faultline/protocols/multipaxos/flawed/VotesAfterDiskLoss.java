package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.MultiPaxosRules;

/**
 * P08: a server that lost its disk keeps voting under its old identity, although it has forgotten
 * its promises and acceptances.
 *
 * <p>Paxos Made Live (section 5.1) lets such a replica vote again after it has seen one complete
 * Paxos instance that began after its return. Even that is unsafe, because the replica still does
 * not know which ballots it promised (Michael and others, "Recovering Shared Objects Without Stable
 * Storage", DISC 2017, section 6). With this flaw the server does not wait at all, so it can also
 * accept a second value in a slot.
 */
final class VotesAfterDiskLoss extends MultiPaxosRules {
  @Override
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return true;
  }
}

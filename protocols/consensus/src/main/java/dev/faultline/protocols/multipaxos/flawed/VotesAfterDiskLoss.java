package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.MultiPaxosRules;

/**
 * P08: a server that lost its disk keeps voting under its old identity, although it has forgotten
 * its promises and acceptances.
 *
 * <p>Paxos Made Live (section 5.1) lets such a replica take part again once it has seen a whole
 * instance of Paxos that began after it came back. That is too early: the replica accepts no second
 * value in an instance, but does not know which ballots it promised (Michael and others,
 * "Recovering Shared Objects Without Stable Storage", DISC 2017, section 6). With this flaw the
 * server does not even wait that long, so it breaks more than its promises.
 */
final class VotesAfterDiskLoss extends MultiPaxosRules {
  @Override
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return true;
  }
}

package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.replicated.Command;
import java.util.List;

/** A write-ahead log record: one change to a server's persistent state. */
sealed interface WalRecord {
  /** Records the disk ID, which identifies the member. */
  record Identified(long disk) implements WalRecord {}

  /** The server promised to reject lower ballots (Paxos Made Simple, section 2.2, P1a). */
  record Promised(Ballot ballot) implements WalRecord {}

  /**
   * The server accepted a value, which implies a promise of its ballot.
   *
   * @param chosen the last slot known to be chosen at that time; after a restart the server learns
   *     later slots again
   */
  record Accepted(long slot, Ballot ballot, Command value, long chosen) implements WalRecord {}

  /** The last chosen slot, written when a new configuration takes effect. */
  record Known(long chosen) implements WalRecord {}

  /** The server learned the chosen value of the next slot from another server. */
  record Learned(long slot, Command value) implements WalRecord {}

  /**
   * A checkpoint of the whole state, which replaces all earlier records.
   *
   * @param chosen the last slot known to be chosen
   * @param rest the acceptances in the slots after the snapshot
   */
  record Start(long disk, Ballot promised, Snapshot snapshot, long chosen, List<InSlot> rest)
      implements WalRecord {
    public Start {
      rest = List.copyOf(rest);
    }
  }
}

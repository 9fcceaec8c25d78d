package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.replicated.Command;
import java.util.List;

/** A change of a server's persistent state. */
sealed interface Change {
  /** The disk belongs to the member of this number. */
  record Identified(long disk) implements Change {}

  /** The server promised to accept nothing under a lower ballot (Simple, section 2.2, P1a). */
  record Promised(Ballot ballot) implements Change {}

  /**
   * The server accepted a value, and with that made the promise of its ballot.
   *
   * @param chosen up to here the server knew by then what was chosen; a new life that knows less
   *     only asks again
   */
  record Accepted(long slot, Ballot ballot, Command value, long chosen) implements Change {}

  /**
   * The server knows what was chosen up to a slot, which it holds: the last one that earlier
   * members decided.
   */
  record Known(long chosen) implements Change {}

  /** The server was told what was chosen in the slot after those it knew. */
  record Learned(long slot, Command value) implements Change {}

  /**
   * All that is to be kept, in place of all changes before.
   *
   * @param chosen up to here the server knew what was chosen
   * @param rest what it holds in the slots after the snapshot
   */
  record Start(long disk, Ballot promised, Snapshot snapshot, long chosen, List<InSlot> rest)
      implements Change {
    public Start {
      rest = List.copyOf(rest);
    }
  }
}

package dev.faultline.protocols.primarybackup;

import dev.faultline.network.Sized;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvResult;
import java.util.List;

/** What clients, servers and monitors say to each other. */
public sealed interface PrimaryBackupMessage {
  /** What a server that keeps data is told. */
  sealed interface ToReplica extends PrimaryBackupMessage {}

  /** What a monitor is told, about the group of the sender. */
  sealed interface ToMonitor extends PrimaryBackupMessage {}

  /**
   * A client asks.
   *
   * @param number comes back with the answer
   * @param standIn is the server to answer in the place of the primary?
   */
  record Request(long number, Command command, boolean standIn) implements ToReplica {
    Answer answer(KvResult result) {
      return new Answer(command.id().session(), number, result, standIn);
    }
  }

  /** The result of a request. */
  record Answer(Session session, long number, KvResult result, boolean standIn)
      implements PrimaryBackupMessage {}

  /** A stand-in hands writes to the group that they were meant for. */
  record Deliver(List<Command> writes, long bytes) implements ToReplica, Sized {
    public Deliver {
      writes = List.copyOf(writes);
    }
  }

  /** The stand-in may forget these. */
  record Delivered(List<WriteId> writes) implements ToReplica {
    public Delivered {
      writes = List.copyOf(writes);
    }
  }

  /**
   * Entries for a backup whose log ends at {@code after}; without any, a question where it ends.
   */
  record Ship(long epoch, long round, Position after, List<Entry> entries, long bytes)
      implements ToReplica, Sized {
    public Ship {
      entries = List.copyOf(entries);
    }
  }

  /** The primary's state, for a backup that is far behind or has gone another way. */
  record Copy(long epoch, long round, Snapshot snapshot, long bytes) implements ToReplica, Sized {}

  /**
   * The backup knew of no later epoch in this round, and its disk has the log up to {@code end}.
   */
  record Confirm(long epoch, long round, Position end) implements ToReplica {}

  /** The primary is up, and wants this roster kept; {@code sent} is by its own clock. */
  record Heartbeat(Roster roster, long sent) implements ToMonitor {}

  /** The monitor's disk has the roster of that heartbeat. */
  record Noted(long epoch, long version, long sent) implements ToReplica {}

  /** The monitor suspects the primary, and would grant an epoch above {@code granted}. */
  record Vacant(long granted, Roster roster) implements ToReplica {}

  /**
   * A candidate asks for an epoch. It knows that primaries up to epoch {@code released} have
   * stopped.
   */
  record Bid(long epoch, long released) implements ToMonitor {}

  /** The monitor notes no roster of an earlier epoch any more; this is its latest. */
  record Grant(long epoch, Roster roster) implements ToReplica {}

  /** A candidate was granted an epoch: earlier ones are to be refused. */
  record Fence(long epoch) implements ToReplica {}

  /** The server refuses them, and its log ends here. */
  record Stopped(long epoch, Position end) implements ToReplica {}

  /** A refusal: there is this later epoch. */
  record Superseded(long epoch) implements ToReplica {}

  /** The sender has given up its epoch, in favour of the receiver. */
  record HandOver(long epoch) implements ToReplica {}
}

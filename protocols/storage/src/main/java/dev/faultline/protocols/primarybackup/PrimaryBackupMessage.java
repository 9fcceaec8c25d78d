package dev.faultline.protocols.primarybackup;

import dev.faultline.network.Sized;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvResult;
import java.util.List;

/** The messages between clients, servers and monitors. */
public sealed interface PrimaryBackupMessage {
  /** A message to a server that stores data. */
  sealed interface ToReplica extends PrimaryBackupMessage {}

  /** A message to a monitor about the sender's group. */
  sealed interface ToMonitor extends PrimaryBackupMessage {}

  /** A client's request; {@code standIn} asks the server to act as a fallback (hinted handoff). */
  record Request(long number, Command command, boolean standIn) implements ToReplica {
    Answer answer(KvResult result) {
      return new Answer(command.id().session(), number, result, standIn);
    }
  }

  record Answer(Session session, long number, KvResult result, boolean standIn)
      implements PrimaryBackupMessage {}

  /** A fallback server hands hinted writes off to the group that owns them. */
  record Deliver(List<Command> writes, long bytes) implements ToReplica, Sized {
    public Deliver {
      writes = List.copyOf(writes);
    }
  }

  /** Acknowledges hinted writes, which the fallback server may now delete. */
  record Delivered(List<WriteId> writes) implements ToReplica {
    public Delivered {
      writes = List.copyOf(writes);
    }
  }

  /** Entries for a backup whose log ends at {@code after}. An empty list probes its log end. */
  record Ship(long epoch, long round, Position after, List<Entry> entries, long bytes)
      implements ToReplica, Sized {
    public Ship {
      entries = List.copyOf(entries);
    }
  }

  /** A snapshot of the primary, for a backup that is far behind or whose log has diverged. */
  record Copy(long epoch, long round, Snapshot snapshot, long bytes) implements ToReplica, Sized {}

  /**
   * A backup's acknowledgement: it knew of no later epoch when it received this round's message,
   * and its log is durable up to {@code end}.
   */
  record Confirm(long epoch, long round, Position end) implements ToReplica {}

  /** The primary's heartbeat, with the roster to store and the send time on the primary's clock. */
  record Heartbeat(GroupConfiguration roster, long sent) implements ToMonitor {}

  /** Acknowledges a heartbeat: the monitor has persisted its roster. */
  record Noted(long epoch, long version, long sent) implements ToReplica {}

  /** The monitor suspects the primary, and would grant an epoch above {@code granted}. */
  record Vacant(long granted, GroupConfiguration roster) implements ToReplica {}

  /** A candidate requests an epoch; the primaries of epochs up to {@code released} have stopped. */
  record Bid(long epoch, long released) implements ToMonitor {}

  /** The monitor promises to reject rosters of earlier epochs, and returns its latest roster. */
  record Grant(long epoch, GroupConfiguration roster) implements ToReplica {}

  /** A candidate was granted an epoch; the receiver must reject earlier ones. */
  record Fence(long epoch) implements ToReplica {}

  /** The response to {@link Fence}: the server rejects earlier epochs, and its log ends here. */
  record Stopped(long epoch, Position end) implements ToReplica {}

  /** Rejects a message because this later epoch exists. */
  record Superseded(long epoch) implements ToReplica {}

  /** The sender has stepped down from its epoch, and asks the receiver to become a candidate. */
  record HandOver(long epoch) implements ToReplica {}
}

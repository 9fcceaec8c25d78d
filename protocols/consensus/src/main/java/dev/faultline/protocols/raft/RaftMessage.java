package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The messages between servers, and between servers and clients. */
@API(status = API.Status.STABLE)
public sealed interface RaftMessage {
  /**
   * The heartbeat round in a response to a request from an older term. It never confirms
   * leadership; echoing the request's round could, if its sender has since been re-elected.
   */
  long NO_ROUND = 0;

  /** A message between servers. */
  sealed interface Internal extends RaftMessage {
    /** Returns the sender's term. */
    long term();
  }

  /** A request to a member. */
  sealed interface Request extends Internal {
    /** Returns the disk ID of the intended recipient. A server with another disk ignores it. */
    long disk();
  }

  /**
   * A pre-vote request: asks whether the sender would get a vote in its next term (dissertation,
   * section 9.6). It changes no server's term.
   */
  record RequestPreVote(long term, long disk, long lastLogIndex, long lastLogTerm)
      implements Request {}

  /**
   * A pre-vote response.
   *
   * @param term the requester's term if granted, otherwise the responder's
   */
  record PreVote(long term, boolean granted) implements Internal {}

  /**
   * A candidate asks for a vote (section 5.2). The sender is the candidate.
   *
   * @param transfer whether the leader asked it to campaign (dissertation, section 4.2.3)
   */
  record RequestVote(long term, long disk, long lastLogIndex, long lastLogTerm, boolean transfer)
      implements Request {}

  /**
   * The leader tells an up-to-date follower to start an election at once, to transfer leadership
   * (dissertation, section 3.10).
   */
  record TimeoutNow(long term, long disk) implements Request {}

  /**
   * Tells a candidate that it was removed from the cluster, in case the leader that removed it
   * could not reach it. The candidate uses the configuration only to redirect clients.
   *
   * @param index the log index of the committed configuration
   */
  record Superseded(long term, Configuration members, long index) implements Internal {}

  /** The response to {@link RequestVote}. */
  record Vote(long term, boolean granted) implements Internal {}

  /**
   * A leader's entries, or a heartbeat when there are none (section 5.3). The sender is the leader.
   *
   * @param previousIndex index of the entry before the new ones; 0 for none
   * @param previousTerm its term; 0 for none
   * @param commitIndex the leader's commit index
   * @param round the leader's heartbeat round; echoed in the response (dissertation, section 6.4)
   */
  record AppendEntries(
      long term,
      long disk,
      long previousIndex,
      long previousTerm,
      List<Entry> entries,
      long commitIndex,
      long round)
      implements Request {
    public AppendEntries {
      entries = List.copyOf(entries);
    }
  }

  /**
   * A successful response: the follower's log now matches the leader's.
   *
   * @param matchIndex the index up to which it matches, durably
   */
  record AppendAccepted(long term, long matchIndex, long round) implements Internal {}

  /**
   * A rejection: the follower's log does not match the leader's before the new entries, or the
   * request's term is stale.
   *
   * @param previousIndex copied from the request
   * @param conflictTerm the term of the follower's entry at that index; 0 if its log is shorter
   * @param firstIndex the follower's first index with that term, or the index after its last entry
   *     (section 5.3, end)
   */
  record AppendRejected(
      long term, long previousIndex, long conflictTerm, long firstIndex, long round)
      implements Internal {}

  /**
   * A snapshot chunk, for a follower that needs compacted entries (section 7, figure 13). The
   * sender is the leader. The response is {@link SnapshotWanted}, or {@link AppendAccepted} once
   * the follower has all that the snapshot covers.
   *
   * @param lastIndex of the last entry that the snapshot covers
   * @param lastTerm the term of that entry
   * @param configuration the newest one up to that entry
   * @param configurationIndex the log index of that configuration
   * @param offset the position of the first of these items in the snapshot, from 0
   * @param last whether this is the last chunk
   */
  record InstallSnapshot(
      long term,
      long disk,
      long lastIndex,
      long lastTerm,
      Configuration configuration,
      long configurationIndex,
      long offset,
      List<Item> items,
      boolean last,
      long round)
      implements Request {
    public InstallSnapshot {
      items = List.copyOf(items);
    }
  }

  /**
   * Requests the next snapshot chunk, or rejects a chunk from a stale term.
   *
   * @param lastIndex identifies the snapshot
   * @param offset the position of the next item that the follower needs
   */
  record SnapshotWanted(long term, long lastIndex, long offset, long round) implements Internal {}

  /**
   * A follower asks the leader for a read index (dissertation, section 6.4).
   *
   * @param number the request ID, echoed in the response
   */
  record AskReadIndex(long term, long disk, long number) implements Request {}

  /**
   * The leader's read index. The follower serves its reads once it has applied this index.
   *
   * @param number the request ID
   */
  record ReadIndex(long term, long number, long index) implements Internal {}

  /**
   * A client asks for an operation.
   *
   * @param sequence the number of the operation in its session; echoed in the response
   */
  record ClientRequest(Session session, long sequence, Object operation) implements RaftMessage {}

  /**
   * A client asks the leader to register a session.
   *
   * @param session the client's provisional session, echoed in the response
   * @param sequence the sequence number of the operation that waits for the session, also echoed
   */
  record SessionRequest(Session session, long sequence) implements RaftMessage {}

  /** A response to a client. */
  sealed interface Reply extends RaftMessage {
    /**
     * Returns the client's session. Sequence numbers alone are ambiguous after a client restart.
     */
    Session session();

    /** Returns the sequence number of the operation. */
    long sequence();
  }

  /** The operation took effect. */
  record Answer(Session session, long sequence, Object result) implements Reply {}

  /** The requested session was opened. */
  record SessionOpened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired. It is unknown whether the operation took effect earlier. */
  record SessionExpired(Session session, long sequence) implements Reply {}

  /**
   * The server is not the leader, or no longer. The operation may still take effect.
   *
   * @param hint the presumed leader
   */
  record NotLeader(Session session, long sequence, Optional<NodeId> hint) implements Reply {}

  /** A request from the admin client to a server. */
  sealed interface FromOperator extends RaftMessage {
    /** Returns the request ID, which the response echoes. */
    long number();
  }

  /** Asks for the server's disk ID. */
  record AskDisk(long number) implements FromOperator {}

  /**
   * Asks for the newest committed configuration.
   *
   * @param certain whether a majority must first confirm the leader. The admin client needs that
   *     before it refuses a command, but not before a change, which names its base configuration
   */
  record AskMembers(long number, boolean certain) implements FromOperator {}

  /**
   * Asks the leader to change the membership.
   *
   * @param basis the log index of the configuration that the admin client saw; if the leader has
   *     another, it changes nothing, so that delayed duplicates are harmless
   */
  record ChangeMembers(long number, TargetMembership goal, long basis) implements FromOperator {}

  /** Asks the leader to transfer leadership to a voter. */
  record TransferLead(long number, NodeId to) implements FromOperator {}

  /** A response from a server to the admin client. */
  sealed interface ToOperator extends RaftMessage {
    /** Returns the request ID. */
    long number();
  }

  record DiskIs(long number, long disk) implements ToOperator {}

  /**
   * The response to {@link AskMembers}.
   *
   * @param index the log index of the configuration
   */
  record MembersAre(long number, Configuration configuration, long index) implements ToOperator {}

  /** The membership has changed since the configuration that the request is based on. */
  record MembersChanged(long number) implements ToOperator {}

  /** The requested change is done and committed. */
  record OrderDone(long number) implements ToOperator {}

  /** The requested change was refused. */
  record OrderRefused(long number, String why) implements ToOperator {}

  /**
   * Redirects the admin client, because the server is not the leader.
   *
   * @param hint the presumed leader
   */
  record AskElsewhere(long number, Optional<NodeId> hint) implements ToOperator {}
}

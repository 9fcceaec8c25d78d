package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** Everything that travels between servers, and between servers and clients. */
@API(status = API.Status.STABLE)
public sealed interface RaftMessage {
  /**
   * The round of an answer to a request of an older term. It confirms nothing: the leader of that
   * term may lead again by now, and counts its rounds anew.
   */
  long NO_ROUND = 0;

  /** Between servers. */
  sealed interface Internal extends RaftMessage {
    /** The term the sender was in. */
    long term();
  }

  /** Asks something of a member. */
  sealed interface Request extends Internal {
    /** The disk of the member that is meant. A server with another disk is not that member. */
    long disk();
  }

  /**
   * A server asks whether it would be voted for in the term after its own (dissertation, section
   * 9.6). Nobody changes its term for this.
   */
  record RequestPreVote(long term, long disk, long lastLogIndex, long lastLogTerm)
      implements Request {}

  /**
   * The answer to a server that asked for a pre-vote.
   *
   * @param term the asking server's when the vote would be granted, else the answering server's
   */
  record PreVote(long term, boolean granted) implements Internal {}

  /**
   * A candidate asks for a vote (section 5.2). The sender is the candidate.
   *
   * @param transfer did the leader itself tell the candidate to stand (dissertation, section
   *     4.2.3)?
   */
  record RequestVote(long term, long disk, long lastLogIndex, long lastLogTerm, boolean transfer)
      implements Request {}

  /**
   * The leader tells a server whose log is complete to stand for election at once (dissertation,
   * section 3.10).
   */
  record TimeoutNow(long term, long disk) implements Request {}

  /**
   * A candidate is no member, and may not have learned it: the leader that removed it could not
   * reach it any more. This gives it no entry of the log; it tells whom clients may ask instead.
   *
   * @param index where in the log the committed configuration stands
   */
  record Superseded(long term, Configuration members, long index) implements Internal {}

  /** The answer to a candidate. */
  record Vote(long term, boolean granted) implements Internal {}

  /**
   * A leader's entries, or a heartbeat when there are none (section 5.3). The sender is the leader.
   *
   * @param previousIndex index of the entry before the new ones; 0 for none
   * @param previousTerm its term; 0 for none
   * @param commitIndex the leader's
   * @param round counts the leader's rounds of heartbeats; the answer repeats it (dissertation,
   *     section 6.4)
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
   * The follower's log now agrees with the leader's.
   *
   * @param matchIndex up to this index, durably
   */
  record AppendAccepted(long term, long matchIndex, long round) implements Internal {}

  /**
   * The follower's log differs from the leader's before the new entries, or the leader's term is
   * over.
   *
   * @param previousIndex of the refused request
   * @param conflictTerm the term of the follower's own entry there; 0 when its log ends before
   * @param firstIndex the first index at which the follower's log holds that term, or where its log
   *     ends (section 5.3, end)
   */
  record AppendRejected(
      long term, long previousIndex, long conflictTerm, long firstIndex, long round)
      implements Internal {}

  /**
   * A piece of a leader's snapshot, for a follower that needs entries which the leader gave up
   * (section 7, figure 13). The sender is the leader. The answer is {@link SnapshotWanted}, and
   * {@link AppendAccepted} once the follower has what the snapshot stands for.
   *
   * @param lastIndex of the last entry that the snapshot stands for
   * @param lastTerm the term of that entry
   * @param configuration the newest one up to that entry
   * @param configurationIndex where in the log that stood
   * @param offset the place of the first of these items in the snapshot, from 0
   * @param last are these the snapshot's last items?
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
   * How far a follower got with a snapshot, or the leader's term is over.
   *
   * @param lastIndex tells which snapshot
   * @param offset the place of the next item that the follower needs
   */
  record SnapshotWanted(long term, long lastIndex, long offset, long round) implements Internal {}

  /**
   * A follower wants to answer reads, and asks from which index on it may (dissertation, section
   * 6.4).
   *
   * @param number of the question; the answer repeats it
   */
  record AskReadIndex(long term, long disk, long number) implements Request {}

  /**
   * Once it has applied the entries up to an index, a follower may answer the reads that it asked
   * for.
   *
   * @param number of the question
   */
  record ReadIndex(long term, long number, long index) implements Internal {}

  /**
   * A client asks for an operation.
   *
   * @param sequence number of the operation in its session; the answer repeats it
   */
  record ClientRequest(Session session, long sequence, Object operation) implements RaftMessage {}

  /**
   * A client asks for a session.
   *
   * @param session the client's own, which the answer repeats
   * @param sequence number of the operation that waits for it; the answer repeats that too
   */
  record SessionRequest(Session session, long sequence) implements RaftMessage {}

  /** To a client. */
  sealed interface Reply extends RaftMessage {
    /** Whose operation it is about: an earlier life of a client numbered its own from 1, too. */
    Session session();

    /** Which of the client's operations it is about. */
    long sequence();
  }

  /** The operation took effect. */
  record Answer(Session session, long sequence, Object result) implements Reply {}

  /** The log opened a session. */
  record SessionOpened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired; whether the operation took effect before, nobody knows. */
  record SessionExpired(Session session, long sequence) implements Reply {}

  /**
   * The server does not lead, or no longer; whether the operation takes effect is open.
   *
   * @param hint who may be leading
   */
  record NotLeader(Session session, long sequence, Optional<NodeId> hint) implements Reply {}

  /** The operator of the system asks something of a server. */
  sealed interface FromOperator extends RaftMessage {
    /** Of the request; the answer repeats it. */
    long number();
  }

  /** Which disk the server has. */
  record AskDisk(long number) implements FromOperator {}

  /**
   * Who the members are, by the newest configuration that is committed.
   *
   * @param certain does a majority have to confirm first that the server leads? A request that goes
   *     by the answer names it, and needs no more; to refuse an order takes certainty
   */
  record AskMembers(long number, boolean certain) implements FromOperator {}

  /**
   * The leader shall see to it that the members are as wanted.
   *
   * @param basis where in the log the configuration stands that the operator saw; a leader that has
   *     another by now changes nothing, so that late copies of a request do no harm
   */
  record ChangeMembers(long number, Goal goal, long basis) implements FromOperator {}

  /** A voter shall take the lead. */
  record TransferLead(long number, NodeId to) implements FromOperator {}

  /** A server answers the operator. */
  sealed interface ToOperator extends RaftMessage {
    /** Of the request. */
    long number();
  }

  record DiskIs(long number, long disk) implements ToOperator {}

  /**
   * The members, when they were asked for.
   *
   * @param index where in the log the configuration stands
   */
  record MembersAre(long number, Configuration configuration, long index) implements ToOperator {}

  /** The members are others than those that the request goes by. */
  record MembersChanged(long number) implements ToOperator {}

  /** What was wanted is so, and committed. */
  record OrderDone(long number) implements ToOperator {}

  /** What was wanted cannot be. */
  record OrderRefused(long number, String why) implements ToOperator {}

  /**
   * The server does not lead.
   *
   * @param hint who may be leading
   */
  record AskElsewhere(long number, Optional<NodeId> hint) implements ToOperator {}
}

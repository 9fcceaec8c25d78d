package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.protocols.raft.RaftConduct.HeededRival;
import dev.faultline.protocols.raft.RaftConduct.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftConduct.LeftBehind;
import dev.faultline.protocols.raft.RaftConduct.LeftUnanswered;
import dev.faultline.protocols.raft.RaftConduct.ReadByLateLease;
import dev.faultline.protocols.raft.RaftConduct.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Labels;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * Converts Raft facts to {@link Claim}s. A claim is the value that a fact asserts for a subject,
 * such as a log entry; the explanation of a violation shows where these values differ.
 */
final class RaftClaimExtractor {
  private RaftClaimExtractor() {}

  /**
   * Returns the server that a fact names as the leader of a term: the candidate voted for, or the
   * server elected.
   */
  static Optional<Claim> leaderOfTerm(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Voted vote -> ofTerm(vote.term(), vote.candidate().name());
          case BecameLeader elected -> ofTerm(elected.term(), node.name());
          case LostQuorum alone -> ofTerm(alone.term(), node.name());
          case HeededRival heeded -> ofTerm(heeded.term(), heeded.candidate().name());
          case Recovered back when back.term() > 0 ->
              ofTerm(back.term(), back.votedFor().map(NodeId::name).orElse("no vote"));
          default -> null;
        });
  }

  /**
   * Returns the term that a fact reports for a log entry. If a leader commits the entry by counting
   * replicas, this is the leader's own term.
   */
  static Optional<Claim> termOfEntry(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Appended appended -> ofEntry(appended.index(), term(appended.term()));
          case Committed committed ->
              ofEntry(
                  committed.index(),
                  term(committed.counted() ? committed.term() : committed.entryTerm()));
          case SnapshotInstalled last -> ofEntry(last.index(), term(last.term()));
          case KeptOwnEntry kept -> ofEntry(kept.index(), term(kept.term()));
          default -> null;
        });
  }

  /** Returns the command that a fact says was appended or applied at a log index. */
  static Optional<Claim> commandOfEntry(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Appended appended ->
              ofEntry(appended.index(), command(appended.command(), appended.term()));
          case Applied applied ->
              ofEntry(applied.index(), command(applied.command(), applied.term()));
          case SnapshotInstalled last -> ofEntry(last.index(), "snapshot");
          case SnapshotLoaded last -> ofEntry(last.index(), "snapshot");
          default -> null;
        });
  }

  /**
   * Returns the command that a fact says was appended at an index and term. It must be the same in
   * all logs.
   */
  static Optional<Claim> commandOfPosition(Fact fact) {
    return fact instanceof Appended appended
        ? Optional.of(
            new Claim(
                "entry " + appended.index() + " of " + term(appended.term()),
                Labels.of(appended.command())))
        : Optional.empty();
  }

  /** Returns which client's command a fact says is in a log entry. */
  static Optional<Claim> clientOfEntry(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Appended appended -> ofEntry(appended.index(), Labels.ofClient(appended.command()));
          case Applied applied -> ofEntry(applied.index(), Labels.ofClient(applied.command()));
          case Acknowledged told ->
              ofEntry(told.index(), Labels.of(told.session(), told.sequence()));
          default -> null;
        });
  }

  /**
   * Returns the index up to which a fact says the log of a term's leader is replicated or
   * committed.
   */
  static Optional<Claim> replicationInTerm(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected -> ofTerm(elected.term(), upTo(elected.lastIndex()));
          case Matched matched -> ofTerm(matched.term(), upTo(matched.index()));
          case Committed committed when committed.counted() ->
              ofTerm(committed.term(), upTo(committed.index()));
          default -> null;
        });
  }

  /** Returns the match index that a fact reports for a follower in a term. */
  static Optional<Claim> matchIndexInTerm(Fact fact) {
    return fact instanceof Matched matched
        ? Optional.of(
            new Claim(
                "the log of " + matched.follower() + " in " + term(matched.term()),
                upTo(matched.index())))
        : Optional.empty();
  }

  /** Returns the commit index that a fact reports for a server. */
  static Optional<Claim> commitIndex(Fact fact, NodeId node) {
    return fact instanceof Committed committed
        ? Optional.of(new Claim("what " + node + " committed", upTo(committed.index())))
        : Optional.empty();
  }

  /**
   * Returns a claim about a term for a fact that reports an election, a membership change or a
   * leader's commit. All claims of a term have the same value, since only the order of these events
   * matters. Ordinary log entries yield no claim, because there are thousands.
   */
  static Optional<Claim> changeInTerm(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected -> changeIn(elected.term());
          case Appended(long index, long term, long previous, Configuration members) ->
              changeIn(term);
          case Committed committed when committed.counted() -> changeIn(committed.term());
          default -> null;
        });
  }

  private static Claim changeIn(long term) {
    return ofTerm(term, term(term));
  }

  /** Returns the term that a fact says a server is in. */
  static Optional<Claim> termOfServer(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameFollower following -> ofServer(node, following.term());
          case BecameCandidate standing -> ofServer(node, standing.term());
          case BecameLeader elected -> ofServer(node, elected.term());
          case Voted vote -> ofServer(node, vote.term());
          case Recovered back -> ofServer(node, back.term());
          case LeftUnanswered left -> ofServer(left.asking(), left.requestTerm());
          default -> null;
        });
  }

  /**
   * Returns the last index of a server's log, according to a fact from that server or from a
   * leader.
   */
  static Optional<Claim> endOfLog(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Matched matched -> ofLog(matched.follower(), matched.index());
          case LeftBehind left -> ofLog(left.follower(), left.nextIndex() - 1);
          case CaughtUp learner -> ofLog(learner.learner(), "caught up");
          case BecameLeader elected -> ofLog(node, elected.lastIndex());
          case Committed committed when committed.counted() -> ofLog(node, committed.index());
          case Truncated cut -> ofLog(node, cut.fromIndex() - 1);
          case SnapshotInstalled last -> ofLog(node, last.index());
          case Recovered back -> ofLog(node, back.lastIndex());
          case FoundBlankDisk blank -> ofLog(node, "blank disk");
          default -> null;
        });
  }

  /** Returns the log index from which a fact says a server has its cluster configuration. */
  static Optional<Claim> membersOfServer(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Configured members -> ofMembers(node, members.index());
          case SnapshotInstalled installed -> ofMembers(node, installed.index());
          default -> null;
        });
  }

  private static Claim ofMembers(NodeId node, long index) {
    return new Claim("the members that " + node + " knows", "entry " + index);
  }

  /**
   * Returns whether a fact shows a server's disk as blank or in use. Appended entries yield no
   * claim, because there are thousands.
   */
  static Optional<Claim> disk(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case FoundBlankDisk blank -> ofDisk(node, "blank");
          case Voted vote -> ofDisk(node, "votes");
          case SnapshotInstalled installed -> ofDisk(node, "stores");
          default -> null;
        });
  }

  private static Claim ofDisk(NodeId node, String value) {
    return new Claim("the disk of " + node, value);
  }

  /**
   * Returns what a fact says about a server's right to campaign: whether its own log lists it as a
   * voter, or that it is campaigning.
   */
  static Optional<Claim> rightToCampaign(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case FoundBlankDisk blank -> ofVote(node, "no vote");
          case Configured members ->
              ofVote(node, members.configuration().hasVoter(node) ? "has a vote" : "no vote");
          case BecamePreCandidate standing -> ofVote(node, "stands");
          case BecameCandidate standing -> ofVote(node, "stands");
          default -> null;
        });
  }

  private static Claim ofVote(NodeId node, String value) {
    return new Claim("the vote of " + node, value);
  }

  /** Returns the term of the leader that a fact says was elected or serves reads. */
  static Optional<Claim> reads(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected -> ofLeader(elected.term());
          case ReadsBegan reads -> ofLeader(reads.term());
          case ReadByLease read -> ofLeader(read.term());
          case ReadByLateLease read -> ofLeader(read.term());
          default -> null;
        });
  }

  private static Claim ofLeader(long term) {
    return new Claim("who leads", term(term));
  }

  /** Returns the state hash that a fact reports for a snapshot at a log index. */
  static Optional<Claim> stateAfterEntry(Fact fact) {
    return fact instanceof OfSnapshot snapshot
        ? Optional.of(
            ofEntry(
                snapshot.index(), Labels.ofState(Hash.combine(snapshot.digest(), snapshot.term()))))
        : Optional.empty();
  }

  private static Claim ofTerm(long term, String value) {
    return new Claim(term(term), value);
  }

  private static Claim ofEntry(long index, String value) {
    return new Claim("entry " + index, value);
  }

  private static Claim ofServer(NodeId server, long term) {
    return new Claim("the term of " + server, term(term));
  }

  private static Claim ofLog(NodeId server, long lastIndex) {
    return ofLog(server, upTo(lastIndex));
  }

  private static Claim ofLog(NodeId server, String value) {
    return new Claim("the log of " + server, value);
  }

  private static String upTo(long index) {
    return index == 0 ? "empty" : "up to " + index;
  }

  private static String term(long term) {
    return "term " + term;
  }

  /**
   * Returns a short label for a command. The label of a no-op includes the term, because every
   * leader begins with a no-op and only the term tells them apart.
   */
  private static String command(Command command, long term) {
    return command instanceof Command.NoOp ? "no-op, " + term(term) : Labels.of(command);
  }
}

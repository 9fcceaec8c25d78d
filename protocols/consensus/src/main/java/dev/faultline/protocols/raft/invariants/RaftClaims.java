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

/** Maps Raft facts to claims: the subjects and values that the invariants compare. */
final class RaftClaims {
  private RaftClaims() {}

  /** Claims the leader of a term: the candidate voted for, or the server elected. */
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

  /** Claims the term of an entry. A leader that commits it by counting claims its own term. */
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

  /** Claims the command at an index, from its append to its application. */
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

  /** Claims the command for an index and term, which must be the same in all logs. */
  static Optional<Claim> commandOfPosition(Fact fact) {
    return fact instanceof Appended appended
        ? Optional.of(
            new Claim(
                "entry " + appended.index() + " of " + term(appended.term()),
                Labels.of(appended.command())))
        : Optional.empty();
  }

  /** Claims which client's command an entry holds. */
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

  /** Claims how far a term's leader knows its log to be replicated or committed. */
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

  /** Claims a follower's match index in a term. */
  static Optional<Claim> matchIndexInTerm(Fact fact) {
    return fact instanceof Matched matched
        ? Optional.of(
            new Claim(
                "the log of " + matched.follower() + " in " + term(matched.term()),
                upTo(matched.index())))
        : Optional.empty();
  }

  /** Claims a server's commit index. */
  static Optional<Claim> commitIndex(Fact fact, NodeId node) {
    return fact instanceof Committed committed
        ? Optional.of(new Claim("what " + node + " committed", upTo(committed.index())))
        : Optional.empty();
  }

  /**
   * Claims a term's election, membership changes and commits, all with one value, since only their
   * order matters. Ordinary entries are omitted because there are thousands.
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

  /** Claims the term of a server. */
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

  /** Claims the last index of a server's log, as reported by itself or by a leader. */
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

  /** Claims the log index of a server's configuration. */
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

  /** Claims that a server's disk is blank or in use. Entries are omitted: there are thousands. */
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

  /** Claims whether a server is a voter according to its own log, and whether it campaigns. */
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

  /** Claims the term of each new leader and of each leader that serves reads. */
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

  /** Claims the digest of a server's state after an entry. */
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

  /** Each leader begins with a no-op, so only the term tells two of them apart. */
  private static String command(Command command, long term) {
    return command instanceof Command.NoOp ? "no-op, " + term(term) : Labels.of(command);
  }
}

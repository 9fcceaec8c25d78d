package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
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
import dev.faultline.protocols.replicated.LogEntryLabels;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Extracts {@link FactAssertion}s, pairs of subject and value, from Raft facts, so that a
 * violation's explanation can show where servers disagree. Each method returns null for other
 * facts.
 */
final class RaftFactSummarizer {
  private RaftFactSummarizer() {}

  /** Extracts the server that was voted for or elected in a term. */
  static @Nullable FactAssertion leaderOfTerm(Fact fact, NodeId node) {
    return switch (fact) {
      case Voted vote -> ofTerm(vote.term(), vote.candidate().name());
      case BecameLeader elected -> ofTerm(elected.term(), node.name());
      case LostQuorum alone -> ofTerm(alone.term(), node.name());
      case HeededRival heeded -> ofTerm(heeded.term(), heeded.candidate().name());
      case Recovered back when back.term() > 0 ->
          ofTerm(back.term(), back.votedFor().map(NodeId::name).orElse("no vote"));
      default -> null;
    };
  }

  /**
   * Extracts the term of a log entry. For a commit by counting replicas, it is the leader's term.
   */
  static @Nullable FactAssertion termOfEntry(Fact fact, NodeId node) {
    return switch (fact) {
      case Appended appended -> ofEntry(appended.index(), term(appended.term()));
      case Committed committed ->
          ofEntry(
              committed.index(),
              term(committed.counted() ? committed.term() : committed.entryTerm()));
      case SnapshotInstalled last -> ofEntry(last.index(), term(last.term()));
      case KeptOwnEntry kept -> ofEntry(kept.index(), term(kept.term()));
      default -> null;
    };
  }

  static @Nullable FactAssertion commandOfEntry(Fact fact, NodeId node) {
    return switch (fact) {
      case Appended appended ->
          ofEntry(appended.index(), command(appended.command(), appended.term()));
      case Applied applied -> ofEntry(applied.index(), command(applied.command(), applied.term()));
      case SnapshotInstalled last -> ofEntry(last.index(), "snapshot");
      case SnapshotLoaded last -> ofEntry(last.index(), "snapshot");
      default -> null;
    };
  }

  /** Extracts the command at a log index and term, which must be the same in all logs. */
  static @Nullable FactAssertion commandOfPosition(Fact fact, NodeId node) {
    return fact instanceof Appended appended
        ? new FactAssertion(
            "entry " + appended.index() + " of " + term(appended.term()),
            LogEntryLabels.of(appended.command()))
        : null;
  }

  static @Nullable FactAssertion clientOfEntry(Fact fact, NodeId node) {
    return switch (fact) {
      case Appended appended ->
          ofEntry(appended.index(), LogEntryLabels.ofClient(appended.command()));
      case Applied applied -> ofEntry(applied.index(), LogEntryLabels.ofClient(applied.command()));
      case Acknowledged told ->
          ofEntry(told.index(), LogEntryLabels.of(told.session(), told.sequence()));
      default -> null;
    };
  }

  /** Extracts the index up to which a term's leader has replicated or committed its log. */
  static @Nullable FactAssertion replicationInTerm(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected -> ofTerm(elected.term(), upTo(elected.lastIndex()));
      case Matched matched -> ofTerm(matched.term(), upTo(matched.index()));
      case Committed committed when committed.counted() ->
          ofTerm(committed.term(), upTo(committed.index()));
      default -> null;
    };
  }

  static @Nullable FactAssertion matchIndexInTerm(Fact fact, NodeId node) {
    return fact instanceof Matched matched
        ? new FactAssertion(
            "the log of " + matched.follower() + " in " + term(matched.term()),
            upTo(matched.index()))
        : null;
  }

  static @Nullable FactAssertion commitIndex(Fact fact, NodeId node) {
    return fact instanceof Committed committed
        ? new FactAssertion("what " + node + " committed", upTo(committed.index()))
        : null;
  }

  /**
   * Extracts the term of an election, a membership change or a leader's commit. The value only
   * repeats the term, because just the order of these events matters. Ordinary log entries are left
   * out, because there are thousands.
   */
  static @Nullable FactAssertion changeInTerm(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected -> changeIn(elected.term());
      case Appended(long index, long term, long previous, Configuration members) -> changeIn(term);
      case Committed committed when committed.counted() -> changeIn(committed.term());
      default -> null;
    };
  }

  private static FactAssertion changeIn(long term) {
    return ofTerm(term, term(term));
  }

  static @Nullable FactAssertion termOfServer(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameFollower following -> ofServer(node, following.term());
      case BecameCandidate standing -> ofServer(node, standing.term());
      case BecameLeader elected -> ofServer(node, elected.term());
      case Voted vote -> ofServer(node, vote.term());
      case Recovered back -> ofServer(node, back.term());
      case LeftUnanswered left -> ofServer(left.asking(), left.requestTerm());
      default -> null;
    };
  }

  /** Extracts the last index of a server's log, as reported by that server or by its leader. */
  static @Nullable FactAssertion endOfLog(Fact fact, NodeId node) {
    return switch (fact) {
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
    };
  }

  /** Extracts the log index of the configuration that a server uses. */
  static @Nullable FactAssertion membersOfServer(Fact fact, NodeId node) {
    return switch (fact) {
      case Configured members -> ofMembers(node, members.index());
      case SnapshotInstalled installed -> ofMembers(node, installed.index());
      default -> null;
    };
  }

  private static FactAssertion ofMembers(NodeId node, long index) {
    return new FactAssertion("the members that " + node + " knows", "entry " + index);
  }

  /**
   * Extracts whether a server's disk is blank or in use. Appended entries are left out, because
   * there are thousands.
   */
  static @Nullable FactAssertion disk(Fact fact, NodeId node) {
    return switch (fact) {
      case FoundBlankDisk blank -> ofDisk(node, "blank");
      case Voted vote -> ofDisk(node, "votes");
      case SnapshotInstalled installed -> ofDisk(node, "stores");
      default -> null;
    };
  }

  private static FactAssertion ofDisk(NodeId node, String value) {
    return new FactAssertion("the disk of " + node, value);
  }

  /**
   * Extracts whether a server is a voter according to its own log, or that it starts an election.
   */
  static @Nullable FactAssertion rightToCampaign(Fact fact, NodeId node) {
    return switch (fact) {
      case FoundBlankDisk blank -> ofVote(node, "no vote");
      case Configured members ->
          ofVote(node, members.configuration().hasVoter(node) ? "has a vote" : "no vote");
      case BecamePreCandidate standing -> ofVote(node, "stands");
      case BecameCandidate standing -> ofVote(node, "stands");
      default -> null;
    };
  }

  private static FactAssertion ofVote(NodeId node, String value) {
    return new FactAssertion("the vote of " + node, value);
  }

  static @Nullable FactAssertion reads(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected -> ofLeader(elected.term());
      case ReadsBegan reads -> ofLeader(reads.term());
      case ReadByLease read -> ofLeader(read.term());
      case ReadByLateLease read -> ofLeader(read.term());
      default -> null;
    };
  }

  private static FactAssertion ofLeader(long term) {
    return new FactAssertion("who leads", term(term));
  }

  static @Nullable FactAssertion stateAfterEntry(Fact fact, NodeId node) {
    return fact instanceof OfSnapshot snapshot
        ? ofEntry(
            snapshot.index(),
            LogEntryLabels.ofState(Hash.combine(snapshot.digest(), snapshot.term())))
        : null;
  }

  private static FactAssertion ofTerm(long term, String value) {
    return new FactAssertion(term(term), value);
  }

  private static FactAssertion ofEntry(long index, String value) {
    return new FactAssertion("entry " + index, value);
  }

  private static FactAssertion ofServer(NodeId server, long term) {
    return new FactAssertion("the term of " + server, term(term));
  }

  private static FactAssertion ofLog(NodeId server, long lastIndex) {
    return ofLog(server, upTo(lastIndex));
  }

  private static FactAssertion ofLog(NodeId server, String value) {
    return new FactAssertion("the log of " + server, value);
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
    return command instanceof Command.NoOp ? "no-op, " + term(term) : LogEntryLabels.of(command);
  }
}

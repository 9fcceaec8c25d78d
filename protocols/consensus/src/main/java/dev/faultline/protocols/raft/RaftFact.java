package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The facts (trace events) that Raft servers report. */
public sealed interface RaftFact extends Fact {
  /** A server started and recovered its state from disk. */
  record Recovered(long term, Optional<NodeId> votedFor, long lastIndex, long lastTerm)
      implements RaftFact {
    @Override
    public String describe() {
      return describe(
          term == 0 ? "" : ", having voted for " + votedFor.map(NodeId::toString).orElse("nobody"));
    }

    /** Also matches the text that earlier Faultline builds stored, without "voted for nobody". */
    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || (votedFor.isEmpty() && words.equals(describe("")));
    }

    private String describe(String vote) {
      String log =
          lastIndex == 0 ? "" : ", with entries up to " + lastIndex + " of term " + lastTerm;
      return "started in term " + term + vote + log;
    }
  }

  /**
   * A server started with a blank disk, so it is not a member until it is added.
   *
   * @param disk the new disk ID
   */
  record FoundBlankDisk(long disk) implements RaftFact {
    @Override
    public String describe() {
      return "found its disk blank and numbered it " + disk;
    }
  }

  /**
   * A server halted because its disk lost a synced record, such as a vote or a log entry.
   *
   * @param position the record's position in the write-ahead log
   */
  record FoundDamage(long position) implements RaftFact {
    @Override
    public String describe() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A server entered a newer term, or stepped down as candidate or leader. */
  record BecameFollower(long term) implements RaftFact, Following {
    @Override
    public String describe() {
      return "became a follower in term " + term;
    }
  }

  /** A server started a pre-vote for the term after {@code term}. */
  record BecamePreCandidate(long term) implements RaftFact, Candidacy {
    @Override
    public String describe() {
      return "asked for pre-votes in term " + term;
    }
  }

  /** A server started an election. */
  record BecameCandidate(long term) implements RaftFact, Candidacy {
    @Override
    public String describe() {
      return "stood for election in term " + term;
    }
  }

  /** A server won an election; {@code lastIndex} and {@code lastTerm} describe its log. */
  record BecameLeader(long term, long lastIndex, long lastTerm) implements RaftFact, Leadership {
    @Override
    public String describe() {
      return "became leader of term " + term;
    }
  }

  /** A leader heard from no majority for an election timeout. */
  record LostQuorum(long term) implements RaftFact {
    @Override
    public String describe() {
      return "no longer reached a majority as leader of term " + term;
    }
  }

  /** A leader served its first lease read in its term. */
  record ReadByLease(long term) implements RaftFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " answered reads by its lease";
    }
  }

  /** A leader started a leadership transfer. */
  record TransferStarted(long term, NodeId to) implements RaftFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " began to hand over to " + to;
    }
  }

  /** A leader aborted a transfer because the target did not take over in time. */
  record TransferGivenUp(long term, NodeId to) implements RaftFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " gave up handing over to " + to;
    }
  }

  /** A server sent its vote to a candidate, or a candidate counted its vote for itself. */
  record Voted(long term, NodeId candidate) implements RaftFact {
    @Override
    public String describe() {
      return "voted for " + candidate + " in term " + term;
    }
  }

  /**
   * A server appended an entry to its log; {@code previousTerm} is that of the entry before, or 0.
   */
  record Appended(long index, long term, long previousTerm, Command command) implements RaftFact {
    @Override
    public String describe() {
      return "appended entry " + index + " of term " + term + ": " + command.describe();
    }
  }

  /** A server removed the entries from this index on. */
  record Truncated(long fromIndex) implements RaftFact {
    @Override
    public String describe() {
      return "removed its entries from " + fromIndex + " on";
    }
  }

  /**
   * A server switched to the newest configuration in its log, committed or not.
   *
   * @param index its log index; 0 for the initial configuration
   */
  record Configured(long index, Configuration configuration) implements RaftFact {
    @Override
    public String describe() {
      return "goes by " + configuration.describe();
    }
  }

  /** A server learned that the configuration at log index {@code position} is committed. */
  record ConfigurationCommitted(long position, Configuration configuration)
      implements RaftFact, Membership {
    @Override
    public List<NodeId> members() {
      return configuration.servers();
    }

    @Override
    public String describe() {
      return "committed " + configuration.describe();
    }
  }

  /** A leader found that a learner has caught up with its log. */
  record CaughtUp(long term, NodeId learner) implements RaftFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " found that " + learner + " has caught up";
    }
  }

  /** The admin client or a leader aborted a membership change, because a new server is silent. */
  record AddGivenUp(NodeId server) implements RaftFact {
    @Override
    public String describe() {
      return "gave up adding " + server + ", which does not answer";
    }
  }

  /** A server learned that it has been removed from the cluster. */
  record Removed(long index) implements RaftFact {
    @Override
    public String describe() {
      return "learned with entry " + index + " that it is no member any more";
    }
  }

  /** A leader raised its match index for a follower. */
  record Matched(long term, NodeId follower, long index) implements RaftFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " learned that " + follower + " has entry " + index;
    }
  }

  /**
   * A server's commit index rose to {@code index}.
   *
   * @param entryTerm the term of the entry at that index
   * @param term the server's current term
   * @param counted true for a leader that counted replicas, false for a follower
   */
  record Committed(long index, long entryTerm, long term, boolean counted) implements RaftFact {
    @Override
    public String describe() {
      return "committed entry " + index + " of term " + entryTerm + " in term " + term;
    }
  }

  /** A server applied a committed entry to its state machine. */
  record Applied(long index, long term, Command command) implements RaftFact {
    @Override
    public String describe() {
      return "applied entry " + index + " of term " + term + ": " + command.describe();
    }
  }

  /** A leader acknowledged to a client that its write took effect at {@code index}. */
  record Acknowledged(Session session, long sequence, long index) implements RaftFact {
    @Override
    public String describe() {
      return "acknowledged command " + sequence + " of " + session.client() + ", entry " + index;
    }
  }

  /** A fact about a snapshot. */
  sealed interface OfSnapshot extends RaftFact {
    /** Returns the index of the last entry that the snapshot covers. */
    long index();

    /** Returns the term of the last entry that the snapshot covers. */
    long term();

    /** Returns a hash of the snapshot's contents. */
    long digest();
  }

  /** A server took a snapshot and compacted its log. */
  record SnapshotTaken(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String describe() {
      return "took a snapshot of entries 1 to " + index;
    }
  }

  /** A server replaced its log with a leader's snapshot. */
  record SnapshotInstalled(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String describe() {
      return "installed a snapshot of entries 1 to " + index;
    }
  }

  /** A server loaded a snapshot from disk after a restart. */
  record SnapshotLoaded(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String describe() {
      return "came back with a snapshot of entries 1 to " + index;
    }
  }
}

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

/** What servers report. The reporting server is known to every reader and not repeated here. */
public sealed interface RaftFact extends Fact {
  /** A server started a life with what its disk had kept. */
  record Recovered(long term, Optional<NodeId> votedFor, long lastIndex, long lastTerm)
      implements RaftFact {
    @Override
    public String inWords() {
      return inWords(
          term == 0 ? "" : ", having voted for " + votedFor.map(NodeId::toString).orElse("nobody"));
    }

    /** Failures stored by early builds say nothing of a vote that was given to nobody. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || (votedFor.isEmpty() && words.equals(inWords("")));
    }

    private String inWords(String vote) {
      String log =
          lastIndex == 0 ? "" : ", with entries up to " + lastIndex + " of term " + lastTerm;
      return "started in term " + term + vote + log;
    }
  }

  /**
   * A server found its disk blank. Whatever it was a member of, it is so no more.
   *
   * @param disk the number that it gave the disk
   */
  record FoundBlankDisk(long disk) implements RaftFact {
    @Override
    public String inWords() {
      return "found its disk blank and numbered it " + disk;
    }
  }

  /**
   * A server found that its disk lost a record which a sync had covered. It takes no further part:
   * to go on without it could break a promise that the server gave.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements RaftFact {
    @Override
    public String inWords() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A server entered a newer term, or gave up being a candidate or leader. */
  record BecameFollower(long term) implements RaftFact, Following {
    @Override
    public String inWords() {
      return "became a follower in term " + term;
    }
  }

  /** A server asked whether it would be elected in the term after this one. */
  record BecamePreCandidate(long term) implements RaftFact, Candidacy {
    @Override
    public String inWords() {
      return "asked for pre-votes in term " + term;
    }
  }

  /** A server started an election. */
  record BecameCandidate(long term) implements RaftFact, Candidacy {
    @Override
    public String inWords() {
      return "stood for election in term " + term;
    }
  }

  /** A server won an election; {@code lastIndex} and {@code lastTerm} are its log's then. */
  record BecameLeader(long term, long lastIndex, long lastTerm) implements RaftFact, Leadership {
    @Override
    public String inWords() {
      return "became leader of term " + term;
    }
  }

  /** A leader stepped down because no majority had answered for an election timeout. */
  record LostQuorum(long term) implements RaftFact {
    @Override
    public String inWords() {
      return "no longer reached a majority as leader of term " + term;
    }
  }

  /** A leader answers reads by its lease, for the first time in its term. */
  record ReadByLease(long term) implements RaftFact {
    @Override
    public String inWords() {
      return "as leader of term " + term + " answered reads by its lease";
    }
  }

  /** A leader began to hand over to another server. */
  record TransferStarted(long term, NodeId to) implements RaftFact {
    @Override
    public String inWords() {
      return "as leader of term " + term + " began to hand over to " + to;
    }
  }

  /** A leader goes on as such, because the other server did not take over in time. */
  record TransferGivenUp(long term, NodeId to) implements RaftFact {
    @Override
    public String inWords() {
      return "as leader of term " + term + " gave up handing over to " + to;
    }
  }

  /** A server's vote left it; a candidate's own vote counts from here too. */
  record Voted(long term, NodeId candidate) implements RaftFact {
    @Override
    public String inWords() {
      return "voted for " + candidate + " in term " + term;
    }
  }

  /** A server added an entry to its log, after one of term {@code previousTerm} (0: the first). */
  record Appended(long index, long term, long previousTerm, Command command) implements RaftFact {
    @Override
    public String inWords() {
      return "appended entry " + index + " of term " + term + ": " + command.inWords();
    }
  }

  /** A server removed the entries from this index on. */
  record Truncated(long fromIndex) implements RaftFact {
    @Override
    public String inWords() {
      return "removed its entries from " + fromIndex + " on";
    }
  }

  /**
   * A server goes by another configuration: the newest in its log, committed or not.
   *
   * @param index where it stands; 0 for the one that the system started with
   */
  record Configured(long index, Configuration configuration) implements RaftFact {
    @Override
    public String inWords() {
      return "goes by " + configuration.inWords();
    }
  }

  /**
   * A server knows of a configuration that it is committed.
   *
   * @param position of its entry in the log
   */
  record ConfigurationCommitted(long position, Configuration configuration)
      implements RaftFact, Membership {
    @Override
    public List<NodeId> members() {
      return configuration.servers();
    }

    @Override
    public String inWords() {
      return "committed " + configuration.inWords();
    }
  }

  /** A leader found that a learner has caught up with its log. */
  record CaughtUp(long term, NodeId learner) implements RaftFact {
    @Override
    public String inWords() {
      return "as leader of term " + term + " found that " + learner + " has caught up";
    }
  }

  /** A server learned that it is a member no more. */
  record Removed(long index) implements RaftFact {
    @Override
    public String inWords() {
      return "learned with entry " + index + " that it is no member any more";
    }
  }

  /** A leader learned that a follower's log matches its own further than it knew. */
  record Matched(long term, NodeId follower, long index) implements RaftFact {
    @Override
    public String inWords() {
      return "as leader of term " + term + " learned that " + follower + " has entry " + index;
    }
  }

  /**
   * A server's commit index rose.
   *
   * @param index to here
   * @param entryTerm the term of the entry there
   * @param term the server's own
   * @param counted did a leader count replicas? If not, a follower was told
   */
  record Committed(long index, long entryTerm, long term, boolean counted) implements RaftFact {
    @Override
    public String inWords() {
      return "committed entry " + index + " of term " + entryTerm + " in term " + term;
    }
  }

  /** A server gave a committed entry to its state machine. */
  record Applied(long index, long term, Command command) implements RaftFact {
    @Override
    public String inWords() {
      return "applied entry " + index + " of term " + term + ": " + command.inWords();
    }
  }

  /** A leader told a client that its write took effect, as the entry at {@code index}. */
  record Acknowledged(Session session, long sequence, long index) implements RaftFact {
    @Override
    public String inWords() {
      return "acknowledged command " + sequence + " of " + session.client() + ", entry " + index;
    }
  }

  /** About a snapshot: what a server's state was after an entry. */
  sealed interface OfSnapshot extends RaftFact {
    /** Of the last entry that the snapshot stands for. */
    long index();

    /** Of that entry. */
    long term();

    /** A hash of the state. */
    long digest();
  }

  /** A server wrote a snapshot of its own state and gave up the log to there. */
  record SnapshotTaken(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String inWords() {
      return "took a snapshot of entries 1 to " + index;
    }
  }

  /** A server took over a leader's snapshot instead of its own log. */
  record SnapshotInstalled(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String inWords() {
      return "installed a snapshot of entries 1 to " + index;
    }
  }

  /** A server came back with a snapshot; its log goes on from there. */
  record SnapshotLoaded(long index, long term, long digest) implements OfSnapshot {
    @Override
    public String inWords() {
      return "came back with a snapshot of entries 1 to " + index;
    }
  }
}

package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.CommitTimes;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.List;

/** The facts of atomic commit protocols. */
public sealed interface CommitmentFact extends Fact {
  /**
   * A server's disk lost a synced record. The server takes no further part.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements CommitmentFact {
    @Override
    public String describe() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /**
   * A server became coordinator.
   *
   * @param term counts the coordinator's incarnations
   */
  record Coordinates(long term) implements CommitmentFact, Leadership {
    @Override
    public String role() {
      return "coordinates";
    }

    @Override
    public String describe() {
      return term == 1 ? "became coordinator" : "became coordinator again, in life " + term;
    }

    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("coordinates, in its life " + term);
    }
  }

  /** A participant sent a yes vote. */
  record VotedYes(Txid id) implements CommitmentFact, OutcomeFact {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String describe() {
      return "voted to commit " + id;
    }

    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("voted for " + id);
    }
  }

  /** The only participant of a transaction that writes nothing has read, and prepared nothing. */
  record VotedReadOnly(Txid id) implements CommitmentFact {
    @Override
    public String describe() {
      return "voted read-only on " + id;
    }
  }

  /** A coordinator's commit decision is durable. */
  record Recorded(Txid id) implements CommitmentFact, OutcomeFact {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String describe() {
      return "recorded the decision to commit " + id;
    }
  }

  /**
   * The coordinator decided.
   *
   * @param participants all participants of the transaction
   * @param votes the participants whose yes votes it has received
   */
  record Decided(Txid id, boolean commit, List<NodeId> participants, List<NodeId> votes)
      implements CommitmentFact, OutcomeFact, CommitTimes.Decision {
    public Decided {
      participants = List.copyOf(participants);
      votes = List.copyOf(votes);
    }

    /** Creates the fact for a coordinator that took over and has collected no votes. */
    public Decided(Txid id, boolean commit, List<NodeId> participants) {
      this(id, commit, participants, List.of());
    }

    @Override
    public String describe() {
      return "decided to " + (commit ? "commit " : "abort ") + id;
    }
  }

  /**
   * A participant applied a decision.
   *
   * @param money the change in the sum of its balances if the transaction commits
   */
  record Finished(Txid id, boolean commit, long money)
      implements CommitmentFact, OutcomeFact, CommitTimes.Decision {
    @Override
    public String describe() {
      return (commit ? "committed " : "aborted ") + id;
    }
  }

  /** A gauge: the number of in-doubt transactions at a participant. */
  record DoubtLevel(long value) implements CommitmentFact, Level {
    @Override
    public String level() {
      return "inDoubt";
    }

    @Override
    public String describe() {
      return "is in doubt about " + value + " of its transactions";
    }

    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("is in doubt about " + value);
    }
  }

  /** A gauge: the number of locked keys at a participant. */
  record LockLevel(long value) implements CommitmentFact, Level {
    @Override
    public String level() {
      return "locks";
    }

    @Override
    public String describe() {
      return "has " + value + " keys locked";
    }
  }

  /** A participant restarted and is in doubt about a transaction. */
  record InDoubt(Txid id) implements CommitmentFact {
    @Override
    public String describe() {
      return "came back and does not know how " + id + " ended";
    }

    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("came back in doubt about " + id);
    }
  }
}

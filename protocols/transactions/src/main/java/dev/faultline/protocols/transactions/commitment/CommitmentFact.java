package dev.faultline.protocols.transactions.commitment;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.List;

/** What coordinator and participants report. */
public sealed interface CommitmentFact extends Fact {
  /**
   * A server found that its disk lost a record which a sync had covered. It takes no further part.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements CommitmentFact {
    @Override
    public String inWords() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /**
   * A server coordinates from now on.
   *
   * @param term counts its lives
   */
  record Coordinates(long term) implements CommitmentFact, Leadership {
    @Override
    public String inWords() {
      return term == 1 ? "became coordinator" : "became coordinator again, in life " + term;
    }

    /** Failures stored by early builds have other words. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || words.equals("coordinates, in its life " + term);
    }
  }

  /** A participant's vote left it: it can commit. */
  record VotedYes(Txid id) implements CommitmentFact, Stance {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String inWords() {
      return "voted to commit " + id;
    }

    /** Failures stored by early builds do not say what the vote is for. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || words.equals("voted for " + id);
    }
  }

  /** A coordinator will not forget that it decided to commit. */
  record Recorded(Txid id) implements CommitmentFact, Stance {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String inWords() {
      return "recorded the decision to commit " + id;
    }
  }

  /**
   * The coordinator decided.
   *
   * @param participants whoever takes part
   * @param votes whose votes for it the coordinator knows
   */
  record Decided(Txid id, boolean commit, List<NodeId> participants, List<NodeId> votes)
      implements CommitmentFact, Stance {
    public Decided {
      participants = List.copyOf(participants);
      votes = List.copyOf(votes);
    }

    /** By one that has not asked for votes itself. */
    public Decided(Txid id, boolean commit, List<NodeId> participants) {
      this(id, commit, participants, List.of());
    }

    @Override
    public String inWords() {
      return "decided to " + (commit ? "commit " : "abort ") + id;
    }
  }

  /**
   * A participant carried a decision out.
   *
   * @param money by how much the transaction would change what its accounts hold together
   */
  record Finished(Txid id, boolean commit, long money) implements CommitmentFact, Stance {
    @Override
    public String inWords() {
      return (commit ? "committed " : "aborted ") + id;
    }
  }

  /** How many transactions a participant voted for and knows no decision about. */
  record DoubtLevel(long value) implements CommitmentFact, Level {
    @Override
    public String level() {
      return "inDoubt";
    }

    @Override
    public String inWords() {
      return "is in doubt about " + value + " of its transactions";
    }

    /** Failures stored by early builds have other words. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || words.equals("is in doubt about " + value);
    }
  }

  /** How many keys of a participant are locked. */
  record LockLevel(long value) implements CommitmentFact, Level {
    @Override
    public String level() {
      return "locks";
    }

    @Override
    public String inWords() {
      return "has " + value + " keys locked";
    }
  }

  /** A participant came back and is in doubt about this transaction. */
  record InDoubt(Txid id) implements CommitmentFact {
    @Override
    public String inWords() {
      return "came back and does not know how " + id + " ended";
    }

    /** Failures stored by early builds have other words. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || words.equals("came back in doubt about " + id);
    }
  }
}

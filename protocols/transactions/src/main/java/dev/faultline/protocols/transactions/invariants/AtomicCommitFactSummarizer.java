package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.Claim;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Stance;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * Converts atomic commit facts to {@link Claim}s, the subject-value pairs with which reports show a
 * contradiction.
 */
public final class AtomicCommitFactSummarizer {
  AtomicCommitFactSummarizer() {}

  static Optional<Claim> end(Fact fact) {
    return fact instanceof Stance stance
        ? Optional.of(of(stance.id(), stance.commit() ? "commit" : "abort"))
        : Optional.empty();
  }

  /** Returns the claim about the outcome, or "in doubt" for a participant that has only voted. */
  public static Optional<Claim> knowledge(Fact fact) {
    return switch (fact) {
      case VotedYes(Txid id) -> Optional.of(of(id, "in doubt"));
      case InDoubt(Txid id) -> Optional.of(of(id, "in doubt"));
      default -> end(fact);
    };
  }

  /** Returns the claim about how a transaction changed the balances. */
  static Optional<Claim> money(Fact fact) {
    return fact instanceof Finished(Txid id, boolean commit, long money) && commit
        ? Optional.of(of(id, money > 0 ? "+" + money : Long.toString(money)))
        : end(fact);
  }

  static Optional<Claim> locks(Fact fact, NodeId node) {
    return fact instanceof LockLevel(long value)
        ? Optional.of(new Claim("the locks of " + node, value + " locked"))
        : Optional.empty();
  }

  private static Claim of(Txid id, String value) {
    return new Claim("transaction " + id, value);
  }
}

package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.OutcomeFact;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * Converts atomic commit facts to {@link FactAssertion}s, the subject-value pairs with which
 * reports show a contradiction.
 */
public final class AtomicCommitFactSummarizer {
  AtomicCommitFactSummarizer() {}

  static Optional<FactAssertion> end(Fact fact) {
    return fact instanceof OutcomeFact stance
        ? Optional.of(of(stance.id(), stance.commit() ? "commit" : "abort"))
        : Optional.empty();
  }

  /** Returns the claim about the outcome, or "in doubt" for a participant that has only voted. */
  public static Optional<FactAssertion> knowledge(Fact fact) {
    return switch (fact) {
      case VotedYes(Txid id) -> Optional.of(of(id, "in doubt"));
      case InDoubt(Txid id) -> Optional.of(of(id, "in doubt"));
      default -> end(fact);
    };
  }

  /** Returns the claim about how a transaction changed the balances. */
  static Optional<FactAssertion> money(Fact fact) {
    return fact instanceof Finished(Txid id, boolean commit, long money) && commit
        ? Optional.of(of(id, money > 0 ? "+" + money : Long.toString(money)))
        : end(fact);
  }

  static Optional<FactAssertion> locks(Fact fact, NodeId node) {
    return fact instanceof LockLevel(long value)
        ? Optional.of(new FactAssertion("the locks of " + node, value + " locked"))
        : Optional.empty();
  }

  private static FactAssertion of(Txid id, String value) {
    return new FactAssertion("transaction " + id, value);
  }
}

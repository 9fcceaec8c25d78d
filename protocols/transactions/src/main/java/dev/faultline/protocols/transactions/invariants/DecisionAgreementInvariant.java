package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.OutcomeFact;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All servers that decide reach the same decision, and none reverses it (Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7, AC1 and AC2).
 */
final class DecisionAgreementInvariant extends NamedInvariant {
  private final Map<Txid, Sighting> firstOutcomes = new HashMap<>();

  /** The transactions with conflicting outcomes, so that each is reported once. */
  private final Set<Txid> split = new HashSet<>();

  DecisionAgreementInvariant(String protocol) {
    super(
        protocol + "/one-outcome",
        "A transaction takes effect on all its servers or on none. If they disagree about its"
            + " end, a part of it can take effect without the rest.",
        List.of(Decided.class, Finished.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.end(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    OutcomeFact outcome = (OutcomeFact) fact;
    Sighting first = firstOutcomes.putIfAbsent(outcome.id(), verdicts.sighting());
    if (first != null
        && ((OutcomeFact) first.fact()).commit() != outcome.commit()
        && split.add(outcome.id())) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          ViolationMessage.of(
              "the transaction %s was %s on %s, but %s on %s",
              outcome.id(), words(!outcome.commit()), first.node(), words(outcome.commit()), node));
    }
  }

  private static String words(boolean commit) {
    return commit ? "committed" : "aborted";
  }
}

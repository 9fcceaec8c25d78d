package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Transfers conserve money: both accounts change, or neither. */
final class MoneyConservationInvariant extends NamedInvariant {

  /**
   * For each transaction, the change in the sum of the balances at each participant. A commit that
   * is repeated after a crash counts once.
   */
  private final SortedMap<Txid, SortedMap<NodeId, Part>> parts = new TreeMap<>();

  private record Part(long money, Sighting sighting) {}

  MoneyConservationInvariant(String protocol) {
    super(
        protocol + "/money-conserved",
        "A transfer takes from one account what it adds to another. If only one of the two"
            + " happens, money appears or vanishes.",
        List.of(Finished.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.money(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Finished(Txid id, boolean commit, long money) && commit && money != 0) {
      parts
          .computeIfAbsent(id, each -> new TreeMap<>())
          .put(node, new Part(money, verdicts.sighting()));
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    parts.forEach((id, each) -> {
      long change = each.values().stream().mapToLong(Part::money).sum();
      if (change != 0) {
        verdicts.violated(
            each.values().stream().map(Part::sighting).toList(),
            ViolationMessage.of("%s changed the total balance of all accounts by %d", id, change));
      }
    });
  }
}

package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no two learners learn different values for one key (section 2.1: "only a single
 * value").
 */
final class AgreementInvariant implements Invariant {
  private final String protocol;
  private final Map<String, Sighting> first = new HashMap<>();

  AgreementInvariant(String protocol) {
    this.protocol = protocol;
  }

  @Override
  public String name() {
    return protocol + "/agreement";
  }

  @Override
  public String reason() {
    return "All servers must learn the same decision. If they learn different values, the answer"
        + " depends on which one a client asks.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return PaxosClaimExtractor.valueOfKey(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Learned.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!(fact instanceof Learned learned)) {
      return;
    }
    Sighting before = first.putIfAbsent(learned.key(), verdicts.sighting());
    if (before != null
        && before.fact() instanceof Learned other
        && !other.proposal().value().equals(learned.proposal().value())) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          "%s learned that %s is %s, and %s that it is %s",
          before.node(),
          learned.key(),
          other.proposal().value(),
          node,
          learned.proposal().value());
    }
  }
}

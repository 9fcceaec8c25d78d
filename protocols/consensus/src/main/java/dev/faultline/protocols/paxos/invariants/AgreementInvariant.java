package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that no two learners learn different values for one key (section 2.1). */
final class AgreementInvariant extends ConsensusInvariant {
  private final Map<String, Sighting> first = new HashMap<>();

  AgreementInvariant(String protocol) {
    super(
        protocol + "/agreement",
        "All servers must learn the same decision. If they learn different values, the answer"
            + " depends on which one a client asks.",
        PaxosFactSummarizer::valueOfKey,
        List.of(Learned.class));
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
          ViolationMessage.of(
              "%s learned that the value chosen for %s is %s, but %s learned that it is %s",
              before.node(),
              learned.key(),
              other.proposal().value(),
              node,
              learned.proposal().value()));
    }
  }
}

package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.ActedAsLeader;
import dev.faultline.protocols.coordination.CoordinationFact.CameFirst;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that no earlier winner of an election acts as leader once there is a later winner. */
final class SingleLeaderInvariant extends NamedInvariant {
  /** The winner with the highest token in each election; never iterated. */
  private final Map<EntryPath, Sighting> latest = new HashMap<>();

  SingleLeaderInvariant(String system) {
    super(
        system + "/one-holder",
        "An election ensures that only one client does the work. An old leader that continues alongside its successor repeats or undoes that work.",
        List.of(CameFirst.class, ActedAsLeader.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case CameFirst first -> Optional.of(new FactAssertion(first.line().text(), node.name()));
      case ActedAsLeader acted -> Optional.of(new FactAssertion(acted.line().text(), node.name()));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof CameFirst first) {
      latest.merge(
          first.line(),
          verdicts.sighting(),
          (one, other) -> token(one) < token(other) ? other : one);
    } else if (fact instanceof ActedAsLeader acted) {
      Sighting winner = latest.get(acted.line());
      if (winner != null && token(winner) > acted.token()) {
        verdicts.violated(
            List.of(winner, verdicts.sighting()),
            "%s acted as leader of %s after %s had taken over",
            node,
            acted.line(),
            winner.node());
      }
    }
  }

  private static long token(Sighting first) {
    return ((CameFirst) first.fact()).token();
  }
}

package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * At rest, no client has two sessions. A client that came back from a crash has a new one, and
 * nobody renews the old: that is how a rule can tell a dead session from facts.
 */
final class DeadSessionsEnd extends TreeRule {
  /** By their numbers, which ascend. */
  private final Map<Long, Sighting> live = new LinkedHashMap<>();

  DeadSessionsEnd(String system) {
    super(
        system + "/dead-sessions-end",
        "A session keeps its locks, its leadership and its endpoints. One that never ends keeps them for a client that is long dead.",
        List.of(SessionBegan.class, SessionEnded.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return fact instanceof SessionBegan began
        ? Optional.of(
            new Claim("the session of " + began.client(), Long.toString(began.revision())))
        : Optional.empty();
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof SessionBegan began) {
      live.put(began.revision(), verdicts.sighting());
    } else if (fact instanceof SessionEnded ended) {
      live.remove(ended.session());
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    Map<NodeId, Sighting> first = new HashMap<>();
    for (Sighting each : live.values()) {
      NodeId client = ((SessionBegan) each.fact()).client();
      Sighting other = first.putIfAbsent(client, each);
      if (other != null) {
        verdicts.violated(List.of(other, each), "%s still has two sessions at rest", client);
        return;
      }
    }
  }
}

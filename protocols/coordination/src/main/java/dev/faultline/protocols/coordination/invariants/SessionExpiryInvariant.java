package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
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
 * Checks that no client has two sessions at quiescence. A client opens a new session after a crash
 * and never renews the old one, so a second session shows that a dead one has not expired.
 */
final class SessionExpiryInvariant extends DataTreeInvariant {
  /** The open sessions by id, in ascending order. */
  private final Map<Long, Sighting> live = new LinkedHashMap<>();

  SessionExpiryInvariant(String system) {
    super(
        system + "/dead-sessions-end",
        "A session holds locks, leadership and endpoints. If it never expires, a dead client holds them forever.",
        List.of(SessionBegan.class, SessionEnded.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof SessionBegan began
        ? Optional.of(
            new FactAssertion("the session of " + began.client(), Long.toString(began.revision())))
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
        verdicts.violated(
            List.of(other, each),
            ViolationMessage.of("%s still has two sessions at quiescence", client));
        return;
      }
    }
  }
}

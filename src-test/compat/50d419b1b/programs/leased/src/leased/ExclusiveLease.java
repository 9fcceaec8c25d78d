package leased;

import leased.Event.BecameLeader;
import leased.Event.ReadLocally;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** No leader uses its lease once a later leader has been elected. */
final class ExclusiveLease implements Invariant {
  private long latestTerm;
  private Sighting latestElection;

  @Override public String name() {
    return "leased/exclusive-lease";
  }

  @Override public String reason() {
    return "The new leader may already have overwritten the value that the old one returns.";
  }

  @Override public List<Class<? extends Fact>> observes() {
    return List.of(BecameLeader.class, ReadLocally.class);
  }

  @Override public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof BecameLeader(long term) && term > latestTerm) {
      latestTerm = term;
      latestElection = verdicts.sighting();
    } else if (fact instanceof ReadLocally(long term) && term < latestTerm) {
      verdicts.violated(List.of(latestElection, verdicts.sighting()),
          "%s used its lease of term %d after %s had won term %d", node, term, latestElection.node(), latestTerm);
    }
  }
}

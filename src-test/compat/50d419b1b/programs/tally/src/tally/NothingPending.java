package tally;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** No reply is pending once the system is quiescent. */
final class NothingPending implements Invariant {
  private final Map<NodeId, Sighting> latest = new TreeMap<>();

  @Override public String name() {
    return "tally/nothing-pending";
  }

  @Override public List<Class<? extends Fact>> observes() {
    return List.of(Pending.class);
  }

  @Override public void on(Fact fact, NodeId node, Verdicts verdicts) {
    latest.put(node, verdicts.sighting());
  }

  @Override public boolean judgesRest() {
    return true;
  }

  @Override public void atRest(Verdicts verdicts) {
    latest.forEach((node, last) -> {
      if (last.fact() instanceof Pending(long count) && count > 0) {
        verdicts.violated(List.of(last), "%s never sent %d replies", node, count);
      }
    });
  }
}

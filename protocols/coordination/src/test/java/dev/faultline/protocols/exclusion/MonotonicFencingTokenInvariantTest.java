package dev.faultline.protocols.exclusion;

import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.FilteringInvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonotonicFencingTokenInvariantTest {
  private static final Tenure OLD = new Tenure(new Session(NodeId.of("c1"), 0), 1);
  private static final Tenure NEW = new Tenure(new Session(NodeId.of("c2"), 0), 1);

  @Test
  void aResourceServesNoSmallerToken() {
    new FilteringInvariantHarness(
            List.of(new MonotonicFencingTokenInvariant("lock")), "lock/tokens-grow")
        .sends("c1", new ReadValue(OLD, "k1", 4), "r1")
        .sends("c2", new ReadValue(NEW, "k1", 6), "r1")
        .sees("r1", new ValueRead("k1", OLD, 0), new ValueRead("k1", NEW, 0))
        .findsNothing()
        .sees("r1", new ValueStored("k1", OLD, 1))
        .finds("r1 accepted the fencing token 4 for k1 after the higher token 6");
  }
}

package dev.faultline.protocols.discovery;

import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.discovery.DiscoveryFact.Resolved;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiscoveryTest {
  private static final Resolved SERVED = new Resolved(List.of(NodeId.of("i1")));
  private static final EntryCreated JOINED =
      new EntryCreated(2, ServiceInstance.REGISTRY.child("n2"), "i1", 1);
  private static final EntryDeleted LEFT = new EntryDeleted(5, JOINED.path(), "i1", 1);

  /** The court sees a fact each microsecond. */
  private static InvariantHarness court() {
    return new InvariantHarness(new EndpointTtlInvariant(Duration.ofNanos(1_000)));
  }

  @Test
  void anEndpointIsServedUntilItsTimeToLiveAfterItLeft() {
    court().sees("n1", JOINED, LEFT).sees("c1", SERVED).findsNothing();
    court()
        .sees("n1", JOINED, LEFT)
        .sees("c1", SERVED, SERVED)
        .finds(
            "c1 resolved the instance i1 more than the TTL of 1us after it was deregistered",
            LEFT,
            SERVED);
    court().sees("c1", SERVED).finds("c1 resolved the instance i1, which never registered", SERVED);
  }

  @Test
  void anInstanceThatCameBackIsNotGoneWithItsOldSession() {
    court()
        .sees(
            "n1", JOINED, new EntryCreated(4, ServiceInstance.REGISTRY.child("n4"), "i1", 3), LEFT)
        .sees("c1", SERVED, SERVED)
        .findsNothing();
  }
}
